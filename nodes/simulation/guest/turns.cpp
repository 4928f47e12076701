// The start of a simulated process, and what it does when all its threads wait.
#include "nodes/simulation/guest/channel.hpp"
#include "nodes/simulation/guest/cycle_counter.hpp"
#include "nodes/simulation/guest/machine.hpp"
#include "nodes/simulation/guest/notifications.hpp"
#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"
#include "nodes/simulation/guest/stream.hpp"

#include <algorithm>

namespace touchline::guest {

namespace {

/// Before this time, nothing happens outside the process.
constinit int64_t horizon_us = 0;

int64_t rounded_up_us(int64_t ns) {
  return ns == never ? never : (ns + ns_per_us - 1) / ns_per_us;
}

/// Like a kernel's timers, all but the shortest end together at a tick. That saves turns.
int64_t with_slack(int64_t wake_us) {
  constexpr int64_t tick_us = 10'000;
  constexpr int64_t exact_us = 1'000;
  if (wake_us == never || wake_us - rounded_up_us(now_ns()) <= exact_us)
    return wake_us;
  return (wake_us + tick_us - 1) / tick_us * tick_us;
}

void await_resume() {
  for (;;) {
    const auto [head, bytes] = receive();
    if (head.kind == frame_kind::resume) {
      advance_to(head.first * ns_per_us);
      horizon_us = head.second;
      set_time_of_day(head.third * ns_per_us);
      return;
    }
    if (head.kind == frame_kind::signal)
      deliver_signal(static_cast<int>(head.first));
    else
      stream::dispatch(head, bytes);
  }
}

/// False if nothing was due.
bool deliver_packets_and_alarms() {
  const auto has_fired = fire_alarms();
  return stream::dispatch_own_packets() || has_fired;
}

void pass_time(int64_t deadline_ns) {
  if (deliver_packets_and_alarms())
    return;
  const auto wake_us = with_slack(
    rounded_up_us(std::min({deadline_ns, next_alarm_ns(), stream::next_own_packet_ns()})));
  if (wake_us < horizon_us && !has_posted()) {
    advance_to(wake_us * ns_per_us);
  } else {
    post({frame_kind::idle, 0, rounded_up_us(now_ns()), wake_us, rounded_up_us(last_sync_ns())});
    await_resume();
  }
  deliver_packets_and_alarms();
}

[[gnu::constructor]] void start_process() {
  system_call(SYS_close, simulated::library_descriptor);
  const auto start = receive().head;
  const auto seed = static_cast<uint64_t>(start.second);
  start_machine(static_cast<int>(start.first), seed, start.third);
  replace_cycle_counter();
  start_scheduler(~seed, pass_time);
  await_resume();
}

/// What a process has written to its sockets is still sent when it exits.
[[gnu::destructor]] void end_process() {
  post({frame_kind::exit, 0, rounded_up_us(now_ns())});
  flush();
}

} // namespace

} // namespace touchline::guest
