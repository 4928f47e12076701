// The part of an entity's actor that fires its timers, and holds back what an outage must not
// cause.
#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/time/relative_timers.hpp"
#include "actors/runtime/time/timer_flow.hpp"
#include "actors/runtime/workflows/workflow_entity.hpp"
#include "messages/runtime/operations.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// The decision to start a timer again, as an irreversible one. It moves by 1 ms, because its
/// deadline is now used.
encoded_decision as_irreversible(const Timer& timer) {
  encoded_decision out;
  out.timers.push_back({timer.name(), timer.due_ms() + 1, true});
  if (timer.latest_due_ms() != 0)
    out.timer_delays[0] = {timer.latest_due_ms(), delay_of(timer)};
  return out;
}

/// Whether the timer would fire again at once, for as long as its handler waits for `earliest_ms`.
bool restarts_in_place(const encoded_decision& decided, const Timer& fired) {
  for (auto i = decided.timers.size(); i-- > 0;)
    if (const auto& x = decided.timers[i]; x.name == fired.name())
      return x.due_ms != 0 && x.due_ms <= fired.due_ms() && !x.is_irreversible
             && !decided.timer_delays.contains(i);
  return false;
}

} // namespace

/// A type with `deadline_ms` shares its deadline with the retries of its calls. Its handler must
/// not get one of theirs, even if the retry has been cancelled meanwhile.
bool entity_actor::is_for_timers(const header& head, uint32_t number,
                                 const google::protobuf::Message& body) const {
  if (number != number_of<DeadlinePassed> || kind_.has_timers)
    return number == number_of<DeadlinePassed>;
  const auto& passed = dynamic_cast<const DeadlinePassed&>(body);
  return !kind_.calls.empty() && head.dead_letter.empty() && !passed.has_timer()
         && (state_deadline_ms_ == 0 || passed.deadline_ms() < state_deadline_ms_);
}

/// Null unless the message is a deadline that fires a timer. Call it after `find_timer`.
const DeadlinePassed* entity_actor::as_timer(uint32_t number,
                                             const google::protobuf::Message& body) const {
  return fired_ && number == number_of<DeadlinePassed> ? dynamic_cast<const DeadlinePassed*>(&body)
                                                       : nullptr;
}

std::optional<header> entity_actor::with_unused_id(const header& head, uint32_t number,
                                                   const google::protobuf::Message& body) {
  if (!is_for_timers(head, number, body) || dynamic_cast<const DeadlinePassed&>(body).has_timer())
    return std::nullopt;
  // A retry leaves its id unused, because the state may ask for the same deadline later.
  if (kind_.has_timers && !find_command(head.id).value_or(std::nullopt))
    return std::nullopt;
  auto out = head;
  out.id = out.correlation = head.id + '/' + std::to_string(position_);
  return out;
}

bool entity_actor::find_timer(const header& head, uint32_t number,
                              const google::protobuf::Message& body) {
  fired_.reset();
  if (!is_for_timers(head, number, body))
    return true;
  const auto& passed = dynamic_cast<const DeadlinePassed&>(body);
  const auto retries = kind_.has_timers ? timer_table{} : retry_timers(timers_, calls_);
  const auto& timers = kind_.has_timers ? timers_ : retries;
  // A retried dead letter names its timer.
  fired_ = passed.has_timer()
             ? passed.timer()
             : timers.due_at(passed.deadline_ms(), environment_->time->read().earliest_ms());
  if (fired_)
    return true;
  // The timer waits for a trusted clock, or has fired or moved while its deadline was on the way.
  const auto [plausible_ms, earliest_ms] = timers.next_times();
  respond_held({first_deadline(plausible_ms, state_deadline_ms_), earliest_ms});
  return false;
}

/// Removes the timer that fired. That of a dead letter was removed when it was set aside.
void entity_actor::note_fired(const DeadlinePassed& passed, Record& record) const {
  if (passed.has_timer() || !fired_)
    return;
  record.set_used_deadline_ms(passed.deadline_ms());
  record.add_timer()->set_name(*fired_);
}

/// Applications from before 0.5.0 mark no timer, so what a handler decides shows whether it must
/// wait for a trusted clock.
tl::expected<encoded_decision, refusal> entity_actor::decide_timer(const header& head,
                                                                   const clock_doubt& doubt,
                                                                   const decider& decide) {
  const auto& timer = *timers_.find(fired_.value_or(""));
  const auto instead = [this](encoded_decision out) {
    result_.reset();
    return out;
  };
  // A delay must be over by the trusted time, and by the one that the clock shows.
  for (const auto time_ms : {head.time_ms - doubt.ahead_ms, head.time_ms})
    if (const auto later_ms = timers_.postponement(timer.name(), time_ms)) {
      encoded_decision postponed;
      postponed.timers.push_back({timer.name(), *later_ms, is_irreversible(timer)});
      return instead(std::move(postponed));
    }
  const auto is_certain = timer.due_ms() <= environment_->time->read().earliest_ms();
  if (!is_certain && would_delete(head, decide))
    return instead(as_irreversible(timer));
  auto decided = doubt.is_doubted() ? decide_with_doubt(head, doubt, decide) : decide(head);
  if (!is_certain && decided && (decided->ends_entity || restarts_in_place(*decided, timer)))
    return instead(as_irreversible(timer));
  return decided;
}

/// Whether the timer would delete the entity under a trusted clock. A handler that compares with
/// `earliest_ms` would now do nothing, and never be called again.
bool entity_actor::would_delete(const header& head, const decider& decide) {
  if (!kind_.workflow)
    return decide(head).map([](const auto& x) { return x.ends_entity; }).value_or(false);
  auto is_marked = false;
  handler_guard::run(environment_->guard.get(), {address_, key_, nullptr, this}, [&] {
    is_marked = is_irreversible_sleep(*entity_, address_, fired_.value_or(""));
  });
  return is_marked;
}

bool entity_actor::holds_deletion(const header& head, uint32_t number,
                                  const encoded_decision& decided) {
  if (!decided.ends_entity || fired_ || !head.dead_letter.empty())
    return false;
  const auto deadline_ms = deadline_of_flow(head.correlation);
  if (!is_future_dated(deadline_ms, environment_->time->read().earliest_ms()))
    return false;
  if (number == number_of<DeadlinePassed>)
    respond_held({0, deadline_ms});
  else if (!head.from_outside())
    respond(outcome_kind::out_of_order, {{}, OK, {}, {}, position_, false});
  else
    return false;
  return true;
}

void entity_actor::respond_held(const deadline_hold& hold) {
  entity_outcome outcome;
  outcome.position = position_;
  // As a repeat, it needs no confirmation by a majority.
  outcome.reply = {{}, OK, {}, {}, position_, true};
  outcome.hold = hold;
  send_outcome(std::move(outcome));
}

} // namespace touchline::actors
