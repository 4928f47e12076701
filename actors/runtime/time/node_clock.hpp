// A node's clock, which knows when it is in doubt (docs/adr/0080-one-rule-for-time.md).
//
// It carries the last trusted time forward with the steady clock. The distance between that and
// the system's time is the doubt. A second time also includes plausible outages, and ordinary
// timers follow that. Inside, every time is held as an offset from the steady clock.
#pragma once

#include "actors/runtime/options.hpp"
#include "actors/runtime/time/clock.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace touchline::actors {

/// A node that starts within this time of its saved state trusts its clock as before.
inline constexpr int64_t trusted_downtime_ms = int64_t{5} * 60'000;

/// A peer's time counts for this long after it was heard.
inline constexpr int64_t peer_time_lifetime_ms = 10'000;

/// A command keeps its sender's time if that differs from the node's by no more than this.
inline constexpr int64_t command_tolerance_ms = 1'000;

/// What a node's clock keeps over a restart. Times are in milliseconds since 1970.
struct clock_state {
  int64_t trusted_ms = 0;
  /// The time that will be trusted next, and for how long the node has run with it. Both are 0
  /// without a doubt.
  int64_t candidate_ms = 0;
  int64_t waited_ms = 0;
  /// `trusted_ms` began with a new data directory, and no other node has confirmed it.
  bool is_unconfirmed = false;
  /// The plausible outages since `trusted_ms`, and those of them that came after the candidate.
  int64_t outage_ms = 0;
  int64_t later_outage_ms = 0;
  /// How far the machine's clock was ahead beyond that. A restart does not make it plausible.
  int64_t jump_ms = 0;
};

/// What a node tells its peers: the time of its machine, the time that it trusts, and that time
/// with its plausible outages.
struct clock_report {
  int64_t system_ms = 0;
  int64_t trusted_ms = 0;
  int64_t plausible_ms = 0;
};

/// Reading it is thread safe and takes no lock.
class node_clock final : public clock {
public:
  /// `source` outlives it. `saved` is empty for a new data directory. With a
  /// `clock_trust_delay_ms` of 0 it trusts every time at once.
  node_clock(const clock& source, const std::optional<clock_state>& saved,
             const runtime_options& options);

  /// The system's time, or the cluster's if the majority disagrees with this machine.
  int64_t now_ms() const override;
  int64_t steady_ms() const override { return source_.steady_ms(); }
  clock_reading read() const override;
  clock_doubt doubt_about(int64_t time_ms, bool is_new) const override;
  int64_t command_time_ms(int64_t sent_ms) const override;

  /// Takes a peer's report, which the next `update` uses.
  void hear(uint32_t node, const clock_report& report);

  /// Compares the clocks of a cluster of `nodes`, and counts running time. Call it often.
  void update(size_t nodes);

  /// Trusts the time that the node serves from the next `update` on. False, and nothing changes, if
  /// that is not `time_ms`.
  bool confirm(int64_t time_ms);

  /// The running time that is left until the node trusts its next time.
  int64_t remaining_delay_ms() const;

  clock_report report() const;
  clock_state state() const;

  /// How far this machine's clock is ahead of `now_ms`: 0 unless the node follows its cluster.
  int64_t system_error_ms() const;

private:
  struct heard_clock {
    int64_t heard_ms = 0;
    int64_t system_offset = 0;
    int64_t trusted_offset = 0;
    int64_t plausible_offset = 0;
  };

  struct candidate {
    int64_t offset = 0;
    /// By the steady clock.
    int64_t since_ms = 0;
    /// The plausible outages since it was chosen.
    int64_t outage_ms = 0;
  };

  static constexpr int64_t no_offset = INT64_MIN;

  int64_t served_offset(int64_t system_offset) const;
  int64_t majority_offset(int64_t system_offset, size_t quorum) const;
  void compare_trusted_times(size_t quorum);
  void add_outage(int64_t system_offset, int64_t steady_now_ms);
  void follow(int64_t offset, int64_t steady_now_ms);
  void trust_candidate(candidate due, int64_t offset);
  void trust(int64_t offset);
  int64_t delay_for(int64_t offset) const;

  const clock& source_;
  const int64_t trust_delay_ms_;
  const int64_t max_outage_ms_;

  /// The cluster's time, the range of the times that its majority trusts, and the time that a
  /// majority finds plausible.
  std::atomic<int64_t> cluster_offset_ = no_offset;
  std::atomic<int64_t> earliest_offset_ = 0;
  std::atomic<int64_t> latest_offset_ = 0;
  std::atomic<int64_t> cluster_plausible_offset_ = 0;

  /// Guards the rest.
  mutable std::mutex mutex_;
  int64_t trusted_offset_ = 0;
  /// Never before the trusted one.
  int64_t plausible_offset_ = 0;
  std::optional<candidate> candidate_;
  bool is_unconfirmed_ = false;
  /// The trusted time does not include the downtime before this start yet.
  bool lacks_downtime_ = false;
  /// Set until the plausible time includes that downtime: the saved `jump_ms`.
  std::optional<int64_t> saved_jump_ms_;
  /// When the plausible time got it, by the steady clock.
  int64_t resumed_ms_ = 0;
  int64_t adjusted_ms_ = 0;
  std::map<uint32_t, heard_clock> peers_;
};

} // namespace touchline::actors
