// What a command works on: a node within its own process, or a cluster that it is connected to. A
// command does not know which.
#pragma once

#include "actors/runtime/client.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/security/authentication.hpp"
#include "storage/store.hpp"

#include <caf/actor_system.hpp>
#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::cluster {
class TailBatch;
class TailQuery;
} // namespace touchline::cluster

namespace touchline::nodes {

/// The way to a running league system. Destroying it stops an embedded node, or ends the
/// connection to a cluster, which runs on.
class league_access : public entity_access {
public:
  stored_entities stored() const final { return store(); }
  tl::expected<void, refusal> wait_for(const std::string& address) final;
  tl::expected<void, refusal> wait_for_kind(const std::string& kind) final;
  tl::expected<void, refusal> wait_for_all() final;
  tl::expected<uint32_t, refusal> revision() override { return routes().revisions().application; }

  /// The actor system of this process.
  virtual caf::actor_system& system() noexcept = 0;

  /// The way to each partition. Of a cluster the handles are proxies, which come, go and change as
  /// leaders do.
  virtual const actors::router& routes() const noexcept = 0;

  /// Of the clients that send to it.
  virtual actors::client_options sending() const { return {}; }

  /// A partition that nobody has led for longer than an election takes, as far as is known; nothing
  /// while all are led. Thread safe.
  virtual std::optional<uint32_t> partition_without_leader() const = 0;

  /// What is committed, for reading. Reads of a cluster fail with a sentence when a partition has
  /// no leader.
  virtual const storage::store& store() const noexcept = 0;

  /// Waits until `store` has everything that is committed, and returns whether it does. Each read
  /// of a cluster's store waits for that itself.
  virtual bool wait_until_readable(int64_t /*timeout_ms*/) { return true; }

  /// Who signs tokens and invitations. `client` outlives it, and this does.
  virtual tl::expected<std::unique_ptr<credential_signer>, refusal> signer(actors::client& client)
    = 0;

  /// What was committed since the cursors of a query whose `open_only` is set; go on with those of
  /// the answer. May wait while nobody leads a partition. Thread safe.
  virtual tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) = 0;

  /// From now on whatever waits ends early, with UNAVAILABLE, once `stop` says so: a person pressed
  /// Ctrl-C, or the program ends. It is asked at least every 100 ms, on the thread that waits.
  virtual void stop_waiting_when(std::function<bool()> stop) = 0;

  /// Why nothing more can be done here; nothing while something can. A cluster that lost a node, or
  /// that cannot be reached for a moment, is no failure.
  virtual std::optional<refusal> failure() const = 0;

  /// Waits until nothing is under way: every message handled, every record durable, every outbox
  /// empty. False after `timeout_ms`, or when it failed.
  /// Flows that others begin meanwhile are not waited for.
  virtual bool settle(int64_t timeout_ms) = 0;

  /// The same for a caller that goes on with messages, and does not read the store.
  virtual bool settle_messages(int64_t timeout_ms) { return settle(timeout_ms); }

  /// Makes idle entities leave memory.
  virtual void passivate_all() = 0;

  /// Drops a dead letter for good. NOT_FOUND when there is none with this id.
  virtual answer drop_dead_letter(const std::string& id) = 0;

  /// What was done since this was opened, for people: lines of text.
  virtual std::string summary() const = 0;

private:
  std::unique_ptr<entity_client> make_client(const send_options& options) final;
};

} // namespace touchline::nodes
