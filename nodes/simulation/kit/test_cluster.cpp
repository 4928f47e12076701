#include "nodes/simulation/kit/test_cluster.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "nodes/simulation/simulation_run.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::simulated {

namespace {

/// Faults end when a request has waited this long.
constexpr int64_t max_faulty_wait_us = 8 * second;

/// A cluster without faults settles within this time, unless its entities keep it busy.
constexpr int64_t max_settling_us = 120 * second;

/// Timers that become due while the cluster settles are waited for only during this time. Otherwise
/// a timer with a short period would keep it from settling.
constexpr int64_t timer_grace_ms = 2'000;

/// A deferred command waits for its answer through this many skips to the next timer.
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

} // namespace

struct test_cluster::request {
  header head;
  outgoing_message message;
  std::optional<answer> outcome = std::nullopt;
  std::string last_failure = "No node answered.";
};

test_cluster::test_cluster(uint64_t seed, const testing::simulation_options& options)
  : cluster_{options_of_test(seed, options, watchers_)},
    calendar_{cluster_.calendar()} {
  watchers_.on_decision = [this](const std::string& address) { aim_at(address); };
  settle(max_settling_us);
  calendar_.jump(simulated_clock::first_ms - now_ms());
  if (options.faults)
    faults_ = std::make_unique<misfortune>(cluster_);
}

/// Entities may still decide while the cluster shuts down.
test_cluster::~test_cluster() {
  watchers_.on_decision = [](const std::string&) {};
}

// -- requests -------------------------------------------------------------------------------------

answer test_cluster::ask(const message_info& info, const google::protobuf::Message& body) {
  const auto to = catalogue_data::first_address_of(info, body);
  if (!to)
    return {{}, to.error().code, to.error().text, {}};
  header head;
  head.to = *to;
  head.id = head.correlation = "ask-" + std::to_string(++requests_);
  head.time_ms = now_ms();
  head.deadline_ms = head.time_ms + actors::client_options{}.deadline_ms;
  const std::shared_ptr<google::protobuf::Message> copy{body.New()};
  copy->CopyFrom(body);
  const outgoing_message message{info.number, copy};
  watchers_.request.begin(head.id);
  if (info.mode == message_mode::read) {
    // A leader that is cut off may answer a read from an old state.
    settle(max_settling_us);
    return exchange(head, message);
  }
  begin_faults();
  auto outcome = exchange(head, message);
  if (!outcome.ok() && watchers_.request.is_final(outcome)) {
    // Another copy may have succeeded meanwhile. Once none can any more, the answer is certain.
    watchers_.request.withdraw({outcome.code, outcome.text});
    outcome = exchange(head, message);
  }
  watchers_.request.begin({});
  // A command that the partition handles itself has no record at its address.
  if (outcome.ok() && outcome.position > 0)
    acknowledged_.push_back({head.id, head.to, outcome.position});
  return outcome;
}

answer test_cluster::exchange(const header& head, const outgoing_message& message) {
  const auto x = std::make_shared<request>(request{head, message});
  const condition is_answered = [&x] { return x->outcome.has_value(); };
  send_until_answered(x);
  cluster_.run_until(is_answered, faults_ && faults_->is_active() ? max_faulty_wait_us : second);
  if (!is_answered()) {
    end_faults();
    cluster_.run_until([&] { return is_answered() || watchers_.request.is_deferred(); },
                       max_settling_us);
  }
  if (watchers_.request.is_deferred())
    wait_for_late_answer(is_answered);
  if (is_answered())
    return *x->outcome;
  const auto& name = catalogue_data::find(message.number)->name;
  auto text = fmt::format("{} deferred its answer to {} and never gave it.", head.to, name);
  if (!watchers_.request.is_deferred()) {
    text = fmt::format("{} did not answer {}. {}", head.to, name, x->last_failure);
    cluster_.report(text);
  }
  x->outcome = {head.id, DEADLINE_EXCEEDED, std::move(text), {}};
  return *x->outcome;
}

/// When no message is under way, only a timer can bring the answer.
void test_cluster::wait_for_late_answer(const condition& is_answered) {
  for (int skips = 0; !is_answered() && skips < max_skips_for_answer; ++skips) {
    const auto is_settled = settle(max_settling_us, is_answered);
    // The answer may be recorded already: a retry fetches it, even if leadership moves meanwhile.
    if (cluster_.run_until(is_answered, 3 * second) || !is_settled)
      return;
    const auto next = next_timer_ms();
    if (!next) {
      cluster_.run_until(is_answered, 10 * second);
      return;
    }
    skip_to(*next);
  }
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void test_cluster::send_until_answered(const std::shared_ptr<request>& x) {
  if (x->outcome)
    return;
  const auto node = static_cast<uint32_t>(cluster_.chance().between(1, cluster_.nodes()));
  cluster_.send(node, x->head, x->message.number, x->message.body, [this, x](const answer& y) {
    if (!watchers_.request.is_final(y))
      x->last_failure = y.text;
    else if (!x->outcome)
      x->outcome = y;
  });
  cluster_.after(cluster_.chance().between(50 * millisecond, 400 * millisecond),
                 [this, x] { send_until_answered(x); });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

// -- faults ---------------------------------------------------------------------------------------

/// Scheduled faults are about a second apart and a command takes milliseconds, so each step of a
/// test gets faults of its own.
void test_cluster::begin_faults() {
  if (!faults_ || is_finished_)
    return;
  if (!faults_->is_active())
    faults_->begin();
  faults_->strike_now();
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
  if (faults_ && faults_->is_active())
    faults_->end();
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
    if (settle(at_most(max_settling_us)))
      skip_to(std::min(end_ms, next_timer_ms().value_or(end_ms)));
    else
      skip_to(end_ms);
  }
}

/// Ends the faults, and runs until no message is under way and no timer is due.
bool test_cluster::settle(int64_t limit_us, const condition& is_interrupted) {
  constexpr int64_t poll_us = 50 * millisecond;
  end_faults();
  if (is_restless_)
    return false;
  const auto last_timer_ms = now_ms() + timer_grace_ms;
  const auto is_timer_due = [&] {
    const auto next = next_timer_ms();
    return next && *next <= std::min(now_ms(), last_timer_ms);
  };
  for (const auto end_us = cluster_.now_us() + limit_us; cluster_.now_us() < end_us;) {
    if (!is_timer_due() && cluster_.is_quiet())
      return true;
    if (cluster_.run_until([&] { return is_interrupted && is_interrupted(); },
                           std::min(poll_us, end_us - cluster_.now_us())))
      return false;
  }
  if (limit_us == max_settling_us) {
    is_restless_ = true;
    cluster_.report(
      fmt::format("The cluster is still busy {} seconds after the last fault. Look for "
                  "entities that keep sending messages to each other, or a timer that "
                  "is always restarted in the past.",
                  max_settling_us / second));
  }
  return false;
}

/// Node 1 knows all timers once the cluster is quiet.
std::optional<int64_t> test_cluster::next_timer_ms() {
  constexpr size_t page_size = 1'000;
  std::optional<int64_t> next;
  for (std::string after;;) {
    const auto page = cluster_.node(1).disk().deadlines(after, page_size);
    if (!page || page->empty())
      return next;
    for (const auto& x : *page)
      next = std::min(static_cast<int64_t>(x.deadline_ms), next.value_or(INT64_MAX));
    after = page->back().address;
  }
}

void test_cluster::skip_to(int64_t time_ms) {
  calendar_.jump(std::max<int64_t>(time_ms - now_ms(), 0));
}

// -- results --------------------------------------------------------------------------------------

const storage::store& test_cluster::settled_store() {
  settle(max_settling_us);
  return cluster_.node(1).disk();
}

std::vector<std::string> test_cluster::finish() {
  constexpr int max_upkeeps = 10;
  is_finished_ = true;
  settle(max_settling_us);
  // No more timers may become due while the outboxes are cleared.
  calendar_.set_speed(0);
  for (int i = 0; settle(max_settling_us) && i < max_upkeeps && has_outbox_marks(cluster_); ++i)
    cluster_.run_for(300 * millisecond);
  calendar_.set_speed(1'000);
  if (!is_restless_)
    check_cluster(cluster_, acknowledged_);
  auto problems = watchers_.determinism.finish();
  for (const auto& problem : cluster_.problems())
    if (std::ranges::find(problems, problem) == problems.end())
      problems.push_back(problem);
  return problems;
}

} // namespace touchline::simulated
