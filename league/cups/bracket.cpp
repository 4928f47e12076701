#include "league/cups/bracket.hpp"

#include "league/cups/draw.hpp"
#include "league/cups/groups.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <span>
#include <tuple>

namespace touchline::cups {

namespace {

/// The seed of a lucky loser, and of a slot that no team can take.
constexpr int last_seed = std::numeric_limits<int>::max();

class bracket_builder {
public:
  explicit bracket_builder(const cup_state& cup) : cup_{cup} {
    for (std::size_t i = 0; i < cup.matches.size(); ++i)
      places_.emplace(key_of(cup.matches[i]), i);
  }

  bracket build() && {
    for (std::size_t number = 0; number < cup_.format.rounds.size(); ++number) {
      out_.rounds.push_back(build_round(number));
      if (is_last_round(cup_.format, number))
        take_honours(cup_.format.rounds[number].section, out_.rounds.back());
    }
    for (const auto& band : cup_.format.final_places)
      out_.positions.push_back(finisher(out_.rounds[band.round], band.are_losers, band.first));
    if (out_.positions.size() > 2)
      out_.third = out_.positions[2];
    out_.is_complete = std::ranges::all_of(out_.rounds, &cup_round::is_complete);
    return std::move(out_);
  }

private:
  using match_key = std::tuple<std::size_t, std::size_t, std::size_t, team, team>;

  /// A match stays the same when its home and away teams are swapped.
  static match_key key_of(const cup_match& x) {
    return {x.round, x.tie, x.leg, std::min(x.home, x.away), std::max(x.home, x.away)};
  }

  /// The team that ends the cup as one of a round's losers or survivors. A team that has withdrawn
  /// keeps the place that it lost its last tie for.
  static team finisher(const cup_round& round, bool is_loser, std::size_t index) {
    const auto& place = (is_loser ? round.losers : round.survivors)[index];
    if (place.source != slot_source::loser || place.who != no_team)
      return place.is_disqualified ? no_team : place.who;
    const auto& tie = round.ties[index];
    return tie.verdict.ruling == tie_ruling::none && !is_disqualified_in(round, tie, tie.loser)
             ? tie.loser
             : no_team;
  }

  static bool is_disqualified_in(const cup_round& round, const cup_tie& tie, team who) {
    return round.slots[round.slots[tie.home].who == who ? tie.home : tie.away].is_disqualified;
  }

  void take_honours(cup_section section, const cup_round& last) {
    const auto winner = finisher(last, false, 0);
    if (section == cup_section::third_place) {
      out_.third = winner;
    } else if (section == cup_section::plate) {
      out_.plate_winner = winner;
    } else if (section == cup_section::main) {
      out_.winner = winner;
      out_.runner_up = finisher(last, true, 0);
    }
  }

  /// A slot for each tie that has a team in its first match. It is vacant if the other team loses.
  static std::vector<slot> first_match_losers(const cup_round& round, std::size_t count) {
    if (!round.is_drawn)
      return std::vector(count, round.losers.front());
    std::vector<slot> slots;
    for (std::size_t i = 0; i < round.ties.size(); ++i) {
      std::vector<team> fresh;
      auto has_fresh_side = false;
      for (const auto side : {round.ties[i].home, round.ties[i].away})
        if (round.slots[side].source == slot_source::entrant) {
          has_fresh_side = true;
          std::ranges::copy(round.slots[side].candidates, std::back_inserter(fresh));
        }
      if (!has_fresh_side)
        continue;
      auto& place = slots.emplace_back(round.losers[i]);
      std::erase_if(place.candidates, [&](team x) { return std::ranges::count(fresh, x) == 0; });
      if (place.candidates.empty())
        place.who = no_team;
    }
    slots.resize(count, {.is_known = true, .seed = last_seed});
    return slots;
  }

  std::vector<slot> slots_of_bands(const round_plan& plan) const {
    std::vector<slot> slots;
    for (const auto& band : plan.bands) {
      const auto& from = out_.rounds[band.round];
      const std::span all{band.are_losers ? from.losers : from.survivors};
      std::ranges::copy(all.subspan(band.first, band.teams), std::back_inserter(slots));
    }
    return slots;
  }

  /// The teams that could take a slot before any tie was played.
  std::vector<team> teams_behind(const slot& place) const {
    std::vector<team> teams;
    for (std::vector open{&place}; !open.empty();) {
      const auto& x = *open.back();
      open.pop_back();
      if (x.source == slot_source::entrant && x.seed != last_seed)
        teams.push_back(x.who);
      if (x.source != slot_source::winner && x.source != slot_source::loser)
        continue;
      const auto& from = out_.rounds[x.from_round];
      for (const auto side : {from.ties[x.from].home, from.ties[x.from].away})
        if (from.slots[side].source == slot_source::entrant
            || !filters_plate_entry(cup_.format, x.from_round))
          open.push_back(&from.slots[side]);
    }
    return teams;
  }

  /// The plate of a drawn bracket has no draw of its own. To keep clubs apart, it is arranged by
  /// the teams that can enter each slot, so that no result changes it.
  std::optional<round_draw> undrawn_pairings(std::size_t number,
                                             std::span<const slot> slots) const {
    const auto& format = cup_.format;
    const auto starts_plate = format.rounds[number].section == cup_section::plate
                              && format.rounds[number - 1].section != cup_section::plate;
    if (!starts_plate || format.draw != draw_method::drawn_bracket || format.keep_apart.empty()
        || format.keep_apart_until == 0 || std::ranges::any_of(slots, is_from_group))
      return fixed_draw(format, number, slots);
    std::vector<slot> at_start{slots.begin(), slots.end()};
    for (auto& x : at_start)
      x.candidates = teams_behind(x);
    return random_draw(format, number, at_start, 0);
  }

  std::vector<slot> arriving_slots(std::size_t number) const {
    const auto& format = cup_.format;
    const auto section = format.rounds[number].section;
    if (section == cup_section::places)
      return slots_of_bands(format.rounds[number]);
    std::vector<slot> slots;
    for (const auto source : source_rounds(format, number)) {
      const auto& from = out_.rounds[source];
      if (format.rounds[source].section == section)
        return from.survivors;
      const auto split = from.losers.begin() + (feeds_third_place(format, source) ? 2 : 0);
      if (section == cup_section::third_place)
        return {from.losers.begin(), split};
      if (filters_plate_entry(format, source))
        std::ranges::move(first_match_losers(from, plate_slots_from(format, source)),
                          std::back_inserter(slots));
      else
        slots.insert(slots.end(), split, from.losers.end());
    }
    return slots;
  }

  std::vector<slot> slots_of_round(std::size_t number) const {
    const auto& plan = cup_.format.rounds[number];
    auto slots = arriving_slots(number);
    auto seed = first_seed_in(number);
    for (const auto who : plan.entrants)
      // A free place, which keeps its round from being drawn.
      if (who == no_team)
        slots.push_back({.source = slot_source::undrawn, .from_round = number});
      else
        slots.push_back({.who = who, .is_known = true, .seed = seed++, .candidates = {who}});
    for (const auto who : plan.reinstated) {
      // A team cannot return while it is still in the cup.
      const auto other = slot_of_team(slots, who);
      const auto is_undrawn = std::ranges::count(slots, slot_source::undrawn, &slot::source) > 0;
      slot place{.is_known = !is_undrawn && (!other || slots[*other].is_known), .seed = last_seed};
      if (!other && !is_undrawn) {
        place.who = who;
        place.candidates = {who};
      }
      slots.push_back(std::move(place));
    }
    return slots;
  }

  needed_match find(const cup_match& wanted, std::size_t day) const {
    if (wanted.home == no_team || wanted.away == no_team)
      return {{wanted.round, wanted.tie, wanted.leg}, day};
    const auto at = places_.find(key_of(wanted));
    return at == places_.end() ? needed_match{wanted, day}
                               : needed_match{cup_.matches[at->second], day, at->second};
  }

  cup_tie build_tie(std::size_t number, const cup_round& round, const draw_entry& entry) const {
    const auto& rules = cup_.format.rounds[number].rules;
    const auto& home = round.slots[entry[0]];
    const auto& away = round.slots[entry[1]];
    cup_tie tie{entry[0], entry[1]};
    if (home.is_known && away.is_known && (home.who == no_team || away.who == no_team)) {
      tie.verdict = {0, tie_decision::unopposed, home.who != no_team, away.who != no_team};
    } else {
      for (std::size_t leg = 0; leg < rules.most_matches(); ++leg) {
        auto match = cup_match{number, round.ties.size(), leg, home.who, away.who};
        if (leg % 2 == 1)
          std::swap(match.home, match.away);
        tie.matches.push_back(find(match, leg));
      }
      tie.verdict = judge_tie(rules, legs_of(tie.matches, home.who));
      tie.matches.resize(tie.verdict.legs);
    }
    if (tie.verdict.first_wins || tie.verdict.second_wins)
      std::tie(tie.winner, tie.loser)
        = tie.verdict.first_wins ? std::pair{home.who, away.who} : std::pair{away.who, home.who};
    return tie;
  }

  slot slot_after(std::size_t number, const cup_round& round, slot_source source) const {
    const auto& tie = round.ties.back();
    const auto& home = round.slots[tie.home];
    const auto& away = round.slots[tie.away];
    const auto is_winner = source == slot_source::winner;
    slot place{.is_known = tie.is_decided(),
               .source = source,
               .from_round = number,
               .from = round.ties.size() - 1,
               .seed = is_winner ? std::min(home.seed, away.seed) : std::max(home.seed, away.seed),
               .had_bye = is_winner && (home.had_bye || away.had_bye)};
    if (!tie.is_decided()) {
      place.candidates = home.candidates;
      std::ranges::copy(away.candidates, std::back_inserter(place.candidates));
      return place;
    }
    const auto ruling = tie.verdict.ruling;
    const auto who
      = is_winner == (ruling == tie_ruling::later_result_stands) ? tie.loser : tie.winner;
    const auto is_barred = ruling == tie_ruling::disqualified || has_left_by(cup_, who, number);
    if (who == no_team || is_disqualified_in(round, tie, who) || (!is_winner && is_barred))
      return place;
    place.who = who;
    place.is_disqualified = is_winner && ruling == tie_ruling::later_result_stands;
    place.candidates = {place.who};
    if (cup_.format.draw == draw_method::reseeded)
      place.seed = (place.who == home.who ? home : away).seed;
    return place;
  }

  void build_ties(std::size_t number, const round_draw& draw, cup_round& round) const {
    for (const auto& entry : draw.entries) {
      if (entry.size() == 1) {
        round.byes.push_back(entry[0]);
        round.survivors.emplace_back(round.slots[entry[0]]).had_bye = true;
        continue;
      }
      round.ties.push_back(build_tie(number, round, entry));
      round.survivors.push_back(slot_after(number, round, slot_source::winner));
      round.losers.push_back(slot_after(number, round, slot_source::loser));
    }
    round.is_complete = std::ranges::all_of(round.ties, &cup_tie::is_decided);
  }

  void build_groups(std::size_t number, const round_draw& draw, cup_round& round) const {
    const auto meetings = cup_.format.rounds[number].groups.meetings;
    for (const auto& entry : draw.entries) {
      cup_group group{entry, pairings_of_group(entry, meetings, draw.matches)};
      for (const auto& x : group.pairings)
        group.matches.push_back(find({number, round.groups.size(), group.matches.size(),
                                      round.slots[x.home].who, round.slots[x.away].who},
                                     x.day));
      round.groups.push_back(std::move(group));
    }
    rank_groups(cup_, number, round);
  }

  /// A knock-out round can be drawn while earlier ties are undecided, but not from open groups.
  bool can_be_drawn(std::size_t number, const cup_round& round) const {
    const auto is_open_group = [](const slot& x) { return !x.is_known && is_from_group(x); };
    return cup_.format.rounds[number].has_groups()
             ? std::ranges::all_of(round.slots, &slot::is_known)
             : std::ranges::none_of(round.slots, is_open_group);
  }

  cup_round build_round(std::size_t number) const {
    const auto& plan = cup_.format.rounds[number];
    cup_round round{slots_of_round(number)};
    std::optional<round_draw> draw;
    if (std::ranges::count(round.slots, slot_source::undrawn, &slot::source) == 0) {
      if (number < cup_.draws.size() && cup_.draws[number])
        draw = cup_.draws[number];
      else if (needs_draw(cup_.format, number))
        round.is_ready_to_draw = can_be_drawn(number, round);
      else
        draw = undrawn_pairings(number, round.slots);
    }
    round.is_drawn = draw.has_value();
    if (!draw) {
      const slot undrawn{.source = slot_source::undrawn, .from_round = number};
      round.survivors.assign(plan.survivors(), undrawn);
      round.losers.assign(plan.teams - plan.survivors(), undrawn);
    } else if (plan.has_groups()) {
      build_groups(number, *draw, round);
    } else {
      build_ties(number, *draw, round);
    }
    return round;
  }

  const cup_state& cup_;
  std::map<match_key, std::size_t> places_;
  bracket out_;
};

} // namespace

bracket resolve_bracket(const cup_state& cup) {
  return bracket_builder{cup}.build();
}

std::vector<const cup_tie*> ties_without_later_result(const bracket& now) {
  std::set<team> beaten;
  for (const auto& round : now.rounds)
    for (const auto& tie : round.ties)
      for (const auto side : {tie.home, tie.away})
        if (round.slots[side].is_disqualified && tie.is_decided()
            && tie.winner != round.slots[side].who)
          beaten.insert(round.slots[side].who);
  std::vector<const cup_tie*> ties;
  for (const auto& round : now.rounds)
    for (const auto& tie : round.ties)
      if (tie.verdict.ruling == tie_ruling::later_result_stands && !beaten.contains(tie.loser))
        ties.push_back(&tie);
  return ties;
}

bool fits_round(const round_draw& draw, const round_plan& plan) {
  constexpr auto nowhere = static_cast<std::size_t>(-1);
  std::vector<std::size_t> entry_of(plan.teams, nowhere);
  const auto smallest = plan.has_groups() ? smallest_group(plan.groups) : 1;
  const auto largest = plan.has_groups() ? league::max_teams : 2;
  for (std::size_t i = 0; i < draw.entries.size(); ++i) {
    if (draw.entries[i].size() < smallest || draw.entries[i].size() > largest)
      return false;
    for (const auto position : draw.entries[i])
      if (position >= plan.teams || std::exchange(entry_of[position], i) != nowhere)
        return false;
  }
  const auto is_within_group = [&](const draw_entry& x) {
    return x.size() == 2 && x[0] != x[1] && std::max(x[0], x[1]) < plan.teams
           && entry_of[x[0]] == entry_of[x[1]];
  };
  return std::ranges::count(entry_of, nowhere) == 0
         && draw.entries.size() == (plan.has_groups() ? plan.groups.count : plan.survivors())
         && std::ranges::all_of(draw.matches, is_within_group);
}

} // namespace touchline::cups
