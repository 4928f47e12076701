// Gives the commands of a connected program the cluster's time, because its own may be wrong.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "touchline/header.hpp"

#include <algorithm>
#include <cstdint>

namespace touchline::cluster {

class program_time {
public:
  /// Moves the time and the deadline of a command. The retry of a dead letter from within a flow
  /// keeps that flow's.
  static void stamp(const actors::clock& time, header& head) {
    if (!head.dead_letter.empty() && head.causation != head.correlation)
      return;
    const auto sent_ms = head.time_ms;
    head.time_ms = time.command_time_ms(sent_ms);
    if (head.time_ms == sent_ms || head.deadline_ms == 0)
      return;
    const auto is_valid = sent_ms >= 0 && head.deadline_ms >= sent_ms;
    head.deadline_ms
      = head.time_ms + (is_valid ? std::min(head.deadline_ms - sent_ms, INT64_MAX / 2) : 0);
  }

  /// The cluster's time for a program that waits for the flows which had begun by its `sent_ms`.
  /// It asks repeatedly, and must get the same time.
  int64_t begun_until_ms(const actors::clock& time, int64_t sent_ms) {
    if (sent_ms != asked_ms_) {
      asked_ms_ = sent_ms;
      until_ms_ = std::max(time.command_time_ms(sent_ms), time.now_ms());
    }
    return until_ms_;
  }

private:
  int64_t asked_ms_ = 0;
  int64_t until_ms_ = 0;
};

} // namespace touchline::cluster
