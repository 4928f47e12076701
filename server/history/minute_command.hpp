// The shell command history LEAGUE: the minute book of a season.
#pragma once

namespace touchline::shell {
struct command;
} // namespace touchline::shell

namespace touchline::server {

/// Makes the runtime's `history` also show the minute book of a league.
void add_minute_book(shell::command& history);

} // namespace touchline::server
