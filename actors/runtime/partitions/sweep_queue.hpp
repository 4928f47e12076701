// Decides which of a partition's entities are rebuilt from their events, and when: those with
// outdated snapshots in the background, and those that an operator names. See snapshot_sweep.hpp.
#pragma once

#include "actors/runtime/partitions/commit_queue.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/partitions/snapshot_sweep.hpp"

#include <deque>
#include <optional>

namespace touchline::actors {

/// The next page of addresses that a sweep needs.
struct sweep_scan {
  sweep_source from;
  uint64_t order = 0;
  std::string target;
  std::string after;

  /// Reads many snapshots, so it belongs on a background thread.
  sweep_page read() const { return read_sweep_page(from, order, target, after); }
};

/// The sweeps of one partition. One advances at a time, and an operator's orders come first.
class sweep_queue {
public:
  sweep_queue(const partition_scope& scope, commit_queue& commits);

  /// Renews the number of rebuilds that may start, and adds the background sweep when it is due.
  void tick();

  /// Starts an operator's order, or reports its progress.
  rebuild_status order(const rebuild_request& request, bool is_open);

  /// Takes the result of a scan. False if its sweep is unknown.
  bool take_page(sweep_page& page);

  /// The next entity to rebuild, if the limits allow one. Follow it with `begin` or `skip`.
  std::optional<std::string> take_next(size_t active_entities);

  /// False if the entity does not need rebuilding, because that was done when it was loaded.
  bool begin(const std::string& address, bool is_in_memory);

  /// Counts the entity from `take_next` as failed.
  void skip(const std::string& why) { current()->status.add_failure(why); }

  /// An entity's rebuild has ended. `error` is empty after a success.
  void end(const std::string& address, const std::string& error);

  /// Finishes the current sweep if nothing is left, or returns the scan that it needs next.
  std::optional<sweep_scan> advance(bool may_scan);

private:
  /// Null if all sweeps are done.
  snapshot_sweep* current();
  sweep_source source() const;
  void finish(snapshot_sweep& sweep);

  partition_scope scope_;
  commit_queue& commits_;
  int64_t started_ms_;
  std::deque<snapshot_sweep> sweeps_;
  bool has_begun_background_ = false;
  size_t budget_ = 0;
  uint64_t scan_after_ticket_ = 0;
};

} // namespace touchline::actors
