// How emails word a match: its name, date, ground, result, and what has changed about it.
#pragma once

#include "server/shared/email/league_news.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::mail {

/// "Saturday 12 December 2026, 15:00", or as much of it as is known.
phrase day_text(const Fixture& match);

/// The same for a point in time. It says "UTC" if the time zone is empty or unknown.
phrase moment_text(int64_t time_ms, const std::string& time_zone);

/// The date and, if it is known, the venue.
phrase slot_text(const Fixture& match, const std::string& venue);

/// "Ash v Birch", and in a cup its name and round.
phrase match_text(league_news& news, const FixtureList& list, const Fixture& match);

/// A line of a list: "Ash v Birch: 2–1".
phrase match_line(const phrase& match, const phrase& news);

/// "2–1", "home walkover" or "1–1 (4–3 on penalties)".
phrase final_score_text(const Score& score);

/// A match's result, or why it has none. Empty if it is still to be played.
phrase result_text(const Fixture& match, const SeasonRules& rules);

/// Whether two matches are between the same teams, whichever is at home.
bool has_same_pairing(const Fixture& a, const Fixture& b);

/// The match's date and, if it is known, its ground, as lines of a list.
std::vector<phrase> slot_lines(league_news& news, const std::string& division,
                               const Fixture& match);

/// What a match was and what it is now, as lines of a list. Empty if a reader would notice no
/// difference.
std::vector<phrase> change_lines(league_news& news, const std::string& division,
                                 const Fixture& before, const Fixture& match);

/// The same, with the venues as the reader may see them.
std::vector<phrase> change_lines(const Fixture& before, const std::string& old_venue,
                                 const Fixture& match, const std::string& venue);

/// "Reason: frozen pitch", added to `lines` unless the reason is empty.
void add_reason(const phrase& reason, std::vector<phrase>& lines);

} // namespace touchline::mail
