#include "server/accounts/account_lookups.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "actors/runtime/identity/identity.pb.h"
#include "nodes/application/built_in_views.hpp"

#include <map>

namespace touchline::server {

namespace {

/// The accounts that share a number.
constexpr view<AccountDetails> shared_phone_view{"shared-phones", nodes::account_group};

rows<AccountDetails> shared_phone_rows(const std::string& account,
                                       const actors::IdentityState& state) {
  if (state.shared_phone().phone().empty() || state.rights().suspended() || state.team_left())
    return {};
  AccountDetails row;
  row.set_account(account);
  row.set_name(state.rights().name());
  row.set_role(state.rights().role());
  *row.mutable_teams() = state.rights().teams();
  row.set_contact(state.shared_phone().phone());
  return {{account, std::move(row)}};
}

} // namespace

tl::expected<std::vector<std::vector<std::string>>, refusal> find_accounts_by_email(
  view_reader& views, const std::string& pyramid, const std::vector<std::string>& addresses) {
  std::map<std::string, std::vector<size_t>> places;
  for (size_t i = 0; i < addresses.size(); ++i)
    places[actors::email_digest(addresses[i])].push_back(i);
  std::vector<std::vector<std::string>> out(addresses.size());
  const auto note = [&](const AccountDetails& x) {
    if (!x.mail().empty() && !x.suspended())
      for (const auto i : places[actors::email_digest(x.mail())])
        out[i].push_back(x.account());
    return true;
  };
  return views.each(nodes::account_view, {.prefix = pyramid + '/', .limit = max_page_rows}, note)
    .map([&out] { return std::move(out); });
}

tl::expected<std::vector<AccountDetails>, refusal> find_club_officials(view_reader& views,
                                                                       const std::string& pyramid) {
  std::vector<AccountDetails> out;
  const auto note = [&out](const AccountDetails& x) {
    // Every team has an account of its own, which often nobody holds.
    const auto is_held = x.active() || x.league().empty() || !x.mail().empty();
    if (x.role() == TEAM_OWNER && !x.suspended() && is_held)
      out.push_back(x);
    return true;
  };
  return views.each(nodes::account_view, {.prefix = pyramid + '/', .limit = max_page_rows}, note)
    .map([&out] { return std::move(out); });
}

tl::expected<bool, refusal> has_active_operator(view_reader& views) {
  bool is_found = false;
  const auto check = [&is_found](const AccountDetails& x) {
    is_found = x.role() == OPERATOR && x.active() && !x.suspended();
    return !is_found;
  };
  return views.each(nodes::global_account_view, {}, check).map([&is_found] { return is_found; });
}

tl::expected<void, refusal> each_shared_phone(
  view_reader& views, const std::string& pyramid,
  const std::function<bool(const AccountDetails&)>& visit) {
  return views.each(shared_phone_view, {.prefix = pyramid + '/', .limit = max_page_rows}, visit);
}

void add_shared_phone_view(application& app) {
  app.view(shared_phone_view, "identity", shared_phone_rows);
}

uint32_t mailbox_hash(const signing_key& key, const std::string& address) {
  auto local = address.substr(0, address.find_first_of("+@"));
  std::erase(local, '.');
  const auto signature = key.sign("touchline sign-up mailbox",
                                  actors::email_digest(local + address.substr(address.rfind('@'))));
  uint32_t hash = 0;
  for (const char byte : signature.substr(0, sizeof(hash)))
    hash = (hash << 8U) | static_cast<unsigned char>(byte);
  return hash;
}

} // namespace touchline::server
