#include "actors/league/fixture_manager/play_offs.hpp"

#include "actors/league/calendar.hpp"
#include "league/cups/playing.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

using state = FixtureManagerState;
using names = google::protobuf::RepeatedPtrField<std::string>;

/// The last day of a league match.
std::string last_league_day(const state& now) {
  std::string last;
  for (auto& x : now.fixtures())
    if (is_league_match(x))
      last = std::max(last, x.date());
  return last;
}

Fixture play_off_fixture(const cup_model& model, const cups::cup_match& match,
                         const std::string& league_end) {
  const auto ties = model.state.format.rounds[match.round].ties;
  const auto is_first_leg = ties > 1 && match.leg == 0;
  Fixture result;
  result.set_round(ties == 1
                     ? "Play-off final"
                     : std::string{ties == 2 ? "Play-off semi-final" : "Play-off quarter-final"}
                         + (is_first_leg ? ", first leg" : ", second leg"));
  result.set_home(model.key_of(match.home));
  result.set_away(model.key_of(match.away));
  result.set_play_off(true);
  if (auto day = parse_date(league_end))
    result.set_date(to_text(std::chrono::sys_days{*day} + play_off_day(match.round, is_first_leg)));
  return result;
}

} // namespace

std::chrono::days play_off_day(size_t round, bool is_first_leg) {
  constexpr std::chrono::days first_leg{5};
  constexpr std::chrono::days deciding_match{8};
  return (is_first_leg ? first_leg : deciding_match) + std::chrono::weeks{round};
}

bool is_play_off_size(uint32_t qualifiers) {
  return qualifiers == 0 || cups::play_off_format(qualifiers).has_value();
}

std::chrono::days play_off_length(uint32_t qualifiers) {
  const auto format = cups::play_off_format(qualifiers);
  return format ? play_off_day(format->rounds.size() - 1, false) : std::chrono::days{0};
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

bool has_play_off_result(const state& now) {
  return std::ranges::any_of(now.fixtures(), [](const Fixture& x) {
    return x.play_off() ? x.has_score() : x.stage() > 0 && has_own_result(x);
  });
}

names play_off_order(const state& now) {
  names order;
  const auto model = model_of_knockout(now);
  if (model.bracket.winner == cups::no_team)
    return order;
  *order.Add() = model.key_of(model.bracket.winner);
  for (auto round = cups::main_rounds(model.state.format); round-- > 0;) {
    auto losers = model.bracket.rounds[round].losers;
    std::ranges::stable_sort(losers, {}, &cups::slot::seed);
    for (const auto& x : losers)
      if (x.who != cups::no_team && std::ranges::count(order, model.key_of(x.who)) == 0)
        *order.Add() = model.key_of(x.who);
  }
  return order;
}

cup_model model_of_knockout(const state& now) {
  if (now.rules().cup())
    return model_of_cup(parts_of_cup(now));
  return model_of_play_offs({now.qualifiers().begin(), now.qualifiers().end()}, now.fixtures());
}

tl::expected<play_off_progress, phrase> progress_of_play_offs(const state& now,
                                                              const names& qualifiers) {
  if (!is_play_off_size(static_cast<uint32_t>(qualifiers.size())))
    return tl::unexpected{phrase("schedule.play-off-size",
                                 "Play-offs must have 0, 2, 4 or 8 teams, not {count}.",
                                 {{"count", qualifiers.size()}})};
  const auto model = model_of_play_offs({qualifiers.begin(), qualifiers.end()}, now.fixtures());
  play_off_progress result{{}, model.key_of(model.bracket.winner)};
  auto number = static_cast<uint32_t>(now.fixtures_size());
  for (const auto& round : model.bracket.rounds)
    for (const auto& x : cups::matches_of_round(round))
      if (!x.found)
        (*result.next_round.Add() = play_off_fixture(model, x.match, last_league_day(now)))
          .set_number(++number);
  return result;
}

std::vector<Fixture> redrawn_play_offs(const state& now, const names& qualifiers) {
  std::vector<Fixture> result;
  const auto model = model_of_play_offs({qualifiers.begin(), qualifiers.end()}, {});
  if (model.bracket.rounds.empty())
    return result;
  const auto first_round = cups::matches_of_round(model.bracket.rounds.front());
  auto needed = first_round.begin();
  for (auto& x : now.fixtures()) {
    if (!x.play_off() || needed == first_round.end())
      continue;
    const auto& home = model.key_of(needed->match.home);
    const auto& away = model.key_of(needed->match.away);
    ++needed;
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
  const auto model = model_of_knockout(now);
  const auto& matches = model.state.matches;
  const auto place = std::ranges::find(model.numbers, fixture.number()) - model.numbers.begin();
  return place < std::ssize(matches)
         && matches.back().round > matches[static_cast<size_t>(place)].round;
}

} // namespace touchline::actors
