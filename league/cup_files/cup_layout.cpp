#include "league/cup_files/cup_layout.hpp"

#include "league/cups/draw.hpp"

#include <algorithm>
#include <utility>

namespace touchline::league {

namespace {

tl::expected<cups::round_draw, phrase> draw_of_round(const season_file& file,
                                                     const layout_round& round,
                                                     std::span<const cups::slot> slots,
                                                     const phrase& name) {
  std::vector<cups::draw_entry> entries;
  for (const auto& teams : round.entries) {
    auto& entry = entries.emplace_back();
    for (const auto team : teams) {
      const auto slot = cups::slot_of_team(slots, team);
      if (!slot)
        return tl::unexpected{phrase(
          "cup-file.not-qualified",
          "{team} play in \"{round}\", but the earlier results do not take them there. Check those "
          "results. If a team was disqualified, award its matches to its opponents.",
          {{"team", file.teams[static_cast<std::size_t>(team)].name}, {"round", name}})};
      entry.push_back(*slot);
    }
  }
  auto draw = round.plan.has_groups() ? cups::round_draw{.entries = std::move(entries)}
                                      : cups::with_byes(std::move(entries), slots.size());
  if (!cups::fits_round(draw, round.plan))
    return tl::unexpected{
      phrase("cup-file.round-does-not-fit",
             "The teams in \"{round}\" are not those that came through the previous round. Check "
             "that no match is missing and that each team's name is always spelt the same way.",
             {{"round", name}})};
  return draw;
}

} // namespace

cups::match_result cup_result_of(const season_match& match) {
  const auto goals = match.full_time.value_or(score{});
  cups::match_result out{goals.home, goals.away, match.awarded_to};
  if (const auto& kicks = match.shoot_out; kicks && kicks->home != kicks->away)
    out.shoot_out = kicks->home > kicks->away ? shoot_out_winner::home : shoot_out_winner::away;
  return out;
}

void exchange_sides(season_match& match) {
  std::swap(match.home, match.away);
  std::swap(match.home_goals, match.away_goals);
  if (match.awarded_to == award::away)
    match.awarded_to = award::home;
  else if (match.awarded_to == award::home)
    match.awarded_to = award::away;
  for (auto* goals : {&match.half_time, &match.full_time, &match.extra_time, &match.shoot_out})
    if (*goals)
      std::swap((*goals)->home, (*goals)->away);
}

tl::expected<cups::cup_state, phrase> play_layout(const season_file& file, const cup_layout& layout,
                                                  std::size_t rounds) {
  cups::cup_state cup{.table_rules = layout.table_rules};
  for (const auto& round : layout.rounds)
    cup.format.rounds.push_back(round.plan);
  cup.format.has_third_place = layout.rounds.back().plan.section == cups::cup_section::third_place;
  cup.draws.resize(layout.rounds.size());
  for (std::size_t i = 0; i < rounds; ++i) {
    const auto& round = layout.rounds[i];
    if (round.entries.empty())
      continue;
    const auto now = cups::resolve_bracket(cup).rounds[i];
    auto draw
      = draw_of_round(file, round, now.slots,
                      round.name.empty() ? cups::round_name(cup.format, i) : phrase{round.name});
    if (!draw)
      return tl::unexpected{draw.error()};
    for (std::size_t at = 0; at < file.matches.size(); ++at) {
      const auto& place = layout.places[at];
      if (place.round != i)
        continue;
      const auto& match = file.matches[at];
      cup.matches.push_back({i, place.tie, place.leg, match.home, match.away,
                             match.counts() ? std::optional{cup_result_of(match)} : std::nullopt,
                             match.status == match_status::annulled});
      if (round.plan.has_groups())
        draw->matches.push_back({cups::slot_of_team(now.slots, match.home).value_or(0),
                                 cups::slot_of_team(now.slots, match.away).value_or(0)});
    }
    cup.draws[i] = std::move(*draw);
  }
  return cup;
}

} // namespace touchline::league
