#include "league/scheduling/draft_moves.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace touchline::scheduling {

move_maker::move_maker(const league_plan& plan, const std::vector<division_dates>& dates,
                       const draft_board& board, search_dice& dice)
  : plan_{plan},
    dates_{dates},
    board_{board},
    dice_{dice},
    groups_(plan.grounds.size()),
    groups_of_(plan.teams.size()),
    same_slots_(dates.size()) {
  for (index member = 0; member < plan.teams.size(); ++member)
    if (plan.teams[member].ground != none)
      groups_[plan.teams[member].ground].push_back(member);
  for (const auto& x : plan.constraints)
    if (x.kind == constraint_kind::alternate_at_home)
      groups_.push_back(x.teams);
  for (index number = 0; number < groups_.size(); ++number) {
    auto& group = groups_[number];
    std::erase_if(group, [this](index member) { return division_of(member).matches == 0; });
    if (group.size() > 1)
      for (const auto member : group)
        groups_of_[member].push_back(number);
  }
  for (index one = 0; one < dates.size(); ++one)
    for (index other = 0; other < dates.size(); ++other)
      if (dates[one].slots == dates[other].slots)
        same_slots_[one].push_back(other);
}

const board_division& move_maker::division_of(index member) const {
  return board_.divisions()[plan_.teams[member].division];
}

bool move_maker::has(index number) const {
  return std::ranges::any_of(change_.matches, [number](auto& x) { return x.first == number; });
}

index move_maker::draw_other(const std::vector<index>& members, index member) {
  const auto drawn = members[dice_.below(members.size() - 1)];
  return drawn == member ? members.back() : drawn;
}

/// Another team of the same division.
index move_maker::draw_rival(index member) {
  return draw_other(plan_.divisions[plan_.teams[member].division].teams, member);
}

/// A team that takes turns at home with this one; `none` when there is none.
index move_maker::draw_partner(index member) {
  const auto& own = groups_of_[member];
  return own.empty() ? none : draw_other(groups_[own[dice_.below(own.size())]], member);
}

void move_maker::swap_teams(index one, index other) {
  const auto earlier = change_.matches.size();
  const auto exchange = [&](board_match& x) {
    for (auto* side : {&x.home, &x.away})
      *side = *side == one ? other : *side == other ? one : *side;
  };
  for (index round = 0; round < division_of(one).rounds.size(); ++round) {
    const auto first = board_.match_in(one, round);
    const auto second = board_.match_in(other, round);
    for (const auto number : {first, second == first ? none : second})
      if (number != none && (earlier == 0 || !has(number)))
        change_.matches.emplace_back(number, board_.matches()[number]);
  }
  for (auto& entry : change_.matches)
    exchange(entry.second);
}

void move_maker::swap_partners(index one) {
  const auto other = draw_rival(one);
  const auto partner = draw_partner(one);
  swap_teams(one, other);
  if (partner == none || partner == other)
    return;
  auto second = draw_partner(other);
  if (second == none || plan_.teams[second].division != plan_.teams[partner].division)
    second = draw_rival(partner);
  if (second != partner && second != one && second != other)
    swap_teams(partner, second);
}

void move_maker::reverse(index number) {
  const auto& chosen = board_.matches()[number];
  const auto& own = division_of(chosen.home);
  const auto first = chosen.round / own.phase_rounds / 2 * 2;
  for (auto phase = first; phase < std::min(first + 2, own.phases); ++phase) {
    const auto meeting = board_.meeting(chosen.home, chosen.away, phase);
    auto x = board_.matches()[meeting];
    std::swap(x.home, x.away);
    x.slot = own.rounds[x.round];
    change_.matches.emplace_back(meeting, x);
  }
}

void move_maker::reverse_chain(index number) {
  constexpr index longest = 6;
  const auto start = board_.matches()[number];
  const auto day = dates_[plan_.teams[start.home].division].slots[start.slot].dates.front();
  for (auto left = 2 + dice_.below(longest - 1); left > 0; --left) {
    reverse(number);
    // The away team is now at home, so its partner must not be.
    const auto partner = draw_partner(board_.matches()[number].away);
    if (partner == none)
      return;
    const auto& rounds = division_of(partner).rounds;
    const auto& slots = dates_[plan_.teams[partner].division].slots;
    const auto date_of = [&](index slot) { return slots[slot].dates.front(); };
    const auto round = std::ranges::lower_bound(rounds, day, {}, date_of);
    if (round == rounds.end() || date_of(*round) != day)
      return;
    number = board_.match_in(partner, static_cast<index>(round - rounds.begin()));
    if (number == none || board_.matches()[number].home != partner || has(number))
      return;
  }
}

void move_maker::swap_rounds(index number) {
  const auto start = board_.matches()[number];
  const auto& own = division_of(start.home);
  const auto target = start.round - start.round % own.phase_rounds + dice_.below(own.phase_rounds);
  if (target == start.round)
    return;
  // Each match that moves displaces the matches of its teams in the other round.
  change_.matches.emplace_back(number, start);
  for (std::size_t at = 0; at < change_.matches.size(); ++at) {
    auto x = change_.matches[at].second;
    x.round = x.round == target ? start.round : target;
    x.slot = own.rounds[x.round];
    change_.matches[at].second = x;
    for (const auto member : {x.home, x.away})
      if (const auto next = board_.match_in(member, x.round); next != none && !has(next))
        change_.matches.emplace_back(next, board_.matches()[next]);
  }
}

void move_maker::move_rounds(index number, const std::vector<index>& new_slots) {
  const auto& own = board_.divisions()[number];
  for (index round = 0; round < own.rounds.size(); ++round)
    if (const auto slot = own.rounds[round]; new_slots[slot] != slot)
      change_.rounds.push_back({number, round, new_slots[slot]});
  for (auto at = own.first_match; at < own.first_match + own.matches; ++at) {
    auto x = board_.matches()[at];
    const auto is_in_round = x.slot == own.rounds[x.round];
    // A match outside its round is priced again, since its price depends on the rounds' slots.
    if (is_in_round && new_slots[x.slot] == x.slot)
      continue;
    x.slot = new_slots[x.slot];
    change_.matches.emplace_back(at, x);
  }
}

void move_maker::shift_rounds(move_kind kind, index number) {
  constexpr index midweek_odds = 8;
  const auto& chosen = board_.matches()[number];
  const auto own = plan_.teams[chosen.home].division;
  const auto& slots = dates_[own].slots;
  const auto shifted = kind == move_kind::shift_league ? same_slots_[own] : std::vector{own};
  const auto slots_of_rounds = [&](const std::vector<index>& divisions) {
    std::vector<bool> found(slots.size());
    for (const auto x : divisions)
      for (const auto slot : board_.divisions()[x].rounds)
        found[slot] = true;
    return found;
  };
  const auto is_used = slots_of_rounds(shifted);
  const auto is_allowed = kind == move_kind::shift_within ? slots_of_rounds(same_slots_[own])
                                                          : std::vector<bool>(slots.size(), true);
  const auto forwards = dice_.below(2) == 0;
  const auto allows_midweek = dice_.below(midweek_odds) == 0;
  auto spare_to_pass = dice_.below(4) == 0 ? 1 : 0;
  const auto vacated = board_.divisions()[own].rounds[chosen.round];
  std::vector<index> new_slots(slots.size());
  std::iota(new_slots.begin(), new_slots.end(), index{0});
  auto last = vacated;
  // Going back from slot 0 wraps round, which ends the loop too.
  for (auto slot = vacated; (slot = forwards ? slot + 1 : slot - 1) < slots.size();) {
    if (!is_used[slot]
        && (!is_allowed[slot] || (slots[slot].midweek && !allows_midweek) || spare_to_pass-- > 0))
      continue;
    new_slots[std::exchange(last, slot)] = slot;
    if (is_used[slot])
      continue;
    new_slots[slot] = vacated;
    for (const auto x : shifted)
      move_rounds(x, new_slots);
    return;
  }
}

void move_maker::move_out(index number) {
  auto x = board_.matches()[number];
  x.slot = dice_.below(dates_[plan_.teams[x.home].division].slots.size());
  change_.matches.emplace_back(number, x);
}

board_change& move_maker::draw(move_kind kind, index number) {
  change_.matches.clear();
  change_.rounds.clear();
  auto x = board_.matches()[number];
  const auto member = dice_.below(4) == 0 ? x.away : x.home;
  switch (kind) {
    case move_kind::swap_teams:
      swap_teams(member, draw_rival(member));
      break;
    case move_kind::swap_partners:
      swap_partners(member);
      break;
    case move_kind::reverse:
      reverse(number);
      break;
    case move_kind::reverse_chain:
      reverse_chain(number);
      break;
    case move_kind::swap_rounds:
      swap_rounds(number);
      break;
    case move_kind::shift_within:
    case move_kind::shift_division:
    case move_kind::shift_league:
      shift_rounds(kind, number);
      break;
    case move_kind::retime:
      x.slot = division_of(x.home).rounds[x.round];
      change_.matches.emplace_back(number, x);
      break;
    case move_kind::move_out:
      move_out(number);
      break;
  }
  return change_;
}

} // namespace touchline::scheduling
