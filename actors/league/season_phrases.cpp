#include "actors/league/season_phrases.hpp"

#include "league/cups/cup_format.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors {

namespace {

phrase goals_phrase(const Score& score) {
  auto goals = std::to_string(score.home()) + '-' + std::to_string(score.away());
  switch (score.award()) {
    case TO_HOME:
      return phrase("result.home-walkover", "{score} (home walkover)", {{"score", goals}});
    case TO_AWAY:
      return phrase("result.away-walkover", "{score} (away walkover)", {{"score", goals}});
    case TO_NOBODY:
      return phrase("result.lost-by-both", "{score} (lost by both)", {{"score", goals}});
    default:
      return goals;
  }
}

} // namespace

phrase followed_by(const phrase& first, const phrase& second) {
  if (first.empty() || second.empty())
    return first.empty() ? second : first;
  return phrase("season.two-sentences", "{first} {second}", {{"first", first}, {"second", second}});
}

phrase match_phrase(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                    const Fixture& match) {
  if (teams.empty())
    return match_phrase(match);
  return phrase(
    "match.title", "{home} v {away}",
    {{"home", team_name_in(teams, match.home())}, {"away", team_name_in(teams, match.away())}});
}

phrase match_phrase(const Fixture& match) {
  return phrase("match.title-from-keys", "{home, team} v {away, team}",
                {{"home", excerpt(match.home())}, {"away", excerpt(match.away())}});
}

phrase score_phrase(const Score& score) {
  auto goals = goals_phrase(score);
  if (score.extra_time())
    goals = phrase("result.after-extra-time", "{score} (a.e.t.)", {{"score", goals}});
  if (!has_shoot_out(score))
    return goals;
  return phrase(
    "result.with-shoot-out", "{score} ({home}-{away} on penalties)",
    {{"score", goals}, {"home", score.shootout_home()}, {"away", score.shootout_away()}});
}

phrase no_such_season(const std::string& league, const std::string& season) {
  return phrase("season.not-found", "The division {division, division} has no season {season}.",
                {{"division", excerpt(league)}, {"season", excerpt(season)}});
}

phrase no_such_team(const std::string& season, const std::string& team) {
  return phrase("season.team-not-found",
                "There is no team \"{team, team}\" in this division in {season}.",
                {{"season", season}, {"team", excerpt(team)}});
}

phrase team_not_in_cup(const std::string& team) {
  return phrase("cup.team-not-found", "There is no team \"{team, team}\" in this cup.",
                {{"team", excerpt(team)}});
}

phrase team_listed_twice(const std::string& name) {
  return phrase("season.team-twice", "The team {team} is listed twice.", {{"team", name}});
}

phrase too_many_group_matches() {
  return phrase("cup.too-many-group-matches",
                "A group stage can have at most {most} matches. Use more, smaller groups.",
                {{"most", cups::max_group_matches}});
}

phrase extra_time_not_played(const phrase& match) {
  return phrase("result.no-extra-time",
                "The rules have no extra time in {match}. Enter the score without it.",
                {{"match", match}});
}

phrase no_such_match(const std::string& season, uint32_t number) {
  return phrase("match.not-found", "There is no match number {number} in the {season} season.",
                {{"season", season}, {"number", number}});
}

phrase no_such_request(const std::string& season, uint32_t request) {
  return phrase("request.not-found", "There is no request number {request} in the {season} season.",
                {{"season", season}, {"request", request}});
}

phrase match_number_missing() {
  return phrase("match.number-missing", "Give the number of the match.");
}

phrase not_a_date(const std::string& text) {
  return phrase("calendar.invalid-date", "\"{text}\" is not a valid date. Write it as YYYY-MM-DD.",
                {{"text", excerpt(text)}});
}

phrase dates_reversed(const std::string& first, const std::string& last) {
  return phrase("calendar.dates-reversed",
                "The end date, {last, date}, is before the start date, {first, date}.",
                {{"first", first}, {"last", last}});
}

phrase changed_by_someone_else(const phrase& name) {
  return phrase("season.changed-by-someone-else",
                "{name} has been changed by someone else. Reload it and try again.",
                {{"name", name}});
}

} // namespace touchline::actors
