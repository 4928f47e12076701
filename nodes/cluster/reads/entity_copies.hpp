// Read-only copies of entities, built from a node's own store and kept up to date with it.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/read_cache.hpp"
#include "actors/runtime/recent_table.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/records/state_replay.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace touchline::cluster {

/// Copies on one node. The least recently used one is dropped, and loaded again when it is needed.
inline constexpr std::size_t max_entity_copies = 1'024;

/// Records that one read may apply. The leader answers for an entity that needs more, because all
/// reads of the node would wait meanwhile.
inline constexpr uint64_t max_copy_replay_records = 20'000;

/// Not thread safe.
class entity_copies {
public:
  /// `store` must outlive it. `guard` may be null.
  entity_copies(const storage::store& store, actors::entity_kinds kinds,
                std::shared_ptr<actors::handler_guard> guard = nullptr)
    : store_{store},
      kinds_{std::move(kinds)},
      guard_{std::move(guard)} {}

  /// Answers a read from what the store holds now, as the entity would. Fails if the leader has to
  /// answer instead. A copy that was made at another `content_version` is loaded again.
  tl::expected<ReplicaAnswer, refusal> read(const ReplicaRead& question, header head,
                                            uint64_t content_version);

  void clear() { copies_ = actors::recent_table<entity_copy>{max_entity_copies}; }

  std::size_t size() const noexcept { return copies_.size(); }

private:
  struct entity_copy {
    /// Null until it is loaded, and after a failure.
    std::unique_ptr<nodes::state_replay> replay;
    /// The end of the stream when it was loaded. Erasures up to there are reflected in it.
    uint64_t loaded_at = 0;
    int64_t changed_ms = 0;
    uint64_t content_version = 0;
    actors::read_cache answers;
  };

  bool load(const std::string& address, entity_copy& out) const;
  bool advance(entity_copy& copy) const;
  answer decide(const actors::entity_kind& kind, entity_copy& copy, const header& head,
                uint32_t number, const google::protobuf::Message& body) const;

  const storage::store& store_;
  const actors::entity_kinds kinds_;
  std::shared_ptr<actors::handler_guard> guard_;
  actors::recent_table<entity_copy> copies_{max_entity_copies};
};

/// An entity's answer in the form in which it travels between nodes.
ReplicaAnswer to_replica_answer(const answer& reply);

} // namespace touchline::cluster
