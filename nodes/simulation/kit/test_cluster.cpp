#include "nodes/simulation/kit/test_cluster.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/effects/effect_dispatcher.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/simulation/kit/kit_views.hpp"
#include "nodes/simulation/simulation_run.hpp"

#include <caf/detail/scope_guard.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace touchline::simulated {

namespace {

/// Faults end when a request has waited this long.
constexpr int64_t max_faulty_wait_us = 8 * second;

/// A cluster without faults settles within this time, unless its entities keep it busy.
constexpr int64_t max_settling_us = 120 * second;

/// Each planned crash needs an election, and extends that time. An endless exchange of messages
/// would cause crashes for ever, so only a limited number count.
constexpr int64_t settling_us_per_crash = 5 * second;
constexpr uint32_t max_extending_crashes = 1'000;

/// Settling waits for the random faults of effects, so they stop when it has taken this long.
constexpr int64_t max_faulty_settling_ms = 20'000;

/// Timers that become due while the cluster settles are waited for only during this time. Otherwise
/// a timer with a short period would keep it from settling.
constexpr int64_t timer_grace_ms = 2'000;

/// Settling waits this long for calls that wait for a rate, which covers a new leader's pause. A
/// longer queue stays as it is.
constexpr int64_t max_rate_wait_ms = 10'000;

/// A deferred command waits for its answer through this many skips to the next timer or retry.
constexpr int max_skips_for_answer = 100;

cluster_options options_of_test(uint64_t seed, const testing::simulation_options& options,
                                entity_watchers& watchers) {
  auto out = options.faults ? drawn_options(seed, options.nodes) : cluster_options{};
  out.seed = seed;
  out.nodes = options.nodes;
  // A test may delete entities from its first command on.
  out.archive_from_us = 0;
  out.kinds = watched_kinds(watchers);
  return out;
}

/// Whether a new leader's dispatcher has work that no message announces.
bool has_work_for_new_leaders() {
  return has_rated_effects()
         || std::ranges::any_of(actors::installed_kinds().all(),
                                &actors::entity_kind::has_standing_effect);
}

} // namespace

test_cluster::test_cluster(uint64_t seed, const testing::simulation_options& options)
  : cluster_{options_of_test(seed, options, watchers_)},
    calendar_{cluster_.calendar()} {
  settle();
  calendar_.jump(simulated_clock::first_ms - now_ms());
  watchers_.requests = &requests_;
  watchers_.log = &log_;
  watchers_.on_decision = [this](const std::string& address) {
    dispatchers_lag_ = dispatchers_lag_ || address == actors::effect_control_address;
    // A rate's records would use up the crashes that are meant for the application.
    if (kind_of(address) != actors::rate_entity::kind)
      aim_at(address);
  };
  cluster_.set_observer(this);
  for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
    effects_.node_started(node);
  if (options.faults)
    faults_ = std::make_unique<misfortune>(cluster_);
}

/// Entities may still decide while the cluster shuts down.
test_cluster::~test_cluster() {
  cluster_.set_observer(nullptr);
  watchers_.requests = nullptr;
  watchers_.log = nullptr;
  watchers_.on_decision = nullptr;
}

void test_cluster::node_started(uint32_t node) {
  cluster_.note(node, "starts");
  dispatchers_lag_ = dispatchers_lag_ || has_work_for_new_leaders();
  effects_.node_started(node);
}

void test_cluster::node_ended(uint32_t node) {
  cluster_.note(node, "crashes");
  effects_.node_ended(node);
  crashes_.node_ended(node);
}

void test_cluster::submitting(uint32_t node, const storage::write_batch& batch,
                              storage::commit_token token) {
  crashes_.submitting(node, batch, token);
}

// -- requests -------------------------------------------------------------------------------------

uint64_t test_cluster::add_request(const message_info& info,
                                   const google::protobuf::Message& body) {
  const auto to = catalogue_data::first_address_of(info, body);
  std::optional<answer> outcome;
  if (is_query(info))
    outcome = answer_kit_query(
      info, body, {settled_store(), now_ms(), std::bind_front(&test_cluster::ask, this)});
  else if (!to)
    outcome = {{}, to.error().code, to.error().text, {}};
  header head;
  head.to = to.value_or("no receiver");
  head.time_ms = now_ms();
  head.deadline_ms = head.time_ms + actors::client_options{}.deadline_ms;
  const std::shared_ptr<google::protobuf::Message> copy{body.New()};
  copy->CopyFrom(body);
  const auto number = requests_.add(std::move(head), {info.number, copy});
  if (outcome)
    requests_.end(requests_.at(number), std::move(*outcome));
  return number;
}

answer test_cluster::ask(const message_info& info, const google::protobuf::Message& body) {
  const auto asked_ms = now_ms();
  // A leader that is cut off may answer a read from an old state.
  if (info.mode == message_mode::read)
    settle();
  else
    begin_faults();
  auto& x = requests_.at(add_request(info, body));
  x.head.time_ms = asked_ms;
  requests_.send_until_answered(x);
  return await_answer(x);
}

uint64_t test_cluster::send(const message_info& info, const google::protobuf::Message& body) {
  // Messages that are sent together share one fault.
  if (struck_us_ != cluster_.now_us())
    begin_faults();
  const auto number = add_request(info, body);
  requests_.send_until_answered(requests_.at(number));
  return number;
}

answer test_cluster::wait(uint64_t request) {
  auto& x = requests_.at(request);
  if (!x.outcome && faults_ && !faults_->is_active())
    begin_faults();
  return await_answer(x);
}

answer test_cluster::retry(const std::string& letter_id) {
  const auto bytes = settled_store().read_dead_letter(letter_id).value_or(std::nullopt);
  DeadLetter letter;
  if (!bytes || !letter.ParseFromString(*bytes))
    return {{}, NOT_FOUND, "There is no dead letter " + letter_id + '.', {}};
  const auto number = letter.cause().message();
  const outgoing_message message{number, parse_message(number, letter.body())};
  if (letter.redacted() || !message.body)
    return {{},
            CONFLICT,
            "The dead letter " + letter_id
              + " was not stored in full. Its sender must send the message again.",
            {}};
  auto head = to_header(letter.cause(), letter.to());
  if (head.causation.empty()) {
    head.time_ms = now_ms();
    head.deadline_ms = head.time_ms + actors::client_options{}.deadline_ms;
  }
  head.causation = head.message_id();
  head.from.clear();
  head.sequence = 0;
  head.dead_letter = letter_id;
  begin_faults();
  auto& x = requests_.at(requests_.add(std::move(head), message));
  requests_.send_until_answered(x);
  return await_answer(x);
}

answer test_cluster::await_answer(test_request& x) {
  const condition is_answered = [&x] { return x.outcome.has_value(); };
  cluster_.run_until(is_answered, faults_ && faults_->is_active() ? max_faulty_wait_us : second);
  if (!is_answered()) {
    end_faults();
    const auto is_decided = [&] { return is_answered() || x.is_deferred; };
    const auto before = crashes_.count();
    if (!cluster_.run_until(is_decided, max_settling_us) && crashes_.count() > before)
      settle(is_decided);
  }
  if (x.is_deferred)
    wait_for_late_answer(is_answered);
  if (is_answered())
    return *x.outcome;
  const auto& name = catalogue_data::find(x.message.number)->name;
  auto text = fmt::format("{} deferred its answer to {} and never gave it.", x.head.to, name);
  if (!x.is_deferred) {
    text = fmt::format("{} did not answer {}. {}", x.head.to, name, x.last_failure);
    cluster_.report(text);
  }
  requests_.end(x, {x.head.id, DEADLINE_EXCEEDED, std::move(text), {}});
  return *x.outcome;
}

/// When no message is under way, only a timer or an effect can bring the answer.
void test_cluster::wait_for_late_answer(const condition& is_answered) {
  for (int skips = 0; !is_answered() && skips < max_skips_for_answer; ++skips) {
    if (!settle(is_answered)) {
      cluster_.run_until(is_answered, 3 * second);
      return;
    }
    if (is_answered())
      return;
    const auto next = next_due_ms();
    if (!next) {
      cluster_.run_until(is_answered, 10 * second);
      return;
    }
    skip_to(*next);
  }
}

// -- faults ---------------------------------------------------------------------------------------

/// Scheduled faults are about a second apart and a command takes milliseconds, so each step of a
/// test gets faults of its own.
void test_cluster::begin_faults() {
  if (!faults_ || is_finished_)
    return;
  if (!faults_->is_active())
    faults_->begin();
  faults_->strike_now();
  struck_us_ = cluster_.now_us();
  effects_.set_faults(true);
  aimed_crashes_left_ = 2;
}

/// Crashes a node while it commits a decision: always the first time, and later by chance.
void test_cluster::aim_at(const std::string& address) {
  if (aimed_crashes_left_ == 0 || (has_aimed_ && !cluster_.chance().chance(250)))
    return;
  has_aimed_ = true;
  --aimed_crashes_left_;
  cluster_.after(cluster_.chance().between(0, 4 * millisecond),
                 [this, partition = actors::partition_of(address, cluster_.partitions())] {
                   if (faults_->is_active())
                     faults_->crash_leader(partition);
                 });
}

void test_cluster::end_faults() {
  aimed_crashes_left_ = 0;
  if (faults_ && faults_->is_active()) {
    faults_->end();
    dispatchers_lag_ = dispatchers_lag_ || has_work_for_new_leaders();
  }
  for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
    cluster_.node(node).clock().synchronize_with(calendar_);
}

// -- time -----------------------------------------------------------------------------------------

void test_cluster::run_for(int64_t ms) {
  const auto end_ms = now_ms() + ms;
  const auto at_most = [&](int64_t us) { return std::min(us, (end_ms - now_ms()) * millisecond); };
  for (uint64_t round = 1; now_ms() < end_ms; ++round) {
    // Faults cost simulated seconds, so they become rarer in a long series of timers.
    if (faults_ && !is_finished_ && cluster_.chance().chance(3'000 / round)) {
      begin_faults();
      cluster_.run_for(at_most(cluster_.chance().between(300 * millisecond, 2 * second)));
    }
    if (now_ms() >= end_ms)
      return;
    if (settle({}, end_ms))
      skip_to(std::min(end_ms, next_due_ms().value_or(end_ms)));
    else
      skip_to(end_ms);
  }
}

/// Ends the faults, and runs until no message is under way and nothing is due. It stops at
/// `end_ms`. Without that, it also skips ahead until effects have overcome their random faults.
bool test_cluster::settle(const condition& is_interrupted, std::optional<int64_t> end_ms) {
  constexpr int64_t poll_us = 50 * millisecond;
  end_faults();
  if (is_restless_)
    return false;
  const auto began_ms = now_ms();
  auto began_us = cluster_.now_us();
  const auto end_us = end_ms ? began_us + (*end_ms - began_ms) * millisecond : INT64_MAX;
  const auto limit_us = [this, before = crashes_.count()] {
    return max_settling_us
           + settling_us_per_crash * std::min(crashes_.count() - before, max_extending_crashes);
  };
  const auto release_rates
    = caf::detail::make_scope_guard([this] { effects_.hold_rates(has_stopped_rates_); });
  auto rates_from_ms = began_ms;
  auto crashes = crashes_.count();
  auto rated_attempts = effects_.rated_attempts();
  for (auto last_due_ms = began_ms + timer_grace_ms; cluster_.now_us() - began_us < limit_us();) {
    if (std::exchange(crashes, crashes_.count()) != crashes_.count())
      rates_from_ms = now_ms();
    const auto rates_until_ms = std::max(rates_from_ms, effects_.recovered_ms()) + max_rate_wait_ms;
    effects_.hold_rates(has_stopped_rates_ || (!end_ms && now_ms() > rates_until_ms));
    // A long queue keeps the cluster busy for a good reason.
    if (end_ms
        && std::exchange(rated_attempts, effects_.rated_attempts()) != effects_.rated_attempts())
      began_us = cluster_.now_us();
    effects_.set_faults(faults_ && !is_finished_ && now_ms() - began_ms < max_faulty_settling_ms);
    auto wait_us = poll_us;
    if (is_idle(std::min(now_ms(), last_due_ms))) {
      if (std::exchange(dispatchers_lag_, false)) {
        wait_us = 2 * actors::pause_check_ms * millisecond;
      } else if (!end_ms
                 && (effects_.is_recovering()
                     || effects_.next_rate_ms().value_or(INT64_MAX) <= rates_until_ms)) {
        skip_to(next_due_ms().value_or(0));
        last_due_ms = now_ms() + timer_grace_ms;
      } else {
        return true;
      }
    }
    if (cluster_.run_until([&] { return is_interrupted && is_interrupted(); },
                           std::min(wait_us, end_us - cluster_.now_us()))
        || cluster_.now_us() >= end_us) {
      dispatchers_lag_ = dispatchers_lag_ || wait_us != poll_us;
      return false;
    }
  }
  is_restless_ = true;
  cluster_.report(fmt::format("The cluster is still busy {} seconds after the last fault. Look for "
                              "entities that keep sending messages to each other, a timer that is "
                              "always restarted in the past, or a deadline or standing effect that "
                              "stays due.",
                              max_settling_us / second));
  return false;
}

/// Whether nothing is under way, and nothing is due by `due_ms`.
bool test_cluster::is_idle(int64_t due_ms) {
  return next_due_ms().value_or(INT64_MAX) > due_ms && cluster_.is_quiet() && !effects_.is_busy()
         && requests_.is_idle();
}

/// The next timer or step of an effect. Node 1 knows all timers once the cluster is quiet.
std::optional<int64_t> test_cluster::next_due_ms() {
  constexpr size_t page_size = 1'000;
  auto next = effects_.next_ms();
  for (std::string after;;) {
    const auto page = cluster_.node(1).disk().deadlines(after, page_size);
    if (!page || page->empty())
      return next;
    for (const auto& x : *page)
      if (const auto due_ms = actors::stored_deadline::decode(x.deadline_ms).deadline_ms;
          due_ms != 0)
        next = std::min(due_ms, next.value_or(INT64_MAX));
    after = page->back().address;
  }
}

void test_cluster::skip_to(int64_t time_ms) {
  calendar_.jump(std::max<int64_t>(time_ms - now_ms(), 0));
  effects_.time_skipped();
}

void test_cluster::unload() {
  settle();
  log_.add("the test unloads all entities");
  for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
    if (cluster_.is_up(node))
      cluster_.node(node).runtime().begin_passivation();
  cluster_.run_for(millisecond);
  settle();
}

// -- results --------------------------------------------------------------------------------------

const storage::store& test_cluster::settled_store() {
  settle();
  return cluster_.node(1).disk();
}

std::vector<std::string> test_cluster::finish() {
  constexpr int max_upkeeps = 10;
  is_finished_ = true;
  settle();
  crashes_.stop();
  // No more timers may become due while the outboxes are cleared.
  calendar_.set_speed(0);
  has_stopped_rates_ = true;
  for (int i = 0; settle() && i < max_upkeeps && has_outbox_marks(cluster_); ++i)
    cluster_.run_for(300 * millisecond);
  calendar_.set_speed(1'000);
  if (!is_restless_)
    check_cluster(cluster_, requests_.acknowledged());
  auto problems = watchers_.determinism.finish();
  if (!is_restless_)
    add_view_problems(cluster_.node(1).disk(), problems);
  for (const auto& problem : cluster_.problems())
    if (std::ranges::find(problems, problem) == problems.end())
      problems.push_back(problem);
  return problems;
}

} // namespace touchline::simulated
