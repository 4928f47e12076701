// Warnings about the double bookings that a command causes, or would cause.
#pragma once

#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/seasons/commanded_matches.hpp"
#include "server/seasons/season_focus.hpp"
#include "touchline/entity_access.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Warnings in one answer. When there are more, one last warning says how many.
inline constexpr size_t max_clash_warnings = 20;

/// The clashes of a season that involve the changed matches, and a warning for each of those
/// matches that names a pitch that its ground does not have. Pure.
std::vector<Clash> clashes_after(LeagueSeason season, const changed_matches& changed);

/// What to read of a large league's season to find those clashes.
season_focus focus_on(const changed_matches& changed);

/// Reads the season and finds those clashes. If it cannot be read, the only warning says so.
/// Blocks.
std::vector<Clash> read_clash_warnings(entity_access& access, const changed_matches& changed);

/// The warning that double bookings could not be checked.
Clash unchecked_warning();

/// The warning that only some of a large league's related competitions were checked.
Clash partly_checked_warning();

/// Fills `warnings` in the answer to a command that gives a match a date, a ground or a referee.
void add_clash_warnings(entity_access& access, const message_info& info,
                        const google::protobuf::Message& command, std::string& reply);

/// Adds the `unchecked_warning` to such an answer instead.
void skip_clash_warnings(const message_info& info, std::string& reply);

} // namespace touchline::server
