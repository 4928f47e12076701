#include "league/timetable/full_rounds.hpp"

#include <algorithm>

#include "league/scheduling/league_draft.hpp"
#include "league/timetable/shared_grounds.hpp"

namespace touchline::timetable {

namespace {

/// Each slot becomes a week with one open date. Its real days and times are chosen later.
class slot_plan {
public:
  slot_plan(const season_wishes& wishes, const std::vector<season_slot>& slots, bool with_spare)
    : wishes_{wishes},
      slots_{slots} {
    plan_.end = plan_.start + std::chrono::weeks{slots.size()} - std::chrono::days{1};
    plan_.midweek = {{std::chrono::weekday{plan_.start + std::chrono::days{1}}, {}}};
    plan_.divisions = {{{}, wishes.meetings, {{std::chrono::weekday{plan_.start}, {}}}}, {}};
    plan_.teams.resize(wishes.teams.size());
    for (scheduling::index team = 0; team < wishes.teams.size(); ++team)
      plan_.divisions[0].teams.push_back(team);
    // The home team of all other divisions' matches.
    plan_.teams.emplace_back().division = 1;
    for (std::size_t slot = 0; slot < slots.size(); ++slot)
      add_slot(slot, with_spare);
  }

  [[nodiscard]] const scheduling::league_plan& plan() const noexcept { return plan_; }

  [[nodiscard]] slot_number slot_at(scheduling::date day) const {
    return static_cast<slot_number>((day - plan_.start) / std::chrono::weeks{1});
  }

  void add(const wish& one) {
    if (one.kind == wish_kind::ground)
      add_ground(one);
    if (one.kind == wish_kind::in_turn)
      plan_.constraints.push_back({scheduling::constraint_kind::alternate_at_home,
                                   {one.teams.begin(), one.teams.end()},
                                   {},
                                   {},
                                   !one.must});
  }

  void add(const rule& one) {
    using enum scheduling::constraint_kind;
    scheduling::constraint made;
    made.preference = !one.hard;
    for (const auto slot : one.slots)
      made.dates.push_back({week_of(slot), week_of(slot) + std::chrono::days{1}});
    if (one.kind == rule_kind::matches_of_team) {
      made.teams.assign(one.teams.begin(), one.teams.end());
      made.kind = one.where == venue::either                      ? team_unavailable
                  : (one.where == venue::home) == (one.most == 0) ? not_at_home
                                                                  : at_home;
    } else if (one.kind == rule_kind::matches_together && one.least > 0
               && one.pairings[0].home != one.pairings[0].away) {
      made.teams = {one.pairings[0].home, one.pairings[0].away};
      made.kind = match_on;
    } else {
      return;
    }
    plan_.constraints.push_back(std::move(made));
  }

private:
  [[nodiscard]] scheduling::date week_of(std::size_t slot) const {
    return plan_.start + std::chrono::weeks{slot};
  }

  void add_slot(std::size_t slot, bool with_spare) {
    const auto& times = slots_[slot].times;
    const auto is_usual = std::ranges::any_of(times, [this](const playing_time& x) {
      return std::ranges::count(wishes_.days, std::chrono::weekday{x.day}, &playing_day::weekday)
             > 0;
    });
    const auto first = week_of(slot);
    const auto second = first + std::chrono::days{1};
    dates_.push_back(is_usual ? first : second);
    if ((slots_[slot].spare && !with_spare)
        || std::ranges::all_of(times, &playing_time::named_only))
      plan_.closed.push_back({first, second});
    else
      plan_.closed.push_back(is_usual ? scheduling::date_range{second, second}
                                      : scheduling::date_range{first, first});
  }

  /// The ground gets as many pitches as its best slot takes matches. Other slots are booked up.
  void add_ground(const wish& ground) {
    std::vector<std::uint32_t> rooms;
    for (const auto& slot : slots_) {
      rooms.push_back(0);
      for (const auto& time : slot.times)
        rooms.back() += time.named_only ? 0 : room_on(wishes_, ground, time.day);
      rooms.back() = std::min(rooms.back(), most_teams);
    }
    scheduling::match booking;
    booking.home = booking.away = static_cast<scheduling::index>(wishes_.teams.size());
    booking.ground = static_cast<scheduling::index>(plan_.grounds.size());
    const auto pitches = std::max(std::ranges::max(rooms), 1U);
    plan_.grounds.push_back({pitches, {}});
    for (const auto team : ground.teams)
      plan_.teams[team].ground = booking.ground;
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
      booking.day = dates_[slot];
      plan_.matches.insert(plan_.matches.end(), pitches - rooms[slot], booking);
    }
  }

  const season_wishes& wishes_;
  const std::vector<season_slot>& slots_;
  std::vector<scheduling::date> dates_;
  scheduling::league_plan plan_;
};

} // namespace

rounded_matches draft_full_rounds(const season_wishes& wishes,
                                  const std::vector<season_slot>& slots, const problem& rules,
                                  bool with_spare, std::uint64_t seed, std::uint64_t steps) {
  slot_plan translated{wishes, slots, with_spare};
  for (const auto& one : wishes.wishes)
    translated.add(one);
  for (const auto& one : rules.rules)
    translated.add(one);
  const auto& plan = translated.plan();
  const auto draft
    = scheduling::draft_league(plan, seed, std::min(steps, scheduling::usual_draft_steps(plan)));
  rounded_matches found;
  if (!draft)
    return found;
  for (const auto& x : draft->matches) {
    found.matches.push_back({static_cast<team_number>(x.home), static_cast<team_number>(x.away),
                             translated.slot_at(*x.day)});
    found.rounds.push_back(x.round);
  }
  return found;
}

} // namespace touchline::timetable
