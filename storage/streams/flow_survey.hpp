// What a list of flows needs from a store, without reading its archived records: how many records
// of each class there are, which began the newest flows, and which were set aside.
#pragma once

#include "storage/store.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <string>

namespace touchline::storage {

/// The properties by which records are counted.
struct record_class {
  /// The number of the message that was handled.
  std::uint32_t message = 0;
  bool begins_flow = false;
  bool is_from_entity = false;
  bool is_set_aside = false;

  /// All of it as one number, which is stored.
  std::uint64_t key() const noexcept;
  static record_class of_key(std::uint64_t key) noexcept;
};

/// Numbers of records by `record_class::key`.
using record_counts = std::map<std::uint64_t, std::uint64_t>;

/// A record, and when its flow began. Ordered by that time.
struct dated_record {
  std::int64_t began_ms = 0;
  std::string address;
  std::uint64_t position = 0;

  friend auto operator<=>(const dated_record&, const dated_record&) = default;
};

struct flow_query {
  /// Flows that began later are left out of `flow_survey::newest`.
  std::int64_t until_ms = std::numeric_limits<std::int64_t>::max();
  /// How many flows are wanted from before `until_ms`.
  std::size_t newest = 0;
  /// How many set-aside records are wanted.
  std::size_t set_aside = 0;
};

/// Collects the answer to a query, in bounded memory.
class flow_survey {
public:
  explicit flow_survey(const flow_query& query) noexcept : query_{query} {}

  /// Offers the first record of a flow. False if it is too old, as any older one would be.
  bool add_beginning(dated_record record);

  /// Offers a record that was set aside, or a deferred command that may be unanswered. False if
  /// there are too many.
  bool add_set_aside(dated_record record);

  /// Whether flows that began at this time are too old to be added.
  bool is_too_old(std::int64_t began_ms) const noexcept;

  /// The first records of the newest flows, oldest first. Flows that began in the same millisecond
  /// are all included or all left out, so there may be more than were asked for.
  const std::set<dated_record>& newest() const noexcept { return newest_; }
  const std::set<dated_record>& set_aside() const noexcept { return set_aside_; }

  record_counts counts;
  /// There are older flows than `newest`.
  bool has_older = false;
  /// There are more set-aside records than were asked for.
  bool has_more_set_aside = false;

private:
  flow_query query_;
  std::set<dated_record> newest_;
  /// The number of `newest_` for each millisecond before `until_ms`, and their sum.
  std::map<std::int64_t, std::size_t> by_time_;
  std::size_t counted_ = 0;
  std::set<dated_record> set_aside_;
};

/// For a store that has no tables of its own, and passes the query on.
class flow_surveyor {
public:
  virtual ~flow_surveyor() = default;
  virtual result<flow_survey> survey_flows(const flow_query& query) const = 0;
};

} // namespace touchline::storage
