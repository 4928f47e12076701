#include "server/shared/gateway/link_keys.hpp"

#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/runtime/account_name.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <charconv>
#include <optional>
#include <utility>

namespace touchline::server {

namespace {

constexpr size_t link_signature_bytes = 16;

/// The scope is part of what is signed. Keys of earlier releases have that of calendars.
std::string_view purpose_of(link_scope scope) {
  if (scope == link_scope::team)
    return "touchline team link 1";
  return scope == link_scope::calendars ? "touchline link 1" : "touchline league link 1";
}

/// The content of a key that was issued for the scope, or for a wider one.
std::optional<std::string> content_of_key(const signing_key& key, std::string_view text,
                                          link_scope needed) {
  if (needed == link_scope::team)
    return key.unseal(purpose_of(needed), text);
  const auto point = text.find('.');
  auto content = from_base64(text.substr(0, point));
  const auto signature
    = point == std::string_view::npos ? std::nullopt : from_base64(text.substr(point + 1));
  if (content && signature)
    for (const auto scope : {needed, link_scope::league})
      if (key.verify(purpose_of(scope), *content, *signature, link_signature_bytes))
        return content;
  return std::nullopt;
}

/// A link shows names, so it stops working when its maker becomes the treasurer.
bool may_keep_links(const AccountDetails& maker) {
  Grant rights;
  rights.set_role(maker.role());
  *rights.mutable_duties() = maker.duties();
  return !sees_no_players(rights);
}

using link_callback = std::function<void(tl::expected<checked_link, http_problem>)>;

/// Goes on with an account that has its rights, or tells `done` why not.
void with_account(league_services& services, const std::string& account, const link_callback& done,
                  std::function<void(const AccountDetails&)> then) {
  auto get = std::make_shared<AccountGet>();
  get->set_account(account);
  services.base.client.ask("link-check", *catalogue_data::find(number_of<AccountGet>), get,
                           [done, then = std::move(then)](const answer& x, int64_t retry_after_ms) {
                             AccountDetails details;
                             if (x.ok() && details.ParseFromString(x.body) && !details.suspended())
                               return then(details);
                             // Other refusals can name the account.
                             auto why = x.ok() || x.code == NOT_FOUND
                                          ? revoked_link()
                                          : problem_of({x.code, records_unavailable()});
                             why.retry_after_ms = retry_after_ms;
                             done(tl::unexpected{std::move(why)});
                           });
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void check_link_league(publications& records, const checked_link& found,
                       const link_callback& done) {
  records.find_link_refusal(std::string{tenant_of_account(found.link.account())},
                            [done, found](const std::optional<http_problem>& why) {
                              if (why)
                                return done(tl::unexpected{*why});
                              done(found);
                            });
}

void check_not_handed_on(publications& records, const checked_link& found,
                         const link_callback& done) {
  records.find_handed_on(found.maker.account(), found.link.account(),
                         [&records, done, found](std::optional<bool> handed_on) {
                           if (!handed_on)
                             return done(
                               tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())});
                           if (*handed_on)
                             return done(tl::unexpected{revoked_link()});
                           check_link_league(records, found, done);
                         });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace

std::string link_key(const signing_key& key, link_scope scope, const std::string& maker,
                     const AccountDetails& link) {
  const auto content = maker + ':' + link.account() + ':' + std::to_string(link.invitation());
  // A user name is often a person's name, which parents must not be able to read from the key.
  if (scope == link_scope::team)
    return key.seal(purpose_of(scope), content);
  return to_base64(content) + '.'
         + to_base64(key.sign(purpose_of(scope), content).substr(0, link_signature_bytes));
}

bool has_scope(const signing_key& key, std::string_view text, link_scope needed) {
  return content_of_key(key, text, needed).has_value();
}

http_problem revoked_link() {
  return problem_of(UNAUTHENTICATED,
                    phrase("route.link-revoked", "This link has been revoked. Ask for a new one."),
                    "key");
}

void check_link(league_services& services, std::string_view text, link_scope needed,
                const link_callback& done) {
  const auto content = content_of_key(services.base.key, text, needed);
  if (!content)
    return done(tl::unexpected{
      problem_of(UNAUTHENTICATED,
                 phrase("route.link-invalid",
                        "This link is incomplete or no longer valid. Ask for a new one."),
                 "key")});
  const auto first = content->find(':');
  const auto last = content->rfind(':');
  const auto account = content->substr(first + 1, last - first - 1);
  uint64_t number = 0;
  std::from_chars(content->data() + last + 1, content->data() + content->size(), number);
  const auto with_maker = [&services, account, number, done](const AccountDetails& maker) {
    with_account(
      services, account, done, [&services, maker, number, done](const AccountDetails& link) {
        if (link.invitation() != number || link.role() != VIEWER || !may_keep_links(maker))
          return done(tl::unexpected{revoked_link()});
        check_not_handed_on(services.published, {maker, link}, done);
      });
  };
  with_account(services, content->substr(0, first), done, with_maker);
}

bool may_share_team(const Grant& who, const team_place& place) {
  return sees_all(who, place.pyramid)
         || (who.role() == TEAM_OWNER && acts_for(who, place.pyramid, place.team));
}

} // namespace touchline::server
