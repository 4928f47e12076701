// Between a league's fixture list and wishes for it: what is played or listed already, and what is
// made of wishes.
#pragma once

#include "league/files/season_file.hpp"
#include "league/timetable/kept_list.hpp"
#include "league/timetable/wishes.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <tl/expected.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// A list as lines of wishes: results stay where they were played, and other matches stay where
/// they are if they can.
std::string kept_lines(const league::season_file& season);

/// The matches of that list, in its order.
std::vector<timetable::kept_match> kept_matches(const league::season_file& season);

/// A list that was made of wishes, until the league accepts it.
struct drafted_list {
  timetable::season_wishes wishes;
  timetable::season_draft draft;
  /// Sent as it is, it becomes the list of the season.
  FixtureListGenerate list;
  /// The number in `list` of each match of the draft.
  std::vector<uint32_t> numbers;
};

/// What a list is made for.
struct wished_season {
  std::string league;
  std::string season;
  /// Names, unless the wishes have others.
  std::vector<std::string> teams;
  /// Of the teams that the league has, by name.
  std::map<std::string, std::string> keys;
  /// The list that there is. What was played stays, and so does the rest as far as it can.
  std::optional<FixtureList> now;
  timetable::known_grounds grounds;
  /// The dates that the season's calendar closes.
  std::vector<timetable::day_range> closed;
  /// The league's time zone, or else the season's.
  std::string time_zone{};
};

/// Makes a list for a season from a text of wishes. No match is put on a day before `today` when
/// the season has begun. Errors are sentences.
tl::expected<drafted_list, std::string> draft_list(const std::string& text,
                                                   const wished_season& about,
                                                   timetable::calendar_day today,
                                                   const timetable::draft_options& how);

} // namespace touchline::server
