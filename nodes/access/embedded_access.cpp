#include "nodes/access/embedded_access.hpp"

#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"

namespace touchline::nodes {

embedded_access::embedded_access(std::unique_ptr<embedded_node> node,
                                 std::filesystem::path data_directory)
  : node_{std::move(node)},
    data_directory_{std::move(data_directory)} {}

tl::expected<std::unique_ptr<embedded_access>, refusal> embedded_access::start(
  const configuration& config, bool has_door) {
  auto node = embedded_node::start(config, has_door);
  if (!node)
    return tl::unexpected{node.error()};
  return std::unique_ptr<embedded_access>{
    new embedded_access{std::move(*node), config.data_directory}};
}

tl::expected<std::unique_ptr<credential_signer>, refusal> embedded_access::signer(
  actors::client& client) {
  return key().map([&client](const identity_key& x) -> std::unique_ptr<credential_signer> {
    return std::make_unique<key_signer>(client, x, actors::system_clock());
  });
}

std::optional<uint32_t> embedded_access::partition_without_leader() const {
  for (uint32_t i = 0; i < routes().partitions(); ++i)
    if (!routes().here(i))
      return i;
  return std::nullopt;
}

tl::expected<identity_key, refusal> embedded_access::key() const {
  return identity_key::open(data_directory_);
}

tl::expected<cluster::TailBatch, refusal> embedded_access::tail(const cluster::TailQuery& query) {
  std::map<uint32_t, uint64_t> committed;
  const auto partitions = routes().partitions();
  // What the only replica has on disk is committed.
  for (uint32_t i = 0; i < partitions; ++i) {
    const auto kept = cluster::kept_entries(store(), i);
    if (!kept)
      return tl::unexpected<refusal>{{UNAVAILABLE, "Cannot read the replication log."}};
    committed[i] = kept->last;
  }
  return cluster::read_tail(store(), query, committed, partitions);
}

answer embedded_access::drop_dead_letter(const std::string& id) {
  return node_->runtime().drop_dead_letter(id);
}

} // namespace touchline::nodes
