// History entries in words.
#pragma once

#include "messages/league/administration/leagues.pb.h"
#include "server/history/history_entry.hpp"

namespace touchline::server {

/// Matches of one entry that are listed; the others are counted.
inline constexpr int max_listed_history_matches = 12;

/// An entry's kind, team, sentence, reason, details and matches.
HistoryEntry describe_entry(const history_entry& entry, const League& league);

/// One fact of a season, in a sentence that can stand alone.
phrase season_fact_sentence(const history_fact& fact);

/// "and 3 more".
phrase omitted_matches(std::size_t count);

} // namespace touchline::server
