// Plans and names the rounds of a format, including those for places.
#include "league/cups/cup_format.hpp"
#include "league/cups/places.hpp"
#include "league/rules/fixture_list.hpp"

#include <algorithm>
#include <bit>
#include <set>
#include <span>
#include <string>

namespace touchline::cups {

namespace {

using round_list = std::vector<round_plan>;

std::size_t newcomers(const round_plan& round) {
  return round.entrants.size() + round.reinstated.size();
}

/// The fewest byes after which the teams, with those still to enter, fill a bracket exactly. A team
/// that enters one round later takes up twice as much of it.
std::size_t planned_byes(std::size_t teams, std::size_t without_bye,
                         std::span<const round_plan> later) {
  uint64_t weight = teams;
  for (std::size_t i = 0; i < later.size(); ++i) {
    if (later[i].has_groups())
      return teams % 2;
    weight += uint64_t{newcomers(later[i])} << (i + 1);
  }
  const auto byes = std::min<uint64_t>({std::bit_ceil(weight) - weight, teams - 2, without_bye});
  if (byes % 2 == teams % 2)
    return byes;
  return byes == 0 ? 1 : byes - 1;
}

std::optional<phrase> check_groups(const round_plan& round, std::size_t number) {
  const auto& groups = round.groups;
  if (groups.meetings > league::max_meetings)
    return phrase("cup.group-meetings",
                  "Teams in a group can play each other 1 to {most} times, not {count}.",
                  {{"most", league::max_meetings}, {"count", groups.meetings}});
  if (round.teams < 2 * groups.count || round.teams > groups.count * league::max_teams)
    return phrase("cup.group-size",
                  "Round {round} has {teams} teams, which cannot form {groups, plural, one {# "
                  "group} other {# groups}}. A group needs 2 to {most} teams.",
                  {{"round", number},
                   {"teams", round.teams},
                   {"groups", groups.count},
                   {"most", league::max_teams}});
  if (groups.advance == 0 || groups.best_placed >= groups.count
      || smallest_group(groups) > round.teams / groups.count)
    return phrase("cup.group-qualifiers",
                  "The smallest group of round {round} has {size} teams. Choose 1 to {size} teams "
                  "to qualify from each group, including any best-placed team, and fewer "
                  "best-placed teams than there are groups.",
                  {{"round", number}, {"size", round.teams / groups.count}});
  return std::nullopt;
}

/// Sizes the rounds of one section, which `arriving` teams start, and adds those that are missing.
/// `before` is the number of rounds in earlier sections.
std::optional<phrase> plan_section(round_list& rounds, cup_section section, std::size_t arriving,
                                   std::size_t before) {
  std::size_t had_bye = 0;
  for (std::size_t i = 0; i < rounds.size() || arriving > 1; ++i) {
    if (i == rounds.size())
      rounds.push_back({.section = section});
    const auto number = before + i + 1;
    auto& round = rounds[i];
    round.teams = arriving + newcomers(round);
    if (round.teams < 2)
      return phrase("cup.round-without-teams",
                    "Round {round} would have fewer than two teams. Remove it, or let more teams "
                    "enter by then.",
                    {{"round", number}});
    if (round.has_groups()) {
      round.ties = 0;
      if (auto wrong = check_groups(round, number))
        return wrong;
    } else if (round.ties == 0) {
      const auto later = std::span{rounds}.subspan(i + 1);
      round.ties = (round.teams - planned_byes(round.teams, round.teams - had_bye, later)) / 2;
    } else if (round.ties > round.teams / 2) {
      return phrase("cup.too-many-ties",
                    "Round {round} has {teams} teams, which is too few for {ties} ties.",
                    {{"round", number}, {"teams", round.teams}, {"ties", round.ties}});
    }
    had_bye = round.has_groups() ? 0 : round.teams - 2 * round.ties;
    arriving = round.survivors();
  }
  return std::nullopt;
}

round_list rounds_of_section(const cup_format& format, cup_section section) {
  round_list rounds;
  std::ranges::copy_if(format.rounds, std::back_inserter(rounds),
                       [section](const round_plan& x) { return x.section == section; });
  return rounds;
}

std::size_t losers_of(const round_plan& round) {
  return round.teams - round.survivors();
}

/// Whether the round before the final leaves exactly the two teams that play for third place.
bool can_have_third_place(const round_list& main) {
  if (main.size() < 2 || main.back().has_groups())
    return false;
  const auto& before = main[main.size() - 2];
  return before.has_groups() ? losers_of(before) >= 2 : losers_of(before) == 2;
}

std::size_t plate_teams(const cup_format& format) {
  std::size_t teams = 0;
  for (const auto source : plate_sources(format))
    teams += plate_slots_from(format, source);
  return teams;
}

std::optional<phrase> check_every_place(const cup_format& format) {
  if (format.has_every_place && format.has_plate)
    return phrase("cup.places-and-plate",
                  "A cup cannot have both a plate and matches for every place. Turn one of them "
                  "off.");
  const auto has_lucky_losers = [](const round_plan& x) { return !x.reinstated.empty(); };
  if (format.has_every_place && std::ranges::any_of(format.rounds, has_lucky_losers))
    return phrase("cup.places-and-lucky-losers",
                  "A team that has gone out cannot return to a cup that plays for every place. "
                  "Remove the lucky losers, or turn those matches off.");
  return std::nullopt;
}

} // namespace

std::size_t smallest_group(const group_rules& rules) {
  return std::max<std::size_t>(2, rules.advance + (rules.best_placed > 0 ? 1 : 0));
}

phrase too_many_rounds() {
  return phrase("cup.too-many-rounds", "A cup can have at most {most} rounds.",
                {{"most", max_cup_rounds}});
}

tl::expected<cup_format, phrase> plan_rounds(cup_format format) {
  if (format.rounds.size() > max_cup_rounds)
    return tl::unexpected{too_many_rounds()};
  auto main = rounds_of_section(format, cup_section::main);
  auto third = rounds_of_section(format, cup_section::third_place);
  auto plate = rounds_of_section(format, cup_section::plate);
  const auto places = rounds_of_section(format, cup_section::places);
  format.has_every_place = format.has_every_place || !places.empty();
  format.has_third_place = format.has_third_place || !third.empty();
  format.has_plate = format.has_plate || !plate.empty();
  if (auto wrong = check_every_place(format))
    return tl::unexpected{*wrong};
  if (auto wrong = plan_section(main, cup_section::main, 0, 0))
    return tl::unexpected{*wrong};
  if (format.has_third_place && !can_have_third_place(main))
    return tl::unexpected{phrase("cup.third-place-impossible",
                                 "This cup cannot have a third-place match, because it does not "
                                 "have two losing semi-finalists. Turn the match off.")};
  format.rounds = std::move(main);
  const auto add_section = [&format](round_list& rounds, cup_section section, std::size_t teams) {
    auto wrong = plan_section(rounds, section, teams, format.rounds.size());
    format.rounds.insert(format.rounds.end(), rounds.begin(), rounds.end());
    return wrong;
  };
  if (auto wrong = add_section(third, cup_section::third_place, format.has_third_place ? 2 : 0))
    return tl::unexpected{*wrong};
  if (format.has_plate && plate_teams(format) < 2)
    return tl::unexpected{
      phrase("cup.plate-too-small",
             "Fewer than two teams would play for the plate. Turn the plate off, or use a "
             "preliminary round so that the losers of two rounds enter it.")};
  if (auto wrong
      = add_section(plate, cup_section::plate, format.has_plate ? plate_teams(format) : 0))
    return tl::unexpected{*wrong};
  if (format.has_every_place)
    plan_places(format, places);
  if (format.rounds.size() > max_cup_rounds)
    return tl::unexpected{too_many_rounds()};
  return format;
}

std::size_t main_rounds(const cup_format& format) {
  return static_cast<std::size_t>(
    std::ranges::count(format.rounds, cup_section::main, &round_plan::section));
}

bool starts_with_preliminary_round(const cup_format& format) {
  const auto& first = format.rounds.front();
  return format.has_preliminary_round && !first.has_groups()
         && (first.teams > 2 * first.ties
             || (main_rounds(format) > 1 && newcomers(format.rounds[1]) > 0));
}

std::vector<std::size_t> plate_sources(const cup_format& format) {
  // The losing finalist does not play for the plate.
  if (starts_with_preliminary_round(format) && main_rounds(format) > 2)
    return {0, 1};
  return main_rounds(format) > 1 ? std::vector<std::size_t>{0} : std::vector<std::size_t>{};
}

bool filters_plate_entry(const cup_format& format, std::size_t round) {
  return format.is_plate_first_match_only && round == 1 && !format.rounds[1].has_groups();
}

std::size_t plate_slots_from(const cup_format& format, std::size_t round) {
  const auto& plan = format.rounds[round];
  const auto losers = losers_of(plan) - (feeds_third_place(format, round) ? 2 : 0);
  return filters_plate_entry(format, round) ? std::min(losers, plan.teams - format.rounds[0].ties)
                                            : losers;
}

bool feeds_third_place(const cup_format& format, std::size_t round) {
  return format.has_third_place && round + 2 == main_rounds(format);
}

std::vector<std::size_t> source_rounds(const cup_format& format, std::size_t round) {
  if (round == 0)
    return {};
  const auto section = format.rounds[round].section;
  if (section == cup_section::places) {
    std::set<std::size_t> sources;
    for (const auto& band : format.rounds[round].bands)
      sources.insert(band.round);
    return {sources.begin(), sources.end()};
  }
  if (section == format.rounds[round - 1].section)
    return {round - 1};
  if (section == cup_section::third_place)
    return {main_rounds(format) - 2};
  return plate_sources(format);
}

bool is_last_round(const cup_format& format, std::size_t round) {
  return round + 1 == format.rounds.size()
         || format.rounds[round + 1].section != format.rounds[round].section;
}

bool needs_draw(const cup_format& format, std::size_t round) {
  const auto& plan = format.rounds[round];
  if (format.draw == draw_method::drawn_bracket)
    return newcomers(plan) > 0;
  // Two teams on neutral ground leave nothing to draw.
  return format.draw == draw_method::each_round && plan.section != cup_section::places
         && (round == 0 || plan.teams > 2 || !plan.rules.is_neutral);
}

bool continues_bracket(const cup_format& format, std::size_t round) {
  if (round == 0)
    return false;
  const auto& plan = format.rounds[round];
  const auto& before = format.rounds[round - 1];
  return before.section == plan.section && !before.has_groups()
         && before.survivors() == 2 * plan.ties && plan.teams == 2 * plan.ties;
}

phrase round_name(const cup_format& format, std::size_t round) {
  const auto& plan = format.rounds[round];
  if (plan.section == cup_section::third_place)
    return phrase("cup.round-third-place", "Third-place match");
  const auto is_plate = plan.section == cup_section::plate;
  std::size_t number = 0;
  std::size_t group_stages = 0;
  std::size_t rounds_left = 0;
  auto is_last_knock_out_stretch = true;
  for (std::size_t i = 0; i < format.rounds.size(); ++i) {
    const auto& other = format.rounds[i];
    if (other.section != plan.section)
      continue;
    ++(i <= round ? number : rounds_left);
    group_stages += i <= round && other.has_groups() ? 1U : 0U;
    is_last_knock_out_stretch = is_last_knock_out_stretch && !(i > round && other.has_groups());
  }
  if (plan.section == cup_section::places)
    return places_round_name(plan, number);
  if (plan.has_groups())
    return phrase("cup.round-groups", "{stage, plural, one {Group stage} other {Group stage #}}",
                  {{"stage", group_stages}});
  const auto has_preliminary = !is_plate && starts_with_preliminary_round(format);
  if (has_preliminary && round == 0)
    return phrase("cup.round-preliminary", "Preliminary round");
  const auto choose
    = [&](const phrase& of_cup, const phrase& of_plate) { return is_plate ? of_plate : of_cup; };
  if (rounds_left == 0)
    return choose(phrase("cup.round-final", "Final"), phrase("cup.plate-final", "Plate final"));
  if (rounds_left == 1 && is_last_knock_out_stretch)
    return choose(phrase("cup.round-semi-finals", "Semi-finals"),
                  phrase("cup.plate-semi-finals", "Plate semi-finals"));
  if (rounds_left == 2 && is_last_knock_out_stretch)
    return choose(phrase("cup.round-quarter-finals", "Quarter-finals"),
                  phrase("cup.plate-quarter-finals", "Plate quarter-finals"));
  if (group_stages > 0)
    return phrase("cup.round-of", "Round of {teams}", {{"teams", plan.teams}});
  return choose(
    phrase("cup.round-number", "Round {number}", {{"number", number - (has_preliminary ? 1 : 0)}}),
    phrase("cup.plate-round-number", "Plate round {number}", {{"number", number}}));
}

phrase group_name(std::size_t group) {
  constexpr std::size_t letters = 26;
  const auto label
    = group < letters ? std::string(1, static_cast<char>('A' + group)) : std::to_string(group + 1);
  return phrase("cup.group-name", "Group {label}", {{"label", label}});
}

} // namespace touchline::cups
