// Where each entity's stream ended when a backup began. The backup copies at least that far,
// whatever the records' dates.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <string_view>
#include <utility>

#include <xxhash.h>

namespace touchline::nodes {

/// The most entities whose ends a backup notes, at 16 bytes each. It copies all records of the
/// rest.
inline constexpr std::size_t max_listed_ends = 1'000'000;

class listed_ends {
public:
  static constexpr auto unknown = std::numeric_limits<std::uint64_t>::max();

  /// Release 0.2.0 lists no positions, which gives 0.
  void add(std::string_view address, std::uint64_t position) {
    if (!is_full())
      ends_.emplace_back(hash_of(address), position == 0 ? unknown : position);
  }

  bool is_full() const { return ends_.size() == max_listed_ends; }

  /// Comes between the last `add` and the first `end_of`.
  void sort() { std::ranges::sort(ends_, std::greater{}); }

  /// 0 for an entity that had no records. Addresses with the same hash share the highest end.
  std::uint64_t end_of(std::string_view address) const {
    const auto hash = hash_of(address);
    const auto at = std::ranges::lower_bound(ends_, entry{hash, unknown}, std::greater{});
    if (at != ends_.end() && at->first == hash)
      return at->second;
    return is_full() ? unknown : 0;
  }

private:
  using entry = std::pair<std::uint64_t, std::uint64_t>;

  static std::uint64_t hash_of(std::string_view address) {
    return XXH3_64bits(address.data(), address.size());
  }

  std::deque<entry> ends_;
};

} // namespace touchline::nodes
