#include "actors/runtime/supervision/handler_guard.hpp"

#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/log_context.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <cstring>
#include <thread>
#include <utility>

#include <sys/resource.h>
#include <xxhash.h>

namespace touchline::actors {

namespace {

using call_stage = handler_thread::stage;

/// A longer gap between two looks is a pause of the whole process, and counts as this much.
constexpr int64_t max_look_interval_ms = 500;

/// Failed trial runs log at most one stack trace in this time.
constexpr std::chrono::seconds trace_log_interval{1};

constexpr int lowest_thread_priority = 19;

uint64_t hash_of_text(std::string_view text) {
  return XXH3_64bits(text.data(), text.size());
}

/// Stands for the functions of views. No message has this number.
constexpr uint32_t view_call_number = 0xffff;

std::string name_of_call(const handler_call& call) {
  if (call.key.message_number() == view_call_number)
    return "view";
  const auto* info = catalogue_data::find(call.key.message_number());
  return info ? info->name : "load";
}

/// "the handler of seat.hold in show/hamlet", or "`apply` on record 7 of show/hamlet".
std::string describe_call(const handler_call& call, uint64_t position) {
  if (call.key.message_number() == view_call_number)
    return fmt::format("a view's function for {}", call.address);
  if (call.head)
    return fmt::format("the handler of {} in {}", name_of_call(call), call.address);
  return position == 0 ? fmt::format("`apply` on a record of {}", call.address)
                       : fmt::format("`apply` on record {} of {}", position, call.address);
}

std::string flow_of_call(const handler_call& call) {
  return call.head ? call.head->correlation : std::string{};
}

/// The same as `describe_call`, with the ids that lead to the message.
std::string describe_for_log(const handler_call& call, uint64_t position) {
  auto out = describe_call(call, position);
  if (call.head)
    out += fmt::format(" (message {}, flow {})", call.head->message_id(), call.head->correlation);
  return out;
}

std::string timeout_text(int64_t limit_ms) {
  return fmt::format("did not return within {:g} s", static_cast<double>(limit_ms) / 1'000);
}

std::string crash_text(const crash_report& report) {
  const auto* name = ::sigabbrev_np(report.signal);
  return name ? fmt::format("crashed with SIG{} ({})", name, ::sigdescr_np(report.signal))
              : "ended the process";
}

std::string as_sentence(std::string text) {
  if (text.starts_with('t'))
    text.front() = 'T';
  return text + '.';
}

struct newest_guard {
  std::mutex mutex;
  std::weak_ptr<handler_guard> guard;
  std::atomic<uint64_t> count = 0;
};

newest_guard& guards_of_process() {
  static newest_guard newest;
  return newest;
}

} // namespace

call_key load_key(std::string_view address) {
  constexpr unsigned number_bits = 16;
  return {hash_of_text(address), hash_of_text(kind_of(address)) << number_bits, 0};
}

call_key view_call_key(std::string_view address, std::string_view view_name) {
  const auto load = load_key(address);
  return {load.entity, load.handler | view_call_number, hash_of_text(view_name) | 1U};
}

call_key message_key(call_key load, const header& head, uint32_t number) {
  const auto& sender = head.from_outside() ? head.id : head.from;
  return {load.entity, load.handler | number,
          XXH3_64bits_withSeed(sender.data(), sender.size(), head.sequence) | 1U};
}

std::optional<std::string> why_blocked(const runtime_options& options, std::string_view address) {
  if (std::ranges::none_of(options.blocked_entities,
                           [address](const auto& x) { return fits_pattern(x, address); }))
    return std::nullopt;
  return fmt::format("An operator has blocked {} with the setting blocked-entities.", address);
}

std::shared_ptr<handler_guard> handler_guard::create(const std::filesystem::path& file,
                                                     runtime_options options) {
  auto guard = std::make_shared<handler_guard>(file, std::move(options));
  auto& newest = guards_of_process();
  const std::lock_guard lock{newest.mutex};
  newest.guard = guard;
  return guard;
}

std::shared_ptr<handler_guard> handler_guard::of_process() {
  auto& newest = guards_of_process();
  const std::lock_guard lock{newest.mutex};
  return newest.guard.lock();
}

handler_guard::handler_guard(const std::filesystem::path& file, runtime_options options)
  : options_{std::move(options)},
    id_{++guards_of_process().count},
    file_{file, hash_of_text(program_build())},
    has_suspects_{!file_.suspects().empty()} {}

// -- the calling thread ---------------------------------------------------------------------------

handler_guard::scope::scope(handler_guard& guard, const handler_call& call, bool& is_abandoned)
  : guard_{guard},
    thread_{*this_handler_thread()},
    is_abandoned_{is_abandoned} {
  if (thread_.guard.load(std::memory_order_relaxed) != guard.id_)
    guard.adopt_this_thread();
  auto& mark = *thread_.mark;
  mark.key = call.key;
  mark.trial = call.trial;
  mark.state.store(call_mark::stage::running, std::memory_order_release);
  thread_.call = &call;
  thread_.calls.store(thread_.calls.load(std::memory_order_relaxed) + 1, std::memory_order_relaxed);
  thread_.state.store(call_stage::running, std::memory_order_release);
}

handler_guard::scope::~scope() {
  // The crash may have damaged any memory, so no further result is used.
  while (is_process_crashing())
    std::this_thread::sleep_for(std::chrono::seconds{1});
  if (auto expected = call_stage::running;
      !thread_.state.compare_exchange_strong(expected, call_stage::idle)) {
    const std::lock_guard lock{guard_.mutex_};
    is_abandoned_ = thread_.state.exchange(call_stage::idle) == call_stage::abandoned;
  }
  thread_.mark->state.store(call_mark::stage::idle, std::memory_order_release);
}

void handler_guard::adopt_this_thread() {
  catch_crashes_of_this_thread();
  const auto& thread = this_handler_thread();
  const std::lock_guard lock{mutex_};
  auto place = std::ranges::find_if(
    threads_, [&](const watched_thread& x) { return x.thread == thread || x.thread->has_ended; });
  if (place == threads_.end())
    place = threads_.emplace(place);
  *place = {thread};
  const auto index = static_cast<std::size_t>(place - threads_.begin());
  while (index >= crash_file::max_marks + spare_marks_.size())
    spare_marks_.push_back(std::make_unique<call_mark>());
  thread->mark = index < crash_file::max_marks ? &file_.mark(index)
                                               : spare_marks_[index - crash_file::max_marks].get();
  thread->guard = id_;
}

verdict handler_guard::judge(const call_key& key) const {
  const std::lock_guard lock{mutex_};
  return file_.judge(key);
}

void handler_guard::admit_trial(const handler_call& call) {
  using enum handler_stopped::reason;
  const std::lock_guard lock{mutex_};
  if (file_.judge(call.key) == verdict::rejected) {
    const auto known = call.head ? load_errors_.end() : load_errors_.find(call.key.entity);
    throw handler_stopped{known != load_errors_.end()
                            ? known->second
                            : as_sentence(describe_call(call, 0)
                                          + (call.head ? " has crashed a node repeatedly"
                                                       : " has crashed or timed out on a node")),
                          failed_trial};
  }
  if (!call.head && trial_loads_ >= max_trial_loads)
    throw handler_stopped{"Too many entities are being loaded after a failure. Retry shortly.",
                          too_many_trials};
  trial_loads_ += call.head ? 0 : 1;
}

void handler_guard::try_first(handler_call& call, const std::function<void()>& body) {
  admit_trial(call);
  ++trial_runs_;
  call.trial = trial_kind::ordinary;
  auto& thread = *this_handler_thread();
  std::optional<crash_report> report;
  run(this, call, [&] {
    thread.is_in_trial = true;
    report = run_in_child(body, std::chrono::milliseconds{options_.handler_timeout_ms},
                          [&] { thread.mark->trial = call.trial = trial_kind::much_memory; });
  });
  thread.is_in_trial = false;
  std::unique_lock lock{mutex_};
  trial_loads_ -= call.head ? 0 : 1;
  if (!report)
    return file_.clear(call.key);
  const auto outcome
    = report->has_timed_out ? timeout_text(options_.handler_timeout_ms) : crash_text(*report);
  const auto error = as_sentence(describe_call(call, report->position) + ' ' + outcome);
  note_failure(call, report->has_timed_out ? "timeout" : "crash", failure_kind::contained);
  note_load_error(call, error);
  const auto has_trace = may_log_trace();
  lock.unlock();
  spdlog::error("{} {} in a trial run{}", describe_for_log(call, report->position), outcome,
                has_trace ? report->trace.text() : "");
  throw handler_stopped{error, handler_stopped::reason::failed_trial};
}

void handler_guard::note_load_error(const handler_call& call, const std::string& text) {
  if (call.head)
    return;
  if (load_errors_.size() >= max_suspects)
    load_errors_.clear();
  load_errors_[call.key.entity] = text;
}

bool handler_guard::may_log_trace() {
  const auto now = std::chrono::steady_clock::now();
  if (last_trace_ && now - *last_trace_ < trace_log_interval)
    return false;
  last_trace_ = now;
  return true;
}

void handler_guard::note_failure(const handler_call& call, std::string_view what,
                                 failure_kind kind) {
  count(call, what);
  file_.add(call.key, kind, call.trial != trial_kind::none && kind == failure_kind::crashed);
  has_suspects_ = true;
}

void handler_guard::count(const handler_call& call, std::string_view what) {
  ++incidents_[{what, std::string{kind_of(call.address)}, name_of_call(call)}];
}

// -- the watching thread --------------------------------------------------------------------------

std::vector<slow_call> handler_guard::look() {
  const std::lock_guard lock{mutex_};
  const auto elapsed
    = std::chrono::floor<std::chrono::milliseconds>(std::chrono::steady_clock::now() - last_look_);
  last_look_ += elapsed;
  const auto elapsed_ms = std::min<int64_t>(elapsed.count(), max_look_interval_ms);
  if (has_suspects_) {
    file_.age(elapsed_ms);
    has_suspects_ = !file_.suspects().empty();
  }
  std::vector<slow_call> out;
  for (auto& x : threads_) {
    look_at(x, elapsed_ms);
    if (x.slow)
      out.push_back(*x.slow);
  }
  return out;
}

void handler_guard::look_at(watched_thread& x, int64_t elapsed_ms) {
  auto& thread = *x.thread;
  const auto state = thread.guard == id_ ? thread.state.load() : call_stage::idle;
  if (state == call_stage::crashed) {
    const auto& call = *thread.call;
    // Reading the symbols can take longer than an election, so the peers are warned before that.
    if (!std::exchange(x.is_crash_noted, true))
      return note_failure(call, "crash", failure_kind::crashed);
    if (std::exchange(x.is_crash_logged, true))
      return;
    const log_context flow{flow_of_call(call)};
    spdlog::critical("{} {}; the process will exit{}",
                     describe_for_log(call, thread.crash.position), crash_text(thread.crash),
                     thread.crash.trace.text());
    spdlog::default_logger()->flush();
    return;
  }
  if (const auto call = thread.calls.load(); state == call_stage::idle || call != x.call) {
    if (x.slow && !x.slow->is_abandoned)
      spdlog::info("{} ended after {} ms", x.slow->handler, x.running_ms);
    x = {x.thread, call};
    return;
  }
  x.running_ms += elapsed_ms;
  if (x.running_ms >= std::min(slow_handler_ms, options_.handler_timeout_ms))
    inspect_slow_call(x);
  if (x.slow)
    x.slow->running_ms = x.running_ms;
}

void handler_guard::inspect_slow_call(watched_thread& x) {
  auto& thread = *x.thread;
  auto expected = call_stage::running;
  if (!thread.state.compare_exchange_strong(expected, call_stage::inspected))
    return;
  auto next = call_stage::running;
  if (thread.calls == x.call) {
    const auto& call = *thread.call;
    const auto position = call.position.load();
    const log_context flow{flow_of_call(call)};
    if (!x.slow) {
      x.slow = {std::string{call.address}, describe_call(call, position), 0, false,
                call.is_replica_read,      call.owner != nullptr};
      count(call, "slow");
      spdlog::warn("{} is slow: it has been running for {} ms", describe_for_log(call, position),
                   x.running_ms);
    }
    // A trial run has a time limit of its own.
    const auto is_over = !thread.is_in_trial && x.running_ms >= options_.handler_timeout_ms;
    if (is_over || is_stopping_) {
      next = call_stage::abandoned;
      x.slow->is_abandoned = true;
      ::setpriority(PRIO_PROCESS, static_cast<id_t>(thread.system_id.load()),
                    lowest_thread_priority);
    }
    if (is_over) {
      const auto outcome = timeout_text(options_.handler_timeout_ms);
      note_failure(call, "timeout", failure_kind::contained);
      spdlog::error("{} {} and was abandoned", describe_for_log(call, position), outcome);
      const auto error = as_sentence(describe_call(call, position) + ' ' + outcome);
      note_load_error(call, error);
      if (call.owner)
        call.owner->handler_timed_out(error, call.head == nullptr);
    }
  }
  // It may have crashed meanwhile.
  expected = call_stage::inspected;
  thread.state.compare_exchange_strong(expected, next);
}

bool handler_guard::has_logged_crash() const {
  const std::lock_guard lock{mutex_};
  return std::ranges::any_of(threads_, &watched_thread::is_crash_logged);
}

/// The crash is among the suspects by now, so the next process must not count its mark again, nor
/// the marks of the calls that ran beside it.
void handler_guard::let_crash_proceed() {
  const std::lock_guard lock{mutex_};
  for (std::size_t i = 0; i < crash_file::max_marks; ++i)
    file_.mark(i).state = call_mark::stage::idle;
  for (auto& x : threads_)
    x.thread->may_die = x.is_crash_logged;
}

void handler_guard::shorten_time_limit() {
  const std::lock_guard lock{mutex_};
  is_stopping_ = true;
}

std::vector<suspect> handler_guard::suspects() const {
  if (!has_suspects_)
    return {};
  const std::lock_guard lock{mutex_};
  return file_.suspects();
}

void handler_guard::add_suspects(const std::vector<suspect>& reported) {
  if (reported.empty())
    return;
  const std::lock_guard lock{mutex_};
  for (const auto& x : reported)
    file_.merge(x);
  has_suspects_ = true;
}

std::map<handler_incident, uint64_t> handler_guard::incidents() const {
  const std::lock_guard lock{mutex_};
  return incidents_;
}

} // namespace touchline::actors
