// The background jobs of a node that keep failing. The jobs write it, and the node reports it.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <utility>

namespace touchline::cluster {

/// Thread safe. Jobs use it through `job_retries`.
class job_board {
public:
  /// Sets why a job keeps failing. An empty text means that it works.
  void set(const std::string& job, std::string problem) {
    const std::lock_guard guard{mutex_};
    if (problem.empty())
      failing_.erase(job);
    else
      failing_[job] = std::move(problem);
  }

  /// The problems by job.
  std::map<std::string, std::string> failing() const {
    const std::lock_guard guard{mutex_};
    return failing_;
  }

private:
  mutable std::mutex mutex_;
  std::map<std::string, std::string> failing_;
};

} // namespace touchline::cluster
