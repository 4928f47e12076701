#include "nodes/cluster/purge/purge_watch.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::cluster {

purge_watch::purge_watch(std::shared_ptr<node_environment> environment)
  : environment_{std::move(environment)},
    state_{*environment_->replicas_of->purge} {
  if (environment_->files)
    files_ = environment_->files->progress();
}

void purge_watch::note_order(uint64_t number) {
  if (number <= ordered())
    return;
  ordered_ms_ = environment_->time->steady_ms();
  if (!knows_leader_ && !environment_->alone)
    missed_ = number;
  hold_back();
  if (is_late())
    state_.may_serve = false;
  state_.ordered = number;
}

void purge_watch::look(const ClusterMap& map, const std::map<uint32_t, replica_news>& replicas,
                       bool knows_leader, bool is_quarantined) {
  knows_leader_ = knows_leader;
  has_known_leader_ = has_known_leader_ || knows_leader;
  obstacle_.clear();
  if (std::max(files_.own_files, files_.started) < ordered())
    obstacle_ = is_quarantined ? "it is quarantined" : find_obstacle(map, replicas);
  if (const auto& files = environment_->files; files && is_pending()) {
    if (obstacle_.empty())
      files->start(ordered());
    files_ = files->progress();
  } else if (is_pending() && obstacle_.empty()) {
    files_.started = files_.own_files = files_.tried_aside = files_.completed = ordered();
  }
  hold_back();
  // Nobody has been told that a standalone node's purge is complete, so a failure need not stop it.
  state_.may_serve = environment_->alone ? !is_pending() || files_.failures > 0 || is_slow()
                                         : has_known_leader_ && !is_late();
}

void purge_watch::hold_back() const {
  state_.is_held_back = files_.own_files < missed_;
}

bool purge_watch::is_slow() const {
  return !obstacle_.empty() && environment_->time->steady_ms() - ordered_ms_ >= slow_purge_ms;
}

/// A replica that the map places here counts before it exists, because it may yet get an old log.
std::string purge_watch::find_obstacle(const ClusterMap& map,
                                       const std::map<uint32_t, replica_news>& replicas) const {
  std::vector<uint32_t> waiting;
  for (uint32_t i = 0; i < environment_->partitions; ++i) {
    const auto state = replicas.find(i);
    if (state != replicas.end() && state->second.purged >= ordered())
      continue;
    if (state != replicas.end() && !state->second.failure.empty())
      return state->second.failure;
    if (environment_->replicas->at(i)
        || std::ranges::count(servers_of(map, i), environment_->replicas_of->self) > 0
        || erases_staged(i))
      waiting.push_back(i);
  }
  if (waiting.empty())
    return {};
  return "it is waiting for " + enumerate("partition", waiting)
         + " to have a leader, catch up and remove deleted entities";
}

/// A replica that left while it was fetching a snapshot leaves the pieces behind.
bool purge_watch::erases_staged(uint32_t partition) const {
  if (!state_.files)
    return false;
  const auto group = group_of(partition);
  const auto pieces = state_.files->staged_pieces(group);
  if (!pieces || pieces->empty())
    return !pieces;
  storage::write_batch batch;
  for (const auto piece : *pieces)
    batch.erase_staged(group, piece);
  environment_->replicas_of->writer->submit(std::move(batch), 0);
  return true;
}

std::string purge_watch::trouble() const {
  if (!is_pending() || (!is_late() && !is_slow() && !files_.error))
    return {};
  auto text = "node " + std::to_string(environment_->self.id())
              + " has yet to purge erased data from its files";
  if (!obstacle_.empty())
    text += ": " + obstacle_;
  else if (files_.error)
    text += ". " + files_.error->text.text();
  if (text.ends_with('.'))
    text.pop_back();
  return text;
}

PurgeStatus purge_watch::status() const {
  PurgeStatus out;
  out.set_completed(files_.completed);
  out.set_is_cleaning(is_pending() && files_.started >= ordered());
  out.set_waiting_for(obstacle_);
  out.set_failures(files_.failures);
  if (files_.error) {
    out.set_code(static_cast<uint32_t>(files_.error->code));
    out.set_error(files_.error->text.text());
  }
  return out;
}

void purge_watch::show_metrics(caf::actor_system& system) const {
  nodes::show_gauge(system, "purge-pending",
                    "1 while erased data has yet to be purged from the node's files.",
                    is_pending() ? 1 : 0);
  nodes::show_total(system, "purge-failures",
                    "Failed attempts to purge the node's files, which will be retried.",
                    files_.failures);
}

} // namespace touchline::cluster
