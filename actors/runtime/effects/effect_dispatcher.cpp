#include "actors/runtime/effects/effect_dispatcher.hpp"

#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/entities/handler_mistakes.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"

#include <spdlog/spdlog.h>

#include <charconv>

namespace touchline::actors {

effect_dispatcher::effect_dispatcher(caf::actor_config& config,
                                     std::shared_ptr<const entity_environment> node)
  : event_based_actor{config},
    around_{std::move(node), nullptr, this, &sender_},
    sender_{*around_.node->routes, *around_.node->time, around_.node->options.tick_ms,
            [this](const caf::actor& to, caf::message content) {
              to->enqueue(
                caf::make_mailbox_element(ctrl(), caf::make_message_id(), {}, std::move(content)),
                context());
            }} {
  around_.node->running->fetch_add(1);
  for (const auto& effect : installed_effects()) {
    queues_.try_emplace(effect.number, effect, around_);
    if (const auto& rate = effect.options.rate; rate.attempts != 0)
      rates_.try_emplace(effect.number, effect.number, rate.period.count(), around_);
  }
  // A partition that ends breaks its promises. The sender then repeats the message.
  set_error_handler([](caf::error&) {});
  set_down_handler([this](const caf::down_msg& down) {
    if (const auto ended = partitions_.extract(down.source))
      for (auto& [number, queue] : queues_)
        queue.forget(ended.mapped(), down.source);
    advance();
  });
}

caf::behavior effect_dispatcher::make_behavior() {
  return {[this](const effects_committed& x) { take_changes(x); },
          [this](attempt_ended& x) {
            queues_.at(x.effect).end_attempt(x);
            advance();
          },
          [this](effects_tick x) { x.is_extra ? advance() : tick(); },
          [this](const answer& x) {
            if (const auto asked = sender_.take(x))
              asked->done(x);
            advance();
          },
          [this](const effects_question& x) {
            auto promise = make_response_promise();
            if (number_of_message(x.content) == number_of<EffectPermitsRequest>)
              take_permit_request(x, promise);
            else
              take_question(x, promise);
            advance();
            return promise;
          },
          [this](const executor_changed& x) { change_executor(x.executor); }};
}

/// The test kit sends its executor again after it has skipped time.
void effect_dispatcher::change_executor(const std::shared_ptr<effect_executor>& executor) {
  if (std::exchange(around_.executor, executor) != executor) {
    for (auto& [number, queue] : queues_)
      queue.change_executor();
    for (auto& [number, rate] : rates_)
      rate.resign();
  }
  advance();
}

/// A report can have thousands of calls, so a full turn of them would hold up the node for seconds.
caf::resumable::resume_result effect_dispatcher::resume(caf::execution_unit* unit,
                                                        size_t max_messages) {
  constexpr size_t messages_per_step = 4;
  constexpr size_t max_calls_per_turn = 8'192;
  for (calls_in_turn_ = 0;;) {
    const auto step = std::min(messages_per_step, max_messages);
    max_messages -= step;
    if (const auto result = event_based_actor::resume(unit, step);
        result != resume_later || max_messages == 0 || calls_in_turn_ >= max_calls_per_turn)
      return result;
  }
}

void effect_dispatcher::on_exit() {
  for (auto& [number, queue] : queues_)
    queue.forget_all();
  for (auto& [number, rate] : rates_)
    rate.resign();
  sender_.give_up();
  around_.executor.reset();
  around_.node->running->fetch_sub(1);
}

void effect_dispatcher::take_changes(const effects_committed& report) {
  if (partitions_
        .try_emplace(report.partition.address(), around_.node->routes->index_of(report.caller))
        .second)
    monitor(report.partition);
  calls_in_turn_ += report.changes->opened.size();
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
  auto needs_ticks = !rates_.empty();
  auto is_busy = false;
  std::optional<int64_t> next_ms;
  std::optional<int64_t> rate_wait_ms;
  const auto keep_earlier = [](std::optional<int64_t>& earliest, std::optional<int64_t> other) {
    if (other)
      earliest = std::min(*other, earliest.value_or(*other));
  };
  for (auto& [number, queue] : queues_) {
    const auto is_paused = find_pause(pauses_, number) != nullptr;
    const auto may_start = (queue.is_ready() || queue.is_throttled()) && check_pauses()
                           && !is_paused && around_.node->routes->suspension().empty();
    if (may_start)
      queue.start_attempts();
    queue.request_permits(may_start);
    queue.show_metrics(is_paused);
    needs_ticks = needs_ticks || !queue.is_empty();
    is_busy = is_busy || queue.is_recording() || queue.is_requesting_permits()
              || (!is_paused && queue.is_ready());
    keep_earlier(next_ms, queue.next_ms(is_paused));
    keep_earlier(rate_wait_ms, queue.next_rate_ms(!is_paused));
    if (const auto due_ms = queue.next_rate_ms(may_start);
        due_ms && !around_.executor->holds_rates())
      tick_at(*due_ms);
  }
  for (auto& [number, rate] : rates_) {
    rate.advance();
    is_busy = is_busy || rate.is_writing();
    keep_earlier(next_ms, rate.next_ms());
  }
  if (around_.executor) {
    around_.executor->note_rate_wait(rate_wait_ms);
    around_.executor->note_progress(is_busy, next_ms);
  }
  if (((needs_ticks && around_.executor) || sender_.under_way() > 0)
      && !std::exchange(is_ticking_, true))
    delayed_send(caf::actor{this}, std::chrono::milliseconds{around_.node->options.tick_ms},
                 effects_tick{});
}

void effect_dispatcher::tick_at(int64_t due_ms) {
  const auto delay_ms = std::max<int64_t>(due_ms - around_.now_ms(), 1);
  const auto steady_ms = around_.node->time->steady_ms();
  if (delay_ms > around_.node->options.tick_ms
      || (steady_ms < extra_tick_ms_ && extra_tick_ms_ <= steady_ms + delay_ms))
    return;
  extra_tick_ms_ = steady_ms + delay_ms;
  delayed_send(caf::actor{this}, std::chrono::milliseconds{delay_ms}, effects_tick{true});
}

void effect_dispatcher::take_permit_request(const effects_question& question,
                                            caf::response_promise promise) {
  const auto& head = question.content.get_as<header>(0);
  auto reply = [promise = std::move(promise), id = head.id,
                request = head.request](const tl::expected<EffectPermits, refusal>& x) mutable {
    const auto outcome = x ? refusal{OK, {}} : x.error();
    promise.deliver(
      answer{id, outcome.code, outcome.text, x ? x->SerializeAsString() : "", 0, false, request});
  };
  const auto& request
    = dynamic_cast<const EffectPermitsRequest&>(*body_of_message(question.content));
  uint32_t effect = 0;
  const auto& name = request.effect();
  if (std::from_chars(name.data(), name.data() + name.size(), effect).ec != std::errc{}
      || !is_valid_permit_request(request))
    return reply(refuse(INVALID_ARGUMENT, "The request's effect or rate is not valid."));
  if (!rates_.contains(effect) && rates_.size() >= max_coordinated_rates)
    return reply(refuse(TOO_LARGE, "Too many effects have a rate."));
  // During an upgrade, the sender's program may have a rate that this one lacks.
  rates_.try_emplace(effect, effect, request.period_ms(), around_)
    .first->second.take_request(request, question.partition, std::move(reply));
}

/// Nothing starts before the first answer, because a restore may have paused it. Later, a partition
/// without a leader must not stop the effects of all others, so the last answer stays in force.
bool effect_dispatcher::check_pauses() {
  if (!has_runtime_0_4(around_.node->routes->revisions()))
    return true;
  const auto& time = *around_.node->time;
  const auto age_ms = checked_ms_ ? time.steady_ms() - *checked_ms_ : pause_check_ms;
  if (age_ms >= pause_check_ms / 2 && !std::exchange(is_checking_, true))
    around_.ask(std::string{effect_control_address},
                {number_of<PausedEffectsGet>, std::make_shared<const PausedEffectsGet>()},
                pause_check_ms, [this, &time](const answer& x) {
                  is_checking_ = false;
                  is_control_down_ = !x.ok() || !pauses_.ParseFromString(x.body);
                  knows_pauses_ = knows_pauses_ || !is_control_down_;
                  checked_ms_ = time.steady_ms();
                });
  return knows_pauses_
         && (age_ms < pause_check_ms || (is_control_down_ && age_ms < 2 * pause_check_ms));
}

} // namespace touchline::actors
