#include "league/timetable/season_calendar.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "league/rules/fixture_list.hpp"
#include "league/timetable/spoken_dates.hpp"

namespace touchline::timetable {

namespace {

using std::chrono::days;

/// Weekends are even numbers, what is between them odd ones.
std::int64_t slot_of(calendar_day day) {
  const auto since_friday = day.time_since_epoch().count() - 1;
  const auto week = (since_friday >= 0 ? since_friday : since_friday - 6) / 7;
  return week * 2 + (since_friday - week * 7 >= 4 ? 1 : 0);
}

std::string how_often(std::uint32_t meetings) {
  return meetings == 1 ? "once" : meetings == 2 ? "twice" : std::to_string(meetings) + " times";
}

class calendar_planner {
public:
  explicit calendar_planner(const season_wishes& wishes) : wishes_{wishes} {}

  tl::expected<std::vector<season_slot>, std::string> plan() {
    find_named_days();
    collect();
    const auto teams = static_cast<std::uint32_t>(wishes_.teams.size());
    const auto rounds = league::round_count(teams, wishes_.meetings);
    if (open_slots() < rounds)
      return tl::unexpected{too_short(rounds)};
    if (!wishes_.last)
      shorten(rounds);
    if (slots_.size() > most_slots)
      return tl::unexpected{"The season has " + std::to_string(slots_.size())
                            + " weekends and midweek rounds, but the limit is "
                            + std::to_string(most_slots) + ". End it earlier."};
    choose_rounds(rounds);
    return std::move(slots_);
  }

private:
  void find_named_days() {
    for (const auto& one : wishes_.wishes)
      if (one.kind == wish_kind::played || one.kind == wish_kind::listed
          || one.kind == wish_kind::match_on)
        for (const auto& range : one.days)
          if (range.first == range.last)
            named_.emplace(range.first, one.kick_off);
  }

  bool closed(calendar_day day) const {
    return std::any_of(wishes_.wishes.begin(), wishes_.wishes.end(), [&](const wish& one) {
      return one.kind == wish_kind::closed && one.must && one.teams.empty()
             && std::any_of(one.days.begin(), one.days.end(),
                            [&](const day_range& range) { return range.contains(day); });
    });
  }

  void collect() {
    const auto last = wishes_.last.value_or(wishes_.first + longest_season);
    std::map<std::int64_t, season_slot> slots;
    const auto add = [&](calendar_day day, const std::vector<playing_day>& from, bool named_only) {
      for (const auto& one : from)
        if (std::chrono::weekday{day} == one.weekday) {
          slots[slot_of(day)].times.push_back({day, one.kick_off, named_only});
          return true;
        }
      return false;
    };
    for (auto day = wishes_.first - earliest_opening; day < wishes_.first; day += days{1})
      if (const auto named = named_.find(day); named != named_.end())
        slots[slot_of(day)].times.push_back(
          {day, named->second.value_or(wishes_.days.front().kick_off), true});
    for (auto day = wishes_.first; day <= last; day += days{1}) {
      const auto midweek_allowed
        = wishes_.midweek_in.empty()
          || std::any_of(wishes_.midweek_in.begin(), wishes_.midweek_in.end(),
                         [&](const day_range& range) { return range.contains(day); });
      if (!closed(day)
          && (add(day, wishes_.days, false)
              || (midweek_allowed && add(day, wishes_.midweek, false))))
        continue;
      if (const auto named = named_.find(day); named != named_.end())
        slots[slot_of(day)].times.push_back(
          {day, named->second.value_or(wishes_.days.front().kick_off), true});
    }
    for (auto day = wishes_.first; day <= last && !wishes_.home_days.empty(); day += days{1})
      if (const auto slot = slots.find(slot_of(day));
          slot != slots.end() && open(slot->second) && !closed(day))
        add_home_day(day, slot->second);
    for (auto& [number, slot] : slots) {
      prefer(slot);
      slots_.push_back(std::move(slot));
    }
  }

  /// A club's own weekday makes no round: it is a day more of one that the league has.
  void add_home_day(calendar_day day, season_slot& slot) const {
    for (const auto& own : wishes_.home_days) {
      if (own.weekday != std::chrono::weekday{day})
        continue;
      auto time = std::ranges::find(slot.times, day, &playing_time::day);
      if (time == slot.times.end())
        time = slot.times.insert(time, {day, slot.times.front().kick_off, true});
      time->hosts.push_back(own.team);
    }
  }

  /// The weekday that the wishes name first comes first.
  void prefer(season_slot& slot) const {
    const auto place = [&](const playing_time& time) {
      const auto same
        = [&](const playing_day& one) { return one.weekday == std::chrono::weekday{time.day}; };
      return std::find_if(wishes_.days.begin(), wishes_.days.end(), same) - wishes_.days.begin();
    };
    std::stable_sort(slot.times.begin(), slot.times.end(),
                     [&](const auto& one, const auto& other) { return place(one) < place(other); });
  }

  static bool open(const season_slot& slot) {
    return std::any_of(slot.times.begin(), slot.times.end(),
                       [](const playing_time& time) { return !time.named_only; });
  }

  bool in_midweek(const season_slot& slot) const {
    return std::all_of(slot.times.begin(), slot.times.end(), [&](const playing_time& time) {
      return std::none_of(wishes_.days.begin(), wishes_.days.end(), [&](const playing_day& one) {
        return one.weekday == std::chrono::weekday{time.day};
      });
    });
  }

  std::size_t open_slots() const {
    return static_cast<std::size_t>(std::count_if(slots_.begin(), slots_.end(), open));
  }

  /// The teams that cannot play in a slot.
  std::set<team_number> absent(const season_slot& slot) const {
    std::set<team_number> teams;
    for (const auto& one : wishes_.wishes)
      if (one.kind == wish_kind::closed && one.must
          && std::all_of(slot.times.begin(), slot.times.end(), [&](const playing_time& time) {
               return (time.named_only && !time.hosts.empty())
                      || std::ranges::any_of(one.days,
                                             [&](auto& x) { return x.contains(time.day); });
             }))
        teams.insert(one.teams.begin(), one.teams.end());
    return teams;
  }

  /// Ends the season when everybody has had the time to play everything, and some more if teams are
  /// closed now and then: their matches have to be made up.
  void shorten(std::uint32_t rounds) {
    std::size_t count = 0;
    std::size_t missed = 0;
    std::size_t most_missed = 0;
    std::map<team_number, std::size_t> missed_by;
    const auto matches_of_team = (wishes_.teams.size() - 1) * wishes_.meetings;
    auto end = slots_.size();
    for (std::size_t at = 0; at < slots_.size(); ++at) {
      if (!open(slots_[at]))
        continue;
      ++count;
      for (const auto team : absent(slots_[at])) {
        ++missed;
        most_missed = std::max(most_missed, ++missed_by[team]);
      }
      // A slot to make up for every three matches that are missed, and for each of one team.
      if (count >= rounds + (missed + 2) / 3 && count >= matches_of_team + most_missed) {
        end = at + 1;
        break;
      }
    }
    const auto named = [this](const season_slot& slot) {
      return std::ranges::any_of(slot.times, [this](auto& x) { return named_.contains(x.day); });
    };
    for (auto at = end; at < slots_.size(); ++at)
      if (named(slots_[at]))
        end = at + 1;
    slots_.resize(end);
  }

  std::string too_short(std::uint32_t rounds) const {
    const auto missing = rounds - open_slots();
    auto out = std::to_string(wishes_.teams.size()) + " teams that meet "
               + how_often(wishes_.meetings) + " play " + std::to_string(rounds)
               + " rounds, but from " + day_text(wishes_.first) + " to "
               + day_text(wishes_.last.value_or(wishes_.first + longest_season))
               + " the number of available weekends is only " + std::to_string(open_slots())
               + ", which is " + std::to_string(missing)
               + " too few. Start the season earlier or end it later";
    for (const auto& one : wishes_.wishes)
      if (one.kind == wish_kind::closed && one.teams.empty())
        out += ", or reopen the dates on line " + std::to_string(one.line) + " (" + one.text + ")";
    if (wishes_.midweek.empty())
      out += ", or allow midweek rounds (\"midweek: Wednesday 19:30\")";
    if (wishes_.meetings > 1)
      out += ", or let teams meet " + how_often(wishes_.meetings - 1);
    return out + ".";
  }

  /// Chooses the slots of the rounds: evenly spread, and where few teams are closed. The cheapest
  /// choice of so many slots, by dynamic programming over the last one.
  void choose_rounds(std::uint32_t rounds) {
    const auto count = slots_.size();
    constexpr auto never = std::numeric_limits<double>::infinity();
    constexpr auto closed_slot = 1e6;
    const auto step = rounds > 1 && wishes_.last
                        ? static_cast<double>(open_slots() - 1) / static_cast<double>(rounds - 1)
                        : 1.0;
    std::vector<double> own(count);
    for (std::size_t at = 0; at < count; ++at)
      own[at] = open(slots_[at]) ? 0.5 * static_cast<double>(absent(slots_[at]).size())
                                     + (in_midweek(slots_[at]) ? 10 : 0)
                                 : closed_slot;
    std::vector<std::vector<double>> best(rounds, std::vector<double>(count, never));
    std::vector<std::vector<std::size_t>> before(rounds, std::vector<std::size_t>(count));
    for (std::size_t at = 0; at < count; ++at)
      best[0][at] = own[at] + static_cast<double>(at);
    for (std::size_t round = 1; round < rounds; ++round)
      for (auto at = round; at < count; ++at)
        for (auto last = round - 1; last < at; ++last) {
          const auto gap = static_cast<double>(at - last) - step;
          const auto value = best[round - 1][last] + own[at] + gap * gap;
          if (value < best[round][at]) {
            best[round][at] = value;
            before[round][at] = last;
          }
        }
    for (auto& slot : slots_)
      slot.spare = true;
    const auto& ends = best[rounds - 1];
    auto at = static_cast<std::size_t>(std::min_element(ends.begin(), ends.end()) - ends.begin());
    for (auto round = rounds; round-- > 0; at = before[round][at])
      slots_[at].spare = false;
  }

  const season_wishes& wishes_;
  std::map<calendar_day, std::optional<std::uint32_t>> named_;
  std::vector<season_slot> slots_;
};

} // namespace

tl::expected<std::vector<season_slot>, std::string> plan_calendar(const season_wishes& wishes) {
  return calendar_planner{wishes}.plan();
}

} // namespace touchline::timetable
