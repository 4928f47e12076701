// The messages that committee roles may send. The access policy checks separately that a message is
// about the account's own league.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/error.hpp"

#include <optional>

namespace touchline {

/// Whether one of the account's duties covers a message that an administrator may send.
bool is_committee_work(const Grant& who, const message_info& info,
                       const google::protobuf::Message& body);

/// Refuses a treasurer the viewer's messages whose replies can name players in spite of the
/// filters.
std::optional<refusal> check_treasurer_privacy(const Grant& who,
                                               const google::protobuf::Message& body);

/// The refusal of anything that could show players to a treasurer.
refusal withheld_from_treasurer();

} // namespace touchline
