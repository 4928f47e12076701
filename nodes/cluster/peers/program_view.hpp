// What a program gets to see that is connected to a node: what its account may see, whatever it
// asks. Programs of operators, fronts among them, see everything.
#pragma once

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

namespace touchline::cluster {

/// What `origin::from` is for the commands of a connected program.
inline constexpr std::string_view program_origin = "program";

/// Who sent a command of a program that acts for `who`. One that may do everything may speak for
/// others, as fronts do.
origin origin_of_program(const origin& said, const Grant& who, bool may_do_all);

/// Leaves in a tail what an account may see.
void conceal_tail(const Grant& who, TailBatch& batch);

/// The questions of one program that are not answered. Belongs to one actor.
class program_view {
public:
  /// `max`: questions at a time. Each is forgotten after `patience_ms`.
  program_view(std::size_t max, int64_t patience_ms) : max_{max}, patience_ms_{patience_ms} {}

  /// Gives a message a request number of its own; false when too many wait.
  bool ask(header& head, const message_info& info, const google::protobuf::Message& body,
           int64_t now_ms);

  /// Gives an answer the number back that the program knows, and empties what `who` does not see;
  /// null sees everything. False for an answer that nobody waits for.
  bool take(answer& x, const Grant* who);

  void expire(int64_t now_ms);

private:
  struct question {
    uint64_t request = 0;
    answer_filter filter;
    int64_t until_ms = 0;
  };

  std::size_t max_;
  int64_t patience_ms_;
  /// By numbers that grow, and with them the times.
  std::map<uint64_t, question> open_;
  uint64_t last_ = 0;
};

} // namespace touchline::cluster
