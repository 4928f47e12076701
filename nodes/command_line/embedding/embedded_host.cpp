#include "nodes/command_line/embedding/embedded_host.hpp"

#include "nodes/cluster/cluster_node.hpp"
#include "nodes/cluster/reads/replica_reads.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

std::string why_not_ready(const running_server& server) {
  if (const auto replicas = server.node.replica_reads();
      replicas && !(replicas->leaders->are_all_led() && server.node.may_serve()))
    return "Some partitions have no leader. Check that a majority of the nodes is running.";
  if (server.node.is_stalled())
    return "It is stalled. Check its disk.";
  if (server.gateway && !server.gateway->serves())
    return "Its HTTP gateway has not started. Check the log.";
  return {};
}

} // namespace

embedded_host::~embedded_host() {
  if (!thread_.joinable())
    return;
  stop();
  thread_.join();
}

std::optional<refusal> embedded_host::start(server_function serve,
                                            std::function<void(const refusal&)> failed) {
  thread_ = std::thread{[this, run = std::move(serve), tell = std::move(failed)] {
    run(*this);
    std::unique_lock ending{mutex_};
    has_ended_ = true;
    const auto why = has_started_ ? failure_ : std::nullopt;
    ending.unlock();
    changed_.notify_all();
    if (why && tell)
      tell(*why);
  }};
  std::unique_lock guard{mutex_};
  changed_.wait(guard, [this] { return has_started_ || has_ended_; });
  return has_started_ ? std::nullopt : failure_;
}

tl::expected<void, refusal> embedded_host::wait_until_ready(
  std::chrono::milliseconds timeout) const {
  // The clock would overflow with milliseconds::max().
  constexpr std::chrono::milliseconds longest = std::chrono::years{1};
  std::unique_lock guard{mutex_};
  changed_.wait_for(guard, std::min(timeout, longest),
                    [this] { return failure_ || wants_stop_ || why_unready_.empty(); });
  if (failure_)
    return tl::unexpected{*failure_};
  if (wants_stop_)
    return refuse(UNAVAILABLE, "The node has been stopped.");
  if (!why_unready_.empty())
    return refuse(DEADLINE_EXCEEDED, "The node is not ready. " + why_unready_);
  return {};
}

std::optional<refusal> embedded_host::failure() const {
  const std::lock_guard guard{mutex_};
  return failure_;
}

void embedded_host::stop() {
  std::unique_lock guard{mutex_};
  wants_stop_ = true;
  changed_.notify_all();
  changed_.wait(guard, [this] { return has_ended_; });
}

bool embedded_host::wait_for_stop(int timeout_ms) {
  std::unique_lock guard{mutex_};
  return changed_.wait_for(guard, std::chrono::milliseconds{timeout_ms},
                           [this] { return wants_stop_; });
}

void embedded_host::report(std::string why_unready) {
  const std::lock_guard guard{mutex_};
  has_started_ = true;
  why_unready_ = std::move(why_unready);
  changed_.notify_all();
}

void embedded_host::on_delay(const refusal& why) {
  report(why.text.text());
}

void embedded_host::on_failure(const refusal& why) {
  spdlog::error("the node has failed: {}", why.text);
  const std::lock_guard guard{mutex_};
  failure_ = why;
  changed_.notify_all();
}

void embedded_host::on_start(const running_server& server) {
  auto& runtime = server.node.runtime();
  client_.attach(server.node.system(), runtime.routes(), runtime.time(), server.node.query_relay());
  report(why_not_ready(server));
}

void embedded_host::on_poll(const running_server& server) {
  if (wants_reload_.exchange(false))
    server.reload();
  report(why_not_ready(server));
}

void embedded_host::on_end(server_end why) {
  report("It is restarting.");
  client_.detach(std::chrono::milliseconds{why == server_end::stop ? client_drain_ms : 0});
}

} // namespace touchline::nodes
