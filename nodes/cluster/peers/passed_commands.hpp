// The commands that a connection has passed on for its other end, until they are answered.
//
// An actor that ends takes its mailbox along: a partition that is led no more, or the connection to
// a leader. The sender sends again when its own way changes, and that may stay as it is. So it has
// to be told.
#pragma once

#include "messages/runtime/header.hpp"

#include <caf/actor_addr.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Belongs to one actor. Holds no more than the other end has under way, which is bounded there and
/// by `program_view`.
class passed_commands {
public:
  /// A command is forgotten after `patience_ms`, when its sender has given it up.
  explicit passed_commands(int64_t patience_ms) : patience_ms_{patience_ms} {}

  /// True when `to` is new among the receivers, so that its end has to be watched for.
  bool note(const header& head, const caf::actor_addr& to, int64_t now_ms);

  void answered(uint64_t request) { open_.erase(request); }

  bool is_receiver(const caf::actor_addr& actor) const;

  const std::vector<caf::actor_addr>& receivers() const noexcept { return receivers_; }

  /// Forgets a receiver that has ended, and returns the refusals of what it has not answered.
  std::vector<answer> lost_with(const caf::actor_addr& receiver);

  void expire(int64_t now_ms);

private:
  struct command {
    std::string id;
    caf::actor_id receiver = 0;
    int64_t until_ms = 0;
  };

  int64_t patience_ms_;
  /// By their request numbers, which grow, and with them the times.
  std::map<uint64_t, command> open_;
  std::vector<caf::actor_addr> receivers_;
};

} // namespace touchline::cluster
