// Sets the clocks of a simulated cluster wrong by minutes to years, corrects them, and checks that
// nothing irreversible has happened and nothing stays parked in the future.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"

#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace touchline::simulated {

/// A client that stamps each message with the clock of the node that it reaches, as a gateway does.
class clock_client {
public:
  explicit clock_client(simulated_cluster& cluster) : cluster_{cluster} {}

  /// Sends a message under a new id, and runs the cluster until it is answered.
  template <class Message>
  answer ask(Message message) {
    return ask(new_name(),
               {number_of<Message>, std::make_shared<const Message>(std::move(message))});
  }
  answer ask(const std::string& id, const outgoing_message& message);

  /// A name that it has not given before.
  std::string new_name() { return "clock-" + std::to_string(++names_); }

  simulated_cluster& cluster() noexcept { return cluster_; }

private:
  simulated_cluster& cluster_;
  uint64_t names_ = 0;
};

/// What an application does and checks in each part of the trial. Problems go to the cluster.
struct clock_promises {
  std::function<void(clock_client&)> before_jump = [](clock_client&) {};
  std::function<void(clock_client&)> while_wrong = [](clock_client&) {};
  std::function<void(clock_client&)> after_correction = [](clock_client&) {};
};

/// Runs the trial on a new cluster. `command` must always succeed.
void try_wrong_clocks(simulated_cluster& cluster, const outgoing_message& command,
                      const clock_promises& promises);

} // namespace touchline::simulated
