#include "league/cups/bracket.hpp"

#include "league/cups/draw.hpp"
#include "league/cups/groups.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

namespace touchline::cups {

namespace {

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
    out_.is_complete = std::ranges::all_of(out_.rounds, &cup_round::is_complete);
    return std::move(out_);
  }

private:
  using match_key = std::tuple<std::size_t, std::size_t, std::size_t, team, team>;

  /// A match stays the same when its home and away teams are swapped.
  static match_key key_of(const cup_match& x) {
    return {x.round, x.tie, x.leg, std::min(x.home, x.away), std::max(x.home, x.away)};
  }

  void take_honours(cup_section section, const cup_round& last) {
    const auto winner = last.survivors.front().who;
    if (section == cup_section::third_place) {
      out_.third = winner;
    } else if (section == cup_section::plate) {
      out_.plate_winner = winner;
    } else {
      out_.winner = winner;
      out_.runner_up = last.ties.empty() ? last.losers.front().who : last.ties.front().loser;
    }
  }

  std::vector<slot> arriving_slots(std::size_t number) const {
    const auto& format = cup_.format;
    const auto section = format.rounds[number].section;
    std::vector<slot> slots;
    for (const auto source : source_rounds(format, number)) {
      const auto& from = out_.rounds[source];
      if (format.rounds[source].section == section)
        return from.survivors;
      const auto split = from.losers.begin() + (feeds_third_place(format, source) ? 2 : 0);
      if (section == cup_section::third_place)
        return {from.losers.begin(), split};
      slots.insert(slots.end(), split, from.losers.end());
    }
    return slots;
  }

  std::vector<slot> slots_of_round(std::size_t number) const {
    const auto& plan = cup_.format.rounds[number];
    auto slots = arriving_slots(number);
    auto seed = first_seed_in(number);
    for (const auto who : plan.entrants)
      slots.push_back({.who = who, .is_known = true, .seed = seed++, .candidates = {who}});
    for (const auto who : plan.reinstated) {
      // A team cannot return while it is still in the cup.
      const auto other = slot_of_team(slots, who);
      const auto is_undrawn = std::ranges::count(slots, slot_source::undrawn, &slot::source) > 0;
      slot place{.is_known = !is_undrawn && (!other || slots[*other].is_known),
                 .seed = std::numeric_limits<int>::max()};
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
    place.who = is_winner ? tie.winner : tie.loser;
    if (!is_winner && has_left_by(cup_, place.who, number))
      place.who = no_team;
    if (place.who == no_team)
      return place;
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
    const auto is_open_group = [](const slot& x) {
      return !x.is_known
             && (x.source == slot_source::group_position || x.source == slot_source::best_placed);
    };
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
        draw = fixed_draw(cup_.format, number, round.slots);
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
