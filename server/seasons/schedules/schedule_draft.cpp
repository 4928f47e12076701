#include "server/seasons/schedules/schedule_draft.hpp"

#include "actors/league/ground_manager/ground_manager.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/season_calendar/calendar_check.hpp"
#include "league/files/file_errors.hpp"
#include "league/rules/fixture_list.hpp"
#include "league/scheduling/league_draft.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/schedules/calendar_proposal.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

using draft_entries = std::vector<DraftRequest::Entry>;

tl::unexpected<refusal> refuse_draft(phrase text) {
  return tl::unexpected{refusal{INVALID_ARGUMENT, std::move(text)}};
}

// -- the request ----------------------------------------------------------------------------------

/// The divisions of the request, with the names and teams that it leaves to the league.
draft_entries entries_to_draft(const LeagueSeason& season, const DraftRequest& asked) {
  draft_entries out{asked.divisions().begin(), asked.divisions().end()};
  for (const auto& stored : season.divisions()) {
    const auto& key = stored.division().league();
    if (asked.divisions().empty() && !stored.division().cup() && stored.list().fixtures().empty()
        && !stored.list().teams().empty())
      out.emplace_back().set_league(key);
    const auto entry = std::ranges::find(out, key, &DraftRequest::Entry::league);
    if (entry != out.end() && entry->name().empty())
      entry->set_name(stored.division().name());
    if (entry != out.end() && entry->teams().empty())
      *entry->mutable_teams() = stored.list().teams();
  }
  for (auto& x : out)
    x.set_meetings(x.meetings() == 0 ? usual_meetings({}) : x.meetings());
  return out;
}

phrase team_listed_twice(const TeamRef& team) {
  return phrase("schedule.team-twice", "{team} is listed twice. List each team once.",
                {{"team", team.name()}});
}

std::optional<phrase> check_draft_entry(const DraftRequest::Entry& entry) {
  for (const auto& wrong : {check_key(field_names::division_key, entry.league()),
                            check_name(field_names::division_name, entry.name())})
    if (wrong)
      return wrong;
  const auto teams = static_cast<size_t>(entry.teams_size());
  if (teams < league::min_league_teams || teams > league::max_teams)
    return phrase(
      "schedule.division-size",
      "{division} has {count, plural, one {# team} other {# teams}}. A division needs 2 to {most}.",
      {{"division", entry.name()}, {"count", teams}, {"most", league::max_teams}});
  if (entry.meetings() > league::max_meetings)
    return phrase(
      "schedule.division-meetings",
      "The teams in {division} can meet 1 to {most} times, not {count}.",
      {{"division", entry.name()}, {"most", league::max_meetings}, {"count", entry.meetings()}});
  std::set<std::string> names;
  for (const auto& x : entry.teams()) {
    for (const auto& wrong :
         {check_key(field_names::team_key, x.team()), check_name(field_names::team_name, x.name())})
      if (wrong)
        return wrong;
    if (!names.insert(x.name()).second)
      return team_listed_twice(x);
  }
  return std::nullopt;
}

std::optional<phrase> check_draft_entries(const std::string& pyramid,
                                          const draft_entries& entries) {
  if (entries.empty())
    return phrase("schedule.nothing-to-draft", "There is no division to draft fixtures for. Add a "
                                               "division that has teams but no fixtures yet.");
  if (entries.size() > max_drafted_divisions)
    return phrase("schedule.too-many-divisions",
                  "At most {most} divisions can be drafted at once. Draft fewer at a time.",
                  {{"most", max_drafted_divisions}});
  std::set<std::string> divisions;
  std::set<std::string> teams;
  size_t matches = 0;
  for (const auto& entry : entries) {
    if (auto wrong = check_draft_entry(entry))
      return wrong;
    if (!divisions.insert(entry.league()).second)
      return phrase("schedule.division-twice",
                    "{division} is listed twice. List each division once.",
                    {{"division", entry.name()}});
    for (const auto& x : entry.teams())
      if (!teams.insert(team_id(pyramid, entry.league(), x.team())).second)
        return team_listed_twice(x);
    const auto size = static_cast<size_t>(entry.teams_size());
    matches += size * (size - 1) / 2 * entry.meetings();
  }
  if (matches > scheduling::max_drafted_matches)
    return phrase("schedule.too-many-matches",
                  "These divisions have {count} matches, and at most {most} can be drafted at "
                  "once. Draft fewer divisions at a time.",
                  {{"count", matches}, {"most", scheduling::max_drafted_matches}});
  return std::nullopt;
}

std::optional<phrase> check_no_cups(const LeagueSeason& season, const draft_entries& entries) {
  for (const auto& cup : season.league().cups())
    if (std::ranges::count(entries, cup.league(), &DraftRequest::Entry::league) > 0)
      return cup_has_no_draft(cup.name());
  return std::nullopt;
}

std::optional<phrase> check_draft_grounds(const DraftRequest& asked) {
  if (asked.grounds_size() > actors::max_grounds)
    return phrase("schedule.too-many-grounds", "A league can have at most {most} grounds.",
                  {{"most", actors::max_grounds}});
  for (const auto& x : asked.grounds()) {
    for (const auto& wrong :
         {check_key(field_names::ground_id, x.ground_id()),
          check_name(field_names::ground_name, x.name()), actors::check_team_ids(x.teams())})
      if (wrong)
        return wrong;
    if (auto wrong = actors::check_closures(x))
      return wrong;
    if (x.pitches_size() > actors::max_pitches)
      return phrase("schedule.too-many-pitches", "A ground can have at most {most} pitches.",
                    {{"most", actors::max_pitches}});
  }
  return std::nullopt;
}

// -- the season as it will be ---------------------------------------------------------------------

/// The ids by which the calendar's rules may name the drafted teams.
std::set<std::string> drafted_team_ids(const std::string& pyramid, const draft_entries& entries) {
  std::set<std::string> ids;
  for (const auto& entry : entries) {
    for (const auto& x : entry.teams())
      ids.insert(team_id(pyramid, entry.league(), x.team()));
    for (const auto& [team, id] : entry.present_ids())
      ids.insert(id);
  }
  return ids;
}

/// Adds the request's grounds. Returns the id of each team's home ground, by the team's id.
std::map<std::string, std::string> merge_home_grounds(const DraftRequest& asked,
                                                      LeagueSeason& season) {
  std::map<std::string, std::string> homes;
  for (const auto& entry : season.divisions())
    for (const auto& [team, ground] : entry.home_grounds())
      homes[team_id(season.league().pyramid(), entry.division().league(), team)] = ground;
  for (const auto* grounds : {&season.grounds(), &asked.grounds()})
    for (const auto& ground : *grounds)
      for (const auto& team : ground.teams())
        homes[team] = ground.ground_id();
  auto& all = *season.mutable_grounds();
  for (const auto& ground : asked.grounds()) {
    const auto known = std::ranges::find(all, ground.ground_id(), &Ground::ground_id);
    (known == all.end() ? *all.Add() : *known) = ground;
  }
  return homes;
}

/// Makes the drafted divisions the season's first ones, without fixtures. Of the others, cups and
/// those with fixtures stay.
void seat_drafted_divisions(const DraftRequest& asked, const draft_entries& entries,
                            LeagueSeason& season) {
  const auto homes = merge_home_grounds(asked, season);
  google::protobuf::RepeatedPtrField<LeagueSeason::Entry> stored;
  stored.Swap(season.mutable_divisions());
  for (const auto& entry : entries) {
    auto& added = *season.add_divisions();
    added.mutable_division()->set_league(entry.league());
    added.mutable_division()->set_name(entry.name());
    for (const auto& x : entry.teams()) {
      auto& team = *added.mutable_list()->add_teams();
      team.set_team(x.team());
      team.set_name(x.name());
      const auto present = entry.present_ids().find(x.team());
      const auto home = homes.find(present == entry.present_ids().end()
                                     ? team_id(season.league().pyramid(), entry.league(), x.team())
                                     : present->second);
      if (home != homes.end())
        (*added.mutable_home_grounds())[x.team()] = home->second;
    }
  }
  for (auto& x : stored) {
    const auto drafted
      = std::ranges::find(entries, x.division().league(), &DraftRequest::Entry::league);
    if (drafted != entries.end())
      *season.mutable_divisions(static_cast<int>(drafted - entries.begin()))->mutable_closed()
        = x.closed();
    else if (x.division().cup() || !x.list().fixtures().empty())
      *season.add_divisions() = std::move(x);
  }
}

// -- the answer -----------------------------------------------------------------------------------

phrase shortage_text(const planned_league& planned, const DraftRequest::Entry& entry,
                     scheduling::date_shortage shortage) {
  const auto& plan = planned.plan();
  if (plan.divisions[shortage.division].days.empty() && plan.midweek.empty())
    return phrase("schedule.no-match-days",
                  "The calendar has no match days for {division}. Choose the day of the week on "
                  "which it plays.",
                  {{"division", entry.name()}});
  return phrase("schedule.too-few-dates",
                "{division} needs {needed, plural, one {# date} other {# dates}}, but the calendar "
                "has only {available} from {start, date} to {end, date}. Start earlier, finish "
                "later{closed, select, true {, close fewer dates} other {}}{repeated, select, true "
                "{, let the teams meet less often} other {}} or add a midweek day.",
                {{"division", entry.name()},
                 {"needed", shortage.rounds},
                 {"available", shortage.dates},
                 {"start", timetable::date_text(plan.start)},
                 {"end", timetable::date_text(plan.end)},
                 {"closed", !plan.closed.empty()},
                 {"repeated", entry.meetings() > 1}});
}

std::vector<phrase> drafted_matches_text(const planned_league& planned,
                                         const scheduling::league_draft& draft,
                                         const std::vector<scheduling::index>& numbers) {
  constexpr size_t most = 3;
  return league::first_few(numbers, most, [&](auto number) {
    const auto& x = draft.matches[number];
    return phrase("schedule.match-on", "{match} on {date, date}",
                  {{"match", planned.title_of(x)}, {"date", timetable::date_text(*x.day)}});
  });
}

phrase draft_problem_text(const planned_league& planned, const scheduling::league_draft& draft,
                          const scheduling::draft_problem& found) {
  const auto subject = planned.subject_of(found.cause);
  const auto matches = drafted_matches_text(planned, draft, found.matches);
  switch (found.cause.kind) {
    case scheduling::obstacle_kind::constraint:
      return phrase(
        "schedule.rule-not-met",
        "The draft does not meet {rule}{count, plural, =0 {} other {: {matches, list}}}. "
        "{preference, select, true {The rule is only a preference, so the draft can still be "
        "used.} other {Change the rule, or add or reopen dates in the calendar.}}",
        {{"rule", subject},
         {"count", matches.size()},
         {"matches", matches},
         {"preference", planned.plan().constraints[found.cause.subject].preference}});
    case scheduling::obstacle_kind::ground_busy:
      return phrase("schedule.too-few-pitches",
                    "There are too few free pitches at {ground} for {matches, list}. Add a "
                    "kick-off time, a pitch or more dates, or move a team to another ground.",
                    {{"ground", subject}, {"matches", matches}});
    case scheduling::obstacle_kind::ground_closed:
    case scheduling::obstacle_kind::club_ground_closed:
      return phrase("schedule.ground-never-open",
                    "No date was found on which {ground} is open for {matches, list}. Add more "
                    "dates, or move these matches to another ground.",
                    {{"ground", subject}, {"matches", matches}});
    case scheduling::obstacle_kind::out_of_order:
      return phrase("schedule.out-of-order",
                    "In {division}, some teams meet again before they have met everyone, because "
                    "of {matches, list}. Add more dates to avoid this.",
                    {{"division", subject}, {"matches", matches}});
    default:
      return phrase("schedule.no-free-date",
                    "No free date was found for {matches, list}. Add more dates to the calendar.",
                    {{"matches", matches}});
  }
}

ScheduleProblem draft_problem_of(const planned_league& planned,
                                 const scheduling::league_draft& draft,
                                 const scheduling::draft_problem& found) {
  ScheduleProblem out;
  if (found.cause.kind == scheduling::obstacle_kind::constraint)
    out.set_rule(planned.rule_number(found.cause.subject));
  set_sentence(out, draft_problem_text(planned, draft, found));
  return out;
}

SeasonRules drafted_rules(const League& described, const DraftRequest::Entry& entry) {
  SeasonRules rules;
  rules.set_meetings(entry.meetings());
  rules.set_time_zone(described.settings().time_zone());
  if (const auto* own = actors::find_division(described, entry.league())) {
    const auto terms = actors::terms_of(described, *own);
    rules.set_tier(own->tier());
    rules.set_promoted(terms.promoted());
    rules.set_play_offs(terms.play_offs());
    rules.set_relegated(terms.relegated());
  }
  return rules;
}

void write_drafted_fixtures(const planned_league& planned, const scheduling::league_draft& draft,
                            LeagueSeason& season) {
  for (const auto& x : draft.matches) {
    auto& list = *season.mutable_divisions(static_cast<int>(planned.plan().teams[x.home].division))
                    ->mutable_list();
    auto& added = *list.add_fixtures();
    added.set_number(static_cast<uint32_t>(list.fixtures_size()));
    added.set_round("Round " + std::to_string(x.round));
    added.set_date(timetable::date_text(*x.day));
    added.set_time(kick_off_text(x.time));
    added.set_home(planned.team(x.home).team());
    added.set_away(planned.team(x.away).team());
    added.set_pitch(planned.pitch_of(x));
  }
}

FixtureListGenerate drafted_list_of(const LeagueSeason& season, const DraftRequest::Entry& entry,
                                    const FixtureList& list) {
  FixtureListGenerate out;
  out.set_league(entry.league());
  out.set_season(season.season());
  out.set_league_name(entry.name());
  out.set_create_only(true);
  *out.mutable_teams() = list.teams();
  *out.mutable_fixtures() = list.fixtures();
  *out.mutable_rules() = drafted_rules(season.league(), entry);
  return out;
}

} // namespace

tl::expected<ScheduleDraft, refusal> draft_schedule(LeagueSeason season,
                                                    const DraftRequest& asked) {
  const auto entries = entries_to_draft(season, asked);
  *season.mutable_calendar() = asked.has_calendar() ? asked.calendar() : working_calendar(season);
  for (const auto& wrong :
       {check_key(field_names::season_key, season.season()), check_no_cups(season, entries),
        check_draft_entries(season.league().pyramid(), entries), check_draft_grounds(asked),
        asked.has_calendar() ? actors::check_calendar(asked.calendar()) : std::nullopt})
    if (wrong)
      return refuse_draft(*wrong);
  if (season.calendar().start().empty() || season.calendar().end().empty())
    return refuse_draft(season_dates_missing());
  const auto is_drafted = [&entries](const std::string& key) {
    return std::ranges::count(entries, key, &DraftRequest::Entry::league) > 0;
  };
  ScheduleDraft out;
  for (const auto& x : season.divisions())
    if (is_drafted(x.division().league()) && !x.list().fixtures().empty())
      set_sentence(*out.add_problems(),
                   phrase("schedule.has-fixtures",
                          "{division} already has fixtures this season, which a draft cannot "
                          "replace. Rearrange them, or remove its season first.",
                          {{"division", x.division().name()}}));
  // Before the seating, which drops the divisions that will be drafted later.
  for (auto& x :
       unknown_team_problems(season, drafted_team_ids(season.league().pyramid(), entries)))
    *out.add_problems() = std::move(x);
  seat_drafted_divisions(asked, entries, season);
  std::map<int, planned_league::drafted_division> drafted;
  for (int place = 0; const auto& x : entries)
    drafted[place++] = {x.meetings(), {x.present_ids().begin(), x.present_ids().end()}};
  const planned_league planned{season, drafted};
  if (scheduling::count_home_times(planned.plan()) > scheduling::max_home_times)
    return refuse_draft(
      phrase("schedule.calendar-too-large",
             "The calendar has too many dates and kick-off times to draft this many teams at once. "
             "Remove some, or draft fewer divisions at a time."));
  const auto draft = scheduling::draft_league(planned.plan(), asked.seed(),
                                              scheduling::usual_draft_steps(planned.plan()));
  if (!draft)
    return refuse_draft(shortage_text(planned, entries[draft.error().division], draft.error()));
  write_drafted_fixtures(planned, *draft, season);
  for (int place = 0; const auto& x : entries)
    *out.add_lists() = drafted_list_of(season, x, season.divisions(place++).list());
  for (const auto day : draft->spare_dates)
    out.add_spare_dates(timetable::date_text(day));
  for (const auto& x : draft->problems)
    *out.add_problems() = draft_problem_of(planned, *draft, x);
  for (const auto number : planned.impossible_rules()) {
    auto& added = *out.add_problems();
    added.set_rule(number);
    set_sentence(added, phrase("schedule.rule-across-divisions",
                               "Scheduling rule {number} sets the date of a match between teams in "
                               "different divisions. Remove the rule.",
                               {{"number", number}}));
  }
  for (auto& clash : find_clashes(season))
    if (std::ranges::any_of(clash.matches(), is_drafted, &Clash::Match::league))
      *out.add_warnings() = std::move(clash);
  return out;
}

} // namespace touchline::server
