#include "actors/runtime/partitions/deadline_notifier.hpp"

#include "actors/runtime/time/timer_flow.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>

namespace touchline::actors {

void deadline_notifier::set(const std::string& address, int64_t deadline_ms) {
  note_change(address);
  table_.set(address, deadline_ms);
}

void deadline_notifier::hold(const std::string& address, int64_t plausible_ms,
                             int64_t earliest_ms) {
  note_change(address);
  table_.hold(address, plausible_ms, earliest_ms);
}

void deadline_notifier::note_change(const std::string& address) {
  if (unread_after_ && address > *unread_after_)
    changed_.insert(address);
}

void deadline_notifier::restore(const std::string& address, int64_t deadline_ms) {
  if (!changed_.contains(address))
    table_.set(address, deadline_ms);
}

void deadline_notifier::note_read(std::optional<std::string> last) {
  changed_.erase(changed_.begin(), last ? changed_.upper_bound(*last) : changed_.end());
  unread_after_ = std::move(last);
}

void deadline_notifier::note_opened() {
  opened_steady_ms_ = scope_.time.steady_ms();
  // A clock that is behind may yet be set to the end of an outage.
  const auto now = scope_.time.read();
  opened_ms_ = now.doubt.behind_ms == 0 ? now.now_ms : INT64_MAX;
}

deadline_notifier::round deadline_notifier::begin_round() {
  const auto now = scope_.time.read();
  table_.release(now.earliest_ms());
  // Records that release 0.3.0 must read cannot mark a timer as irreversible.
  return {now, has_runtime_0_4(scope_.routes.revisions()) ? now.plausible_ms() : now.earliest_ms()};
}

std::optional<caf::message> deadline_notifier::take_due(const round& current) {
  const auto due = table_.take_due(current.reached_ms, scope_.options.redelivery_ms);
  if (!due)
    return std::nullopt;
  const auto& address = due->address;
  DeadlinePassed body;
  body.set_key(address.substr(address.find('/') + 1));
  body.set_deadline_ms(due->deadline_ms);
  header head;
  head.to = address;
  const auto* kind = scope_.kinds.find(kind_of(address));
  head.id = kind && kind->has_timers ? timer_id(due->deadline_ms, address)
                                     : deadline_id(due->deadline_ms);
  head.correlation = head.id;
  head.time_ms = current.now.now_ms;
  head.resumed_ms
    = std::min(opened_ms_, head.time_ms - (scope_.time.steady_ms() - opened_steady_ms_));
  return to_caf_message(std::move(head), number_of<DeadlinePassed>, body);
}

} // namespace touchline::actors
