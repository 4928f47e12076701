#include "league/scheduling/draft_tables.hpp"

#include <algorithm>
#include <set>

namespace touchline::scheduling {

class draft_tables::builder {
public:
  builder(const league_plan& plan, draft_tables& tables)
    : plan_{plan},
      tables_{tables},
      rules_{plan.constraints_by_team()} {}

  void build(const std::vector<division_dates>& dates) {
    for (const auto& x : plan_.constraints)
      tables_.penalties.push_back(x.preference ? draft_cost{0, price::broken_preference, 0}
                                               : draft_cost{1, 0, 0});
    for (index member = 0; member < plan_.teams.size(); ++member) {
      add_constraints(member);
      add_times(member, dates[plan_.teams[member].division].slots);
    }
    tables_.first_time_.push_back(static_cast<index>(tables_.times.size()));
    for (index number = 0; number < plan_.grounds.size(); ++number)
      add_ground(number);
  }

private:
  [[nodiscard]] index day_number(date day) const {
    return static_cast<index>((day - plan_.start).count());
  }

  [[nodiscard]] draft_cost cost_on(index member, bool at_home, date day) const {
    draft_cost sum;
    for (const auto rule : rules_[member])
      if (forbids(plan_.constraints[rule], at_home, day))
        sum += tables_.penalties[rule];
    if (includes(plan_.teams[member].cup_dates, day))
      ++sum.conflicts;
    return sum;
  }

  [[nodiscard]] bool is_home_closed(index home, const booking& wanted) const {
    const auto& own = plan_.teams[home];
    return wanted.runs_past(closing_on(own.ground_closed, wanted.day))
           || (own.ground != none && plan_.grounds[own.ground].is_closed(wanted));
  }

  void add_constraints(index member) {
    for (const auto rule : rules_[member]) {
      const auto& x = plan_.constraints[rule];
      if (x.kind == constraint_kind::alternate_at_home)
        tables_.alternations[member].push_back(rule);
      if (x.kind == constraint_kind::match_on && x.teams[0] == member)
        tables_.fixed_matches[member].push_back(rule);
    }
    for (auto day = plan_.start; day <= plan_.end; day += std::chrono::days{1})
      tables_.away.push_back(cost_on(member, false, day));
  }

  /// A date that a constraint adds to a slot, and the away team that it is for.
  using extra_date = std::pair<date, index>;

  /// A team's own home days, and dates for its fixed matches that are not on a match day.
  [[nodiscard]] std::vector<std::vector<extra_date>> extra_dates(
    index home, const std::vector<round_slot>& slots) const {
    constexpr std::chrono::days half_a_week{3};
    std::vector<std::vector<extra_date>> found(slots.size());
    for (const auto rule : rules_[home]) {
      const auto& x = plan_.constraints[rule];
      const auto is_wanted = [&](date day) { return includes(x.dates, day); };
      const auto offers = [&](auto& slot) { return std::ranges::any_of(slot.dates, is_wanted); };
      const auto is_home_day = x.kind == constraint_kind::home_day;
      const auto needs_date = x.kind == constraint_kind::match_on && x.teams[0] == home
                              && std::ranges::none_of(slots, offers);
      if (!is_home_day && !needs_date)
        continue;
      for (auto day = plan_.start; day <= plan_.end; day += std::chrono::days{1}) {
        if ((is_home_day ? forbids(x, true, day) : !is_wanted(day)) || !plan_.is_open(day))
          continue;
        const auto slot = nearest_slot(slots, day);
        const auto& usual = slots[slot].dates;
        if (needs_date)
          found[slot].emplace_back(day, x.teams[1]);
        else if (std::chrono::abs(usual.front() - day) <= half_a_week
                 && std::ranges::count(usual, day) == 0)
          found[slot].emplace_back(day, none);
      }
    }
    return found;
  }

  void add_times(index home, const std::vector<round_slot>& slots) {
    tables_.first_slot_.push_back(static_cast<index>(tables_.first_time_.size()));
    if (slots.empty())
      return;
    const auto extras = extra_dates(home, slots);
    const auto has_home_day = std::ranges::any_of(rules_[home], [&](index rule) {
      return plan_.constraints[rule].kind == constraint_kind::home_day;
    });
    for (std::size_t at = 0; at < slots.size(); ++at) {
      tables_.first_time_.push_back(static_cast<index>(tables_.times.size()));
      const auto& slot = slots[at];
      for (const auto day : slot.dates)
        add_date(home, slot, {day, none},
                 {0, day == slot.dates.front() || has_home_day ? 0 : price::other_day,
                  slot.midweek ? price::midweek_match : 0});
      for (const auto& extra : extras[at])
        add_date(home, slot, extra, {});
    }
  }

  void add_date(index home, const round_slot& slot, const extra_date& when, draft_cost cost) {
    cost += cost_on(home, true, when.first);
    auto later = 0;
    for (const auto time : kick_offs_for(plan_, home, rules_[home], when.first)) {
      auto& added = tables_.times.emplace_back();
      added.day = day_number(when.first);
      added.slot_day = day_number(slot.dates.front());
      added.time = time;
      added.cost = cost;
      if (is_home_closed(home, plan_.booking_at(when.first, time)))
        ++added.cost.conflicts;
      // Of two free times, the one that is listed first.
      added.cost.compromises += later == 0 ? 0 : price::other_kick_off + later;
      added.only_against = when.second;
      ++later;
      if (const auto own = plan_.teams[home].ground; own != none)
        at_ground_[own].push_back(static_cast<index>(tables_.times.size() - 1));
    }
  }

  /// A ground has room if it has at each of its moments: the ends of matches at its kick-off times.
  void add_ground(index number) {
    std::set<kick_off> distinct;
    for (const auto at : at_ground_[number])
      distinct.insert(tables_.times[at].time);
    const std::vector<kick_off> moments{distinct.begin(), distinct.end()};
    const auto count = static_cast<index>(moments.size());
    const auto first = static_cast<index>(tables_.pitches.size());
    const auto& site = plan_.grounds[number];
    for (auto day = plan_.start; count > 0 && day <= plan_.end; day += std::chrono::days{1})
      for (const auto time : moments)
        tables_.pitches.push_back(
          static_cast<std::int16_t>(site.capacity(plan_.booking_at(day, time))));
    for (const auto at : at_ground_[number]) {
      auto& x = tables_.times[at];
      // A match is in play at its own end, and at the end of those that it starts during.
      const auto is_running
        = [&](kick_off y) { return !x.time || (y && plan_.overlap(x.time, y)); };
      const auto from = std::ranges::find_if(moments, is_running);
      const auto to = x.time ? std::ranges::upper_bound(moments, x.time) : moments.end();
      x.first_moment = first + x.day * count + static_cast<index>(from - moments.begin());
      x.moments = static_cast<index>(to - from);
    }
    for (const auto& x : plan_.matches)
      if (x.ground == number && x.day && plan_.is_open(*x.day))
        for (index moment = 0; moment < count; ++moment)
          if (auto& left = tables_.pitches[first + day_number(*x.day) * count + moment];
              left > 0 && plan_.overlap(x.time, moments[moment]))
            --left;
  }

  const league_plan& plan_;
  draft_tables& tables_;
  std::vector<std::vector<index>> rules_;
  std::vector<std::vector<index>> at_ground_{plan_.grounds.size()};
};

draft_tables::draft_tables(const league_plan& plan, const std::vector<division_dates>& dates)
  : days{static_cast<index>((plan.end - plan.start).count() + 1)},
    alternations(plan.teams.size()),
    fixed_matches(plan.teams.size()) {
  builder{plan, *this}.build(dates);
}

} // namespace touchline::scheduling
