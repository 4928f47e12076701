// What an operator asks a partition about its entities, and tells it to do with one of them. A
// question costs the partition one message, however many entities it is about, and the entities
// nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Which entities are in memory? Answered with `entity_rows`.
struct entity_rows_query {
  /// One entity only; empty for all that fit.
  std::string address;
  /// See fits_pattern.
  std::string pattern;
  /// Addresses greater than this.
  std::string after;
  size_t limit = 0;
};

/// An entity in memory, as its partition knows it.
struct entity_row {
  std::string address;
  /// running, passivating, waiting-for-commits, backing-off, rebuilding.
  std::string state;
  /// Messages that it has not finished.
  uint32_t waiting = 0;
  /// Messages handled, and restarts, since it came into memory.
  uint64_t handled = 0;
  uint32_t restarts = 0;
  /// Of the newest record that it made or answered by; 0 when it did neither yet.
  uint64_t position = 0;
  int64_t idle_ms = 0;
};

/// By address; with `limit` of them there may be more.
struct entity_rows {
  std::vector<entity_row> rows;
};

/// How busy are the entities in memory? Answered with `load_rows`. Unlike the other questions, it
/// makes the entities whose states have changed measure them, for the next answer.
struct load_query {
  /// See fits_pattern.
  std::string pattern;
};

struct load_row {
  std::string address;
  /// Both are from the last full interval; see load_meter.hpp.
  double messages_per_second = 0;
  double handler_ms_per_second = 0;
  uint32_t waiting = 0;
  uint32_t restarts = 0;
  /// Nothing until the state has been measured.
  std::optional<uint64_t> state_bytes;
  /// Seconds since 1970.
  int64_t last_active_s = 0;
};

/// In no particular order.
struct load_rows {
  std::vector<load_row> rows;
};

/// How many entities are in memory? Answered with `census`.
struct census_query {};

struct census {
  /// By kind.
  std::map<std::string, uint64_t> active;
  /// Since the partition began, in milliseconds.
  int64_t up_ms = 0;
};

/// Ends the actor of an entity as a defect would; it is started again. Answered with `answer`:
/// NOT_FOUND when it is not in memory.
struct restart_request {
  std::string address;
  /// It is supervised as a failure, with a delay and a limit, which an operator's restart is not.
  bool is_fault = false;
};

/// Makes an entity leave memory. Answered with `answer`: NOT_FOUND when it is not in memory,
/// UNAVAILABLE when it is busy.
struct passivate_entity {
  std::string address;
};

/// Makes every entity that is at rest write a snapshot. Answered with their number (uint64_t).
struct snapshot_all {};

/// Rebuilds states from their events, whatever their snapshots say. Answered at once with
/// `rebuild_status`; the same `order` again asks how far it has come.
struct rebuild_request {
  /// Never 0.
  uint64_t order = 0;
  /// A kind, or addresses separated by line breaks.
  std::string target;
  bool may_start = false;
};

struct rebuild_status {
  /// False if the partition has not started the order.
  bool is_known = true;
  bool is_done = false;
  uint64_t rebuilt = 0;
  uint64_t failed = 0;
  /// Why the first failure happened.
  std::string error = {};

  void add_failure(const std::string& why) {
    if (failed++ == 0)
      error = why;
  }
};

} // namespace touchline::actors
