// A base for tests that observe or disturb one part of the access to a real node.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/cluster/cluster.pb.h"

namespace touchline::testing {

class forwarding_access : public nodes::league_access {
public:
  explicit forwarding_access(nodes::league_access& node) : node_{node} {}

  tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) override {
    return node_.tail(query);
  }
  const storage::store& store() const noexcept override { return node_.store(); }
  bool wait_until_readable(int64_t timeout_ms) override {
    return node_.wait_until_readable(timeout_ms);
  }
  caf::actor_system& system() noexcept override { return node_.system(); }
  const actors::router& routes() const noexcept override { return node_.routes(); }
  std::optional<uint32_t> partition_without_leader() const override { return std::nullopt; }
  tl::expected<std::unique_ptr<nodes::credential_signer>, refusal> signer(
    actors::client& client) override {
    return node_.signer(client);
  }
  void stop_waiting_when(std::function<bool()>) override {}
  std::optional<refusal> failure() const override { return node_.failure(); }
  bool settle(int64_t timeout_ms) override { return node_.settle(timeout_ms); }
  void passivate_all() override { node_.passivate_all(); }
  answer drop_dead_letter(const std::string& id) override { return node_.drop_dead_letter(id); }
  std::string summary() const override { return node_.summary(); }

private:
  nodes::league_access& node_;
};

} // namespace touchline::testing
