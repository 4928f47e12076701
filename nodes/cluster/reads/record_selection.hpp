// Decides on a leader which records of its logs a follower needs. See `TailSelection` in
// cluster.proto.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/views/view_slots.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::cluster {

/// Whether a record can change a gateway's lookups. Null stands for one that cannot be parsed.
bool can_change_lookups(std::string_view kind, const Record* record);

/// The partition whose leader collects a feed: the one with the feed's subscriptions.
uint32_t collecting_partition(std::string_view feed, uint32_t partitions);

/// What a record's content means for followers. It takes parsing, so it is found out only once.
struct record_effects {
  bool removes_data = true;
  bool changes_lookups = true;
  /// The sources of views for its kind that it leaves as they are.
  std::vector<const detail::view_source*> unchanged = {};
};

/// A record of a log entry.
struct selectable_record {
  std::string address;
  uint64_t position = 0;
  std::string bytes;
  std::optional<record_effects> effects = {};
};

class record_selection {
public:
  /// Nothing if the query has no selection, or one from another build.
  static std::optional<record_selection> of(const TailQuery& query, uint32_t partitions);

  /// May fill in the record's effects.
  bool includes(selectable_record& record) const;

private:
  struct conditions {
    bool is_whole = false;
    bool for_lookups = false;
    bool for_removals = false;
    std::vector<const detail::view_source*> held = {};
    std::vector<const detail::view_source*> observed = {};
  };

  record_selection(const TailSelection& x, uint32_t partitions);

  bool is_for_feeds(std::string_view address) const;

  std::map<std::string, conditions, std::less<>> by_kind_;
  nodes::view_slots slots_;
  uint32_t partitions_;
  std::set<uint32_t> feed_partitions_;
};

} // namespace touchline::cluster
