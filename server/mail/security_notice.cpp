#include "server/mail/security_notice.hpp"

#include "actors/runtime/identity/identity.pb.h"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/second_factor.hpp"
#include "server/shared/email/match_text.hpp"
#include "storage/store.hpp"

#include <optional>

namespace touchline::mail {

namespace {

/// Most of an account's records are sign-ins, so the search goes back this many at a time.
constexpr uint64_t account_records_at_once = 512;

/// Sets `rights` if the record changes them.
void take_account_rights(const Record& record, std::optional<actors::AccountRights>& rights) {
  for (const auto& bytes : record.event())
    if (actors::IdentityEvent x; x.ParseFromString(bytes) && (x.has_created() || x.has_changed()))
      rights = x.has_created() ? x.created() : x.changed();
}

tl::expected<actors::AccountRights, std::string> read_rights_before(stored_entities from,
                                                                    const std::string& address,
                                                                    uint64_t position) {
  std::optional<actors::AccountRights> rights;
  for (auto end = position; !rights && end > 1;) {
    const auto begin = end > account_records_at_once ? end - account_records_at_once : 1;
    const auto visit = [end, &rights](uint64_t at, std::string_view bytes) {
      if (Record record;
          at < end && record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
        take_account_rights(record, rights);
      return true;
    };
    for (storage::read_progress done{begin, false}; !done.at_end && done.next_position < end;) {
      const auto read = from.store().read_stream(address, done.next_position,
                                                 {.max_records = end - done.next_position}, visit);
      if (!read)
        return tl::unexpected{"The account's records could not be read: " + read.error().text};
      done = *read;
    }
    end = begin;
  }
  return rights.value_or(actors::AccountRights{});
}

security_change::kind kind_of_security_change(const Record& record) {
  using enum security_change::kind;
  const auto message = record.cause().message();
  if (message == number_of<AccountAddFactor>)
    return factor_added;
  if (message == number_of<AccountRemoveFactor>)
    return factor_removed;
  if (message == number_of<AccountResetFactor>)
    return factor_reset;
  std::optional<actors::AccountRights> rights;
  take_account_rights(record, rights);
  return rights && rights->mail().empty() ? address_removed : address_changed;
}

email_section describe_security_change(const security_change& change) {
  const phrase_parameter account{"account", change.holder.account()};
  switch (change.what) {
    case security_change::kind::address_changed:
      return {phrase("email.address-changed-subject", "Your email address was changed"),
              {phrase("email.address-changed",
                      "The email address of your account, {account}, was changed. Its emails, "
                      "including password resets, now go to another address.",
                      {account})}};
    case security_change::kind::address_removed:
      return {phrase("email.address-removed-subject", "Your email address was removed"),
              {phrase("email.address-removed",
                      "This email address was removed from your account, {account}. You will not "
                      "get its emails any more, and cannot reset its password by email.",
                      {account})}};
    case security_change::kind::factor_added:
      return {phrase("email.factor-added-subject", "Two-step sign-in was turned on"),
              {phrase("email.factor-added",
                      "Two-step sign-in was turned on for your account, {account}, with new "
                      "recovery codes. Signing in now needs a code as well as your password.",
                      {account})}};
    case security_change::kind::factor_removed:
      return {phrase("email.factor-removed-subject", "Two-step sign-in was turned off"),
              {phrase("email.factor-removed",
                      "Two-step sign-in was turned off for your account, {account}. Signing in "
                      "now needs only your password.",
                      {account})}};
    case security_change::kind::factor_reset:
      break;
  }
  return {phrase("email.factor-reset-subject", "Two-step sign-in was reset"),
          {phrase("email.factor-reset",
                  "Two-step sign-in was reset for your account, {account}. Signing in now needs "
                  "only your password, until you set it up again on your account's page.",
                  {account})}};
}

phrase author_of_security_change(league_news& news, const security_change& change) {
  if (change.by.empty())
    return phrase("email.changed-on-server", "Changed by: the server administrator");
  if (change.by == change.holder.account())
    return phrase("email.changed-by-holder", "Changed by: someone signed in to your account");
  const auto* author = news.account(change.by);
  return phrase("email.changed-by", "Changed by: {name} (administrator)",
                {{"name", author ? author->name() : change.by}});
}

} // namespace

tl::expected<security_change, std::string> read_security_change(stored_entities from,
                                                                const std::string& account,
                                                                uint64_t position) {
  const auto address = "identity/" + account;
  const auto bytes = from.store().read_record(address, position);
  Record record;
  if (!bytes || !*bytes || !record.ParseFromString(**bytes))
    return tl::unexpected{std::string{"The record of the account's change could not be read."}};
  return read_rights_before(from, address, position).map([&](const actors::AccountRights& before) {
    security_change out;
    out.what = kind_of_security_change(record);
    out.holder.set_account(account);
    out.holder.set_name(before.name());
    out.holder.set_mail(before.mail());
    out.holder.set_language(before.language());
    if (const auto& by = record.cause().by(); by.role() != OPERATOR || by.account() == account)
      out.by = by.account();
    out.time_ms = record.handled_ms();
    return out;
  });
}

email_section security_section(league_news& news, const std::string& pyramid,
                               const security_change& change) {
  auto out = describe_security_change(change);
  out.lines = {author_of_security_change(news, change),
               phrase("email.changed-at", "Time: {time}",
                      {{"time", moment_text(change.time_ms, news.time_zone_of(pyramid))}})};
  out.closing = phrase("email.security-note",
                       "If you expected this, there is nothing to do. If not, contact your "
                       "league or the server administrator at once, because someone else may be "
                       "using your account.");
  return out;
}

} // namespace touchline::mail
