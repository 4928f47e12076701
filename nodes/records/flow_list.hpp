// Flows counted by name and state, and listed one page at a time.
#pragma once

#include "nodes/records/stored_flows.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {
class view_reader;
} // namespace touchline

namespace touchline::nodes {

/// Each listed flow is looked up in the index. For a longer page of completed flows, or for more
/// unfinished flows or set-aside messages than these, it is quicker to read all records once.
inline constexpr size_t max_indexed_flow_page = 1'000;
inline constexpr size_t max_indexed_open_flows = 10'000;
/// The open workflows whose flows are looked up for a list. The flows of further ones are
/// estimated.
inline constexpr uint32_t max_flow_list_workflows = 200;

/// How many flows of one name are completed, running and overdue, and how many lost a step.
struct flow_count {
  /// In the order of flow_state.
  std::array<uint64_t, 3> by_state{};
  uint64_t lost = 0;
};

/// By name of the flow. The catalogue's flows are always included, and are also counted when they
/// are a part of another flow.
using flow_counts = std::map<std::string, flow_count>;

/// A place in a list of flows, which is ordered newest first and then by id.
struct flow_cursor {
  int64_t began_ms = 0;
  std::string id;

  /// The value of `next`.
  std::string text() const;
  /// Nothing if `text` did not write it.
  static std::optional<flow_cursor> parse(std::string_view text);

  friend bool operator<(const flow_cursor& a, const flow_cursor& b) {
    return a.began_ms != b.began_ms ? a.began_ms > b.began_ms : a.id < b.id;
  }
};

struct flow_request {
  /// The name of a state, or "lost" for flows that lost a step. If empty, all flows except those
  /// that completed normally.
  std::string state;
  size_t limit = 1;
  std::optional<flow_cursor> after = {};
};

struct flow_page {
  flow_counts counts;
  std::vector<flow_summary> flows;
  /// Where the next page starts; nothing on the last one.
  std::optional<flow_cursor> next;
  /// Why the counts are not exact, and running flows are missing; empty if neither is the case.
  std::string warning = {};
};

/// Counts all flows and lists one page. Archived records are read only for the listed flows, for
/// open workflows and for late answers. The list of completed flows ends at the first one whose id
/// has expired. Without `views`, flows that wait only for a workflow are counted as completed.
storage::result<flow_page> list_flows(const storage::store& from, const flow_request& what,
                                      int64_t now_ms, view_reader* views = nullptr);

/// The same from one pass over all records.
storage::result<flow_page> list_flows_by_scan(const storage::store& from, const flow_request& what,
                                              int64_t now_ms);

} // namespace touchline::nodes
