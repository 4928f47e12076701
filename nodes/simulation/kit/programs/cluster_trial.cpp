#include "nodes/simulation/kit/programs/trial_steps.hpp"
#include "touchline/cluster_testing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <stdexcept>

namespace touchline::testing {

namespace {

using namespace std::chrono_literals;

constexpr uint32_t pieces_of_work_step = 10;
constexpr int64_t slow_link_bits_per_second = 1'000'000;
constexpr auto work_retry_delay = 250ms;
constexpr size_t reported_log_lines = 8;

std::string_view last_log_lines(std::string_view log) {
  auto begin = log.size();
  for (size_t lines = 0; begin > 0; --begin)
    if (log[begin - 1] == '\n' && lines++ == reported_log_lines)
      break;
  return log.substr(begin);
}

/// One cluster with one workload. Its functions throw when the trial has failed.
class trial_run {
public:
  trial_run(const trial_options& options, uint64_t seed)
    : timeout_{options.cluster.service_timeout},
      load_{options.make_workload()},
      cluster_{options.cluster, seed} {
    for (const auto node : cluster_.running())
      members_.insert(node);
  }

  void set_up() {
    load_->set_up(cluster_);
    check_service();
  }

  void take(const step& x) {
    act(x);
    check_service();
  }

  uint64_t trace_hash() const { return cluster_.trace_hash(); }

  std::string logs() {
    std::string out;
    for (const auto node : members_)
      out += fmt::format("The log of node {} ends with:\n{}", node,
                         last_log_lines(cluster_.log(node)));
    return out;
  }

private:
  void act(const step& x) {
    switch (x.what) {
      case action::work:
        for (uint32_t i = 0; i < pieces_of_work_step; ++i)
          work(x.node, deadline_ms());
        return;
      case action::run_for:
        return cluster_.run_for(x.time);
      case action::stop:
        return cluster_.stop(x.node);
      case action::kill:
        cluster_.kill(x.node, x.time);
        work(next_node(), deadline_ms());
        return cluster_.run_for(x.time);
      case action::start:
        return cluster_.start(x.node);
      case action::outage:
        return cluster_.outage(x.time);
      case action::break_link:
        return cluster_.set_link(x.node, x.other, {.is_broken = true});
      case action::slow_link:
        return cluster_.set_link(x.node, x.other, {false, x.time, slow_link_bits_per_second});
      case action::repair_link:
        return cluster_.set_link(x.node, x.other);
      case action::isolate:
        return isolate(x.node, x.time);
      case action::add_node:
        members_.insert(cluster_.add_node());
        return;
      case action::remove_node:
        cluster_.remove_node(x.node);
        members_.erase(x.node);
        return;
      case action::upgrade:
        return cluster_.upgrade(x.node);
      case action::roll_back:
        return cluster_.roll_back(x.node);
      case action::finish_upgrade:
        return cluster_.finish_upgrade();
      case action::back_up:
        backed_up_ = acknowledged_;
        return cluster_.back_up();
      case action::restore:
        cluster_.restore();
        return discard_later_work();
      case action::restore_earlier:
        cluster_.restore_earlier();
        return discard_later_work();
    }
  }

  void discard_later_work() {
    cluster_.wait_for_service();
    acknowledged_ = backed_up_;
    load_->after_restore(cluster_, acknowledged_);
  }

  void isolate(uint32_t node, std::chrono::microseconds time) {
    auto others = members_;
    if (others.erase(node) == 0 || others.empty())
      throw std::runtime_error{fmt::format("Node {} has no links to break.", node)};
    for (const auto other : others)
      cluster_.set_link(node, other, {.is_broken = true});
    work(*others.begin(), deadline_ms());
    cluster_.run_for(time);
    for (const auto other : others)
      cluster_.set_link(node, other);
  }

  void check_service() {
    const auto end_ms = deadline_ms();
    cluster_.wait_for_service();
    for (const auto node : cluster_.running()) {
      // The check comes first, because new work could repair or hide a loss.
      retry(end_ms, fmt::format("The check through node {} did not pass", node),
            [&] { return load_->check(cluster_, node, acknowledged_); });
      work(node, end_ms);
    }
    // A node may have exited meanwhile.
    cluster_.wait_for_service();
  }

  /// Goes on through another node if `node` is killed meanwhile.
  void work(uint32_t node, int64_t end_ms) {
    retry(end_ms, fmt::format("Work through node {} was not acknowledged", node), [&] {
      if (std::ranges::count(cluster_.running(), node) == 0)
        node = next_node();
      return load_->work(cluster_, node, acknowledged_ + 1);
    });
    ++acknowledged_;
  }

  void retry(int64_t end_ms, const std::string& failure,
             const std::function<workload::outcome()>& attempt) {
    for (std::string reason = "it was too slow.";; cluster_.run_for(work_retry_delay)) {
      const auto done = attempt();
      if (!done)
        reason = done.error();
      if (cluster_.now_ms() > end_ms)
        throw std::runtime_error{
          fmt::format("{} within {} seconds: {}", failure, timeout_.count(), reason)};
      if (done)
        return;
    }
  }

  uint32_t next_node() {
    const auto running = cluster_.running();
    if (running.empty())
      throw std::runtime_error{"No node is running."};
    return running[turns_++ % running.size()];
  }

  int64_t deadline_ms() const {
    return cluster_.now_ms() + std::chrono::milliseconds{timeout_}.count();
  }

  std::chrono::seconds timeout_;
  /// It outlives the cluster, whose fakes may refer to it.
  std::unique_ptr<workload> load_;
  program_cluster cluster_;
  std::set<uint32_t> members_;
  uint64_t acknowledged_ = 0;
  uint64_t backed_up_ = 0;
  size_t turns_ = 0;
};

std::string trial_report(const trial_result& failed, uint64_t seed, const std::string& logs) {
  const auto moment = failed.steps.empty() ? "before its first step"
                                           : fmt::format("at step {}", failed.steps.size());
  auto out = fmt::format("{}\nSeed {} failed {}: {}\n\nTo repeat it:\n\n"
                         "  using namespace std::chrono_literals;\n"
                         "  const auto result = run_steps(options, {}, {{\n",
                         logs, seed, moment, failed.problem, seed);
  for (const auto& x : failed.steps)
    out += fmt::format("    {},\n", simulated::step_code(x));
  return out + "  });\n";
}

} // namespace

trial_result run_steps(const trial_options& options, uint64_t seed,
                       const std::vector<step>& steps) {
  if (!options.make_workload)
    throw std::invalid_argument{"A trial needs the option make_workload."};
  trial_result out;
  std::unique_ptr<trial_run> run;
  try {
    run = std::make_unique<trial_run>(options, seed);
    run->set_up();
    for (const auto& x : steps)
      run->take(out.steps.emplace_back(x));
  } catch (const std::exception& failure) {
    out.problem = *failure.what() != '\0' ? failure.what() : "The workload threw an exception.";
    out.report = trial_report(out, seed, run ? run->logs() : "");
  }
  out.trace_hash = run ? run->trace_hash() : 0;
  return out;
}

trial_result run_trial(const trial_options& options, uint64_t seed) {
  auto out
    = run_steps(options, seed, simulated::choose_steps(options.cluster, seed, options.steps));
  if (out.problem.empty())
    return out;
  // The shrinker keeps every list that fails, so the last failure is its result.
  const auto run = [&](const simulated::step_list& steps) -> std::optional<simulated::step_list> {
    auto shorter = run_steps(options, seed, steps);
    if (shorter.problem.empty())
      return std::nullopt;
    out = std::move(shorter);
    return out.steps;
  };
  simulated::shrink_steps(options.cluster, out.steps, run, options.max_shrink_runs);
  return out;
}

} // namespace touchline::testing
