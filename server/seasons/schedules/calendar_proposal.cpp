#include "server/seasons/schedules/calendar_proposal.hpp"

#include "actors/league/season_calendar/calendar_check.hpp"
#include "league/files/season_label.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/schedules/cup_dates.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "server/shared/reads/known_seasons.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

using match_days = google::protobuf::RepeatedPtrField<MatchDay>;
using date_range_list = google::protobuf::RepeatedPtrField<DateRange>;

/// The keys of a tally, the most frequent first.
template <class Key>
std::vector<Key> by_frequency(const std::map<Key, size_t>& tally) {
  std::vector<Key> keys;
  for (const auto& entry : tally)
    keys.push_back(entry.first);
  std::ranges::stable_sort(keys, std::greater{}, [&](const Key& x) { return tally.at(x); });
  return keys;
}

/// The date on which a match is played, or was to be.
std::optional<scheduling::date> known_date(const Fixture& x) {
  return plan_date(x.date().empty() ? x.postponed_from() : x.date());
}

/// On which weekdays and at which times some matches are played.
class weekday_tally {
public:
  void add(const Fixture& x) {
    const auto day = known_date(x);
    if (!day)
      return;
    const auto weekday = std::chrono::weekday{*day}.iso_encoding();
    ++total_;
    ++matches_[weekday];
    if (!x.date().empty())
      ++times_[weekday][x.time()];
  }

  size_t total() const noexcept { return total_; }

  /// The most frequent weekday, and the others that have a fifth of the matches.
  match_days usual_days() const {
    constexpr size_t share = 5;
    match_days out;
    for (const auto weekday : by_frequency(matches_))
      if (out.empty() || matches_.at(weekday) * share >= total_)
        *out.Add() = day_with_times(weekday);
    return out;
  }

  /// Tuesday to Thursday, if matches were played on them.
  match_days midweek_days() const {
    match_days out;
    for (const auto day : {std::chrono::Tuesday, std::chrono::Wednesday, std::chrono::Thursday})
      if (matches_.contains(day.iso_encoding()))
        *out.Add() = day_with_times(day.iso_encoding());
    return out;
  }

  /// Whether three quarters of the matches have this weekday and its first time.
  bool is_mostly(const MatchDay& day) const {
    const auto times = times_.find(day.weekday());
    return times != times_.end()
           && 4 * times->second.at(by_frequency(times->second).front()) >= 3 * total_;
  }

private:
  /// The most frequent time, and the others that were used more than once.
  MatchDay day_with_times(uint32_t weekday) const {
    MatchDay out;
    out.set_weekday(weekday);
    const auto times = times_.find(weekday);
    if (times == times_.end())
      return out;
    for (const auto& time : by_frequency(times->second)) {
      if (time.empty() && out.kick_offs().empty())
        break;
      if (!time.empty() && out.kick_offs_size() < actors::max_kick_offs
          && (out.kick_offs().empty() || times->second.at(time) > 1))
        out.add_kick_offs(time);
    }
    return out;
  }

  size_t total_ = 0;
  std::map<uint32_t, size_t> matches_;
  std::map<uint32_t, std::map<std::string, size_t>> times_;
};

bool starts_alike(const MatchDay& one, const MatchDay& other) {
  const auto first = [](const MatchDay& x) { return x.kick_offs().empty() ? "" : x.kick_offs(0); };
  return one.weekday() == other.weekday() && first(one) == first(other);
}

/// A team that is nearly always at home on another day or at another time than its division.
void infer_home_days(const LeagueSeason& season, const LeagueSeason::Entry& entry,
                     const MatchDay& usual, Calendar& calendar) {
  constexpr size_t fewest_matches = 3;
  std::map<std::string, weekday_tally> at_home;
  for (const auto& x : entry.list().fixtures())
    at_home[x.home()].add(x);
  for (const auto& [team, tally] : at_home) {
    if (tally.total() < fewest_matches || calendar.rules_size() >= actors::max_scheduling_rules)
      continue;
    const auto own = tally.usual_days().Get(0);
    if (starts_alike(own, usual) || !tally.is_mostly(own))
      continue;
    auto& rule = *calendar.add_rules();
    rule.set_kind(HOME_DAY);
    rule.add_teams(team_id(season.league().pyramid(), entry.division().league(), team));
    *rule.mutable_home_day() = own;
    rule.set_preference(true);
  }
}

void infer_match_days(const LeagueSeason& season, Calendar& calendar) {
  weekday_tally occasional;
  for (const auto& entry : season.divisions()) {
    const auto& key = entry.division().league();
    weekday_tally own;
    for (const auto& x : entry.list().fixtures())
      own.add(x);
    if (own.total() == 0 || entry.division().cup()
        || std::ranges::count(calendar.division_days(), key, &Calendar::DivisionDays::league) > 0)
      continue;
    const auto days = own.usual_days();
    const auto is_same = [](const MatchDay& one, const MatchDay& other) {
      return one.SerializeAsString() == other.SerializeAsString();
    };
    if (calendar.days().empty())
      *calendar.mutable_days() = days;
    if (!std::ranges::equal(days, calendar.days(), is_same)
        && calendar.division_days_size() < actors::max_calendar_divisions) {
      auto& added = *calendar.add_division_days();
      added.set_league(key);
      *added.mutable_days() = days;
    }
    infer_home_days(season, entry, days.Get(0), calendar);
    for (const auto& x : entry.list().fixtures())
      if (const auto day = known_date(x);
          day
          && std::ranges::count(days, std::chrono::weekday{*day}.iso_encoding(), &MatchDay::weekday)
               == 0)
        occasional.add(x);
  }
  if (calendar.midweek().empty())
    *calendar.mutable_midweek() = occasional.midweek_days();
}

/// The dates of a range from 20 December to 3 January, if it has any.
std::optional<scheduling::date_range> christmas_within(scheduling::date_range range) {
  using namespace std::chrono;
  for (auto year = year_month_day{range.first}.year() - years{1};
       year <= year_month_day{range.last}.year(); ++year) {
    const auto first = std::max(range.first, sys_days{year / December / 20});
    const auto last = std::min(range.last, sys_days{(year + years{1}) / January / 3});
    if (first <= last)
      return scheduling::date_range{first, last};
  }
  return std::nullopt;
}

/// A gap is a break if it is much longer than the list's usual gaps. Shorter gaps are spare dates,
/// except at Christmas.
void infer_breaks(const std::vector<scheduling::date>& dates, Calendar& calendar) {
  constexpr std::chrono::days one_day{1};
  constexpr std::chrono::weeks shortest_break{3};
  std::vector<std::chrono::days> gaps;
  for (size_t at = 1; at < dates.size(); ++at)
    gaps.push_back(dates[at] - dates[at - 1]);
  std::ranges::sort(gaps);
  for (size_t at = 1; at < dates.size() && calendar.closed_size() < actors::max_date_ranges; ++at) {
    const auto gap = dates[at] - dates[at - 1];
    std::optional closed = scheduling::date_range{dates[at - 1] + one_day, dates[at] - one_day};
    if (gap < shortest_break || gap < 2 * gaps[gaps.size() * 3 / 4])
      closed = gap > std::chrono::weeks{1} ? christmas_within(*closed) : std::nullopt;
    if (!closed)
      continue;
    auto& added = *calendar.add_closed();
    added.set_start(timetable::date_text(closed->first));
    added.set_end(timetable::date_text(closed->last));
    added.set_reason("Break in the fixtures");
  }
}

/// The dates of league matches, and those between them that cups use.
std::vector<scheduling::date> with_cup_dates(const LeagueSeason& season,
                                             std::set<scheduling::date> dates) {
  const auto add = [&dates](std::optional<scheduling::date> day) {
    if (day && *dates.begin() < *day && *day < *dates.rbegin())
      dates.insert(*day);
  };
  for (const auto& x : reserved_cup_dates(season)) {
    add(plan_date(x.start()));
    add(plan_date(x.end()));
  }
  for (const auto& entry : season.divisions())
    if (entry.division().cup())
      for (const auto& x : entry.list().fixtures())
        add(known_date(x));
  return {dates.begin(), dates.end()};
}

/// The same weekday `years` later, except that 24 December to 1 January keep their dates.
scheduling::date years_later(scheduling::date day, std::chrono::years years) {
  using namespace std::chrono;
  constexpr unsigned christmas_eve = 24;
  const year_month_day date{day};
  const auto in_year = date.month() / date.day();
  if (in_year >= December / std::chrono::day{christmas_eve} || in_year == January / 1)
    return date + years;
  return day + round<weeks>(years);
}

/// Moves the first and last date of a period, which keeps all of its dates from 24 December to
/// 1 January. `end` is empty for a single date.
void shift_period(std::string& start, std::string& end, std::chrono::years years) {
  const auto from = plan_date(start);
  if (!from)
    return;
  auto first = years_later(*from, years);
  auto last = first;
  // Only a date within a week of either end can overtake it.
  const auto to = plan_date(end).value_or(*from);
  for (std::chrono::days step{};
       step <= std::min<std::chrono::days>(to - *from, std::chrono::weeks{1}); ++step) {
    first = std::min(first, years_later(*from + step, years));
    last = std::max(last, years_later(to - step, years));
  }
  start = timetable::date_text(first);
  if (!end.empty())
    end = timetable::date_text(last);
}

void shift_date_ranges(date_range_list& ranges, std::chrono::years years) {
  for (auto& x : ranges)
    shift_period(*x.mutable_start(), *x.mutable_end(), years);
}

bool is_one_off(const DateRange& closed) {
  constexpr std::chrono::days long_weekend{4};
  const auto first = plan_date(closed.start());
  if (!first)
    return true;
  const auto last = plan_date(closed.end()).value_or(*first);
  return last - *first < long_weekend && !christmas_within({*first, last});
}

template <class List, class Predicate>
void erase_from_list(List& list, Predicate goes) {
  list.erase(std::remove_if(list.begin(), list.end(), goes), list.end());
}

void keep_remaining(const LeagueSeason& season, Calendar& calendar) {
  std::set<std::string> teams;
  std::map<std::string, std::string> keys;
  for (const auto& entry : season.divisions()) {
    if (entry.division().cup())
      continue;
    const auto& key = entry.division().league();
    keys[key] = key;
    for (const auto& former : entry.division().former_keys())
      keys[former] = key;
    for (const auto& x : entry.list().teams())
      teams.insert(team_id(season.league().pyramid(), key, x.team()));
  }
  for (auto& x : *calendar.mutable_division_days())
    x.set_league(keys[x.league()]);
  erase_from_list(*calendar.mutable_division_days(), [](auto& x) { return x.league().empty(); });
  for (auto& rule : *calendar.mutable_rules())
    erase_from_list(*rule.mutable_teams(), [&](auto& id) { return !teams.contains(id); });
  erase_from_list(*calendar.mutable_rules(), [](const SchedulingRule& x) {
    return x.teams_size() < (x.kind() == MATCH_ON || x.kind() == ALTERNATE_AT_HOME ? 2 : 1);
  });
}

/// The latest season before this one that any division has; empty for none.
tl::expected<std::string, refusal> season_before(entity_access& access,
                                                 const LeagueSeason& season) {
  std::string latest;
  for (const auto& division : season.league().divisions()) {
    std::vector keys{division.league()};
    keys.insert(keys.end(), division.former_keys().begin(), division.former_keys().end());
    for (const auto& key : keys) {
      const auto known = newest_seasons_of(access.stored(), key, 1, season.season());
      if (!known)
        return tl::unexpected{refusal{UNAVAILABLE, league_unreadable()}};
      for (const auto& x : *known)
        latest = std::max(latest, x);
    }
  }
  return latest;
}

} // namespace

Calendar working_calendar(const LeagueSeason& season) {
  auto calendar = season.calendar();
  if (calendar.days().empty())
    infer_match_days(season, calendar);
  std::set<scheduling::date> dates;
  for (const auto& entry : season.divisions())
    for (const auto& x : entry.list().fixtures())
      if (const auto day = known_date(x); day && !entry.division().cup())
        dates.insert(*day);
  if (dates.empty())
    return calendar;
  if (calendar.start().empty() && calendar.end().empty())
    infer_breaks(with_cup_dates(season, dates), calendar);
  const auto end = plan_date(calendar.end());
  const auto start
    = plan_date(calendar.start()).value_or(std::min(*dates.begin(), end.value_or(*dates.begin())));
  calendar.set_start(timetable::date_text(start));
  calendar.set_end(timetable::date_text(
    end.value_or(std::clamp(*dates.rbegin(), start, start + scheduling::max_season_length))));
  return calendar;
}

Calendar calendar_after(const LeagueSeason& before, const LeagueSeason& season, int years) {
  const std::chrono::years by{years};
  auto calendar = working_calendar(before);
  calendar.set_revision(season.calendar().revision());
  erase_from_list(*calendar.mutable_closed(), is_one_off);
  keep_remaining(season, calendar);
  shift_period(*calendar.mutable_start(), *calendar.mutable_end(), by);
  shift_date_ranges(*calendar.mutable_closed(), by);
  calendar.clear_cup_dates();
  for (auto& x : reserved_cup_dates(before))
    if (calendar.cup_dates_size() < actors::max_date_ranges)
      *calendar.add_cup_dates() = std::move(x);
  shift_date_ranges(*calendar.mutable_cup_dates(), by);
  for (auto& rule : *calendar.mutable_rules())
    shift_date_ranges(*rule.mutable_dates(), by);
  return calendar;
}

tl::expected<Calendar, refusal> propose_calendar(entity_access& access, const std::string& pyramid,
                                                 const std::string& season) {
  const auto wanted = read_league_season(access, pyramid, season);
  if (!wanted)
    return tl::unexpected{wanted.error()};
  auto calendar = working_calendar(*wanted);
  if (!calendar.start().empty())
    return calendar;
  const auto earlier = season_before(access, *wanted);
  if (!earlier)
    return tl::unexpected{earlier.error()};
  if (earlier->empty())
    return calendar;
  const auto before = read_league_season(access, pyramid, *earlier);
  if (!before)
    return tl::unexpected{before.error()};
  const auto from = league::parse_season_label(*earlier);
  const auto to = league::parse_season_label(season);
  return calendar_after(*before, *wanted,
                        from && to ? std::max(to->start_year - from->start_year, 1) : 1);
}

} // namespace touchline::server
