// The way to a cluster of other processes.
#pragma once

#include "nodes/access/common_options.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/read_channel.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/connection.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A cluster that this process is connected to: what commands need of the league, and questions
/// about the cluster itself.
class cluster_access : public league_access {
public:
  /// Only a node's own router knows the revision, so this reads the cluster map.
  tl::expected<uint32_t, refusal> revision() final;

  /// The answer of one of the nodes, asked again while nobody can answer.
  virtual tl::expected<cluster::Reply, refusal> ask(const cluster::Request& question) = 0;

  /// The answers of all nodes that are connected.
  virtual std::vector<cluster::Reply> ask_all(const cluster::Request& question) = 0;

  /// The answer of the leader of a partition, whose number is put into the question.
  virtual tl::expected<cluster::Reply, refusal> ask_partition(uint32_t partition,
                                                              const cluster::Request& question)
    = 0;

  // What this process sends and asks from now on, at every node, it does on behalf of somebody.
  // Answered with whom the cluster takes it for; UNAUTHENTICATED when it does not believe it, and
  // then it is nobody in particular again.

  /// The holder of a token of an account, or of a session.
  virtual tl::expected<cluster::Authority, refusal> use_token(const std::string& token) = 0;

  /// The one that a certificate in PEM names: its private key, in a file, proves it now and
  /// whenever the session that it gets nears its end.
  virtual tl::expected<cluster::Authority, refusal> use_certificate(
    const std::filesystem::path& certificate, const std::filesystem::path& key)
    = 0;

  /// Whoever `mint` makes a token for, now and again before that is over.
  virtual tl::expected<cluster::Authority, refusal> use_tokens_of(std::function<std::string()> mint)
    = 0;

  /// Like `store`, for reads that no visitor waits for. Nodes queue them separately.
  virtual const storage::store& background_store() const noexcept = 0;

  /// All entities are about to be read, in the order of their addresses, on one thread: both stores
  /// read them ahead, with their states or with all their records.
  virtual void expect_all(bool with_states) = 0;

  /// The way to what the leader of each partition has, for background reads that a store does not
  /// offer.
  virtual read_channel& reads() = 0;

  /// The actor for a `query_client`.
  virtual const caf::actor& query_relay() const noexcept = 0;

  /// The ids of the connected nodes. The first gets the requests that any node can answer. A
  /// node that sees far fewer leaders than another moves to the end.
  virtual std::vector<uint32_t> connected() = 0;
};

/// The store for operators' questions and other long reads; see `cluster_access::background_store`.
const storage::store& background_store_of(const league_access& access);

/// Connects to a cluster through any of the nodes of `where`, on behalf of nobody in particular.
/// One sentence why not: none answers, a certificate does not fit, another version. CONFLICT, which
/// is not worth retrying, if the nodes run another application.
tl::expected<std::unique_ptr<cluster_access>, refusal> connect_access(const connection& where,
                                                                      const configuration& config);

/// The process that works on the data directory of a configuration and lets others in; nothing when
/// none does.
std::optional<connection> find_door(const configuration& config);

/// From now on what is sent and asked is the owner's of a data directory, who can read its key.
tl::expected<void, refusal> act_as_owner(cluster_access& access,
                                         const std::filesystem::path& data_directory);

/// From now on `access` acts as the owner of the connection's data directory, if it names one, or
/// else as the holder of its certificate.
tl::expected<void, refusal> act_without_token(cluster_access& access, const connection& where);

/// Connects as options of a command say, on behalf of the holder of the token in TOUCHLINE_TOKEN,
/// or else of the certificate that is shown, or of the data directory's owner. One sentence why
/// not.
tl::expected<std::unique_ptr<cluster_access>, refusal> connect_for_command(
  const common_options& options);

} // namespace touchline::nodes
