#include "actors/runtime/effects/effect_dispatcher.hpp"

#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/entities/handler_mistakes.hpp"
#include "messages/runtime/revision.hpp"

#include <spdlog/spdlog.h>

namespace touchline::actors {

effect_dispatcher::effect_dispatcher(caf::actor_config& config,
                                     std::shared_ptr<const entity_environment> node)
  : event_based_actor{config},
    around_{std::move(node), nullptr, this},
    sender_{*around_.node->routes, *around_.node->time, around_.node->options.tick_ms,
            [this](const caf::actor& to, caf::message content) {
              to->enqueue(
                caf::make_mailbox_element(ctrl(), caf::make_message_id(), {}, std::move(content)),
                context());
            }} {
  around_.node->running->fetch_add(1);
  for (const auto& effect : installed_effects())
    queues_.try_emplace(effect.number, effect, around_);
  // A partition that ends breaks its promises. The sender then repeats the message.
  set_error_handler([](caf::error&) {});
  set_down_handler([this](const caf::down_msg& down) {
    partitions_.erase(down.source);
    for (auto& [number, queue] : queues_)
      queue.forget(down.source);
    advance();
  });
}

caf::behavior effect_dispatcher::make_behavior() {
  return {[this](const effects_committed& x) { take_changes(x); },
          [this](attempt_ended& x) {
            queues_.at(x.effect).end_attempt(x);
            advance();
          },
          [this](effects_tick) { tick(); },
          [this](const answer& x) {
            if (const auto asked = sender_.take(x))
              asked->done(x);
            advance();
          },
          [this](const effects_question& x) {
            auto promise = make_response_promise();
            take_question(x, promise);
            advance();
            return promise;
          },
          [this](const executor_changed& x) {
            around_.executor = x.executor;
            advance();
          }};
}

void effect_dispatcher::on_exit() {
  for (auto& [number, queue] : queues_)
    queue.forget(nullptr);
  sender_.give_up();
  around_.executor.reset();
  around_.node->running->fetch_sub(1);
}

void effect_dispatcher::take_changes(const effects_committed& report) {
  if (partitions_.insert(report.partition.address()).second)
    monitor(report.partition);
  for (const auto& call : report.changes->opened)
    if (!queues_.contains(call.request().number()))
      spdlog::error("call {} of {} waits for the effect with the number {}, which this program "
                    "does not have",
                    call.id(), report.caller, call.request().number());
  if (const auto mistake = find_standing_mistake(report.changes->standing))
    around_.node->mistakes->warn(report.caller, *mistake);
  for (auto& [number, queue] : queues_)
    queue.update(report);
  advance();
}

void effect_dispatcher::tick() {
  is_ticking_ = false;
  for (const auto& late : sender_.chase())
    late.done(late_answer(late));
  for (auto& [number, queue] : queues_)
    queue.tick();
  advance();
}

void effect_dispatcher::advance() {
  auto has_calls = false;
  auto is_busy = false;
  std::optional<int64_t> next_ms;
  for (auto& [number, queue] : queues_) {
    const auto is_paused = find_pause(pauses_, number) != nullptr;
    if (queue.is_ready() && check_pauses() && !is_paused
        && around_.node->routes->suspension().empty())
      queue.start_attempts();
    queue.show_metrics(is_paused);
    has_calls = has_calls || !queue.is_empty();
    is_busy = is_busy || queue.is_recording() || (!is_paused && queue.is_ready());
    if (const auto next = queue.next_ms(is_paused))
      next_ms = std::min(*next, next_ms.value_or(*next));
  }
  if (around_.executor)
    around_.executor->note_progress(is_busy, next_ms);
  if (((has_calls && around_.executor) || sender_.under_way() > 0)
      && !std::exchange(is_ticking_, true))
    delayed_send(caf::actor{this}, std::chrono::milliseconds{around_.node->options.tick_ms},
                 effects_tick{});
}

/// Nothing starts before the first answer, because a restore may have paused it. Later, a partition
/// without a leader must not stop the effects of all others, so the last answer stays in force.
bool effect_dispatcher::check_pauses() {
  if (!has_runtime_0_4(around_.node->routes->revisions()))
    return true;
  const auto& time = *around_.node->time;
  const auto age_ms = checked_ms_ ? time.steady_ms() - *checked_ms_ : pause_check_ms;
  if (age_ms >= pause_check_ms / 2 && !std::exchange(is_checking_, true))
    ask(std::string{effect_control_address},
        {number_of<PausedEffectsGet>, std::make_shared<const PausedEffectsGet>()}, pause_check_ms,
        [this, &time](const answer& x) {
          is_checking_ = false;
          is_control_down_ = !x.ok() || !pauses_.ParseFromString(x.body);
          knows_pauses_ = knows_pauses_ || !is_control_down_;
          checked_ms_ = time.steady_ms();
        });
  return knows_pauses_
         && (age_ms < pause_check_ms || (is_control_down_ && age_ms < 2 * pause_check_ms));
}

void effect_dispatcher::ask(std::string to, const outgoing_message& message, int64_t timeout_ms,
                            answer_callback done) {
  sent_message x;
  x.head.to = std::move(to);
  x.head.id = x.head.correlation = "effects";
  x.head.time_ms = around_.node->time->now_ms();
  x.head.deadline_ms = x.head.time_ms + timeout_ms;
  x.number = message.number;
  x.body = message.body;
  x.done = std::move(done);
  x.since_ms = around_.node->time->steady_ms();
  x.patience_ms = timeout_ms;
  sender_.send(std::move(x));
}

} // namespace touchline::actors
