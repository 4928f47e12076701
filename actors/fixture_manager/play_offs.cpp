#include "actors/fixture_manager/play_offs.hpp"

#include "actors/calendar.hpp"
#include "actors/season_phrases.hpp"
#include "actors/season_rules.hpp"
#include "league/play_offs.hpp"

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

using state = FixtureManagerState;
using results = std::vector<std::optional<league::play_off_result>>;
using names = google::protobuf::RepeatedPtrField<std::string>;

league::play_off_result to_play_off_result(const Score& score) {
  league::play_off_result result{score.home(), score.away(), std::nullopt};
  if (has_shoot_out(score))
    result.shoot_out_home_won = score.shootout_home() > score.shootout_away();
  return result;
}

/// Results in the order of the fixtures, which is that of the bracket.
results results_of(const state& now) {
  results all;
  for (auto& x : now.fixtures())
    if (x.play_off())
      all.push_back(x.has_score() ? std::optional{to_play_off_result(x.score())} : std::nullopt);
  return all;
}

tl::expected<league::play_off_bracket, phrase> bracket_of(const results& all, int qualifiers) {
  return league::make_play_off_bracket(static_cast<size_t>(qualifiers), all);
}

/// The place of a play-off fixture in the bracket.
size_t place_of(const state& now, const Fixture& fixture) {
  return static_cast<size_t>(std::ranges::count_if(
    now.fixtures(), [&fixture](auto& x) { return x.play_off() && x.number() < fixture.number(); }));
}

/// The last day of a league match.
std::string last_league_day(const state& now) {
  std::string last;
  for (auto& x : now.fixtures())
    if (is_league_match(x))
      last = std::max(last, x.date());
  return last;
}

Fixture fixture_of(const league::play_off_match& match, const names& qualifiers,
                   const std::string& league_end, uint32_t number) {
  Fixture result;
  result.set_number(number);
  result.set_round(league::play_off_match_name(match));
  result.set_home(qualifiers[static_cast<int>(match.home)]);
  result.set_away(qualifiers[static_cast<int>(match.away)]);
  result.set_play_off(true);
  if (auto day = parse_date(league_end))
    result.set_date(to_text(std::chrono::sys_days{*day} + league::play_off_day(match)));
  return result;
}

} // namespace

bool is_play_off_size(uint32_t qualifiers) {
  return qualifiers == 0 || league::play_off_match_count(qualifiers) > 0;
}

std::chrono::days play_off_length(uint32_t qualifiers) {
  if (qualifiers < 2)
    return std::chrono::days{0};
  uint32_t rounds = 0;
  for (auto left = qualifiers; left > 1; left /= 2)
    ++rounds;
  return league::play_off_day({.round = rounds, .teams_left = 2});
}

std::optional<phrase> check_last_day(uint32_t qualifiers, std::chrono::year_month_day last) {
  const std::chrono::year_month_day final_day{std::chrono::sys_days{last}
                                              + play_off_length(qualifiers)};
  if (static_cast<int>(final_day.year()) > max_year)
    return phrase("play-off.too-late",
                  "The play-offs would end after the year {year}. Check the dates.",
                  {{"year", std::to_string(max_year)}});
  return std::nullopt;
}

bool has_play_offs(const state& now) {
  return !now.qualifiers().empty();
}

tl::expected<play_off_progress, phrase> progress_of_play_offs(const state& now,
                                                              const names& qualifiers) {
  auto played = results_of(now);
  auto bracket = bracket_of(played, qualifiers.size());
  if (!bracket)
    return tl::unexpected{bracket.error()};
  play_off_progress result;
  auto number = static_cast<uint32_t>(now.fixtures_size());
  auto league_end = last_league_day(now);
  for (auto i = played.size(); i < bracket->matches.size(); ++i)
    *result.next_round.Add() = fixture_of(bracket->matches[i], qualifiers, league_end, ++number);
  if (bracket->winner)
    result.winner = qualifiers[static_cast<int>(*bracket->winner)];
  return result;
}

std::optional<refusal> check_play_off_score(const state& now, const Fixture& fixture,
                                            const Score& score) {
  if (score.award() != BY_GOALS)
    return refusal{INVALID_ARGUMENT,
                   phrase("play-off.walkover", "A play-off cannot be recorded as a walkover. Enter "
                                               "a score that decides it, such as 3-0.")};
  if (auto wrong = check_shoot_out(fixture, score, false, now.teams()))
    return refusal{INVALID_ARGUMENT, *wrong};
  auto all = results_of(now);
  auto bracket = bracket_of(all, now.qualifiers_size());
  auto place = place_of(now, fixture);
  if (!bracket || place >= bracket->matches.size())
    return refusal{DAMAGED, "The stored play-off results of " + now.league() + " in " + now.season()
                              + " are inconsistent."};
  if (auto first = league::first_leg_of(bracket->matches, bracket->matches[place]);
      first && !all[*first])
    return refusal{CONFLICT,
                   phrase("play-off.first-leg-missing",
                          "{match} is a second leg. Enter the result of the first leg first.",
                          {{"match", match_phrase(now.teams(), fixture)}})};
  all[place] = to_play_off_result(score);
  if (auto with_score = bracket_of(all, now.qualifiers_size()); !with_score)
    return refusal{INVALID_ARGUMENT, with_score.error()};
  return std::nullopt;
}

std::vector<Fixture> redrawn_play_offs(const state& now, const names& qualifiers) {
  std::vector<Fixture> result;
  const auto bracket = bracket_of({}, qualifiers.size());
  if (!bracket)
    return result;
  for (auto& x : now.fixtures()) {
    if (!x.play_off() || place_of(now, x) >= bracket->matches.size())
      continue;
    const auto& match = bracket->matches[place_of(now, x)];
    const auto& home = qualifiers[static_cast<int>(match.home)];
    const auto& away = qualifiers[static_cast<int>(match.away)];
    if (home == x.home() && away == x.away())
      continue;
    auto& changed = result.emplace_back(x);
    changed.set_home(home);
    changed.set_away(away);
    // The revision in between takes the match off the former teams' lists.
    changed.set_revision(x.revision() + 2);
  }
  return result;
}

bool has_later_round(const state& now, const Fixture& fixture) {
  const auto all = results_of(now);
  auto bracket = bracket_of(all, now.qualifiers_size());
  auto last = all.size() - 1;
  auto place = place_of(now, fixture);
  return bracket && last < bracket->matches.size()
         && bracket->matches[last].round > bracket->matches[place].round;
}

} // namespace touchline::actors
