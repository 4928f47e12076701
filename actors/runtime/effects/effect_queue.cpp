#include "actors/runtime/effects/effect_queue.hpp"

#include "actors/runtime/effects/effect_key.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/revision.hpp"
#include "touchline/retry_policy.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <numeric>
#include <ranges>

namespace touchline::actors {

namespace {

constexpr int64_t permit_request_timeout_ms = 5'000;

std::string id_of_effect(const std::string& caller, uint64_t number) {
  return caller + '#' + std::to_string(number);
}

OpenCall open_call_of(const pending_effect& x) {
  OpenCall call;
  call.ParseFromString(x.call);
  return call;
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
    partitions_(around.node->routes->partitions()),
    attempts_metric_{effect_counter(around, "effect-attempts", "Attempts started.", name_)},
    failures_metric_{
      effect_counter(around, "effect-failures", "Attempts that failed or timed out.", name_)},
    overloaded_metric_{effect_counter(around, "effect-overloaded",
                                      "Calls refused because too many were pending.", name_)},
    pending_metric_{effect_gauge(around, "effects-pending", "Calls without a result.", name_)},
    running_metric_{effect_gauge(around, "effects-running", "Attempts in progress.", name_)},
    paused_metric_{effect_gauge(around, "effects-paused",
                                "Calls that wait because their effect is paused.", name_)},
    throttled_metric_{effect_gauge(around, "effects-waiting-for-rate",
                                   "Calls that wait for their effect's rate.", name_)} {
  if (effect.options.rate.attempts != 0)
    rate_.emplace(effect.options);
}

// -- calls come and go ----------------------------------------------------------------------------

void effect_queue::update(const effects_committed& report) {
  const auto& changes = *report.changes;
  const auto index = around_.node->routes->index_of(report.caller);
  if (auto* ended
      = changes.ended != 0 ? find(index, id_of_effect(report.caller, changes.ended)) : nullptr)
    remove(*ended);
  if (changes.is_complete) {
    auto& calls = partitions_[index].calls;
    const auto prefix = report.caller + '#';
    for (auto at = calls.lower_bound(prefix); at != calls.end() && at->first.starts_with(prefix);)
      if (auto& x = at++->second;
          x.number != 0 && x.caller() == report.caller
          && !std::ranges::binary_search(changes.opened, x.number, {}, &OpenCall::id))
        remove(x);
  }
  for (const auto& call : changes.opened)
    if (call.request().number() == effect_.number)
      add_call(report, index, call);
  update_standing(report, index);
}

pending_effect* effect_queue::find(uint32_t index, const std::string& id) {
  auto& calls = partitions_.at(index).calls;
  const auto at = calls.find(id);
  return at == calls.end() ? nullptr : &at->second;
}

pending_effect& effect_queue::add(const effects_committed& report, uint32_t index,
                                  uint64_t number) {
  const auto [at, is_new]
    = partitions_[index].calls.try_emplace(id_of_effect(report.caller, number));
  size_ += is_new ? 1 : 0;
  auto& x = at->second;
  x.id = &at->first;
  x.number = number;
  x.partition = report.partition;
  x.partition_index = index;
  return x;
}

void effect_queue::add_call(const effects_committed& report, uint32_t index, const OpenCall& call) {
  auto& x = add(report, index, call.id());
  // Only an erasure changes a request, and the last error may quote what it removed.
  if (!x.error.empty() && open_call_of(x).request().body() != call.request().body())
    set_error(x, "The attempt failed.");
  x.call = call.SerializeAsString();
  if (!effect_.rate_key.empty())
    set_rate_key(x, parse_payload(call.request()).get());
  if (x.now != phase::idle)
    return;
  // A clock that was ahead must not keep the call at the back.
  x.called = {std::min(call.flow().time_ms(), around_.node->time->now_ms()), ++last_number_};
  const auto& options = effect_.options;
  // Only a new call is certain not to have run.
  if (!report.changes->is_complete && size_ - recording_.size() > options.max_pending) {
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
void effect_queue::update_standing(const effects_committed& report, uint32_t index) {
  const auto& wanted = report.changes->standing;
  const auto is_wanted = wanted && wanted->number == effect_.number;
  if (!is_wanted && (size_ == 0 || !find(index, id_of_effect(report.caller, 0))))
    return;
  auto& x = add(report, index, 0);
  x.standing = is_wanted ? std::make_unique<standing_effect>(*wanted) : nullptr;
  if (is_wanted && !effect_.rate_key.empty())
    set_rate_key(x, wanted->body.get());
  if (around_.executor)
    around_.executor->note_standing(report.caller, x.standing ? x.standing->body.get() : nullptr);
  if (x.now == phase::idle || (!is_wanted && x.unfinished.empty()))
    rest(x);
}

void effect_queue::set_rate_key(pending& x, const google::protobuf::Message* request) {
  const auto key = request ? rate_key_of(*request, effect_.rate_key) : 0;
  if (rate_ && x.now == phase::throttled && key != x.rate_key) {
    rate_->remove(x.rate_key, x.place);
    rate_->add(key, x.place, x);
  }
  x.rate_key = key;
}

/// The next tick finds out whether it is due, which also limits how often it runs. Without `is_due`
/// it has no work left, so it is not failing either.
void effect_queue::rest(pending& x) {
  if (x.standing && !x.standing->is_due) {
    set_error(x, {});
    x.attempts = 0;
  }
  if (x.standing)
    enter(x, phase::idle);
  else
    remove(x);
}

void effect_queue::forget(uint32_t index, const caf::actor_addr& partition) {
  auto& calls = partitions_.at(index).calls;
  for (auto at = calls.begin(); at != calls.end();)
    if (auto& x = at++->second; x.partition.address() == partition)
      remove(x);
}

void effect_queue::forget_all() {
  for (auto& [calls, summary] : partitions_)
    while (!calls.empty())
      remove(calls.begin()->second);
}

void effect_queue::change_executor() {
  ++executors_;
  if (rate_)
    rate_->reset();
}

void effect_queue::remove(pending& x) {
  for (const auto number : x.unfinished) {
    auto& attempt = running_.at(number);
    attempt.call = nullptr;
    attempt.stop.request_stop();
  }
  if (x.standing && around_.executor)
    around_.executor->note_standing(x.caller(), nullptr);
  set_error(x, {});
  enter(x, phase::held);
  count(x, -1);
  --size_;
  auto& calls = partitions_[x.partition_index].calls;
  calls.erase(calls.find(*x.id));
}

void effect_queue::count(const pending& x, int change) {
  auto& sum = partitions_[x.partition_index].summary;
  const auto changed = [change](uint32_t number, bool applies) {
    return applies ? number + static_cast<uint32_t>(change) : number;
  };
  sum.set_pending(changed(sum.pending(), x.now != phase::idle || !x.error.empty()));
  sum.set_running(changed(sum.running(), x.now == phase::running));
  sum.set_failing(changed(sum.failing(), !x.error.empty()));
  sum.set_held(changed(sum.held(), x.now == phase::held));
  sum.set_waiting_for_rate(changed(sum.waiting_for_rate(), x.now == phase::throttled));
}

void effect_queue::enter(pending& x, phase next, int64_t at_ms) {
  std::pair place{at_ms, ++last_number_};
  if (rate_ && next == phase::waiting && at_ms <= now_ms()) {
    next = phase::throttled;
    place = x.number != 0 && x.attempts < max_attempts_in_place
              ? x.called
              : std::pair{around_.node->time->now_ms(), last_number_};
  }
  const std::array<timeline*, 6> lines{&idle_, nullptr, &waiting_, nullptr, nullptr, &recording_};
  if (auto* line = lines.at(static_cast<size_t>(x.now)))
    line->erase(x.place);
  if (rate_ && x.now == phase::throttled) {
    rate_->remove(x.rate_key, x.place);
    --throttled_;
  }
  count(x, -1);
  x.now = next;
  count(x, 1);
  x.place = place;
  if (auto* line = lines.at(static_cast<size_t>(next)))
    line->emplace(x.place, &x);
  if (rate_ && next == phase::throttled) {
    rate_->add(x.rate_key, x.place, x);
    ++throttled_;
  }
}

// -- the rate -------------------------------------------------------------------------------------

void effect_queue::request_permits(bool may_start) {
  if (!rate_ || !around_.is_running() || around_.executor->holds_rates())
    return;
  auto request = rate_->begin_request(may_start ? free_threads() : 0, now_ms());
  if (!request)
    return;
  request->set_effect(std::to_string(effect_.number));
  request->set_node(around_.node->node);
  send_permit_request(std::make_shared<const EffectPermitsRequest>(std::move(*request)), 0);
}

/// The connection to a node that runs 0.4.0 refuses the request. The next partition then stands in.
void effect_queue::send_permit_request(std::shared_ptr<const EffectPermitsRequest> request,
                                       uint32_t skipped) {
  const auto& routes = *around_.node->routes;
  auto to = rate_address(effect_.number);
  if (skipped > 0)
    to = address_in_partition(rate_entity::kind,
                              (routes.index_of(to) + skipped) % routes.partitions(),
                              routes.partitions());
  const outgoing_message message{number_of<EffectPermitsRequest>, request};
  around_.ask(
    std::move(to), message, permit_request_timeout_ms,
    [this, &routes, request = std::move(request), skipped, executor = executors_](const answer& x) {
      if (!rate_ || executor != executors_)
        return;
      if (x.code == UNSUPPORTED && skipped + 1 < routes.partitions()
          && !routes.revisions().includes(added_in(*request->GetDescriptor())))
        return send_permit_request(request, skipped + 1);
      EffectPermits permits;
      rate_->end_request(x.ok() && permits.ParseFromString(x.body) ? &permits : nullptr, now_ms());
    });
}

std::optional<int64_t> effect_queue::next_rate_ms(bool may_start) const {
  if (!rate_ || !around_.is_running())
    return std::nullopt;
  return rate_->next_ms(may_start ? free_threads() : 0, now_ms());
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

pending_effect* effect_queue::next_call() {
  if (!around_.executor)
    return nullptr;
  const auto now = now_ms();
  const auto has_due_call
    = [&] { return !waiting_.empty() && waiting_.begin()->first.first <= now; };
  if (!rate_)
    return free_threads() > 0 && has_due_call() ? waiting_.begin()->second : nullptr;
  while (has_due_call())
    enter(*waiting_.begin()->second, phase::waiting, now);
  return free_threads() > 0 && around_.is_running() && !around_.executor->holds_rates()
           ? rate_->next_call(now)
           : nullptr;
}

bool effect_queue::is_ready() {
  return next_call() != nullptr;
}

void effect_queue::start_attempts() {
  while (auto* next = next_call()) {
    auto& x = *next;
    const auto is_standing = x.number == 0;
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
  const auto call = open_call_of(x);
  job.body = x.standing ? x.standing->body : parse_payload(call.request());
  ++x.attempts;
  if (!job.body)
    return fail_attempt(x, "This program cannot read the stored request.");
  job.attempt = {call.idempotency_key(), x.caller(), x.attempts, effect_.options.timeout,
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
  if (rate_)
    rate_->begin_attempt(number, now_ms());
  enter(x, phase::running);
  attempts_metric_->inc();
  around_.executor->start(std::move(job));
}

void effect_queue::end_attempt(attempt_ended& ended) {
  if (rate_)
    rate_->end_attempt(ended.attempt, now_ms());
  const auto attempt = running_.extract(ended.attempt);
  if (!attempt || !attempt.mapped().call)
    return;
  auto& x = *attempt.mapped().call;
  const auto is_current = x.now == phase::running && x.unfinished.back() == ended.attempt;
  std::erase(x.unfinished, ended.attempt);
  const auto is_standing = x.number == 0;
  // An interrupted function may mistake the interruption for a refusal. Its success still counts.
  const auto is_stopped = attempt.mapped().stop.stop_requested();
  if (ended.result && is_standing) {
    set_error(x, {});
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
  set_error(x, error.empty() ? "The attempt failed." : storable_text(error));
  if (x.number != 0 && options.max_attempts != 0 && x.attempts >= options.max_attempts)
    return finish(x, refuse(DEADLINE_EXCEEDED,
                            fmt::format("{} was given up after attempt {}, and may or may not have "
                                        "taken effect. The last error was: {}",
                                        name_, x.attempts, x.error)));
  if (around_.executor)
    around_.executor->note_failure(effect_.number, x.caller(), x.attempts, x.error);
  const retry_policy retries{options.first_delay.count(), options.longest_delay.count()};
  enter(x, phase::waiting, now_ms() + retries.delay_ms(x.attempts));
}

void effect_queue::set_error(pending& x, std::string error) {
  const auto was_failing = !x.error.empty();
  count(x, -1);
  x.error = std::move(error);
  count(x, 1);
  if (!was_failing && !x.error.empty())
    ++failing_;
  else if (was_failing && x.error.empty() && --failing_ == 0 && around_.executor)
    around_.executor->note_recovery(effect_.number);
}

void effect_queue::finish(pending& x, attempt_result result) {
  if (x.now == phase::recording)
    return;
  set_error(x, {});
  call_result outcome{effect_.number};
  if (result)
    outcome.reply = std::move(*result);
  else
    outcome.outcome = std::move(result.error());
  x.result = result_command(x.caller(), x.number, open_call_of(x).flow(),
                            around_.node->time->now_ms(), outcome);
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
  pending_metric_->value(static_cast<int64_t>(size_ - idle_.size()));
  running_metric_->value(static_cast<int64_t>(running_.size()));
  paused_metric_->value(is_paused ? static_cast<int64_t>(waiting_.size() + throttled_) : 0);
  throttled_metric_->value(static_cast<int64_t>(throttled_));
}

void effect_queue::describe(uint32_t partition, const std::string& after, size_t limit,
                            EffectsReport& out) const {
  constexpr std::array states{"waiting", "held", "waiting", "waiting", "running", "recording"};
  const auto& [calls, sum] = partitions_.at(partition);
  auto& summary = *out.add_effects() = sum;
  summary.set_effect(name_);
  size_t listed = 0;
  for (auto at = calls.upper_bound(after); at != calls.end() && listed < limit; ++at) {
    const auto& [id, x] = *at;
    if (x.now == phase::idle && x.error.empty())
      continue;
    ++listed;
    const auto call = open_call_of(x);
    auto& row = *out.add_calls();
    row.set_id(id);
    row.set_effect(name_);
    row.set_state(states.at(static_cast<size_t>(x.now)));
    row.set_waits_for_rate(x.now == phase::throttled);
    row.set_attempts(x.attempts);
    row.set_error(x.error);
    if (x.now == phase::waiting)
      row.set_retry_in_ms(std::max<int64_t>(x.place.first - now_ms(), 0));
    row.set_called_ms(call.flow().time_ms());
    row.set_idempotency_key(call.idempotency_key());
    row.set_flow(call.flow().correlation());
    row.set_node(around_.node->node);
  }
}

/// A call that waits for the rate has no delay to skip, and keeps its place.
uint32_t effect_queue::retry(uint32_t partition, const std::string& id) {
  auto& calls = partitions_.at(partition).calls;
  const auto [first, last]
    = id.empty() ? std::pair{calls.begin(), calls.end()} : calls.equal_range(id);
  uint32_t found = 0;
  for (auto& [key, x] : std::ranges::subrange{first, last}) {
    const auto is_delayed = x.now == phase::held || x.now == phase::waiting;
    found += is_delayed || x.now == phase::throttled ? 1 : 0;
    if (is_delayed)
      enter(x, phase::waiting, std::min(x.place.first, now_ms()));
  }
  return found;
}

} // namespace touchline::actors
