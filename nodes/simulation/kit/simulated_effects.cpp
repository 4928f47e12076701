#include "nodes/simulation/kit/simulated_effects.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/simulation/kit/simulated_client.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace touchline::simulated {

namespace {

/// Settling waits until random faults are overcome, so they must cost little simulated time.
constexpr uint32_t max_faults_per_call = 2;
constexpr int64_t max_added_delay_ms = 3'000;
constexpr std::chrono::seconds max_provoked_timeout{30};
constexpr std::chrono::seconds max_provoked_first_delay{10};

enum class attempt_fault : uint8_t { repeated, slow, failing, lost, timed_out };

} // namespace

bool has_rated_effects() {
  return std::ranges::any_of(actors::installed_effects(),
                             [](const auto& x) { return x.options.rate.attempts != 0; });
}

/// A dispatcher keeps it for a moment after its node has crashed.
struct simulated_effects::executor final : actors::effect_executor {
  executor(simulated_effects& effects, uint32_t id)
    : owner{&effects},
      calendar{effects.cluster_.calendar()},
      node{id} {}

  void start(actors::effect_job job) override {
    if (owner)
      owner->start(node, std::move(job));
  }

  int64_t now_ms() const override { return calendar.now_ms(); }
  bool skips_time() const override { return true; }
  bool holds_rates() const override { return !owner || owner->holds_rates_; }

  void note_rate_wait(std::optional<int64_t> due_ms) override {
    rate_ms = due_ms.value_or(INT64_MAX);
  }

  void note_progress(bool has_work, std::optional<int64_t> due_ms) override {
    is_busy = has_work;
    next_ms = due_ms.value_or(INT64_MAX);
  }

  /// Null after the crash.
  simulated_effects* owner;
  const actors::clock& calendar;
  uint32_t node;
  bool is_busy = false;
  int64_t next_ms = INT64_MAX;
  int64_t rate_ms = INT64_MAX;
};

simulated_effects::simulated_effects(simulated_cluster& cluster, planned_crashes& crashes,
                                     event_log& log)
  : cluster_{cluster},
    crashes_{crashes},
    log_{log},
    settings_{std::make_shared<std::map<std::string, std::string>>()} {
  for (const auto& [name, options] : nodes::installed_application().settings)
    if (options.default_value)
      set_setting(name, *options.default_value);
}

simulated_effects::~simulated_effects() {
  for (const auto& [node, x] : executors_)
    x->owner = nullptr;
}

void simulated_effects::set_fake(uint32_t number, detail::effect_definition::function function,
                                 const testing::fake_options& options) {
  fakes_[number] = std::make_shared<const fake>(fake{std::move(function), options});
}

void simulated_effects::set_setting(const std::string& name, std::string value) {
  (*settings_)[name] = std::move(value);
}

void simulated_effects::node_started(uint32_t node) {
  if (actors::installed_effects().empty())
    return;
  executors_[node] = std::make_shared<executor>(*this, node);
  cluster_.node(node).runtime().run_effects(executors_[node]);
}

void simulated_effects::time_skipped() {
  if (!has_rated_effects())
    return;
  for (const auto& [node, x] : executors_)
    if (cluster_.is_up(node))
      cluster_.node(node).runtime().run_effects(x);
}

void simulated_effects::node_ended(uint32_t node) {
  if (const auto ended = executors_.extract(node))
    ended.mapped()->owner = nullptr;
  for (const auto& x : running_)
    if (x.node == node)
      log(x, "is lost with its node");
  running_.remove_if([node](const attempt& x) { return x.node == node; });
}

// -- attempts -------------------------------------------------------------------------------------

void simulated_effects::start(uint32_t node, actors::effect_job job) {
  const auto found = fakes_.find(job.effect->number);
  if (found == fakes_.end())
    return refuse_unfaked(job);
  job.attempt.settings = settings_;
  rated_attempts_ += job.effect->options.rate.attempts != 0 ? 1 : 0;
  starting_.push_back({node, std::move(job), found->second, executors_.at(node)});
  // A fake that sends a message runs the cluster, which cannot be done in the dispatcher's step.
  cluster_.after(0, [this] {
    auto x = std::move(starting_.front());
    starting_.pop_front();
    if (!is_lost(x))
      begin(std::move(x));
  });
}

/// Its node may also have crashed and started again.
bool simulated_effects::is_lost(const attempt& x) const {
  return !x.host->owner || !cluster_.is_up(x.node);
}

void simulated_effects::begin(attempt x) {
  plan(x);
  if (x.acts == acting::at_start)
    act(x);
  if (x.end_ms <= now_ms() || is_lost(x))
    return end(x);
  running_.push_back(std::move(x));
  poll_later();
}

void simulated_effects::refuse_unfaked(const actors::effect_job& job) {
  const auto& info = *catalogue_data::find(job.effect->number);
  const auto text = fmt::format(
    "The effect {} was called, but has no fake. Call fake<{}>(...) on the simulation first.",
    info.name, info.descriptor->name());
  if (reported_.insert(info.number).second)
    cluster_.report(text);
  job.done(refuse(UNSUPPORTED, text));
}

void simulated_effects::plan(attempt& x) {
  const auto& options = x.faked->options;
  auto& call = calls_[{x.job.effect->number, x.job.attempt.caller, x.job.attempt.idempotency_key}];
  x.repeats = options.repeats;
  x.end_ms = options.delay < x.job.attempt.timeout ? now_ms() + options.delay.count() : INT64_MAX;
  if (++call.attempts <= options.failures_before) {
    x.acts = acting::never;
  } else if (call.attempts - options.failures_before <= options.failures_after) {
    x.loses_result = true;
  } else if (has_faults_ && options.faults && call.faults < max_faults_per_call
             && cluster_.chance().chance(500)) {
    ++call.faults;
    add_fault(x);
  }
}

/// A random fault delays a result, but never uses up the call's last attempt. With a rate, it does
/// not delay or repeat the function within an attempt, so that a fake can check the rate.
void simulated_effects::add_fault(attempt& x) {
  const auto& options = x.job.effect->options;
  const auto number = x.job.attempt.number;
  const auto has_rate = options.rate.attempts != 0;
  auto worst = attempt_fault::timed_out;
  if (x.end_ms > now_ms())
    worst = attempt_fault::repeated;
  else if (number > max_faults_per_call || number == options.max_attempts
           || options.first_delay > max_provoked_first_delay)
    worst = attempt_fault::slow;
  else if (number > 1 || options.timeout > max_provoked_timeout)
    worst = attempt_fault::lost;
  auto& chance = cluster_.chance();
  switch (static_cast<attempt_fault>(chance.between(0, static_cast<int64_t>(worst)))) {
    case attempt_fault::repeated:
      x.repeats += has_rate ? 0 : 1;
      return;
    case attempt_fault::slow:
      x.end_ms
        += chance.between(0, std::min<int64_t>(max_added_delay_ms, options.timeout.count() / 2));
      x.acts = has_rate || chance.chance(500) ? acting::at_start : acting::at_end;
      break;
    case attempt_fault::failing:
      x.acts = acting::never;
      break;
    case attempt_fault::lost:
      x.loses_result = true;
      break;
    case attempt_fault::timed_out:
      x.end_ms = INT64_MAX;
      x.acts = has_rate || chance.chance(500) ? acting::at_start : acting::at_end;
      break;
  }
  x.has_fault = true;
}

void simulated_effects::act(attempt& x) {
  const auto number = x.job.effect->number;
  simulated_client client{cluster_, fmt::format("effect-{}", ++clients_),
                          [&] { return is_lost(x) || x.job.stop.stop_requested(); }};
  for (uint32_t run = 0; run <= x.repeats; ++run) {
    x.result = actors::run_attempt(x.faked->function, *x.job.body, x.job.attempt, &client);
    log(x, (run == 0 ? "acts: " : "acts again: ")
             + (x.result ? show_outcome(number, {OK, {}}, *x.result)
                         : show_outcome(number, x.result.error(), {})));
  }
  if (!is_lost(x))
    crashes_.reach(testing::crash_point::after_effect, x.node,
                   {x.job.attempt.caller, number, x.job.attempt.idempotency_key});
}

void simulated_effects::end(attempt& x) {
  if (x.acts == acting::at_end)
    act(x);
  if (is_lost(x))
    return;
  const auto is_cut_short = now_ms() < x.end_ms;
  if (x.acts == acting::never) {
    log(x, "fails without acting");
  } else if (x.loses_result || is_cut_short) {
    log(x, is_cut_short ? "is stopped before it returns" : "loses its result");
    x.result = try_again("The test kit failed this attempt after it acted.");
  }
  if (const auto delay = x.job.effect->options.first_delay;
      x.has_fault && !x.result && delay <= max_provoked_first_delay)
    recovered_ms_
      = std::max<int64_t>(recovered_ms_, now_ms() + max_faults_per_call * delay.count());
  // A standing effect has no key, so its next run must start with a clean history.
  if (x.result && x.job.attempt.idempotency_key.empty())
    calls_.erase({x.job.effect->number, x.job.attempt.caller, {}});
  x.job.done(std::move(x.result));
}

/// The calendar jumps, so the end of an attempt cannot be put on the cluster's timeline.
void simulated_effects::poll_later() {
  if (running_.empty() || std::exchange(is_polling_, true))
    return;
  cluster_.after(10 * millisecond, [this] {
    is_polling_ = false;
    const auto is_over
      = [this](const attempt& x) { return x.end_ms <= now_ms() || x.job.stop.stop_requested(); };
    // Ending one attempt can crash a node, which removes others.
    for (auto at = std::ranges::find_if(running_, is_over); at != running_.end();
         at = std::ranges::find_if(running_, is_over)) {
      auto x = std::move(*at);
      running_.erase(at);
      end(x);
    }
    poll_later();
  });
}

void simulated_effects::log(const attempt& x, const std::string& what) {
  log_.add(fmt::format("attempt {} of {} for {} on node {} {}", x.job.attempt.number,
                       show_message(x.job.effect->number, *x.job.body), x.job.attempt.caller,
                       x.node, what));
}

// -- what is left to do ---------------------------------------------------------------------------

bool simulated_effects::is_busy() const {
  return !starting_.empty() || std::ranges::any_of(executors_, [](const auto& x) {
    return x.second->is_busy;
  }) || std::ranges::any_of(running_, [](const attempt& x) { return x.job.stop.stop_requested(); });
}

std::optional<int64_t> simulated_effects::next_ms() const {
  auto next = next_rate_ms().value_or(INT64_MAX);
  for (const auto& [node, x] : executors_)
    next = std::min(next, x->next_ms);
  for (const auto& x : running_)
    next = std::min(next, x.end_ms);
  return next == INT64_MAX ? std::nullopt : std::optional{next};
}

std::optional<int64_t> simulated_effects::next_rate_ms() const {
  auto next = INT64_MAX;
  for (const auto& [node, x] : executors_)
    next = std::min(next, x->rate_ms);
  return holds_rates_ || next == INT64_MAX ? std::nullopt : std::optional{next};
}

bool simulated_effects::is_recovering() const {
  return std::ranges::any_of(running_, &attempt::has_fault)
         || next_ms().value_or(INT64_MAX) <= recovered_ms_;
}

} // namespace touchline::simulated
