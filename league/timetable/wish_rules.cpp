#include "league/timetable/wish_rules.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "league/timetable/shared_grounds.hpp"

namespace touchline::timetable {

namespace {

bool within(const wish& one, calendar_day day) {
  return std::any_of(one.days.begin(), one.days.end(),
                     [&](const day_range& range) { return range.contains(day); });
}

class rule_writer {
public:
  rule_writer(const season_wishes& wishes, const std::vector<season_slot>& slots)
    : wishes_{wishes},
      slots_{slots} {
    made_.teams = static_cast<std::uint32_t>(wishes.teams.size());
    made_.slots = static_cast<std::uint32_t>(slots.size());
    made_.meetings = wishes.meetings;
    everybody_.resize(made_.teams);
    std::iota(everybody_.begin(), everybody_.end(), team_number{0});
  }

  problem write() {
    for (std::size_t number = 0; number < wishes_.wishes.size(); ++number) {
      origin_ = static_cast<std::uint32_t>(number);
      write(wishes_.wishes[number]);
    }
    write_combined_closings();
    origin_ = no_origin;
    write_rounds();
    return std::move(made_);
  }

private:
  /// What keeps a match where it was played weighs more than everything else together.
  static constexpr std::uint32_t history = 50;

  rule started(const wish& one, rule_kind kind) const {
    rule made;
    made.kind = kind;
    made.hard = one.must;
    made.weight = one.weight;
    made.origin = origin_;
    return made;
  }

  void add(rule made) { made_.rules.push_back(std::move(made)); }

  template <class Fits>
  std::vector<slot_number> slots_where(Fits fits) const {
    std::vector<slot_number> found;
    for (std::size_t slot = 0; slot < slots_.size(); ++slot)
      if (fits(slots_[slot]))
        found.push_back(static_cast<slot_number>(slot));
    return found;
  }

  /// The slots that have no day left when those of a wish are gone.
  std::vector<slot_number> slots_closed_by(const wish& one,
                                           std::optional<team_number> host = {}) const {
    return slots_where([&](const season_slot& slot) {
      return std::all_of(slot.times.begin(), slot.times.end(), [&](const playing_time& time) {
        return (host ? !time.is_open_to(*host) : time.named_only) || within(one, time.day);
      });
    });
  }

  std::vector<slot_number> slots_with(const day_range& range) const {
    return slots_where([&](const season_slot& slot) {
      return std::any_of(slot.times.begin(), slot.times.end(),
                         [&](const playing_time& time) { return range.contains(time.day); });
    });
  }

  void write(const wish& one) {
    switch (one.kind) {
      case wish_kind::closed:
        return write_closing(one);
      case wish_kind::not_at_home:
        return write_not_at_home(one);
      case wish_kind::at_home:
        return write_venue(one, venue::home);
      case wish_kind::away:
        return write_venue(one, venue::away);
      case wish_kind::match_on:
      case wish_kind::match_not_on:
      case wish_kind::played:
      case wish_kind::listed:
        return write_match(one);
      case wish_kind::in_turn:
        return write_in_turn(one);
      case wish_kind::together:
        return write_together(one);
      case wish_kind::ground:
        return write_ground(one);
      case wish_kind::return_match: {
        auto made = started(one, rule_kind::apart);
        made.teams = everybody_;
        made.least = one.number;
        return add(std::move(made));
      }
      case wish_kind::in_a_row:
        for (const auto where : {venue::home, venue::away}) {
          auto made = started(one, rule_kind::matches_in_a_row);
          made.teams = everybody_;
          made.where = where;
          made.window = one.number + 1;
          made.most = one.number;
          add(std::move(made));
        }
        return;
      case wish_kind::breaks: {
        auto made = started(one, rule_kind::breaks_together);
        made.teams = everybody_;
        made.most = one.number;
        return add(std::move(made));
      }
    }
  }

  void forbid(const wish& one, const std::vector<team_number>& teams, venue where,
              std::vector<slot_number> slots) {
    if (slots.empty() || teams.empty())
      return;
    auto made = started(one, rule_kind::matches_of_team);
    made.teams = teams;
    made.where = where;
    made.slots = std::move(slots);
    add(std::move(made));
  }

  void write_closing(const wish& one) {
    // The calendar has no slots on which the whole league is closed, but for matches that are there
    // already; a league that would rather not play is a wish like others.
    if (one.teams.empty() && one.must)
      return;
    const auto closed = slots_closed_by(one);
    std::vector<team_number> others;
    for (const auto team : one.teams.empty() ? everybody_ : one.teams) {
      auto own = closed;
      if (std::erase_if(own, [&](slot_number x) { return plays_beside(one, team, slots_[x]); }) > 0)
        forbid(one, {team}, venue::either, std::move(own));
      else
        others.push_back(team);
    }
    forbid(one, others, venue::either, closed);
  }

  /// Whether a match of the team is fixed for a day of the slot that the wish leaves open.
  bool plays_beside(const wish& closing, team_number team, const season_slot& slot) const {
    return std::ranges::any_of(wishes_.wishes, [&](const wish& one) {
      return one.kind == wish_kind::match_on && one.must && one.days.size() == 1
             && (one.match.home == team || one.match.away == team)
             && std::ranges::any_of(slot.times, [&](const playing_time& time) {
                  return one.days[0].first == time.day && one.days[0].last == time.day
                         && !within(closing, time.day);
                });
    });
  }

  /// A team with a weekday of its own has days that the others have not.
  void write_not_at_home(const wish& one) {
    std::vector<team_number> others;
    for (const auto team : one.teams)
      if (std::ranges::count(wishes_.home_days, team, &home_day::team) > 0)
        forbid(one, {team}, venue::home, slots_closed_by(one, team));
      else
        others.push_back(team);
    forbid(one, others, venue::home, slots_closed_by(one));
  }

  /// On a single day or weekend there is a match at this venue; over many days there is none at the
  /// other.
  void write_venue(const wish& one, venue where) {
    for (const auto& range : one.days) {
      auto slots = slots_with(range);
      constexpr std::chrono::days weekend{3};
      if (range.first != range.last && (slots.size() != 1 || range.last - range.first > weekend)) {
        forbid(one, one.teams, where == venue::home ? venue::away : venue::home, std::move(slots));
        continue;
      }
      auto made = started(one, rule_kind::matches_of_team);
      made.teams = one.teams;
      made.where = where;
      made.least = 1;
      made.most = 1;
      if (slots.empty())
        continue;
      made.slots = std::move(slots);
      add(std::move(made));
    }
  }

  void write_match(const wish& one) {
    auto made = started(one, rule_kind::matches_together);
    made.pairings = {one.match};
    if (one.kind == wish_kind::match_not_on) {
      made.slots = slots_closed_by(one, one.match.home);
      if (!made.slots.empty())
        add(std::move(made));
      return;
    }
    for (const auto& range : one.days)
      for (const auto slot : slots_with(range))
        if (std::find(made.slots.begin(), made.slots.end(), slot) == made.slots.end())
          made.slots.push_back(slot);
    made.least = 1;
    made.most = wishes_.meetings;
    if (one.kind == wish_kind::played)
      made.weight = history;
    // Without a slot the match cannot be had: a rule that nothing satisfies.
    if (made.slots.empty()) {
      made.slots = {0};
      made.pairings = {{one.match.home, one.match.home}};
    }
    add(std::move(made));
  }

  std::vector<pairing> home_matches(const std::vector<team_number>& teams) const {
    std::vector<pairing> found;
    for (const auto team : teams)
      for (const auto other : everybody_)
        if (other != team)
          found.push_back({team, other});
    return found;
  }

  void write_in_turn(const wish& one) {
    const auto matches = home_matches(one.teams);
    for (std::size_t slot = 0; slot < slots_.size(); ++slot)
      limit(one, slot, matches, 1);
  }

  /// One's home matches and another's away matches exclude each other; their own is both.
  void write_together(const wish& one) {
    for (const auto host : one.teams)
      for (const auto guest : one.teams) {
        if (guest == host)
          continue;
        auto matches = home_matches({host});
        for (const auto other : everybody_)
          if (other != host && other != guest)
            matches.push_back({other, guest});
        for (std::size_t slot = 0; slot < slots_.size(); ++slot)
          limit(one, slot, matches, 1);
      }
  }

  /// A ground takes so many matches on each day. On a weekend with several days the matches that
  /// have only one of them are counted as well: that is enough for two days (Hall's theorem).
  void write_ground(const wish& one) {
    auto possible = home_matches(one.teams);
    auto is_shared = one.teams.size() > 1 || !one.bookings.empty();
    for (const auto& x : wishes_.venues)
      if (x.ground == one.ground && std::ranges::count(possible, x.match) == 0) {
        possible.push_back(x.match);
        is_shared = true;
      }
    if (!is_shared)
      return;
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
      const auto& times = slots_[slot].times;
      auto matches = possible;
      std::erase_if(matches, [&](pairing match) {
        return std::ranges::none_of(
          times, [&](auto& x) { return ground_of(wishes_, match, x.day) == &one; });
      });
      std::uint32_t room = 0;
      for (const auto& time : times)
        room += room_on(wishes_, one, time.day);
      // A ground that others fill is closed by wishes of its own, which name them.
      if (room == 0 && times.size() == 1)
        std::erase_if(matches, [&](pairing match) { return contains(one.teams, match.home); });
      if (matches.empty())
        continue;
      limit(one, slot, matches, room);
      for (std::size_t only = 0; times.size() > 1 && only < times.size(); ++only) {
        std::vector<pairing> bound;
        for (const auto match : matches)
          if (days_left(match, slots_[slot]) == std::uint64_t{1} << only)
            bound.push_back(match);
        limit(one, slot, bound, room_on(wishes_, one, times[only].day));
      }
    }
  }

  /// At most so many of the matches in a slot.
  void limit(const wish& one, std::size_t slot, const std::vector<pairing>& matches,
             std::uint32_t most) {
    auto made = started(one, rule_kind::matches_together);
    made.pairings = matches;
    made.slots = {static_cast<slot_number>(slot)};
    made.most = most;
    add(std::move(made));
  }

  /// The times of a slot that no hard wish takes from a match, as bits.
  std::uint64_t days_left(pairing match, const season_slot& slot) const {
    std::uint64_t left = 0;
    for (std::size_t at = 0; at < slot.times.size(); ++at) {
      const auto& time = slot.times[at];
      const auto* named = wish_naming(wishes_, match, time.day);
      if (named != nullptr && named->must && named->days.size() == 1)
        return std::uint64_t{1} << at;
      if ((named != nullptr || time.is_open_to(match.home))
          && std::ranges::none_of(wishes_.wishes, [&](const wish& one) {
               return one.must && keeps_off(one, match, time.day);
             }))
        left |= std::uint64_t{1} << at;
    }
    return left;
  }

  /// One team is closed on Saturday and the other on Sunday: no weekend for their match, though
  /// neither wish closes it.
  void write_combined_closings() {
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
      const auto& times = slots_[slot].times;
      if (times.size() < 2)
        continue;
      for (const auto match : home_matches(everybody_)) {
        if (days_left(match, slots_[slot]) != 0)
          continue;
        const auto closer
          = std::find_if(wishes_.wishes.begin(), wishes_.wishes.end(), [&](const wish& one) {
              return one.must && keeps_off(one, match, times.front().day);
            });
        if (closer == wishes_.wishes.end())
          continue;
        origin_ = static_cast<std::uint32_t>(closer - wishes_.wishes.begin());
        auto made = started(*closer, rule_kind::matches_together);
        made.pairings = {match};
        made.slots = {static_cast<slot_number>(slot)};
        add(std::move(made));
      }
    }
  }

  /// Matches outside the rounds cost a little; where the league is closed only named ones are.
  void write_rounds() {
    constexpr std::uint32_t out_of_round = 3;
    rule spare;
    spare.kind = rule_kind::matches_together;
    spare.hard = false;
    spare.weight = out_of_round;
    spare.pairings = home_matches(everybody_);
    spare.slots = slots_where([](const season_slot& slot) { return slot.spare; });
    spare.origin = no_origin;
    if (!spare.slots.empty())
      add(std::move(spare));
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
      const auto& times = slots_[slot].times;
      if (std::any_of(times.begin(), times.end(),
                      [](const playing_time& time) { return !time.named_only; }))
        continue;
      rule closed;
      closed.kind = rule_kind::matches_together;
      closed.pairings = home_matches(everybody_);
      std::erase_if(closed.pairings, [&](pairing match) { return is_named(match, times); });
      closed.slots = {static_cast<slot_number>(slot)};
      closed.origin = no_origin;
      add(std::move(closed));
    }
  }

  bool is_named(pairing match, const std::vector<playing_time>& times) const {
    return std::any_of(wishes_.wishes.begin(), wishes_.wishes.end(), [&](const wish& one) {
      return (one.kind == wish_kind::match_on || one.kind == wish_kind::played)
             && one.match == match
             && std::any_of(times.begin(), times.end(),
                            [&](const playing_time& time) { return within(one, time.day); });
    });
  }

  const season_wishes& wishes_;
  const std::vector<season_slot>& slots_;
  std::vector<team_number> everybody_;
  std::uint32_t origin_ = 0;
  problem made_;
};

} // namespace

bool keeps_off(const wish& one, pairing match, calendar_day day) {
  switch (one.kind) {
    case wish_kind::closed:
      return (one.teams.empty() || contains(one.teams, match.home)
              || contains(one.teams, match.away))
             && within(one, day);
    case wish_kind::not_at_home:
      return contains(one.teams, match.home) && within(one, day);
    case wish_kind::match_not_on:
      return one.match == match && within(one, day);
    default:
      return false;
  }
}

const wish* wish_naming(const season_wishes& wishes, pairing match, calendar_day day) {
  for (const auto& one : wishes.wishes)
    if ((one.kind == wish_kind::match_on || one.kind == wish_kind::played
         || one.kind == wish_kind::listed)
        && one.match == match && std::ranges::any_of(one.days, [day](auto& x) {
             return x.first == day && x.last == day;
           }))
      return &one;
  return nullptr;
}

problem rules_of(const season_wishes& wishes, const std::vector<season_slot>& slots) {
  return rule_writer{wishes, slots}.write();
}

} // namespace touchline::timetable
