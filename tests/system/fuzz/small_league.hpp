// Entities of every context without actors and without a disk: decides what a message would change.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/record.pb.h"

#include <map>
#include <string>
#include <vector>

namespace touchline::fuzz {

/// Records by address.
using record_streams = std::map<std::string, std::vector<Record>>;

/// Gives fields, including nested ones, values that fit the small league.
void fill_fields(google::protobuf::Message& message, int depth = 0);

/// A league "en.1" with two teams, a season and results, which never changes.
class small_league {
public:
  small_league();

  /// Lets everything happen that a command from outside brings about, and forgets it. The process
  /// ends when a refusal has changed something, when what was recorded makes another state than
  /// what was decided, or when a message that follows cannot be sent.
  void take(const message_info& info, const google::protobuf::Message& body) const;

  /// The records that created the league.
  const record_streams& records() const noexcept { return records_; }

private:
  /// States by address, as bytes.
  using states = std::map<std::string, std::string, std::less<>>;

  static void run(states& all, const message_info& info, const google::protobuf::Message& body,
                  record_streams* records = nullptr);

  states states_;
  record_streams records_;
};

} // namespace touchline::fuzz
