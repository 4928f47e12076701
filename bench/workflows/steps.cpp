// The application of the workflow benchmark, and its load through the C++ client.
//
//   bench_workflows run-steps|start-sleepers|check-woken CONFIG PREFIX CLIENTS SECONDS COUNT [WAKE]
//
// The load ends after SECONDS, after COUNT workflows or on SIGTERM. WAKE is the time at which the
// sleepers wake, in milliseconds since 1970. Other arguments are those of any application.
#include "bench_workflow_messages.hpp"

#include <touchline/client.hpp>
#include <touchline/effect.hpp>
#include <touchline/workflow.hpp>

#include <atomic>
#include <csignal>
#include <format>
#include <iostream>
#include <latch>
#include <mutex>

namespace {

using namespace touchline;
using steady = std::chrono::steady_clock;

constexpr uint32_t step_count = 3;

constinit std::atomic<bool> is_stopping = false;

result_of_call<steps::Increment> increment(const steps::Increment& x, const effect_attempt&) {
  steps::Number sum;
  sum.set_value(x.value() + 1);
  return sum;
}

task<> three_steps(workflow<steps::Number>& w, steps::Run start) {
  steps::Increment step;
  step.set_value(start.value());
  for (uint32_t i = 0; i < step_count; ++i) {
    const auto sum = co_await w.call(step);
    if (!sum)
      co_return w.fail(sum.error());
    step.set_value(sum->value());
  }
  w.status().set_value(step.value());
  w.answer(w.status());
}

task<> sleeper(workflow<steps::Number>& w, steps::Sleep start) {
  w.status().set_value(start.value());
  w.answer(w.status());
  const std::chrono::milliseconds left{start.wake_at_ms() - w.now_ms()};
  co_await w.sleep(start.wake_at_ms() == 0 ? std::chrono::days{30} : left);
  w.status().set_value(w.status().value() + 1);
}

/// Each client asks the next workflow when the last one has answered with its value plus `Added`.
/// A request that times out is counted, and any other failure ends the load.
template <class Request, uint32_t Added>
class closed_loop {
public:
  closed_loop(client cluster, const std::vector<std::string>& words)
    : prefix_{words[2]},
      clients_{std::stoi(words[3])},
      seconds_{std::stod(words[4])},
      count_{std::stoul(words[5])},
      wake_at_ms_{words.size() > 6 ? std::stoll(words[6]) : 0},
      cluster_{std::move(cluster)} {}

  /// Prints a line when it has started and the figures as JSON at the end, and returns the exit
  /// status.
  int measure() {
    for (int i = 0; i < clients_; ++i) {
      const std::lock_guard lock{mutex_};
      start_next();
    }
    std::cout << "Started\n" << std::flush;
    ended_.wait();
    const auto seconds = seconds_since(began_);
    if (!error_.empty() || latencies_.empty()) {
      std::cerr << "The load failed. " << error_ << '\n';
      return 1;
    }
    std::ranges::sort(latencies_);
    const auto count = latencies_.size();
    std::cout << R"({"count":)" << count << R"(,"seconds":)" << seconds << R"(,"median":)"
              << latencies_[count / 2] << R"(,"p99":)" << latencies_[count * 99 / 100]
              << R"(,"longest":)" << latencies_.back() << R"(,"timeouts":)" << timeouts_ << "}\n";
    return 0;
  }

private:
  static double seconds_since(steady::time_point time) {
    return std::chrono::duration<double>{steady::now() - time}.count();
  }

  void start_next() {
    if (!error_.empty() || started_ == count_ || seconds_since(began_) >= seconds_ || is_stopping)
      return ended_.count_down();
    Request request;
    request.set_key(prefix_ + std::to_string(++started_));
    if constexpr (!std::same_as<Request, steps::GetSleeper>)
      request.set_value(started_);
    if constexpr (std::same_as<Request, steps::Sleep>)
      request.set_wake_at_ms(wake_at_ms_);
    const auto take
      = [this, value = started_, at = steady::now()](const client_result<Request>& x) {
          const std::lock_guard lock{mutex_};
          if (!x && (x.error().code == DEADLINE_EXCEEDED || x.error().code == UNAVAILABLE))
            ++timeouts_;
          else if (!x)
            error_ = x.error().text.text();
          else if (x->value() != value + Added)
            error_ = std::format("Workflow {}{} returned {}.", prefix_, value, x->value());
          latencies_.push_back(seconds_since(at) * 1'000);
          start_next();
        };
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
    if (const auto sent = cluster_.ask_then(request, take); !sent) {
      error_ = sent.error().text.text();
      ended_.count_down();
    }
  }

  std::string prefix_;
  int clients_;
  double seconds_;
  size_t count_;
  int64_t wake_at_ms_;
  steady::time_point began_ = steady::now();
  std::latch ended_{clients_};
  std::mutex mutex_;
  uint32_t started_ = 0;
  size_t timeouts_ = 0;
  std::vector<double> latencies_;
  std::string error_;
  /// Last, so that its callbacks end before the other members do.
  client cluster_;
};

} // namespace

int main(int argc, char** argv) {
  application app{"steps", bench_workflow_messages()};
  app.effect<steps::Increment>(increment).workflow<three_steps>("steps").workflow<sleeper>(
    "sleeper");
  const std::vector<std::string> words{argv + 1, argv + argc};
  if (words.size() < 6 || words.size() > 7
      || (words[0] != "run-steps" && words[0] != "start-sleepers" && words[0] != "check-woken"))
    return run(app, argc, argv);
  std::ignore = std::signal(SIGTERM, [](int) { is_stopping = true; });
  auto cluster
    = client::connect(app, {.config = words[1], .max_in_flight = std::stoul(words[3]) + 1});
  if (!cluster) {
    std::cerr << cluster.error().text.text() << '\n';
    return 1;
  }
  if (words[0] == "run-steps")
    return closed_loop<steps::Run, step_count>{std::move(*cluster), words}.measure();
  if (words[0] == "check-woken")
    return closed_loop<steps::GetSleeper, 1>{std::move(*cluster), words}.measure();
  return closed_loop<steps::Sleep, 0>{std::move(*cluster), words}.measure();
}
