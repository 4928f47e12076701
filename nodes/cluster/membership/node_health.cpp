// node_actor: reports problems, and hands over leadership when it is slow or stopping.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/health/clock_watch.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "storage/writer.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace touchline::cluster {

void node_actor::watch() {
  constexpr int64_t interval_ms = 500;
  auto now = now_ms();
  auto& clock = *environment_->clock;
  clock.look(static_cast<size_t>(map_.node_size()), *environment_->replicas_of->writer);
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    environment_->leaders->note(i, is_led(i), now);
  seen_cluster seen{environment_->self.id(),     map_, replica_states_,
                    *environment_->leaders,      {},   now,
                    environment_->time->now_ms()};
  seen.has_twin = directory_.has_twin();
  seen.conflicts = directory_.conflicts();
  split_.expire(now);
  seen.other_cluster = split_.trouble();
  seen.purge = purge_.trouble();
  if (environment_->reports_clock)
    seen.clock = clock.trouble(seen.self);
  auto why = split_.why_unready(static_cast<size_t>(map_.node_size()));
  if (const auto writable = environment_->store->check_writable(); !writable) {
    // An idle replica would not notice, and would go on leading.
    for (auto& [partition, replica] : environment_->replicas->all())
      send(replica, disk_failure{writable.error().text, writable.error().code});
    if (writable.error().code != storage::error_code::disk_full) {
      seen.lost_files = writable.error().text;
      why = "This node is not ready: its data files were deleted or replaced.";
    }
  }
  if (why.empty() && purge_.is_late())
    why = "This node is not ready: " + seen.purge + '.';
  if (auto& routes = environment_->runtime->routes(); why != routes.suspension())
    routes.set_suspension(std::move(why));
  for (auto& peer : peers_)
    if (peer.who.node != 0)
      seen.others.push_back({peer.who.node, peer.ahead_ms, peer.write_ms});
  // Leaders add no member that yields, and such a replica could never purge.
  auto yields = watch_.yields(seen, environment_->replicas_of->writer->statistics())
                || (purge_.is_late() && !awaits_membership());
  if (std::exchange(yields_, yields) || yields)
    yield_leadership(yields || ends_);
  const auto show_findings = [this] {
    show_links();
    for (auto kind : trouble_kinds)
      nodes::show_trouble(system(), kind, watch_.troubles().count(kind));
    nodes::show_gauge(system(), "clock-doubt-seconds",
                      "By how much this node's clock may be wrong. 0 while it is trusted.",
                      static_cast<uint64_t>(environment_->clock->doubt_ms() / 1'000));
    nodes::show_gauge(system(), "zone-dependent-partitions",
                      "Partitions led by this node that the loss of one zone would stop.",
                      watch_.zone_dependent_partitions());
  };
  // Nothing is wrong with a cluster that is about to elect its first leaders.
  constexpr int64_t start_ms = 3'000;
  if (watched_ms_ == 0) {
    watched_ms_ = now + start_ms;
    show_findings();
  }
  if (map_.version() == 0 || now - watched_ms_ < interval_ms)
    return;
  watched_ms_ = now;
  seen.failing_jobs = environment_->jobs->failing();
  seen.handlers = handlers_.troubles(seen.self);
  for (const auto link : links_.broken(now))
    seen.broken_links.push_back(broken_link(seen.self, link.node, link.via));
  seen.space = measure_disk_space(environment_->watched_directory);
  if (seen.space)
    nodes::show_gauge(system(), "disk-free-bytes", "Free space on the data directory's disk.",
                      seen.space->free_bytes);
  for (auto& [begins, text] : watch_.look(seen))
    spdlog::log(begins ? spdlog::level::warn : spdlog::level::info, "{}", text);
  show_findings();
  publish_problems(seen);
}

void node_actor::publish_problems(const seen_cluster& seen) {
  auto problems = watch_.troubles().now();
  auto unhealthy = directory_.trouble();
  for (const auto& [partition, state] : replica_states_)
    if (unhealthy.empty() && (state.disk_failed || state.damaged))
      unhealthy = state.failure;
  if (!unhealthy.empty())
    problems.push_back(make_trouble(unhealthy_problem, seen.self, std::move(unhealthy)));
  for (const auto& node : map_.node())
    if (node.id() != seen.self && std::ranges::count(seen.others, node.id(), &seen_node::id) == 0)
      problems.push_back(make_trouble(unreachable_problem, node.id(),
                                      fmt::format("node {} has no connection to node {} at {}",
                                                  seen.self, node.id(), node.host())));
  environment_->problems->set(std::move(problems));
}

/// A crashed thread waits while the peers are told, so that the next leader is warned.
void node_actor::watch_handlers() {
  const auto& guard = environment_->guard;
  if (!guard)
    return;
  const auto slow = handlers_.look(system(), now_ms());
  environment_->replica_reader_stall->set(
    std::ranges::any_of(slow, &actors::slow_call::is_replica_read));
  if (std::cmp_greater(std::ranges::count_if(slow, &actors::slow_call::is_abandoned),
                       actors::max_abandoned_handlers))
    environment_->failure->set({HANDLER_FAILED, "Too many abandoned handlers are still running. "
                                                "The node exits to free their threads."});
  // Its thread also has other work, such as archiving. After a restart the call has a trial run.
  if (std::ranges::any_of(slow, [](const actors::slow_call& x) {
        return x.is_abandoned && !x.is_of_entity && !x.is_replica_read;
      })) {
    spdlog::critical("a handler holds up a background thread, so the node exits");
    spdlog::default_logger()->flush();
    std::_Exit(1);
  }
  if (handlers_.has_news())
    spread_news(true);
  if (!guard->has_logged_crash())
    return;
  constexpr int64_t sending_ms = 250;
  if (told_crash_ms_ == 0)
    told_crash_ms_ = now_ms();
  if (peers_.empty() || now_ms() - told_crash_ms_ >= sending_ms)
    guard->let_crash_proceed();
}

/// A leader has heard from a majority, so a node that knows one also knows of every purge that was
/// completed without it.
void node_actor::watch_purge() {
  auto knows_leader = false;
  for (uint32_t i = 0; i < environment_->partitions && !knows_leader; ++i)
    knows_leader = is_led(i)
                   && (leaders_[i].node == environment_->self.id()
                       || environment_->peers->at(leaders_[i].node));
  purge_.look(map_, replica_states_, knows_leader, !directory_.why_apart().empty());
  purge_.show_metrics(system());
}

/// Whether a partition that the map places here has a leader which this node does not follow yet.
bool node_actor::awaits_membership() const {
  for (uint32_t i = 0; i < environment_->partitions; ++i) {
    const auto own = replica_states_.find(i);
    if ((own == replica_states_.end() || own->second.leader == 0)
        && environment_->peers->at(leaders_[i].node)
        && std::ranges::count(servers_of(map_, i), environment_->replicas_of->self) > 0)
      return true;
  }
  return false;
}

/// Hands over what the node leads, as long as leadership is not for it.
void node_actor::yield_leadership(bool yields) {
  auto self = environment_->self.id();
  if (environment_->peers->leaving(self) != yields) {
    environment_->peers->set_leaving(self, yields);
    spread_news(true);
  }
  if (yields)
    for (auto& [partition, replica] : environment_->replicas->all())
      if (environment_->runtime->routes().here(partition) || purge_.is_late())
        send(replica, hand_over{0});
}

/// Whether another node can take a partition over.
bool node_actor::has_successor(uint32_t partition) const {
  return std::ranges::any_of(servers_of(map_, partition), [this](consensus::server_id id) {
    auto node = consensus::node_of(id);
    return node != environment_->self.id() && environment_->peers->at(node)
           && !environment_->peers->leaving(node);
  });
}

/// What nobody else can take over is not waited for: all others may be ending as well.
caf::result<uint32_t> node_actor::drain() {
  ends_ = true;
  yield_leadership(true);
  uint32_t led = 0;
  for (auto& [partition, replica] : environment_->replicas->all())
    if (environment_->runtime->routes().here(partition) && has_successor(partition))
      ++led;
  return led;
}

} // namespace touchline::cluster
