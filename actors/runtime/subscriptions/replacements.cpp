#include "actors/runtime/subscriptions/replacements.hpp"

#include "actors/runtime/subscriptions/feed.hpp"

namespace touchline::actors {

decided<Replacement> replacements::decide(const state& last, const TenantReplaced&, const header&) {
  auto change = last;
  change.clear_is_silent();
  return decision<event>{}.record(std::move(change));
}

void replacements::apply(state& last, const event& change) {
  last = change;
}

std::string replacements_address(std::string_view tenant) {
  return std::string{replacements::kind} + '/' + feed_key(tenant);
}

std::string tenant_of_replacements(std::string_view address) {
  return tenant_of_feed(address.substr(replacements::kind.size() + 1));
}

} // namespace touchline::actors
