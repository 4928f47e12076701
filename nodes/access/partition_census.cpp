#include "nodes/access/partition_census.hpp"

#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <functional>

namespace touchline::nodes {

namespace {

/// Addresses arrive in order, so those of one kind are adjacent.
void count_address(std::vector<kind_count>& kinds, const std::string& address) {
  if (const auto kind = kind_of(address); kinds.empty() || kinds.back().kind != kind)
    kinds.push_back({std::string{kind}, 0, address});
  auto& last = kinds.back();
  if (last.entities < max_counted_of_kind)
    ++last.entities;
  else
    last.has_more = true;
}

/// Sorts after every address of the kind, and before those of later kinds.
std::string end_of_kind(const std::string& kind) {
  return kind + static_cast<char>('/' + 1);
}

} // namespace

tl::expected<partition_census, refusal> take_census(read_channel& channel, uint32_t partition,
                                                    std::string_view except) {
  partition_census out;
  StoreQuery query;
  auto& listing = *query.mutable_addresses();
  listing.set_limit(max_counted_of_kind + 1);
  for (uint32_t page = 0; page < max_census_pages && !out.is_complete; ++page) {
    const auto reply = channel.ask(partition, query);
    if (!reply)
      return tl::unexpected{reply.error()};
    if (!reply->has_list())
      return tl::unexpected<refusal>{
        {STORAGE_FAILED, "The partition cannot be read: " + reply->failure().text() + '.'}};
    const auto& list = reply->list();
    for (const auto& entry : list.entries())
      if (entry.key() != except)
        count_address(out.kinds, entry.key());
    out.is_complete = list.at_end();
    listing.set_after(list.looked_to());
    if (!out.kinds.empty() && out.kinds.back().has_more)
      listing.set_after(std::max(list.looked_to(), end_of_kind(out.kinds.back().kind)));
  }
  std::ranges::stable_sort(out.kinds, std::greater{}, &kind_count::entities);
  return out;
}

} // namespace touchline::nodes
