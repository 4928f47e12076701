#include "nodes/front/client/replica_access.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/remote_store.hpp"
#include "nodes/front/http/common_phrases.hpp"

#include <future>
#include <utility>

namespace touchline::front {

namespace {

class replica_channel final : public nodes::read_channel {
public:
  replica_channel(nodes::league_access& leaders, replica_client& replicas)
    : leaders_{dynamic_cast<nodes::cluster_access*>(&leaders)},
      replicas_{replicas} {}

  tl::expected<nodes::StoreReply, refusal> ask(uint32_t partition,
                                               const nodes::StoreQuery& query) override {
    nodes::StoreReply out;
    if (const auto bytes = ask_any(partition, query.SerializeAsString());
        !bytes || !out.ParseFromString(*bytes))
      return tl::unexpected{refusal{UNAVAILABLE, records_unavailable()}};
    return out;
  }

private:
  std::optional<std::string> ask_any(uint32_t partition, const std::string& query) {
    cluster::ReplicaRead question;
    question.set_store(query);
    const auto told = std::make_shared<std::promise<replica_client::outcome>>();
    auto pending = told->get_future();
    replicas_.ask(partition, std::move(question),
                  [told](const replica_client::outcome& x) { told->set_value(x); });
    auto found = pending.get();
    if (found)
      return std::move(*found->mutable_body());
    if (found.error() != replica_failure::ask_leader || !leaders_)
      return std::nullopt;
    cluster::Request request;
    request.mutable_partition()->set_store(query);
    const auto reply = leaders_->ask_partition(partition, request);
    return reply ? std::optional{reply->store()} : std::nullopt;
  }

  nodes::cluster_access* leaders_;
  replica_client& replicas_;
};

class replica_access final : public nodes::league_access {
public:
  replica_access(nodes::league_access& leaders, replica_client& replicas)
    : leaders_{leaders},
      channel_{leaders, replicas},
      store_{channel_, leaders.routes().partitions()} {}

  const storage::store& store() const noexcept override { return store_; }

  caf::actor_system& system() noexcept override { return leaders_.system(); }
  const actors::router& routes() const noexcept override { return leaders_.routes(); }
  actors::client_options sending() const override { return leaders_.sending(); }
  std::optional<uint32_t> partition_without_leader() const override {
    return leaders_.partition_without_leader();
  }
  tl::expected<std::unique_ptr<nodes::credential_signer>, refusal> signer(
    actors::client& client) override {
    return leaders_.signer(client);
  }
  tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) override {
    return leaders_.tail(query);
  }
  void stop_waiting_when(std::function<bool()> stop) override {
    leaders_.stop_waiting_when(std::move(stop));
  }
  std::optional<refusal> failure() const override { return leaders_.failure(); }
  bool settle(int64_t timeout_ms) override { return leaders_.settle(timeout_ms); }
  void passivate_all() override { leaders_.passivate_all(); }
  answer drop_dead_letter(const std::string& id) override { return leaders_.drop_dead_letter(id); }
  std::string summary() const override { return leaders_.summary(); }

private:
  nodes::league_access& leaders_;
  replica_channel channel_;
  nodes::remote_store store_;
};

} // namespace

std::unique_ptr<nodes::league_access> access_through_replicas(nodes::league_access& leaders,
                                                              replica_client& replicas) {
  return std::make_unique<replica_access>(leaders, replicas);
}

} // namespace touchline::front
