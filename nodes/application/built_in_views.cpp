#include "nodes/application/built_in_views.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "messages/runtime/account_name.hpp"

namespace touchline::nodes {

namespace {

rows<AccountDetails> account_rows(const std::string& name, const actors::IdentityState& state) {
  // Wrong passwords are also recorded for names that nobody has.
  if (!actors::exists(state))
    return {};
  return {{name, actors::account_details(state, name)}};
}

rows<AccountDetails> global_account_rows(const std::string& name,
                                         const actors::IdentityState& state) {
  return tenant_of_account(name).empty() ? account_rows(name, state) : rows<AccountDetails>{};
}

rows<Subscription> webhook_rows(const std::string& feed, const Subscriptions& state) {
  rows<Subscription> out;
  for (const auto& x : state.subscriptions()) {
    if (!x.has_webhook())
      continue;
    Subscription row;
    row.set_name(x.name());
    row.set_position(x.position());
    *row.mutable_webhook()->mutable_status() = x.webhook().status();
    out.push_back({{feed, x.name()}, std::move(row)});
  }
  return out;
}

template <class Row, class Function>
auto built_in_source(const view<Row>& of, std::string_view kind, Function function) {
  return detail::view_adapter<Row>::source(of, std::string{kind}, function, {});
}

} // namespace

std::string_view account_group(std::string_view name) {
  const auto slash = name.find('/');
  return slash == std::string_view::npos ? name : name.substr(0, slash + 1);
}

void add_built_in_views(detail::application_parts& app) {
  app.views.insert(
    app.views.begin(),
    {built_in_source(account_view, actors::identity::kind, account_rows),
     built_in_source(global_account_view, actors::identity::kind, global_account_rows),
     built_in_source(webhook_view, actors::subscription_list::kind, webhook_rows)});
}

} // namespace touchline::nodes
