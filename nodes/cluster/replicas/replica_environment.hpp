// What the replicas of a node share.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/log_histories.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/proposal_rounds.hpp"
#include "nodes/cluster/replicas/purge_marker.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/replicas/replica_network.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "nodes/cluster/replicas/replica_progress.hpp"
#include "nodes/cluster/replicas/replicated_log.hpp"
#include "storage/writer.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <functional>
#include <memory>

namespace touchline::cluster {

/// What every replica of a node is given.
struct replica_environment {
  storage::store* store = nullptr;
  storage::writer* writer = nullptr;
  actors::runtime* runtime = nullptr;
  const actors::clock* time = nullptr;
  std::shared_ptr<replica_network> network;
  std::shared_ptr<proposal_queues> queues;
  std::shared_ptr<const replica_table> replicas;
  std::shared_ptr<proposal_rounds> rounds = std::make_shared<proposal_rounds>();
  replica_options options;
  uint32_t partitions = 1;
  consensus::server_id self = 0;
  uint32_t seed = 1;
  /// The sum over what the store holds of a partition; null when it keeps none. Thread safe.
  std::function<uint64_t(uint32_t partition)> content_sum;
  std::shared_ptr<content_marks> marks = std::make_shared<content_marks>();
  std::shared_ptr<log_reaches> reaches = std::make_shared<log_reaches>();
  std::shared_ptr<log_histories> histories = std::make_shared<log_histories>();
  std::shared_ptr<purge_state> purge = std::make_shared<purge_state>();
  /// By partition.
  std::shared_ptr<std::array<replica_signals, max_partitions>> signals
    = std::make_shared<std::array<replica_signals, max_partitions>>();
  /// Told whenever something changes. Thread safe.
  std::function<void(const replica_news&)> tell;
  std::shared_ptr<std::atomic<int64_t>> running = std::make_shared<std::atomic<int64_t>>(0);

  /// The options with which a partition's replica starts consensus.
  consensus::core_options core_options_of(uint32_t partition) const {
    auto out = options.core;
    out.id = self;
    // See tick_timer::plan.
    out.heartbeat_ms = std::max(out.heartbeat_ms / 2, 1U);
    out.max_inflight_bytes
      = std::min(out.max_inflight_bytes, options.node_inflight_bytes / partitions);
    out.seed = seed * 2'654'435'761u + partition * 40'503u + 1;
    return out;
  }
};

} // namespace touchline::cluster
