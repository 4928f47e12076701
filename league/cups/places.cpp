#include "league/cups/places.hpp"

#include <algorithm>
#include <bit>
#include <iterator>
#include <string>

namespace touchline::cups {

namespace {

using band_list = std::vector<place_band>;

/// Where the bands end among a round's losers. After groups, each position has a band.
std::vector<std::size_t> band_ends(const round_plan& round) {
  if (!round.has_groups())
    return {round.ties};
  std::vector<std::size_t> ends;
  for (auto position = round.groups.advance + 1; position <= round.largest_group(); ++position)
    ends.push_back(std::min(round.teams, position * round.groups.count) - round.survivors());
  return ends;
}

/// The bands that leave each round of the main draw. Sets the places that need no further round.
std::vector<band_list> bands_leaving_main_draw(cup_format& format) {
  const auto main = main_rounds(format);
  std::vector<band_list> leaving(main);
  format.final_places = {{.round = main - 1}};
  std::size_t place = 2;
  for (auto round = main; round-- > 0;) {
    std::size_t first = 0;
    if (feeds_third_place(format, round)) {
      for (const auto are_losers : {false, true})
        format.final_places.push_back({.round = main, .are_losers = are_losers, .place = place++});
      first = 2;
    }
    for (const auto end : band_ends(format.rounds[round]))
      if (end > first) {
        leaving[round].push_back({round, true, first, end - first, place});
        place += end - first;
        first = end;
      }
  }
  return leaving;
}

/// Adds a round for these bands, and returns the bands that leave it.
band_list add_places_round(cup_format& format, band_list bands, const tie_rules& rules) {
  std::ranges::sort(bands, {}, &place_band::place);
  const auto number = format.rounds.size();
  round_plan round{.section = cup_section::places, .rules = rules};
  band_list leaving;
  for (const auto& band : bands) {
    const auto ties = ties_of_band(band);
    const auto survivors = band.teams - ties;
    leaving.push_back({number, false, round.survivors(), survivors, band.place});
    leaving.push_back({number, true, round.ties, ties, band.place + survivors});
    round.teams += band.teams;
    round.ties += ties;
  }
  round.bands = std::move(bands);
  format.rounds.push_back(std::move(round));
  return leaving;
}

} // namespace

std::size_t ties_of_band(const place_band& band) {
  return std::has_single_bit(band.teams) ? band.teams / 2 : band.teams - std::bit_floor(band.teams);
}

void plan_places(cup_format& format, const std::vector<round_plan>& given) {
  const auto leaving = bands_leaving_main_draw(format);
  auto settings = given.begin();
  band_list open;
  for (std::size_t depth = 0; depth < leaving.size() || !open.empty(); ++depth) {
    if (depth < leaving.size())
      std::ranges::copy(leaving[depth], std::back_inserter(open));
    const auto is_settled = [](const place_band& x) { return x.teams == 1; };
    std::ranges::copy_if(open, std::back_inserter(format.final_places), is_settled);
    std::erase_if(open, is_settled);
    if (!open.empty())
      open = add_places_round(format, open,
                              settings == given.end() ? tie_rules{} : (settings++)->rules);
  }
  std::ranges::sort(format.final_places, {}, &place_band::place);
}

const place_band* band_of_tie(const round_plan& plan, std::size_t tie) {
  for (const auto& band : plan.bands) {
    if (tie < ties_of_band(band))
      return &band;
    tie -= ties_of_band(band);
  }
  return nullptr;
}

phrase band_name(const place_band& band) {
  if (band.teams > 2)
    return phrase("cup.round-places", "Places {first} to {last}",
                  {{"first", band.place}, {"last", band.last_place()}});
  constexpr std::size_t ten = 10;
  const auto digit = band.place / ten % ten == 1 ? 0 : band.place % ten;
  return phrase("cup.round-place",
                "Match for {place}{digit, select, 1 {st} 2 {nd} 3 {rd} other {th}} place",
                {{"place", band.place}, {"digit", std::to_string(digit)}});
}

phrase places_round_name(const round_plan& plan, std::size_t number) {
  if (plan.bands.size() == 1)
    return band_name(plan.bands.front());
  const phrase_parameter first{"first", plan.bands.front().place};
  const phrase_parameter last{"last", plan.bands.back().last_place()};
  if (plan.teams == 2 * plan.bands.size())
    return phrase("cup.round-place-finals", "Finals for places {first} to {last}", {first, last});
  return phrase("cup.round-places-number", "Places {first} to {last}, round {number}",
                {first, last, {"number", number}});
}

} // namespace touchline::cups
