#include "nodes/cluster/health/handler_watch.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

std::vector<actors::slow_call> handler_watch::look(caf::actor_system& system, int64_t steady_ms) {
  if (!guard_)
    return {};
  auto slow = guard_->look();
  std::erase_if(shown_, [steady_ms](const auto& x) {
    return steady_ms - x.second.seen_ms > slow_handler_shown_ms;
  });
  for (const auto& call : slow)
    if (shown_.size() < max_shown_handlers || shown_.contains(call.address))
      shown_[call.address] = {call, steady_ms};
  auto* incidents = system.metrics().counter_family(
    "touchline", "handler-incidents", {"incident", "kind", "message"},
    "Calls of a handler that were slow, reached the time limit or crashed.", "1", true);
  failures_ = 0;
  for (const auto& [x, count] : guard_->incidents()) {
    auto* counter
      = incidents->get_or_add({{"incident", x.what}, {"kind", x.kind}, {"message", x.message}});
    if (const auto more = static_cast<int64_t>(count) - counter->value(); more > 0)
      counter->inc(more);
    failures_ += x.what == "slow" ? 0 : count;
  }
  nodes::show_gauge(system, "slow-handlers",
                    "Handlers that have been running for over a second, abandoned ones included.",
                    slow.size());
  nodes::show_gauge(system, "handler-suspects", "Failed calls that the node remembers.",
                    guard_->suspects().size());
  nodes::show_total(system, "handler-trial-runs",
                    "Calls that were tried in a child process first, after a failure.",
                    guard_->trial_runs());
  return slow;
}

std::vector<Trouble> handler_watch::troubles(uint32_t node) const {
  std::vector<Trouble> out;
  for (const auto& [address, x] : shown_) {
    out.push_back(make_trouble(
      handler_trouble, node,
      fmt::format("{} has run for {} s on node {}{}", x.call.handler, x.call.running_ms / 1'000,
                  node,
                  x.call.is_abandoned ? " and was abandoned; if it never returns, restart the node "
                                        "to free its thread"
                                      : "")));
    out.back().set_subject(address);
  }
  if (guard_ && !guard_->options().blocked_entities.empty())
    out.push_back(make_trouble(blocked_trouble, node,
                               fmt::format("the configuration of node {} blocks {}", node,
                                           fmt::join(guard_->options().blocked_entities, ", "))));
  return out;
}

bool handler_watch::has_news() {
  return std::exchange(told_failures_, failures_) != failures_;
}

void handler_watch::introduce(News& news) const {
  if (!guard_)
    return;
  for (const auto& x : guard_->suspects()) {
    auto& out = *news.add_suspect();
    out.set_id(x.id);
    out.set_entity(x.key.entity);
    out.set_handler(x.key.handler);
    out.set_message(x.key.message);
    out.set_program(x.program);
    out.set_age_ms(x.age_ms);
    out.set_kind(static_cast<uint32_t>(x.kind));
    out.set_was_tried(x.was_tried);
  }
}

void handler_watch::hear(const News& news) {
  if (!guard_)
    return;
  constexpr auto last_kind = static_cast<uint32_t>(actors::failure_kind::cleared);
  std::vector<actors::suspect> reported;
  for (const auto& x : news.suspect())
    if (reported.size() < actors::max_suspects)
      reported.push_back({x.id(),
                          {x.entity(), x.handler(), x.message()},
                          x.program(),
                          x.age_ms(),
                          static_cast<actors::failure_kind>(std::min(x.kind(), last_kind)),
                          x.was_tried()});
  guard_->add_suspects(reported);
}

} // namespace touchline::cluster
