#include "league/scheduling/rearrangement.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace touchline::scheduling {

namespace {

/// What makes a date worse, in days away from the match's old date.
constexpr std::int64_t days_for_other_kick_off = 1;
constexpr std::int64_t days_for_displacing = 22;
constexpr std::int64_t days_for_preference = 1'000;
constexpr std::int64_t days_for_midweek = 4'000;
constexpr std::int64_t days_for_no_rest = 8'000;
constexpr std::int64_t days_for_holding_up_cup = 16'000;
constexpr std::int64_t days_for_fixed_date = -20'000;

/// How often a match that has a new date is asked to make room for one that has none.
constexpr std::size_t max_exchanges = 2'000;

class rearranger {
public:
  rearranger(const league_plan& plan, date today, date earliest)
    : plan_{plan},
      diary_{plan},
      today_{today},
      earliest_{std::max(earliest, plan.start)} {}

  std::optional<rearrangement> run(const std::vector<open_match>& open) {
    select(open);
    if (movers_.size() + same_date_.size() > max_rearranged_matches)
      return std::nullopt;
    for (auto& x : movers_)
      x.choices = search(x).choices;
    std::ranges::stable_sort(movers_, {}, [this](const mover& x) {
      // Matches with plenty of choice are served in the order of their old dates.
      constexpr std::size_t plenty = 3;
      return std::pair{std::min(x.choices, plenty), old_date(x)};
    });
    for (auto& x : movers_)
      place(x);
    // The matches that moved have left their old dates free.
    for (auto& x : movers_)
      if (!x.is_placed && !place(x))
        place_by_exchange(x);
    movers_.insert(movers_.end(), same_date_.begin(), same_date_.end());
    return result();
  }

private:
  struct mover : open_match {
    /// A `match_on` constraint that it could meet.
    index fixed_by = none;
    /// That is the only reason to move it.
    bool only_for_rule = false;
    bool is_placed = false;
    std::size_t choices = 0;
  };

  struct search_outcome {
    std::optional<match> best;
    std::size_t choices = 0;
    std::optional<obstacle> cause;
  };

  [[nodiscard]] date old_date(const mover& x) const {
    return plan_.matches[x.number].day.value_or(x.postponed_from.value_or(earliest_));
  }

  // -- which matches move -------------------------------------------------------------------------

  /// Whether a match can keep its date, at the time and on the pitch of `now`.
  [[nodiscard]] bool can_stay(index number, const match& now) const {
    return std::ranges::all_of(diary_.obstacles(number, now), [&](obstacle found) {
      if (now.day < today_)
        return found.kind != obstacle_kind::date_closed;
      // A date outside the season, or on another day than the home day, was agreed by hand.
      return diary_.is_preference(found) || found.kind == obstacle_kind::outside_season
             || (found.kind == obstacle_kind::constraint
                 && plan_.constraints[found.subject].kind == constraint_kind::home_day);
    });
  }

  void select(std::vector<open_match> open) {
    std::ranges::stable_partition(open, [this](const open_match& x) {
      const auto& now = plan_.matches[x.number];
      return now.pitch != none || now.ground == none || plan_.grounds[now.ground].pitches < 2;
    });
    for (const auto& x : open) {
      auto lifted = plan_.matches[x.number];
      lifted.day.reset();
      diary_.replace(x.number, lifted);
    }
    for (const auto& x : open)
      if (const auto& now = plan_.matches[x.number];
          x.must_move || !now.day || !can_stay(x.number, now))
        movers_.push_back({x});
      else
        diary_.replace(x.number, now);
    keep_dates();
    for (index rule = 0; rule < plan_.constraints.size(); ++rule)
      if (plan_.constraints[rule].kind == constraint_kind::match_on)
        select_for_rule(rule, open);
    std::ranges::copy_if(movers_, std::back_inserter(same_date_), &mover::is_placed);
    std::erase_if(movers_, [](const mover& x) { return x.is_placed; });
    // A match keeps its old booking until it has a new one, since it may find none.
    for (const auto& x : movers_)
      diary_.replace(x.number, plan_.matches[x.number]);
  }

  /// Every change of pitch comes before the first change of time, which could take that pitch.
  void keep_dates() {
    for (auto& x : movers_)
      keep_date(x, plan_.matches[x.number].time);
    for (auto& x : movers_)
      for (const auto time : other_kick_offs(plan_.matches[x.number]))
        keep_date(x, time);
  }

  /// None for a date that was agreed by hand, since the calendar has no times for it.
  [[nodiscard]] std::vector<kick_off> other_kick_offs(const match& now) const {
    if (!now.day || (now.day <= today_ && now.day < earliest_))
      return {};
    const auto& rules = diary_.constraints_of(now.home);
    if (!is_usual_day(plan_, now.home, rules, *now.day) && !find_match_day(plan_.midweek, *now.day))
      return {};
    auto times = kick_offs_for(plan_, now.home, rules, *now.day);
    std::erase(times, kick_off{});
    return times;
  }

  void keep_date(mover& x, kick_off time) {
    auto wanted = plan_.matches[x.number];
    if (x.is_placed || x.must_move || wanted.day < today_)
      return;
    wanted.time = time;
    wanted.pitch = diary_.free_pitch(x.number, wanted);
    x.is_placed = can_stay(x.number, wanted);
    if (x.is_placed)
      diary_.replace(x.number, wanted);
  }

  void select_for_rule(index rule, const std::vector<open_match>& open) {
    const auto& fixed = plan_.constraints[rule];
    const auto is_pair = [&](const open_match& x) {
      const auto& now = plan_.matches[x.number];
      return now.home == fixed.teams[0] && now.away == fixed.teams[1];
    };
    if (diary_.has_match_for(fixed)
        || std::ranges::none_of(fixed.dates, [this](auto& x) { return x.last >= earliest_; }))
      return;
    if (const auto moving = std::ranges::find_if(movers_, is_pair); moving != movers_.end()) {
      moving->fixed_by = rule;
      moving->is_placed = false;
      return;
    }
    const auto staying = std::ranges::find_if(
      open, [&](auto& x) { return is_pair(x) && plan_.matches[x.number].day >= today_; });
    if (staying != open.end() && !fixed.preference)
      movers_.push_back({*staying, rule, true});
  }

  // -- where they go ------------------------------------------------------------------------------

  [[nodiscard]] static std::int64_t cost_in_cup(const mover& x, date day) {
    if (!x.cup)
      return 0;
    return (x.cup->before && day >= *x.cup->before ? days_for_holding_up_cup : 0)
           + (std::ranges::count(x.cup->league_dates, day) > 0 ? days_for_displacing : 0);
  }

  /// Whether a date is after the earlier legs and rounds, and before the new dates of later ones.
  [[nodiscard]] bool keeps_order(const cup_window& window, date day) const {
    const auto is_before = [&](index number) { return diary_.matches()[number].day < day; };
    const auto is_after = [&](index number) {
      const auto& other = diary_.matches()[number].day;
      return !other || other == plan_.matches[number].day || other > day;
    };
    return day > window.after && std::ranges::all_of(window.earlier, is_before)
           && std::ranges::all_of(window.later, is_after);
  }

  /// A team that keeps the date free for a cup, if this is a league match; otherwise `none`.
  [[nodiscard]] index kept_free_by(const mover& x, date day) const {
    const auto& now = plan_.matches[x.number];
    for (const auto member : {now.home, now.away})
      if (!x.cup && includes(plan_.teams[member].cup_dates, day))
        return member;
    return none;
  }

  /// What a date costs by itself; nothing when the match cannot be offered it.
  [[nodiscard]] std::optional<std::int64_t> cost_of_date(const mover& x, date day) const {
    const auto& now = plan_.matches[x.number];
    if (!plan_.is_open(day) || day == x.postponed_from || (x.must_move && day == now.day)
        || (x.follows_season && day < old_date(x)) || (x.cup && !keeps_order(*x.cup, day)))
      return std::nullopt;
    // Clubs would rather play later than earlier.
    const auto later = (day - old_date(x)).count();
    const std::int64_t distance = (later >= 0 ? later : -2 * later) + cost_in_cup(x, day);
    if (x.fixed_by != none && includes(plan_.constraints[x.fixed_by].dates, day))
      return distance + days_for_fixed_date;
    if (x.only_for_rule)
      return std::nullopt;
    if (is_usual_day(plan_, now.home, diary_.constraints_of(now.home), day))
      return distance;
    if (find_match_day(plan_.midweek, day))
      return distance + days_for_midweek;
    return std::nullopt;
  }

  [[nodiscard]] bool lacks_rest(index number, const match& wanted) const {
    for (const auto member : {wanted.home, wanted.away})
      for (const auto step : {-1, 1})
        if (diary_.plays_on(member, *wanted.day + std::chrono::days{step}, number))
          return true;
    return false;
  }

  [[nodiscard]] search_outcome search(const mover& x) const {
    search_outcome found;
    std::int64_t lowest = 0;
    std::map<obstacle, std::size_t> causes;
    for (auto day = earliest_; day <= plan_.end; day += std::chrono::days{1}) {
      auto cost = cost_of_date(x, day);
      if (!cost)
        continue;
      if (const auto member = kept_free_by(x, day); member != none) {
        ++causes[{obstacle_kind::team_busy, member}];
        continue;
      }
      auto wanted = plan_.matches[x.number];
      wanted.day = day;
      const auto old_pitch = wanted.pitch;
      for (const auto time :
           kick_offs_for(plan_, wanted.home, diary_.constraints_of(wanted.home), day)) {
        wanted.time = time;
        wanted.pitch = old_pitch;
        wanted.pitch = diary_.free_pitch(x.number, wanted);
        auto in_the_way = diary_.obstacles(x.number, wanted);
        const auto preferences
          = std::erase_if(in_the_way, [this](obstacle y) { return diary_.is_preference(y); });
        if (!in_the_way.empty()) {
          const auto busy
            = std::ranges::find(in_the_way, obstacle_kind::team_busy, &obstacle::kind);
          ++causes[busy == in_the_way.end() ? in_the_way.front() : *busy];
          *cost += days_for_other_kick_off;
          continue;
        }
        *cost += static_cast<std::int64_t>(preferences) * days_for_preference
                 + (lacks_rest(x.number, wanted) ? days_for_no_rest : 0);
        if (!found.best || *cost < lowest) {
          found.best = wanted;
          lowest = *cost;
        }
        ++found.choices;
        break;
      }
    }
    const auto main_cause = std::ranges::max_element(causes, {}, [](auto& entry) {
      return std::pair{entry.first.kind != obstacle_kind::team_busy, entry.second};
    });
    if (main_cause != causes.end())
      found.cause = main_cause->first;
    return found;
  }

  bool place(mover& x) {
    const auto found = search(x).best;
    if (found) {
      diary_.replace(x.number, *found);
      x.is_placed = true;
    }
    return found.has_value();
  }

  static bool compete(const match& one, const match& other) {
    const auto plays = [&](index member) { return member == other.home || member == other.away; };
    return plays(one.home) || plays(one.away) || (one.ground != none && one.ground == other.ground)
           || (one.referee != none && one.referee == other.referee);
  }

  /// Takes the new date of another moved match, if that one finds a further date.
  void place_by_exchange(mover& x) {
    const auto& old = plan_.matches[x.number];
    for (auto& other : movers_) {
      const auto held = diary_.matches()[other.number];
      if (!other.is_placed || !compete(old, held) || exchanges_++ >= max_exchanges)
        continue;
      auto lifted = held;
      lifted.day.reset();
      diary_.replace(other.number, lifted);
      if (place(x) && place(other))
        return;
      x.is_placed = false;
      diary_.replace(x.number, old);
      diary_.replace(other.number, held);
    }
  }

  rearrangement result() {
    std::ranges::sort(movers_, {}, &mover::number);
    rearrangement out;
    for (const auto& x : movers_) {
      const auto& now = diary_.matches()[x.number];
      if (!x.is_placed) {
        out.unplaced.push_back({x.number, x.only_for_rule
                                            ? obstacle{obstacle_kind::constraint, x.fixed_by}
                                            : search(x).cause});
        continue;
      }
      // The match that it was double-booked with may have moved away.
      const auto& old = plan_.matches[x.number];
      if (now.day == old.day && now.time == old.time && now.pitch == old.pitch)
        continue;
      out.moved.emplace_back(x.number, now);
      for (const auto found : diary_.obstacles(x.number, now))
        if (diary_.is_preference(found) && now.day != old.day)
          out.broken.emplace_back(found.subject, x.number);
      if (x.fixed_by != none && !diary_.has_match_for(plan_.constraints[x.fixed_by]))
        out.broken.emplace_back(x.fixed_by, x.number);
    }
    return out;
  }

  const league_plan& plan_;
  match_diary diary_;
  date today_;
  date earliest_;
  std::vector<mover> movers_;
  /// Those that only needed another pitch or kick-off time.
  std::vector<mover> same_date_;
  std::size_t exchanges_ = 0;
};

} // namespace

std::optional<rearrangement> rearrange(const league_plan& plan, const std::vector<open_match>& open,
                                       date today, date earliest) {
  return rearranger{plan, today, earliest}.run(open);
}

} // namespace touchline::scheduling
