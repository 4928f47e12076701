// The last positions of many streams at once, which tell a cache what is new.
#pragma once

#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

struct stream_end {
  std::string address;
  std::uint64_t position = 0;
};

/// Implemented by a store for which one call for each stream would be slow.
class stream_end_source {
public:
  virtual ~stream_end_source() = default;

  /// Like `store::addresses`. A position is 0 if it is not known.
  virtual storage::result<std::vector<stream_end>> list_stream_ends(std::string_view prefix,
                                                                    std::string_view after,
                                                                    std::size_t limit) const = 0;
};

inline constexpr std::size_t stream_end_page = 1'000;

/// Up to `stream_end_page` of the streams after an address. A position is 0 if it is not known.
storage::result<std::vector<stream_end>> page_of_stream_ends(const storage::store& from,
                                                             std::string_view prefix,
                                                             std::string_view after);

/// All streams whose address begins with `prefix`, in order.
storage::result<std::vector<stream_end>> stream_ends(const storage::store& from,
                                                     std::string_view prefix);

} // namespace touchline::nodes
