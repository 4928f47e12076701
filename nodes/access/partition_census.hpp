// Counts the entities of one partition by kind, with a bounded number of reads.
#pragma once

#include "nodes/access/read_channel.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// Counting skips to the next kind once it has found more than this many entities of one.
inline constexpr uint64_t max_counted_of_kind = 1'000;
/// The most pages of addresses that one census reads.
inline constexpr uint32_t max_census_pages = 100;

/// The entities of one kind in a partition.
struct kind_count {
  std::string kind;
  uint64_t entities = 0;
  /// The first address.
  std::string example;
  /// There are more than `entities`.
  bool has_more = false;
};

/// The entities that have records in a partition.
struct partition_census {
  /// The most numerous first.
  std::vector<kind_count> kinds;
  /// False if the pages ran out, so that entities and whole kinds may be missing.
  bool is_complete = false;
};

/// Asks the partition's leader. The entity at `except` is not counted.
tl::expected<partition_census, refusal> take_census(read_channel& channel, uint32_t partition,
                                                    std::string_view except);

} // namespace touchline::nodes
