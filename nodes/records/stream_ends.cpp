#include "nodes/records/stream_ends.hpp"

namespace touchline::nodes {

storage::result<std::vector<stream_end>> page_of_stream_ends(const storage::store& from,
                                                             std::string_view prefix,
                                                             std::string_view after) {
  if (const auto* source = dynamic_cast<const stream_end_source*>(&from))
    return source->list_stream_ends(prefix, after, stream_end_page);
  auto addresses = from.addresses(prefix, after, stream_end_page);
  if (!addresses)
    return tl::unexpected{std::move(addresses.error())};
  std::vector<stream_end> out;
  for (auto& address : *addresses)
    out.push_back({std::move(address)});
  return out;
}

storage::result<std::vector<stream_end>> stream_ends(const storage::store& from,
                                                     std::string_view prefix) {
  std::vector<stream_end> out;
  for (;;) {
    auto page = page_of_stream_ends(from, prefix, out.empty() ? std::string{} : out.back().address);
    if (!page)
      return page;
    for (auto& x : *page) {
      const auto last = x.position > 0 ? x.position : from.last_position(x.address);
      if (!last)
        return tl::unexpected{last.error()};
      out.push_back({std::move(x.address), *last});
    }
    if (page->size() < stream_end_page)
      return out;
  }
}

} // namespace touchline::nodes
