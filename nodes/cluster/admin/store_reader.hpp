// Reads the store for other processes, on a thread of its own: a long page of a list, or pages of
// the file that have to come from the disk, hold up neither the node nor its replicas.
#pragma once

#include "nodes/cluster/admin/paused_content.hpp"
#include "nodes/cluster/peers/peer_actor.hpp"
#include "nodes/cluster/replicas/replicated_log.hpp"

#include <caf/event_based_actor.hpp>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {
class StoreQuery;
} // namespace touchline::nodes

namespace touchline::cluster {

/// What a process wants to know of the content of a partition; `query` is a StoreQuery. Answered
/// with a Reply: what was committed before the question is in it.
struct store_question {
  uint32_t partition = 0;
  std::string query;
  /// Only while the partition has no leader: the nodes of its voters, whether this node's replica
  /// is paused, and the connections to the other voters.
  std::vector<uint32_t> voters = {};
  bool is_paused = false;
  std::vector<caf::actor> others = {};
};

/// Questions that wait at most; one more is answered with OVERLOADED.
inline constexpr size_t max_waiting_questions = 1'024;

/// Waits until what was committed can be read here, and reads, one question after another. To be
/// spawned `caf::detached`.
class store_reader : public caf::event_based_actor {
public:
  /// `store` must outlive the actor, which counts itself in `connections->running`. If there is a
  /// `background` reader, it gets the backups, exports and other reads that no visitor waits for.
  store_reader(caf::actor_config& config, std::shared_ptr<const peer_environment> connections,
               std::shared_ptr<const replica_table> replicas, const storage::store& store,
               uint32_t partitions, const actors::clock& time, caf::actor background);

  caf::behavior make_behavior() override;
  void on_exit() override;

private:
  struct paused_poll;

  caf::result<Reply> serve(const store_question& x);
  Reply answer_from(const storage::store& from, const nodes::StoreQuery& query,
                    uint32_t partition) const;
  storage::result<paused_replica> read_paused(const store_question& x);
  void serve_without_leader(const store_question& x, const nodes::StoreQuery& query,
                            const refusal& why, caf::response_promise promise);
  void end_poll(paused_poll& poll);

  std::shared_ptr<const peer_environment> connections_;
  std::shared_ptr<const replica_table> replicas_;
  const storage::store& store_;
  uint32_t partitions_;
  /// The clock that dates this node's records.
  const actors::clock& time_;
  caf::actor background_;
  size_t waiting_ = 0;
  paused_content paused_{store_};
};

} // namespace touchline::cluster

CAF_BEGIN_TYPE_ID_BLOCK(touchline_store_reader, first_custom_type_id + 368)
  CAF_ADD_TYPE_ID(touchline_store_reader, (touchline::cluster::store_question))
CAF_END_TYPE_ID_BLOCK(touchline_store_reader)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::store_question)
