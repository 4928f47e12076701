#include "actors/runtime/effects/effect_queue.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "touchline/retry_policy.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <numeric>

namespace touchline::actors {

namespace {

std::string shown_id(const std::pair<std::string, uint64_t>& id) {
  return id.first + '#' + std::to_string(id.second);
}

caf::telemetry::int_counter* effect_counter(const effect_surroundings& around,
                                            std::string_view name, std::string_view help,
                                            const std::string& effect) {
  return around.dispatcher->home_system()
    .metrics()
    .counter_family("touchline", name, {"effect"}, help, "1", true)
    ->get_or_add({{"effect", effect}});
}

caf::telemetry::int_gauge* effect_gauge(const effect_surroundings& around, std::string_view name,
                                        std::string_view help, const std::string& effect) {
  return around.dispatcher->home_system()
    .metrics()
    .gauge_family("touchline", name, {"effect"}, help)
    ->get_or_add({{"effect", effect}});
}

} // namespace

effect_queue::effect_queue(const detail::effect_definition& effect,
                           const effect_surroundings& around)
  : effect_{effect},
    around_{around},
    name_{catalogue_data::find(effect.number)->name},
    attempts_metric_{effect_counter(around, "effect-attempts", "Attempts started.", name_)},
    failures_metric_{
      effect_counter(around, "effect-failures", "Attempts that failed or timed out.", name_)},
    overloaded_metric_{effect_counter(around, "effect-overloaded",
                                      "Calls refused because too many were pending.", name_)},
    pending_metric_{effect_gauge(around, "effects-pending", "Calls without a result.", name_)},
    running_metric_{effect_gauge(around, "effects-running", "Attempts in progress.", name_)},
    paused_metric_{effect_gauge(around, "effects-paused",
                                "Calls that wait because their effect is paused.", name_)} {}

int64_t effect_queue::now_ms() const {
  return around_.executor ? around_.executor->now_ms() : 0;
}

// -- calls come and go ----------------------------------------------------------------------------

void effect_queue::update(const effects_committed& report) {
  const auto& changes = *report.changes;
  if (const auto at = calls_.find({report.caller, changes.ended});
      changes.ended != 0 && at != calls_.end())
    remove(at->second);
  for (auto at = calls_.lower_bound({report.caller, 1});
       changes.is_complete && at != calls_.end() && at->first.first == report.caller;)
    if (auto& [id, x] = *at++;
        !std::ranges::binary_search(changes.opened, id.second, {}, &OpenCall::id))
      remove(x);
  for (const auto& call : changes.opened)
    if (call.request().number() == effect_.number)
      add_call(report, call);
  update_standing(report);
}

effect_queue::pending& effect_queue::add(const effects_committed& report, uint64_t id) {
  auto& [key, x] = *calls_.try_emplace({report.caller, id}).first;
  x.id = &key;
  x.partition = report.partition;
  return x;
}

void effect_queue::add_call(const effects_committed& report, const OpenCall& call) {
  auto& x = add(report, call.id());
  // Only an erasure changes a request, and the last error may quote what it removed.
  if (!x.error.empty() && x.call.request().body() != call.request().body())
    x.error = "The attempt failed.";
  x.call = call;
  if (x.now != phase::idle)
    return;
  const auto& options = effect_.options;
  // Only a new call is certain not to have run.
  if (!report.changes->is_complete && calls_.size() - recording_.size() > options.max_pending) {
    overloaded_metric_->inc();
    finish(x, refuse(OVERLOADED, fmt::format("{} calls of {} are pending, so this one was not "
                                             "made. Try again later.",
                                             options.max_pending, name_)));
  } else {
    enter(x, call.is_loaded() && !options.is_safe_to_repeat ? phase::held : phase::waiting,
          now_ms());
  }
}

/// An attempt changes the state itself, so it goes on when the state no longer asks for it.
void effect_queue::update_standing(const effects_committed& report) {
  const auto& wanted = report.changes->standing;
  const auto is_wanted = wanted && wanted->number == effect_.number;
  if (!is_wanted && !calls_.contains({report.caller, 0}))
    return;
  auto& x = add(report, 0);
  x.standing = is_wanted ? wanted : std::nullopt;
  if (around_.executor)
    around_.executor->note_standing(report.caller, x.standing ? x.standing->body.get() : nullptr);
  if (x.now == phase::idle || (!is_wanted && x.unfinished.empty()))
    rest(x);
}

/// The next tick finds out whether it is due, which also limits how often it runs. Without `is_due`
/// it has no work left, so it is not failing either.
void effect_queue::rest(pending& x) {
  if (x.standing && !x.standing->is_due) {
    clear_error(x);
    x.attempts = 0;
  }
  if (x.standing)
    enter(x, phase::idle);
  else
    remove(x);
}

void effect_queue::forget(const caf::actor_addr& partition) {
  for (auto at = calls_.begin(); at != calls_.end();)
    if (auto& x = at++->second; !partition || x.partition.address() == partition)
      remove(x);
}

void effect_queue::remove(pending& x) {
  for (const auto number : x.unfinished) {
    auto& attempt = running_.at(number);
    attempt.call = nullptr;
    attempt.stop.request_stop();
  }
  if (x.standing && around_.executor)
    around_.executor->note_standing(x.id->first, nullptr);
  clear_error(x);
  enter(x, phase::held);
  calls_.erase(calls_.find(*x.id));
}

void effect_queue::enter(pending& x, phase next, int64_t at_ms) {
  const std::array<timeline*, 5> lines{&idle_, nullptr, &waiting_, nullptr, &recording_};
  if (auto* line = lines.at(static_cast<size_t>(x.now)))
    line->erase(x.place);
  x.now = next;
  x.place = {at_ms, ++last_number_};
  if (auto* line = lines.at(static_cast<size_t>(next)))
    line->emplace(x.place, &x);
}

// -- attempts -------------------------------------------------------------------------------------

tl::expected<bool, std::string> effect_queue::is_due(const pending& x, int64_t later_by_ms) const {
  if (!x.standing || !x.standing->is_due || !around_.executor
      || !around_.executor->offers(effect_.number))
    return false;
  const auto time = around_.node->time->read();
  try {
    return x.standing->is_due(time.now_ms + later_by_ms, time.doubt);
  } catch (const std::exception& failure) {
    return tl::unexpected{fmt::format("`is_due` threw an exception: {}", failure.what())};
  } catch (...) {
    return tl::unexpected{std::string{"`is_due` threw an unknown exception."}};
  }
}

int64_t effect_queue::first_due_ms(const pending& x) const {
  constexpr std::chrono::milliseconds horizon = std::chrono::years{1'000};
  const auto is_due_in = [&](int64_t delay_ms) { return is_due(x, delay_ms).value_or(true); };
  if (is_due_in(0))
    return 0;
  int64_t late_ms = horizon.count();
  if (!is_due_in(late_ms))
    return INT64_MAX;
  for (int64_t early_ms = 0; early_ms + 1 < late_ms;) {
    const auto middle_ms = std::midpoint(early_ms, late_ms);
    (is_due_in(middle_ms) ? late_ms : early_ms) = middle_ms;
  }
  return now_ms() + late_ms;
}

void effect_queue::tick() {
  const auto now = now_ms();
  for (auto& [number, attempt] : running_)
    if (attempt.call && now >= attempt.timeout_ms && attempt.stop.request_stop()
        && attempt.call->now == phase::running)
      fail_attempt(*attempt.call, fmt::format("The attempt timed out after {} ms.",
                                              effect_.options.timeout.count()));
  const auto steady_ms = around_.node->time->steady_ms();
  while (!recording_.empty() && recording_.begin()->first.first < steady_ms)
    send_result(*recording_.begin()->second);
  for (auto at = idle_.begin(); at != idle_.end();)
    if (auto& x = *at++->second; is_due(x).value_or(true))
      enter(x, phase::waiting, now);
}

bool effect_queue::is_ready() const {
  return around_.executor && running_.size() < effect_.options.concurrency && !waiting_.empty()
         && waiting_.begin()->first.first <= now_ms();
}

void effect_queue::start_attempts() {
  while (is_ready()) {
    auto& x = *waiting_.begin()->second;
    const auto is_standing = x.id->second == 0;
    if (x.unfinished.size() >= (is_standing ? 1 : max_attempts_at_once)) {
      ++x.attempts;
      fail_attempt(x, "Earlier attempts have timed out, but have not returned.");
    } else if (const auto due = is_standing ? is_due(x) : true; !due.has_value()) {
      ++x.attempts;
      fail_attempt(x, due.error());
    } else if (!*due) {
      rest(x);
    } else {
      start(x);
    }
  }
}

void effect_queue::start(pending& x) {
  effect_job job;
  job.effect = &effect_;
  job.body = x.standing ? x.standing->body : parse_payload(x.call.request());
  ++x.attempts;
  if (!job.body)
    return fail_attempt(x, "This program cannot read the stored request.");
  job.attempt = {x.call.idempotency_key(), x.id->first, x.attempts, effect_.options.timeout,
                 job.stop.get_token()};
  const auto number = ++last_number_;
  job.done = [to = caf::actor{around_.dispatcher}, effect = effect_.number,
              number](attempt_result result) {
    caf::anon_send(to, attempt_ended{effect, number, std::move(result)});
  };
  const auto timeout_ms = finite_delay_ms(effect_.options.timeout);
  running_.emplace(number,
                   running_attempt{&x, timeout_ms ? now_ms() + *timeout_ms : INT64_MAX, job.stop});
  x.unfinished.push_back(number);
  enter(x, phase::running);
  attempts_metric_->inc();
  around_.executor->start(std::move(job));
}

void effect_queue::end_attempt(attempt_ended& ended) {
  const auto attempt = running_.extract(ended.attempt);
  if (!attempt || !attempt.mapped().call)
    return;
  auto& x = *attempt.mapped().call;
  const auto is_current = x.now == phase::running && x.unfinished.back() == ended.attempt;
  std::erase(x.unfinished, ended.attempt);
  const auto is_standing = x.id->second == 0;
  // An interrupted function may mistake the interruption for a refusal. Its success still counts.
  const auto is_stopped = attempt.mapped().stop.stop_requested();
  if (ended.result && is_standing) {
    clear_error(x);
    x.attempts = 0;
    rest(x);
  } else if (ended.result
             || !(is_standing || is_stopped || is_retryable(ended.result.error().code))) {
    finish(x, std::move(ended.result));
  } else if (is_current && is_stopped) {
    enter(x, phase::waiting, now_ms() + effect_.options.first_delay.count());
  } else if (is_current) {
    fail_attempt(x, ended.result.error().text);
  }
}

void effect_queue::fail_attempt(pending& x, const std::string& error) {
  const auto& options = effect_.options;
  failures_metric_->inc();
  failing_ += x.error.empty() ? 1U : 0U;
  x.error = error.empty() ? "The attempt failed." : storable_text(error);
  if (x.id->second != 0 && options.max_attempts != 0 && x.attempts >= options.max_attempts)
    return finish(x, refuse(DEADLINE_EXCEEDED,
                            fmt::format("{} was given up after attempt {}, and may or may not have "
                                        "taken effect. The last error was: {}",
                                        name_, x.attempts, x.error)));
  if (around_.executor)
    around_.executor->note_failure(effect_.number, x.id->first, x.attempts, x.error);
  const retry_policy retries{options.first_delay.count(), options.longest_delay.count()};
  enter(x, phase::waiting, now_ms() + retries.delay_ms(x.attempts));
}

void effect_queue::clear_error(pending& x) {
  if (!std::exchange(x.error, {}).empty() && --failing_ == 0 && around_.executor)
    around_.executor->note_recovery(effect_.number);
}

void effect_queue::finish(pending& x, attempt_result result) {
  if (x.now == phase::recording)
    return;
  clear_error(x);
  call_result outcome{effect_.number};
  if (result)
    outcome.reply = std::move(*result);
  else
    outcome.outcome = std::move(result.error());
  x.result = result_command(x.id->first, x.id->second, x.call.flow(), around_.node->time->now_ms(),
                            outcome);
  send_result(x);
}

void effect_queue::send_result(pending& x) {
  around_.dispatcher->send(x.partition, effect_finished{x.result});
  enter(x, phase::recording, around_.node->time->steady_ms() + around_.node->options.redelivery_ms);
}

std::optional<int64_t> effect_queue::next_ms(bool is_paused) const {
  auto next = INT64_MAX;
  if (!is_paused && !waiting_.empty() && running_.size() < effect_.options.concurrency)
    next = waiting_.begin()->first.first;
  // All attempts have the same timeout, so the oldest ends first.
  const auto oldest
    = std::ranges::find_if(running_, [](const auto& x) { return !x.second.stop.stop_requested(); });
  if (oldest != running_.end())
    next = std::min(next, oldest->second.timeout_ms);
  if (!idle_.empty() && !is_paused && around_.executor && around_.executor->skips_time())
    for (const auto& [place, x] : idle_)
      next = std::min(next, first_due_ms(*x));
  return next == INT64_MAX ? std::nullopt : std::optional{next};
}

// -- for operators --------------------------------------------------------------------------------

void effect_queue::show_metrics(bool is_paused) {
  pending_metric_->value(static_cast<int64_t>(calls_.size() - idle_.size()));
  running_metric_->value(static_cast<int64_t>(running_.size()));
  paused_metric_->value(is_paused ? static_cast<int64_t>(waiting_.size()) : 0);
}

void effect_queue::describe(uint32_t partition, const std::string& after, size_t limit,
                            EffectsReport& out) const {
  constexpr std::array states{"waiting", "held", "waiting", "running", "recording"};
  auto& summary = *out.add_effects();
  summary.set_effect(name_);
  std::map<std::string, const pending*> page;
  for (const auto& [id, x] : calls_) {
    if ((x.now == phase::idle && x.error.empty())
        || around_.node->routes->index_of(id.first) != partition)
      continue;
    summary.set_pending(summary.pending() + 1);
    summary.set_running(summary.running() + (x.now == phase::running ? 1 : 0));
    summary.set_failing(summary.failing() + (x.error.empty() ? 0 : 1));
    summary.set_held(summary.held() + (x.now == phase::held ? 1 : 0));
    if (auto text = shown_id(id); text > after)
      page.emplace(std::move(text), &x);
    if (page.size() > limit)
      page.erase(std::prev(page.end()));
  }
  for (const auto& [id, x] : page) {
    auto& row = *out.add_calls();
    row.set_id(id);
    row.set_effect(name_);
    row.set_state(states.at(static_cast<size_t>(x->now)));
    row.set_attempts(x->attempts);
    row.set_error(x->error);
    if (x->now == phase::waiting)
      row.set_retry_in_ms(std::max<int64_t>(x->place.first - now_ms(), 0));
    row.set_called_ms(x->call.flow().time_ms());
    row.set_idempotency_key(x->call.idempotency_key());
    row.set_flow(x->call.flow().correlation());
    row.set_node(around_.node->node);
  }
}

uint32_t effect_queue::retry(uint32_t partition, const std::string& id) {
  uint32_t count = 0;
  for (auto& [key, x] : calls_)
    if ((x.now == phase::held || x.now == phase::waiting)
        && around_.node->routes->index_of(key.first) == partition
        && (id.empty() || shown_id(key) == id)) {
      enter(x, phase::waiting, std::min(x.place.first, now_ms()));
      ++count;
    }
  return count;
}

} // namespace touchline::actors
