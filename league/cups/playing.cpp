#include "league/cups/playing.hpp"

#include "league/cups/draw.hpp"

#include <algorithm>
#include <numeric>

namespace touchline::cups {

namespace {

using league::shoot_out_winner;

/// Gives a knock-out match its result, with a shoot-out exactly if the tie needs one. Returns false
/// if an earlier match has decided the tie.
bool play_leg(const tie_rules& rules, std::vector<needed_match>& legs, cup_match& match,
              const match_result& result, const match_maker& maker) {
  const auto problem = [&] {
    legs[match.leg].match = match;
    return judge_tie(rules, legs_of(legs, match.home)).problem;
  };
  if (judge_tie(rules, legs_of(legs, match.home)).decision != tie_decision::undecided)
    return false;
  match.result = result;
  const auto found = problem();
  if (found == tie_problem::needs_shoot_out)
    match.result->shoot_out
      = maker.home_wins_shoot_out(match) ? shoot_out_winner::home : shoot_out_winner::away;
  else if (found != tie_problem::none)
    match.result->shoot_out = shoot_out_winner::none;
  legs[match.leg].match = match;
  return true;
}

} // namespace

std::vector<std::size_t> play_open_matches(cup_state& cup, const bracket& now,
                                           const match_maker& maker) {
  std::vector<std::size_t> played;
  for (std::size_t number = 0; number < now.rounds.size(); ++number) {
    if (now.rounds[number].is_complete)
      continue;
    auto ties = now.rounds[number].ties;
    for (auto& [match, day, found] : matches_of_round(now.rounds[number])) {
      if (match.result || match.is_void)
        continue;
      const auto walkover = walkover_in(cup, match);
      const auto result = walkover == league::award::by_goals ? maker.play(match)
                                                              : match_result{.awarded = walkover};
      if (ties.empty())
        match.result = result;
      else if (!play_leg(cup.format.rounds[number].rules, ties[match.tie].matches, match, result,
                         maker))
        continue;
      played.push_back(found.value_or(cup.matches.size()));
      (found ? cup.matches[*found] : cup.matches.emplace_back()) = match;
    }
  }
  return played;
}

bracket play_to_the_end(cup_state& cup, const match_maker& maker, std::uint64_t draw_seed) {
  cup.draws.resize(cup.format.rounds.size());
  for (;;) {
    auto now = resolve_bracket(cup);
    if (!play_open_matches(cup, now, maker).empty())
      continue;
    const auto ready = std::ranges::find_if(now.rounds, &cup_round::is_ready_to_draw);
    if (ready == now.rounds.end())
      return now;
    const auto number = static_cast<std::size_t>(ready - now.rounds.begin());
    cup.draws[number] = random_draw(cup.format, number, ready->slots, draw_seed);
  }
}

std::optional<cup_format> play_off_format(std::size_t teams) {
  constexpr std::size_t most = 8;
  if (teams != 2 && teams != 4 && teams != most)
    return std::nullopt;
  cup_format format{.draw = draw_method::reseeded};
  for (auto left = teams; left > 1; left /= 2)
    format.rounds.push_back(
      {.ties = left / 2,
       .rules = {.format = left == 2 ? tie_format::one_match : tie_format::two_legs},
       .teams = left});
  auto& entrants = format.rounds.front().entrants;
  entrants.resize(teams);
  std::iota(entrants.begin(), entrants.end(), 0);
  return format;
}

std::size_t play_off_matches(std::size_t teams) {
  std::size_t matches = 0;
  if (const auto format = play_off_format(teams))
    for (const auto& round : format->rounds)
      matches += round.ties * round.rules.most_matches();
  return matches;
}

} // namespace touchline::cups
