// How errors name the fields that several contexts check. A league is a `pyramid` in the API, and a
// division is a `league`.
#pragma once

#include "messages/runtime/text.hpp"

namespace touchline::field_names {

inline constexpr field_name league_key{"field.league-key", "The league's key"};
inline constexpr field_name league_name{"field.league-name", "The league's name"};
inline constexpr field_name division_key{"field.division-key", "The division's key"};
inline constexpr field_name division_name{"field.division-name", "The division's name"};
inline constexpr field_name season_key{"field.season-key", "The season's key"};
inline constexpr field_name team_key{"field.team-key", "The team's key"};
inline constexpr field_name team_name{"field.team-name", "The team's name"};
inline constexpr field_name player_key{"field.player-key", "The player's key"};
inline constexpr field_name player_name{"field.player-name", "The player's name"};
inline constexpr field_name ground_id{"field.ground-id", "The ground's ID"};
inline constexpr field_name ground_name{"field.ground-name", "The ground's name"};
inline constexpr field_name pitch_name{"field.pitch-name", "The pitch's name"};
inline constexpr field_name round_name{"match.round-name", "The round's name"};
inline constexpr field_name group_name{"rules.group-name", "The group's name"};
inline constexpr field_name reason{"field.reason", "The reason"};

} // namespace touchline::field_names
