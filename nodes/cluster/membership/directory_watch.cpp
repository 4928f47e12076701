#include "nodes/cluster/membership/directory_watch.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "text/program_name.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

/// A leader without a majority has stepped down by then.
constexpr int64_t directory_timeout_ms = 5'000;
constexpr int64_t question_interval_ms = 1'000;

/// How often it is stored how far the logs of others reach.
constexpr int64_t storing_interval_ms = 1'000;

/// How long a node speaks of somebody who claimed to be it.
constexpr int64_t rivalry_shown_ms = 60'000;

/// Said of a quarantined node, whether or not the others can go on without it.
std::string quarantine_advice() {
  return "If the other nodes can lead every partition without this node, it will move its data "
         "aside and copy theirs. If they cannot, start any node that is down; failing that, run `"
         + program_name()
         + " recover` on the newest data directories, or restart this node with --accept-loss";
}

} // namespace

directory_watch::directory_watch(caf::event_based_actor* self,
                                 std::shared_ptr<node_environment> environment)
  : self_{self},
    environment_{std::move(environment)},
    known_{*environment_->store},
    conflicts_{environment_->self.id(), *environment_->store, environment_->accepts_loss, now_ms()},
    replicas_{environment_->replication} {
  act_on_conflicts();
  show_apart(0);
  if (!environment_->loss.empty())
    stand_apart(environment_->loss);
}

/// This start, and how far the node has come in it.
Life directory_watch::life() const {
  auto out = environment_->life;
  environment_->replicas_of->reaches->put_into(out);
  return out;
}

void directory_watch::introduce(News& news) const {
  if (environment_->life.mark() != 0)
    *news.mutable_life() = life();
  for (auto& life : known_.all())
    *news.add_known_life() = life;
  put_into(news, environment_->replicas_of->marks->all());
  put_into(news, environment_->replicas_of->histories->all());
  conflicts_.put_into(news);
  news.set_quarantined(!why_apart_.empty());
}

bool directory_watch::hear(const peer_identity& from, const News& news, bool is_believed) {
  if (environment_->life.mark() == 0)
    return false;
  content_.hear(from.node, news);
  if (!news.turned_away().empty() || news.has_twin()) {
    auto what = news.has_twin()
                  ? "a duplicate of this node is running on a copy of its data directory; "
                      + from.name() + " rejected the duplicate"
                  : from.name() + " rejected this node: " + news.turned_away();
    if (std::exchange(rivalry_, what) != what || now_ms() - rivalry_ms_ > rivalry_shown_ms)
      spdlog::error("{}", what);
    rivalry_ms_ = now_ms();
    if (!news.has_twin())
      apart_ms_ = now_ms();
  }
  if (is_believed)
    learn(news);
  if (news.has_life() && compare_histories(from.node, news))
    return true;
  const auto own = life();
  auto newer = std::ranges::find_if(news.known_life(), [&](auto& x) { return !continues(own, x); });
  if (newer == news.known_life().end() || !why_apart_.empty())
    return false;
  const auto shorter = partition_with_less(own, *newer);
  stand_apart("the data directory has been rolled back: " + from.name()
              + (shorter ? " has seen it with more entries of partition " + std::to_string(*shorter)
                         : " has seen it in epoch " + std::to_string(newer->number())
                             + ", but it is now in a different epoch numbered "
                             + std::to_string(own.number()))
              + "; it is an old copy and lacks the writes acknowledged since the copy was made");
  return true;
}

void directory_watch::learn(const News& news) {
  const auto self = environment_->life.node();
  auto is_new = news.life().node() != self && known_.learn(news.life());
  for (auto& x : news.known_life())
    if (x.node() != self)
      is_new = known_.learn(x) || is_new;
  if (!is_new && (!known_.has_unstored() || now_ms() - stored_ms_ < storing_interval_ms))
    return;
  stored_ms_ = now_ms();
  storage::write_batch batch;
  known_.put_into(batch);
  environment_->replicas_of->writer->submit(
    std::move(batch), 0, is_new ? storage::urgency::now : storage::urgency::later);
}

/// True when this node has to give up its data.
bool directory_watch::compare_histories(uint32_t node, const News& news) {
  conflicts_.hear(node, news, environment_->replicas_of->histories->all(), now_ms());
  act_on_conflicts();
  const auto partition = conflicts_.outvoted_in(replicas_);
  if (!partition || !why_apart_.empty())
    return false;
  stand_apart("the majority lacks committed entries of partition " + std::to_string(*partition)
              + " that this node has, and an operator has accepted their loss");
  return true;
}

void directory_watch::act_on_conflicts() {
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    environment_->replicas_of->histories->set_stopped(i, conflicts_.stops(i));
  storage::write_batch batch;
  conflicts_.store_changes(batch);
  if (!batch.empty())
    environment_->replicas_of->writer->submit(std::move(batch), 0, storage::urgency::now);
}

bool directory_watch::compare_content(size_t replicas) {
  if (now_ms() - compared_ms_ < question_interval_ms)
    return false;
  compared_ms_ = now_ms();
  auto found = content_.look(environment_->replicas_of->marks->all(), replicas, now_ms());
  nodes::show_gauge(self_->home_system(), "replicas-differ",
                    "Partitions whose data on this node differs from another node's.",
                    found.size());
  if (found.empty()) {
    difference_.clear();
    return false;
  }
  auto outvoted = std::ranges::find(found, true, &content_difference::is_outvoted);
  const auto& x = outvoted == found.end() ? found.front() : *outvoted;
  auto what = "at entry " + std::to_string(x.index) + " of partition " + std::to_string(x.partition)
              + " this node's data differs from that of " + enumerate("node", x.others);
  if (std::exchange(difference_, what).empty())
    spdlog::error("{}", what);
  if (outvoted == found.end() || !why_apart_.empty())
    return false;
  stand_apart(what + ", which form the majority");
  return true;
}

void directory_watch::stand_apart(std::string why) {
  if (!why_apart_.empty())
    return;
  why_apart_ = std::move(why);
  apart_ms_ = now_ms();
  spdlog::error("this node is quarantined: {}", trouble());
  show_apart(1);
}

void directory_watch::show_apart(uint64_t value) {
  nodes::show_gauge(self_->home_system(), "node-apart",
                    "1 while the node is quarantined because its data directory is out of date or "
                    "differs from the majority.",
                    value);
}

std::string directory_watch::trouble() const {
  return why_apart_.empty() ? difference_ : why_apart_ + ". " + quarantine_advice();
}

bool directory_watch::has_twin() const {
  return !rivalry_.empty() && now_ms() - rivalry_ms_ < rivalry_shown_ms;
}

void directory_watch::look_around(const ClusterMap& map,
                                  const std::function<uint32_t(uint32_t)>& leader_of) {
  auto now = now_ms();
  if (map.version() > 0)
    replicas_ = map.replicas();
  if (why_apart_.empty() || conflicts_.has_open() || map.version() == 0
      || now - apart_ms_ < directory_timeout_ms || now - asked_ms_ < question_interval_ms)
    return;
  asked_ms_ = now;
  std::vector<std::pair<uint32_t, caf::actor>> leaders;
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    if (auto leader = leader_of(i);
        leader != environment_->self.id() && !conflicts_.is_behind(leader, i))
      leaders.emplace_back(i, environment_->peers->at(leader));
    else
      return;
  if (std::ranges::any_of(leaders, [](auto& x) { return !x.second; }))
    return;
  open_ = leaders.size();
  for (auto& [partition, leader] : leaders)
    ask_leader(leader, partition);
}

/// One that only believes that it leads does not answer as a leader any more.
void directory_watch::ask_leader(const caf::actor& leader, uint32_t partition) {
  Request question;
  question.mutable_partition()->set_partition(partition);
  question.mutable_partition()->set_members(true);
  self_->request(leader, std::chrono::milliseconds{question_interval_ms}, peer_request{question})
    .then(
      [this, round = asked_ms_](const Reply& x) {
        if (round != asked_ms_ || x.code() != 0 || x.members().role() != "leader" || --open_ > 0
            || conflicts_.has_open())
          return;
        spdlog::warn("the other nodes lead every partition, so this node is moving its data aside "
                     "and will copy theirs");
        environment_->wants_renewal->store(true);
      },
      [](const caf::error&) {});
}

} // namespace touchline::cluster
