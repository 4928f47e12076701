#include "league/timetable/score.hpp"

#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <optional>

namespace touchline::timetable {

namespace {

using amount = std::int64_t;

amount beyond_bounds(amount count, amount least, amount most) {
  return std::max<amount>(0, count - most) + std::max<amount>(0, least - count);
}

/// Reads a timetable team by team, and counts what a rule looks at.
class reader {
public:
  reader(const problem& given, const placed_matches& matches)
    : given_{given},
      matches_{matches},
      of_team_(given.teams) {
    for (const auto& match : matches) {
      of_team_[match.home].push_back(match);
      of_team_[match.away].push_back(match);
    }
    for (auto& own : of_team_)
      std::sort(own.begin(), own.end(),
                [](const auto& one, const auto& other) { return one.slot < other.slot; });
  }

  broken_rule read(const rule& one) {
    found_ = {};
    slots_.assign(given_.slots, one.slots.empty());
    for (const auto slot : one.slots)
      slots_[slot] = true;
    switch (one.kind) {
      case rule_kind::matches_of_team:
        for (const auto team : one.teams)
          add(chosen(one, team, true), one.least, one.most);
        break;
      case rule_kind::matches_in_a_row:
        for (const auto team : one.teams)
          read_rows(one, team);
        break;
      case rule_kind::matches_together:
        read_together(one);
        break;
      case rule_kind::breaks_of_team:
        for (const auto team : one.teams)
          add(breaks(one, team), 0, one.most);
        break;
      case rule_kind::breaks_together:
        read_all_breaks(one);
        break;
      case rule_kind::even_home_matches:
        read_balance(one);
        break;
      case rule_kind::apart:
        read_distances(one);
        break;
    }
    return found_;
  }

private:
  void add(const placed_matches& counted, amount least, amount most) {
    const auto broken = beyond_bounds(static_cast<amount>(counted.size()), least, most);
    found_.amount += broken;
    if (broken > 0)
      found_.matches.insert(found_.matches.end(), counted.begin(), counted.end());
  }

  /// A team's matches that a rule counts, in all slots or only in the rule's.
  placed_matches chosen(const rule& one, team_number team, bool in_slots) const {
    placed_matches counted;
    for (const auto& match : of_team_[team]) {
      const auto home = match.home == team;
      if ((one.where == venue::home && !home) || (one.where == venue::away && home))
        continue;
      if (!one.opponents.empty() && !contains(one.opponents, home ? match.away : match.home))
        continue;
      if (!in_slots || slots_[match.slot])
        counted.push_back(match);
    }
    return counted;
  }

  void read_rows(const rule& one, team_number team) {
    const auto counted = chosen(one, team, false);
    const auto& own = of_team_[team];
    // Who is looked at only with some opponents has so many slots, others so many matches.
    const auto by_slot = !against_everybody(given_, one, team);
    const auto place = [&](const placed_match& match) {
      return by_slot
               ? std::size_t{match.slot}
               : static_cast<std::size_t>(std::find(own.begin(), own.end(), match) - own.begin());
    };
    for (std::size_t start = 0; start + one.window <= (by_slot ? given_.slots : own.size());
         ++start) {
      placed_matches within;
      for (const auto& match : counted)
        if (place(match) >= start && place(match) < start + one.window)
          within.push_back(match);
      add(within, one.least, one.most);
    }
  }

  void read_together(const rule& one) {
    placed_matches counted;
    for (const auto& match : matches_)
      if (slots_[match.slot]
          && std::find(one.pairings.begin(), one.pairings.end(), pairing{match.home, match.away})
               != one.pairings.end())
        counted.push_back(match);
    add(counted, one.least, one.most);
  }

  placed_matches breaks(const rule& one, team_number team) const {
    placed_matches found;
    const auto& own = of_team_[team];
    for (std::size_t at = 1; at < own.size(); ++at) {
      const auto home = own[at].home == team;
      if (home != (own[at - 1].home == team) || !slots_[own[at].slot])
        continue;
      if (one.where == venue::either || (one.where == venue::home) == home)
        found.push_back(own[at]);
    }
    return found;
  }

  void read_all_breaks(const rule& one) {
    placed_matches all;
    for (const auto team : one.teams) {
      const auto own = breaks(one, team);
      all.insert(all.end(), own.begin(), own.end());
    }
    add(all, 0, one.most);
  }

  void read_balance(const rule& one) {
    std::vector<std::vector<amount>> homes(given_.teams, std::vector<amount>(given_.slots));
    for (const auto& match : matches_)
      ++homes[match.home][match.slot];
    for (auto& own : homes)
      std::partial_sum(own.begin(), own.end(), own.begin());
    for (const auto first : one.teams)
      for (const auto second : one.teams) {
        if (second <= first)
          continue;
        amount worst = 0;
        for (std::size_t slot = 0; slot < given_.slots; ++slot)
          if (slots_[slot])
            worst = std::max(worst, std::abs(homes[first][slot] - homes[second][slot]));
        found_.amount += std::max<amount>(0, worst - one.most);
      }
  }

  void read_distances(const rule& one) {
    for (const auto team : one.teams)
      for (const auto other : one.teams) {
        if (other <= team)
          continue;
        std::optional<placed_match> before;
        for (const auto& match : of_team_[team]) {
          if (match.home != other && match.away != other)
            continue;
          if (before && match.slot - before->slot - 1 < static_cast<int>(one.least)) {
            found_.amount += static_cast<int>(one.least) - (match.slot - before->slot - 1);
            found_.matches.push_back(*before);
            found_.matches.push_back(match);
          }
          before = match;
        }
      }
  }

  const problem& given_;
  const placed_matches& matches_;
  std::vector<placed_matches> of_team_;
  std::vector<bool> slots_;
  broken_rule found_;
};

} // namespace

std::vector<broken_rule> broken_rules(const problem& given, const placed_matches& matches) {
  reader read{given, matches};
  std::vector<broken_rule> all;
  for (std::size_t number = 0; number < given.rules.size(); ++number) {
    auto found = read.read(given.rules[number]);
    found.rule = number;
    if (found.amount > 0)
      all.push_back(std::move(found));
  }
  return all;
}

cost cost_of(const problem& given, const std::vector<broken_rule>& broken) {
  cost sum;
  for (const auto& one : broken) {
    const auto& broken_one = given.rules[one.rule];
    (broken_one.hard ? sum.hard : sum.soft) += one.amount * broken_one.weight;
  }
  return sum;
}

} // namespace touchline::timetable
