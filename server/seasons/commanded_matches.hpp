// Which matches a command gives a date, a ground or a referee.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "messages/league/matches/calendars.hpp"
#include "touchline/entity_access.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// The matches that a command is about.
struct changed_matches {
  /// The tenant of one of the league's divisions.
  std::string pyramid;
  std::string season;
  /// Matches as they are after the command; only `league` and `after` are used. One with the number
  /// 0 is new.
  std::vector<ChangedMatch> matches = {};
  /// The command has changed nothing, so `matches` replace the stored ones.
  bool is_preview = false;
  /// The command is about all matches of these divisions too.
  std::vector<std::string> divisions = {};
  /// The command is about all matches of the league.
  bool is_about_all = false;
  /// Dates that a previewed command would close.
  std::vector<DateRange> closed = {};
  /// A team that a previewed command would move to the first of `divisions`.
  std::string moved_team = {};
  /// A cup as a previewed command would leave it.
  std::optional<Cup> previewed_cup = {};
};

/// Whether the command with this number can cause a double booking.
bool may_book_matches(uint32_t number);

/// The matches that such a command is about, from the command and the bytes of its answer. Nothing
/// if it books none. May block.
std::optional<changed_matches> commanded_matches(entity_access& access, uint32_t number,
                                                 const google::protobuf::Message& command,
                                                 const std::string& reply);

} // namespace touchline::server
