// The client of an effect's fake.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "touchline/entity_access.hpp"

#include <functional>
#include <string>
#include <utility>

namespace touchline::simulated {

/// It runs the cluster while it waits for a reply, so it must not be used inside an actor's step.
class simulated_client final : public entity_client {
public:
  /// `name` must be unique, because command ids are made from it.
  simulated_client(simulated_cluster& cluster, std::string name, std::function<bool()> is_stopped)
    : cluster_{cluster},
      name_{std::move(name)},
      is_stopped_{std::move(is_stopped)} {}

  tl::expected<std::string, refusal> round_trip(
    std::string id, uint32_t number,
    std::shared_ptr<const google::protobuf::Message> body) override;

private:
  answer send_until_answered(const header& head, uint32_t number,
                             const std::shared_ptr<const google::protobuf::Message>& body);

  simulated_cluster& cluster_;
  std::string name_;
  std::function<bool()> is_stopped_;
  uint64_t sent_ = 0;
};

} // namespace touchline::simulated
