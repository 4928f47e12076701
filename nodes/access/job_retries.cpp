#include "nodes/access/job_retries.hpp"

#include "nodes/cluster/health/job_board.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace touchline::nodes {

job_retries::job_retries(caf::actor_system& system, cluster::job_board* board, job_options options,
                         const actors::clock& time)
  : board_{board},
    options_{std::move(options)},
    time_{time},
    failures_{system.metrics()
                .counter_family("touchline", "job-failures", {"name"},
                                "Failed attempts of a background job, which will be retried.", "1",
                                true)
                ->get_or_add({{"name", options_.name}})},
    failing_{system.metrics()
               .gauge_family("touchline", "job-failing", {"name"},
                             "1 while a background job keeps failing.")
               ->get_or_add({{"name", options_.name}})} {}

job_retries::~job_retries() {
  failed_.clear();
  publish();
}

bool job_retries::may_try(const std::string& subject) const {
  const std::lock_guard guard{mutex_};
  const auto found = failed_.find(subject);
  return found == failed_.end() || time_.steady_ms() >= found->second.retry_ms;
}

void job_retries::fail(const std::string& subject, const std::string& work,
                       const std::string& reason) {
  auto problem = fmt::format("{} failed and will be retried: {}", work, reason);
  const std::lock_guard guard{mutex_};
  const auto now_ms = time_.steady_ms();
  auto& x = failed_[subject];
  if (++x.attempts == 1)
    x.first_ms = now_ms;
  x.retry_ms = now_ms + options_.retries.delay_ms(x.attempts);
  x.keeps_failing = x.attempts >= failing_job_attempts && now_ms - x.first_ms >= failing_job_ms;
  if (problem != x.problem)
    spdlog::warn("{}", problem);
  x.problem = std::move(problem);
  failures_->inc();
  if (options_.failures)
    options_.failures->inc();
  if (x.keeps_failing)
    publish();
}

bool job_retries::clear(const std::string& subject) {
  const std::lock_guard guard{mutex_};
  if (failed_.erase(subject) == 0)
    return false;
  publish();
  return true;
}

void job_retries::clear_if(const std::function<bool(const std::string&)>& is_gone) {
  const std::lock_guard guard{mutex_};
  if (std::erase_if(failed_, [&is_gone](const auto& x) { return is_gone(x.first); }) > 0)
    publish();
}

void job_retries::publish() {
  std::string problem;
  size_t count = 0;
  for (const auto& [subject, x] : failed_)
    if (x.keeps_failing && ++count == 1)
      problem = x.problem;
  if (problem.ends_with('.'))
    problem.pop_back();
  if (count > 1)
    problem += fmt::format(" (and {} more, which the log lists)", count - 1);
  failing_->value(count > 0 ? 1 : 0);
  if (board_)
    board_->set(options_.name, std::move(problem));
}

} // namespace touchline::nodes
