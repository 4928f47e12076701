// What work in a node's process, outside its entities, can use of that node.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "nodes/access/job_retries.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/security/identity_key.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::nodes {

/// The node that tasks run beside. All of it outlives them.
struct task_host {
  caf::actor_system& system;
  actors::runtime& runtime;
  /// The cluster's signing key; nothing until the node knows it.
  std::function<std::optional<identity_key>()> key;
  /// Opens the whole cluster with a node's rights. Its waits end when `stop` says so.
  std::function<tl::expected<std::shared_ptr<league_access>, refusal>(std::function<bool()> stop)>
    connect;
  /// For each task's `job_retries`.
  cluster::job_board* jobs = nullptr;
};

/// What an application's effects use of their node. The node calls these functions one at a time,
/// from an actor, so they must not block. Attempts use the object from their own threads meanwhile.
class node_services {
public:
  virtual ~node_services() = default;

  /// The job, such as "email", of an effect that uses these services; its delays are ignored. Asked
  /// once for each effect. Only attempts of such effects get `effect_attempt::services`, which
  /// points to this base class. A stopping node waits for them, so they must obey their stop token.
  virtual std::optional<job_options> job_of(uint32_t /*number*/) const { return std::nullopt; }

  /// WORK in the log's "WORK failed and will be retried", for an effect that has a job.
  virtual std::string work_of(uint32_t /*number*/, const std::string& caller) const {
    return "the work for " + caller;
  }

  /// Whether this node is set up for a standing effect. If not, it is never due.
  virtual bool offers(uint32_t /*number*/) const { return true; }

  /// An entity that this node leads asks for this standing effect, or with null for none.
  virtual void note_standing(const std::string& /*caller*/,
                             const google::protobuf::Message* /*body*/) {}
};

} // namespace touchline::nodes
