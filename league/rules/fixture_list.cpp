#include "league/rules/fixture_list.hpp"

#include <cstddef>

#include "league/simulation/counter_draw.hpp"

namespace touchline::league {

namespace {

using calendar_days = std::chrono::sys_days;

/// A match between two places of the construction, before teams are put into them.
struct pairing {
  std::uint32_t home;
  std::uint32_t away;
};

/// Round `round` of the canonical single round robin. On a circle of `circle` places, an odd
/// number, the places at the same distance on either side of place `round` meet, at odd distances
/// at home on the one side, at even ones on the other. Place `round` itself meets the place
/// `circle` in the middle, or rests when there is none.
std::vector<pairing> canonical_round(std::uint32_t team_count, std::uint32_t circle,
                                     std::uint32_t round) {
  std::vector<pairing> result;
  result.reserve(team_count / 2);
  if (circle < team_count)
    result.push_back(round % 2 == 0 ? pairing{round, circle} : pairing{circle, round});
  for (std::uint32_t distance = 1; distance <= circle / 2; ++distance) {
    const auto ahead = (round + distance) % circle;
    const auto behind = (round + circle - distance) % circle;
    result.push_back(distance % 2 == 1 ? pairing{ahead, behind} : pairing{behind, ahead});
  }
  return result;
}

std::string written(std::chrono::year_month_day date) {
  const auto two_digits
    = [](unsigned number) { return (number < 10 ? "-0" : "-") + std::to_string(number); };
  return std::to_string(static_cast<int>(date.year()))
         + two_digits(static_cast<unsigned>(date.month()))
         + two_digits(static_cast<unsigned>(date.day()));
}

tl::expected<void, phrase> check(const fixture_list_options& options) {
  if (options.team_count < min_league_teams || options.team_count > max_teams)
    return tl::unexpected{
      phrase("schedule.team-count", "A division must have {least} to {most} teams, not {count}.",
             {{"least", min_league_teams}, {"most", max_teams}, {"count", options.team_count}})};
  if (!options.season_start.ok())
    return tl::unexpected{phrase("schedule.bad-start",
                                 "The season cannot start on {text}, which is not a valid date.",
                                 {{"text", written(options.season_start)}})};
  if (!options.season_end.ok())
    return tl::unexpected{phrase("schedule.bad-end",
                                 "The season cannot end on {text}, which is not a valid date.",
                                 {{"text", written(options.season_end)}})};
  if (options.meetings < 1 || options.meetings > max_meetings)
    return tl::unexpected{phrase("schedule.meetings",
                                 "Teams can meet 1 to {most} times, not {count}.",
                                 {{"most", max_meetings}, {"count", options.meetings}})};
  const auto rounds = round_count(options.team_count, options.meetings);
  const auto days
    = (calendar_days{options.season_end} - calendar_days{options.season_start}).count() + 1;
  if (days < static_cast<std::ptrdiff_t>(rounds))
    return tl::unexpected{
      phrase("schedule.season-too-short",
             "A season from {start, date} to {end, date} is too short. {teams} teams play {rounds, "
             "plural, one {# round} other {# rounds}} and need at least one day for each.",
             {{"start", written(options.season_start)},
              {"end", written(options.season_end)},
              {"teams", options.team_count},
              {"rounds", rounds}})};
  return {};
}

/// The day of round `index` of `rounds`, counted from 0. A season that begins and ends on the same
/// weekday has all rounds on it, if it has as many weeks.
std::chrono::year_month_day round_date(const fixture_list_options& options, std::uint32_t index,
                                       std::uint32_t rounds) {
  const calendar_days first{options.season_start};
  if (rounds < 2)
    return first;
  constexpr std::ptrdiff_t week = 7;
  const auto span = (calendar_days{options.season_end} - first).count();
  if (span % week == 0 && span / week >= static_cast<std::ptrdiff_t>(rounds - 1))
    return first
           + std::chrono::days{week
                               * (span / week * static_cast<std::ptrdiff_t>(index)
                                  / static_cast<std::ptrdiff_t>(rounds - 1))};
  return first
         + std::chrono::days{span * static_cast<std::ptrdiff_t>(index)
                             / static_cast<std::ptrdiff_t>(rounds - 1)};
}

} // namespace

tl::expected<std::vector<fixture>, phrase> generate_fixture_list(
  const fixture_list_options& options) {
  if (auto checked = check(options); !checked)
    return tl::unexpected{checked.error()};
  const auto teams = options.team_count;
  const auto circle = teams % 2 == 0 ? teams - 1 : teams;
  const auto rounds = round_count(teams, options.meetings);
  const auto team_at = counter_draw{options.seed, draw_purpose::fixture_order}.shuffled(teams);
  std::vector<fixture> result;
  result.reserve(std::size_t{teams} * (teams - 1) / 2 * options.meetings);
  for (std::uint32_t index = 0; index < rounds; ++index) {
    const auto date = round_date(options, index, rounds);
    const auto returning = index / circle % 2 == 1;
    const auto place = index % circle;
    for (const auto& match :
         canonical_round(teams, circle, returning ? circle - 1 - place : place)) {
      const auto home = team_at[returning ? match.away : match.home];
      const auto away = team_at[returning ? match.home : match.away];
      result.push_back(
        {index + 1, date, static_cast<team_index>(home), static_cast<team_index>(away)});
    }
  }
  return result;
}

} // namespace touchline::league
