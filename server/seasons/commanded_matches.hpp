// Which matches a command gives a date, a ground or a referee.
#pragma once

#include "server/seasons/clash_warnings.hpp"

#include <optional>

namespace touchline::nodes {

/// Whether the command with this number can cause a double booking.
bool may_book_matches(uint32_t number);

/// The matches that such a command is about, from the command and the bytes of its answer. Nothing
/// if it books none. May block.
std::optional<changed_matches> commanded_matches(league_access& access, uint32_t number,
                                                 const google::protobuf::Message& command,
                                                 const std::string& reply);

} // namespace touchline::nodes
