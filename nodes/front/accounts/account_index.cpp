#include "nodes/front/accounts/account_index.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "messages/runtime/account_name.hpp"

#include <algorithm>

namespace touchline::front {

bool account_index::find_next(const std::string& prefix, const std::string& after,
                              AccountDetails& out) {
  out.Clear();
  const auto& from = std::max(prefix, after);
  for (;;) {
    const auto next = accounts_.upper_bound(from);
    const bool is_found = next != accounts_.end() && next->first.starts_with(prefix);
    const auto stale = next_stale(from);
    if (!stale || !stale->starts_with(prefix) || (is_found && next->first < *stale))
      return !is_found || out.ParseFromString(next->second.details);
    if (!refresh(*stale))
      return false;
  }
}

bool account_index::find_next_global(const std::string& after, AccountDetails& out) {
  out.Clear();
  if (!refresh_all())
    return false;
  const auto next = global_.upper_bound(after);
  return next == global_.end() || out.ParseFromString(accounts_.at(*next).details);
}

std::optional<bool> account_index::has_active() {
  while (active_ == 0) {
    const auto stale = next_stale({});
    if (!stale)
      return false;
    if (!refresh(*stale))
      return std::nullopt;
  }
  return true;
}

std::string account_index::key_of(const std::string& address) const {
  return address.substr(address.find('/') + 1);
}

bool account_index::update(const std::string& address) {
  actors::IdentityState state;
  if (!load(address, state))
    return false;
  const auto name = key_of(address);
  if (const auto before = accounts_.extract(name); before && before.mapped().is_active)
    --active_;
  global_.erase(name);
  // Wrong passwords are also recorded for names that nobody has.
  if (!actors::exists(state))
    return true;
  const auto details = actors::account_details(state, name);
  accounts_[name] = {details.SerializeAsString(), details.active()};
  if (tenant_of_account(name).empty())
    global_.insert(name);
  if (details.active())
    ++active_;
  return true;
}

void account_index::clear() {
  accounts_.clear();
  global_.clear();
  active_ = 0;
}

} // namespace touchline::front
