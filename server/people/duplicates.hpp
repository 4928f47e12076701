// Likely duplicates: players of a league with the same name and date of birth.
#pragma once

#include "messages/league/privacy/person_queries.hpp"
#include "touchline/view.hpp"

#include <string>

namespace touchline::people {

/// Pairs that one query returns.
inline constexpr int max_duplicate_pairs = 200;

void add_players_view(application& app);

/// The pairs that have been neither merged nor marked as different.
tl::expected<Duplicates, refusal> league_duplicates(view_reader& views, const std::string& pyramid);

/// The players in a team's squad who are in such a pair. A club learns nothing about the other
/// record, which may be another club's.
tl::expected<TeamDuplicates, refusal> team_duplicates(view_reader& views,
                                                      const std::string& pyramid,
                                                      const std::string& team);

} // namespace touchline::people
