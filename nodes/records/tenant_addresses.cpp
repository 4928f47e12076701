#include "nodes/records/tenant_addresses.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/access_policy.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

constexpr size_t tenant_address_page = 1'000;

storage::result<void> add_addresses_with(const storage::store& from, const std::string& prefix,
                                         std::vector<std::string>& out) {
  for (std::string after;;) {
    auto found = from.addresses(prefix, after, tenant_address_page);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    out.insert(out.end(), found->begin(), found->end());
    if (found->size() < tenant_address_page)
      return {};
    after = found->back();
  }
}

storage::result<void> add_tombstones_with(const storage::store& from, const std::string& prefix,
                                          std::map<std::string, std::uint64_t>& out) {
  // The last page reaches into other tenants, so pages are small.
  constexpr size_t page = 32;
  for (auto after = prefix;;) {
    auto found = from.tombstones(after, page);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    for (const auto& x : *found) {
      if (!x.address.starts_with(prefix))
        return {};
      out.emplace(x.address, x.position);
    }
    if (found->size() < page)
      return {};
    after = found->back().address;
  }
}

} // namespace

storage::result<std::vector<std::string>> addresses_of_tenant(const storage::store& from,
                                                              const std::string& tenant) {
  std::vector<std::string> out;
  for (const auto& kind : actors::installed_kinds().all()) {
    const auto own = std::string{kind.name}.append("/").append(tenant);
    const auto last = from.last_position(own);
    if (!last)
      return tl::unexpected{last.error()};
    if (*last > 0)
      out.push_back(own);
    for (const auto separator : tenant_separators)
      if (auto added = add_addresses_with(from, own + separator, out); !added)
        return tl::unexpected{std::move(added.error())};
  }
  std::erase_if(out, [&tenant](const auto& x) { return policy().tenant_of(x) != tenant; });
  std::ranges::sort(out);
  return out;
}

storage::result<std::map<std::string, std::uint64_t>> tombstones_of_tenant(
  const storage::store& from, const std::string& tenant) {
  std::map<std::string, std::uint64_t> out;
  for (const auto& kind : actors::installed_kinds().all()) {
    const auto own = std::string{kind.name}.append("/").append(tenant);
    const auto stored = from.read_tombstone(own);
    if (!stored)
      return tl::unexpected{stored.error()};
    if (const auto& tombstone = *stored)
      out.emplace(own, tombstone->position);
    for (const auto separator : tenant_separators)
      if (auto added = add_tombstones_with(from, own + separator, out); !added)
        return tl::unexpected{std::move(added.error())};
  }
  std::erase_if(out, [&tenant](const auto& x) { return policy().tenant_of(x.first) != tenant; });
  return out;
}

} // namespace touchline::nodes
