// Keeps a node whose data directory lacks what it had acknowledged away from every vote, until the
// others have its partitions without it and it can get everything anew.
#pragma once

#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_life.hpp"
#include "nodes/cluster/node_environment.hpp"
#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/log_conflicts.hpp"

#include <caf/event_based_actor.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace touchline::cluster {

/// Part of the node's actor, which it speaks for.
class directory_watch {
public:
  directory_watch(caf::event_based_actor* self, std::shared_ptr<node_environment> environment);

  /// Says which life this is, and which ones of others are known.
  void introduce(News& news) const;

  /// Learns from another node. True when that shows that this node has to stand apart. Of one that
  /// only claims to be that node, `is_believed` is false.
  bool hear(const peer_identity& from, const News& news, bool is_believed);

  /// Compares what this node holds with what the others told. True when it has to stand apart:
  /// a majority holds something else.
  bool compare_content(size_t replicas);

  /// One of its replicas found out by itself that what it has is damaged.
  void stand_apart(std::string why);

  /// Why the replicas of this node take no part; empty while they do.
  const std::string& why_apart() const { return why_apart_; }

  /// What an operator should know: that, or that it holds something else than others.
  std::string trouble() const;

  /// The open conflicts over committed entries, and what to do; empty without any.
  std::string conflicts() const { return conflicts_.describe(); }

  /// Whether somebody else has claimed to be this node within the last minute.
  bool has_twin() const;

  /// At every tick: finds out whether every partition of this node has a leader without it. Then
  /// the directory is made anew.
  void look_around(const ClusterMap& map, const std::function<uint32_t(uint32_t)>& leader_of);

private:
  Life life() const;
  void learn(const News& news);
  bool compare_histories(uint32_t node, const News& news);
  void act_on_conflicts();
  void show_apart(uint64_t value);
  void ask_leader(const caf::actor& leader, uint32_t partition);
  int64_t now_ms() const { return environment_->time->steady_ms(); }

  caf::event_based_actor* self_;
  std::shared_ptr<node_environment> environment_;
  known_lives known_;
  content_comparison content_;
  log_conflicts conflicts_;
  /// How many replicas a partition should have.
  size_t replicas_;
  std::string difference_;
  std::string why_apart_;
  std::string rivalry_;
  int64_t rivalry_ms_ = 0;
  /// Since when nothing speaks against making the directory anew but the others' silence.
  int64_t apart_ms_ = 0;
  int64_t asked_ms_ = 0;
  int64_t compared_ms_ = 0;
  int64_t stored_ms_ = 0;
  /// Partitions whose leaders have not answered in this round.
  size_t open_ = 0;
};

} // namespace touchline::cluster
