#include "server/seasons/schedules/planned_league.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/schedules/cup_dates.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

#include <algorithm>
#include <chrono>

namespace touchline::server {

namespace {

void add_plan_range(const std::string& from, const std::string& to, scheduling::date_ranges& all) {
  if (const auto first = plan_date(from))
    all.push_back({*first, plan_date(to).value_or(*first)});
}

scheduling::date_ranges plan_ranges(const google::protobuf::RepeatedPtrField<DateRange>& ranges) {
  scheduling::date_ranges out;
  for (const auto& x : ranges)
    add_plan_range(x.start(), x.end(), out);
  return out;
}

scheduling::match_day plan_day(const MatchDay& day) {
  scheduling::match_day out{std::chrono::weekday{day.weekday()}, {}};
  for (const auto& text : day.kick_offs())
    if (const auto time = plan_time(text))
      out.kick_offs.push_back(*time);
  return out;
}

std::vector<scheduling::match_day> plan_days(
  const google::protobuf::RepeatedPtrField<MatchDay>& days) {
  std::vector<scheduling::match_day> out;
  for (const auto& x : days)
    out.push_back(plan_day(x));
  return out;
}

scheduling::constraint_kind plan_kind(SchedulingRuleKind kind) {
  using enum scheduling::constraint_kind;
  switch (kind) {
    case NOT_AT_HOME:
      return not_at_home;
    case AT_HOME:
      return at_home;
    case ALTERNATE_AT_HOME:
      return alternate_at_home;
    case MATCH_ON:
      return match_on;
    case HOME_DAY:
      return home_day;
    default:
      return team_unavailable;
  }
}

template <class Key>
scheduling::index index_in(const std::map<Key, scheduling::index>& all, const Key& key) {
  const auto found = all.find(key);
  return found == all.end() ? scheduling::none : found->second;
}

} // namespace

std::optional<scheduling::date> plan_date(std::string_view text) {
  return actors::parse_date(text);
}

scheduling::kick_off plan_time(const std::string& text) {
  return actors::minutes_after_midnight(text);
}

std::string kick_off_text(scheduling::kick_off time) {
  return time ? timetable::time_text(*time) : std::string{};
}

scheduling::date today_in(const std::string& time_zone) {
  using namespace std::chrono;
  const auto now = time_point_cast<milliseconds>(system_clock::now());
  return actors::local_day(now.time_since_epoch().count(), time_zone);
}

std::vector<ScheduleProblem> unknown_team_problems(const LeagueSeason& season,
                                                   std::set<std::string> known) {
  for (const auto& entry : season.divisions())
    for (const auto& x : entry.list().teams())
      known.insert(team_id(season.league().pyramid(), entry.division().league(), x.team()));
  std::vector<ScheduleProblem> out;
  uint32_t number = 0;
  for (const auto& rule : season.calendar().rules()) {
    ++number;
    const auto unknown
      = std::ranges::find_if(rule.teams(), [&known](auto& id) { return !known.contains(id); });
    if (unknown == rule.teams().end())
      continue;
    auto& added = out.emplace_back();
    added.set_rule(number);
    set_sentence(added, phrase("schedule.rule-unknown-team",
                               "Scheduling rule {number} names a team that is not in this season: "
                               "\"{team}\". Correct or remove the rule.",
                               {{"number", number}, {"team", excerpt(*unknown)}}));
  }
  return out;
}

planned_league::planned_league(const LeagueSeason& season,
                               const std::map<int, drafted_division>& drafted)
  : season_{season},
    closures_{season} {
  add_calendar();
  for (int place = 0; place < season.divisions_size(); ++place) {
    const auto own = drafted.find(place);
    add_matches(season.divisions(place),
                add_teams(place, own == drafted.end() ? nullptr : &own->second));
  }
  if (drafted.empty())
    reserve_cup_dates();
  else
    close_cup_dates();
  uint32_t number = 0;
  for (const auto& rule : season.calendar().rules())
    add_rule(rule, ++number);
}

void planned_league::add_calendar() {
  const auto& calendar = season_.calendar();
  plan_.start = plan_date(calendar.start()).value();
  plan_.end
    = std::min(plan_date(calendar.end()).value(), plan_.start + scheduling::max_season_length);
  plan_.midweek = plan_days(calendar.midweek());
  plan_.closed = plan_ranges(calendar.closed());
  plan_.match_minutes = match_minutes(calendar);
  for (const auto& x : season_.grounds()) {
    ground_by_id_.emplace(x.ground_id(), plan_.grounds.size());
    plan_.grounds.push_back(closures_.of(x));
  }
}

std::vector<scheduling::index> planned_league::add_teams(int place,
                                                         const drafted_division* drafted) {
  const auto& entry = season_.divisions(place);
  const auto& key = entry.division().league();
  auto& division = plan_.divisions.emplace_back();
  division.meetings = drafted ? drafted->meetings : 0;
  division.days = plan_days(season_.calendar().days());
  for (const auto& own : season_.calendar().division_days())
    if (own.league() == key && !own.days().empty())
      division.days = plan_days(own.days());
  std::vector<scheduling::index> members;
  for (const auto& x : entry.list().teams()) {
    const auto id = team_id(season_.league().pyramid(), key, x.team());
    if (entry.division().cup() && team_by_id_.contains(id)) {
      members.push_back(team_by_id_[id]);
      continue;
    }
    const auto member = members.emplace_back(static_cast<scheduling::index>(teams_.size()));
    teams_.push_back(&x);
    division.teams.push_back(member);
    // A team that has moved is still listed in its old division.
    if (!is_expelled(entry.list().rules(), x.team()))
      team_by_id_[id] = member;
    if (drafted && drafted->other_ids.contains(x.team()))
      team_by_other_id_[drafted->other_ids.at(x.team())] = member;
    auto& added = plan_.teams.emplace_back();
    added.division = static_cast<scheduling::index>(place);
    if (const auto home = entry.home_grounds().find(x.team()); home != entry.home_grounds().end())
      added.ground = index_in(ground_by_id_, home->second);
    if (added.ground == scheduling::none)
      added.ground_closed = closures_.at_home(entry, x.team()).closed;
  }
  return members;
}

void planned_league::close_cup_dates() {
  for (const auto& x : reserved_cup_dates(season_))
    add_plan_range(x.start(), x.end(), plan_.closed);
  // A tie may have been moved away from its round's date.
  for (scheduling::index number = 0; number < plan_.matches.size(); ++number)
    if (const auto& x = plan_.matches[number]; x.day && division_of(number).division().cup())
      for (const auto member : {x.home, x.away})
        plan_.teams[member].cup_dates.push_back({*x.day, *x.day});
}

void planned_league::reserve_cup_dates() {
  // Until the season has a cup, any team may enter one.
  std::vector<bool> is_in_cup(plan_.teams.size(), season_.league().cups().empty());
  for (const auto& entry : season_.divisions()) {
    if (!entry.division().cup())
      continue;
    for (const auto& [key, dates] : possible_match_dates(entry.list())) {
      const auto member = index_in(
        team_by_id_, team_id(season_.league().pyramid(), entry.division().league(), key));
      if (member == scheduling::none)
        continue;
      is_in_cup[member] = true;
      for (const auto& date : dates)
        add_plan_range(date, {}, plan_.teams[member].cup_dates);
    }
  }
  for (size_t member = 0; member < plan_.teams.size(); ++member)
    if (is_in_cup[member])
      for (const auto& x : season_.calendar().cup_dates())
        add_plan_range(x.start(), x.end(), plan_.teams[member].cup_dates);
}

void planned_league::add_matches(const LeagueSeason::Entry& entry,
                                 const std::vector<scheduling::index>& members) {
  std::map<std::string, scheduling::index> by_key;
  for (const auto member : members)
    by_key[teams_[member]->team()] = member;
  std::map<uint32_t, scheduling::index> referees;
  for (const auto& x : entry.referees()) {
    if (x.account().empty() || x.state() == REFUSED)
      continue;
    const auto [known, is_new] = referee_by_account_.emplace(x.account(), referee_names_.size());
    if (is_new)
      referee_names_.push_back(x.name().empty() ? phrase("schedule.referee", "the referee")
                                                : phrase{x.name()});
    referees[x.number()] = known->second;
  }
  for (const auto& x : entry.list().fixtures()) {
    if (!by_key.contains(x.home()) || !by_key.contains(x.away()))
      continue;
    fixtures_.push_back(&x);
    competitions_.push_back(&entry);
    auto& added = plan_.matches.emplace_back();
    added.home = by_key[x.home()];
    added.away = by_key[x.away()];
    added.day = takes_place(x) ? plan_date(x.date()) : std::nullopt;
    added.time = plan_time(x.time());
    added.referee = index_in(referees, x.number());
    const auto* ground = ground_of(season_, entry, x);
    if (!ground)
      continue;
    added.ground = index_in(ground_by_id_, ground->ground_id());
    added.pitch = pitch_at(*ground, entry.list(), x);
  }
}

void planned_league::add_rule(const SchedulingRule& rule, uint32_t number) {
  scheduling::constraint added{plan_kind(rule.kind()),
                               {},
                               plan_ranges(rule.dates()),
                               plan_day(rule.home_day()),
                               rule.preference()};
  for (const auto& id : rule.teams())
    if (const auto member
        = index_in(team_by_id_.contains(id) ? team_by_id_ : team_by_other_id_, id);
        member != scheduling::none && std::ranges::count(added.teams, member) == 0)
      added.teams.push_back(member);
  if (added.teams.size() < (rule.kind() == MATCH_ON ? 2U : 1U))
    return;
  if (rule.kind() == MATCH_ON
      && plan_.teams[added.teams[0]].division != plan_.teams[added.teams[1]].division)
    return impossible_rules_.push_back(number);
  plan_.constraints.push_back(std::move(added));
  rule_numbers_.push_back(number);
}

std::string planned_league::title_of(const scheduling::match& x) const {
  return team(x.home).name() + " v " + team(x.away).name();
}

std::string planned_league::pitch_of(const scheduling::match& x) const {
  if (x.pitch == scheduling::none || x.pitch == scheduling::missing_pitch)
    return {};
  return season_.grounds(static_cast<int>(x.ground)).pitches(static_cast<int>(x.pitch));
}

phrase planned_league::rule_text(scheduling::index constraint) const {
  constexpr size_t most_names = 3;
  const auto& rule = plan_.constraints[constraint];
  std::vector<phrase> names;
  for (size_t at = 0; at < std::min(rule.teams.size(), most_names); ++at)
    names.emplace_back(team(rule.teams[at]).name());
  if (rule.teams.size() > most_names)
    names.push_back(phrase("schedule.other-teams", "others"));
  switch (rule.kind) {
    case scheduling::constraint_kind::team_unavailable:
      return phrase("schedule.rule-unavailable", "dates on which {teams, list} cannot play",
                    {{"teams", names}});
    case scheduling::constraint_kind::not_at_home:
      return phrase("schedule.rule-not-at-home", "dates on which {teams, list} cannot play at home",
                    {{"teams", names}});
    case scheduling::constraint_kind::at_home:
      return phrase("schedule.rule-at-home", "dates on which {teams, list} must play at home",
                    {{"teams", names}});
    case scheduling::constraint_kind::alternate_at_home:
      return phrase("schedule.rule-alternate", "{teams, list} not at home on the same date",
                    {{"teams", names}});
    case scheduling::constraint_kind::match_on:
      return phrase("schedule.rule-match-date", "the date of {home} v {away}",
                    {{"home", team(rule.teams[0]).name()}, {"away", team(rule.teams[1]).name()}});
    case scheduling::constraint_kind::home_day:
      break;
  }
  return phrase("schedule.rule-home-day", "the home match day of {teams, list}",
                {{"teams", names}});
}

phrase planned_league::subject_of(scheduling::obstacle found) const {
  const auto place = static_cast<int>(found.subject);
  switch (found.kind) {
    case scheduling::obstacle_kind::team_busy:
      return team(found.subject).name();
    case scheduling::obstacle_kind::club_ground_closed:
      return phrase("schedule.ground-of", "the ground of {team}",
                    {{"team", team(found.subject).name()}});
    case scheduling::obstacle_kind::ground_closed:
    case scheduling::obstacle_kind::pitch_closed:
    case scheduling::obstacle_kind::ground_busy:
      return season_.grounds(place).name();
    case scheduling::obstacle_kind::referee_busy:
      return referee_names_[found.subject];
    case scheduling::obstacle_kind::constraint:
      return phrase("schedule.rule", "scheduling rule {number} ({rule})",
                    {{"number", rule_number(found.subject)}, {"rule", rule_text(found.subject)}});
    case scheduling::obstacle_kind::out_of_order:
      return season_.divisions(place).division().name();
    case scheduling::obstacle_kind::date_closed:
    case scheduling::obstacle_kind::outside_season:
      break;
  }
  return phrase("schedule.calendar", "the calendar");
}

} // namespace touchline::server
