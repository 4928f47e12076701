// Matches as text and as HTML, with the classes of web/shared/match_list.js.
#pragma once

#include "messages/league/values.hpp"
#include "server/site/pages/page.hpp"

#include <string>
#include <vector>

namespace touchline::pages {

/// A match with everything that a list says about it.
struct shown_match {
  Fixture fixture;
  /// The path of its page.
  std::string path;
  std::string home;
  std::string away;
  /// See `special_outcome`.
  phrase outcome;
  /// "Northgate Park, Pitch 2", and the ground's address. Empty if unknown.
  std::string venue = {};
  std::string address = {};
  /// Its round, or its competition in a list that has several.
  std::string context = {};
};

/// What the goals alone do not say: "home walkover", "2–1 after extra time" or "postponed". Empty
/// for an ordinary result, and for a match that is scheduled.
phrase special_outcome(const Fixture& match, const SeasonRules& rules);

/// "Ash 2–1 Elm", "Ash v Elm", "Ash v Elm: home walkover" or "Ash v Elm: postponed".
std::string match_headline(const shown_match& match, const language& words);

/// The headlines of the first matches, with the dates of those that are still to be played.
std::string matches_summary(const std::vector<shown_match>& matches, const language& words);

/// "Winners: Ash Rovers", for a cup.
std::string winners_text(const std::string& team, const language& words);

/// The text of a link to all of a competition's matches.
std::string all_matches_text(const language& words);

/// A list in which each match has its date.
html match_list(const std::vector<shown_match>& matches, const language& words);

/// A card for each date.
html matches_by_date(const std::vector<shown_match>& matches, const language& words);

/// The match as a schema.org SportsEvent. Empty without a date or a ground with an address,
/// which search engines require.
std::string sports_event(const shown_match& match, const std::string& time_zone,
                         const page_league& league);

} // namespace touchline::pages
