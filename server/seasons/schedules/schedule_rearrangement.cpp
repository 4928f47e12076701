#include "server/seasons/schedules/schedule_rearrangement.hpp"

#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "league/scheduling/cup_priority.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/text.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/schedules/calendar_proposal.hpp"
#include "server/seasons/schedules/cup_dates.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

static_assert(scheduling::max_rearranged_matches <= actors::max_matches_per_decision,
              "One schedule.change must be able to do a whole rearrangement.");

/// A competition's key and a match's number.
using match_address = std::pair<std::string, uint32_t>;

bool can_be_rearranged(const FixtureList& list, const Fixture& x) {
  return is_open(x) && !is_struck(list.rules(), x) && !list.complete();
}

scheduling::open_match open_match_of(const planned_league& planned, scheduling::index number,
                                     bool must_move) {
  const auto& x = planned.fixture_of(number);
  const auto& lost = x.state() == ABANDONED && !x.date().empty() ? x.date() : x.postponed_from();
  scheduling::open_match out{number, must_move, plan_date(lost), !is_league_match(x)};
  if (const auto& entry = planned.division_of(number); entry.division().cup()) {
    const auto window = window_of(entry.list(), x);
    out.cup = {plan_date(window.after), plan_date(window.before), {}};
  }
  return out;
}

/// Tells each cup match which of the others come before it and after it.
void link_in_order(const planned_league& planned, std::vector<scheduling::open_match>& ties) {
  for (auto& x : ties)
    for (auto& y : ties)
      if (x.cup && y.cup && &planned.division_of(x.number) == &planned.division_of(y.number)
          && comes_before(planned.fixture_of(x.number), planned.fixture_of(y.number))) {
        x.cup->later.push_back(y.number);
        y.cup->earlier.push_back(x.number);
      }
}

std::optional<refusal> check_named_match(const planned_league& planned, scheduling::index number,
                                         bool is_changed) {
  const auto& list = planned.division_of(number).list();
  const phrase_parameter match{"match", planned.title_of(planned.plan().matches[number])};
  if (is_changed)
    return refusal{INVALID_ARGUMENT,
                   phrase("schedule.changed-and-rearranged",
                          "{match} cannot be changed and rearranged at once. List it only once.",
                          {match})};
  if (!can_be_rearranged(list, planned.fixture_of(number)))
    return refusal{CONFLICT,
                   phrase("schedule.cannot-rearrange",
                          "{match} cannot be rearranged, because it has a result, is void, "
                          "or its season is over. Leave it out.",
                          {match})};
  if (tournament_of(list))
    return refusal{CONFLICT, phrase("schedule.tournament-match",
                                    "{match} is part of a one-day tournament. Change its kick-off "
                                    "time or the tournament's date instead.",
                                    {match})};
  return std::nullopt;
}

/// The plan's matches that a request names. `changed` are those of its `changes` and `draw`.
tl::expected<std::set<scheduling::index>, refusal> named_matches(
  const planned_league& planned, const RearrangeRequest& asked,
  const std::set<match_address>& changed) {
  std::map<match_address, scheduling::index> numbers;
  for (scheduling::index number = 0; number < planned.plan().matches.size(); ++number)
    numbers[{planned.division_of(number).division().league(), planned.fixture_of(number).number()}]
      = number;
  std::set<scheduling::index> out;
  for (const auto& x : asked.matches()) {
    const auto found = numbers.find({x.league(), x.number()});
    if (found == numbers.end())
      return tl::unexpected{refusal{
        NOT_FOUND,
        phrase("schedule.no-such-match",
               "The division \"{division, division}\" has no match number {number} this season.",
               {{"division", excerpt(x.league())}, {"number", x.number()}})}};
    if (auto wrong = check_named_match(planned, found->second, changed.contains(found->first)))
      return tl::unexpected{*wrong};
    out.insert(found->second);
  }
  return out;
}

tl::expected<scheduling::open_matches, refusal> open_matches_of(
  const planned_league& planned, const RearrangeRequest& asked,
  const std::set<match_address>& changed, scheduling::date today,
  const std::set<std::string>& fixed) {
  const auto named = named_matches(planned, asked, changed);
  if (!named)
    return tl::unexpected{named.error()};
  const auto wants_all = named->empty() && asked.changes().empty() && !asked.has_draw();
  scheduling::open_matches out;
  for (scheduling::index number = 0; number < planned.plan().matches.size(); ++number) {
    const auto& entry = planned.division_of(number);
    const auto& x = planned.fixture_of(number);
    auto& own = entry.division().cup() ? out.cup : out.league;
    // Earlier releases left a replay marked as abandoned on its new date.
    const auto is_replay = x.state() == ABANDONED && plan_date(x.date()) > today;
    if (changed.contains({entry.division().league(), x.number()}))
      out.placed.push_back(number);
    else if (named->contains(number))
      own.push_back(open_match_of(planned, number, true));
    else if (!can_be_rearranged(entry.list(), x) || is_replay || tournament_of(entry.list())
             || fixed.contains(entry.division().league()))
      continue;
    else if (wants_all || !entry.division().cup())
      (wants_all ? own : out.yielding).push_back(open_match_of(planned, number, false));
  }
  link_in_order(planned, out.cup);
  return out;
}

/// Whether a tie's match would no longer precede its next one, which the cup would refuse.
bool overtakes_next_leg(const planned_league& planned, const scheduling::rearrangement& found,
                        scheduling::index number, scheduling::date day) {
  const auto& match = planned.fixture_of(number);
  if (!planned.division_of(number).division().cup() || !is_knockout(match))
    return false;
  for (scheduling::index other = 0; other < planned.plan().matches.size(); ++other) {
    const auto& x = planned.fixture_of(other);
    if (&planned.division_of(other) != &planned.division_of(number) || x.stage() != match.stage()
        || !comes_before(match, x) || x.score().award() != BY_GOALS)
      continue;
    const auto moved
      = std::ranges::find_if(found.moved, [other](const auto& y) { return y.first == other; });
    const auto date = moved == found.moved.end() ? plan_date(x.date()) : moved->second.day;
    if (date && *date <= day)
      return true;
  }
  return false;
}

/// Makes the intended changes in `season`, and returns the matches that they are about.
std::set<match_address> put_intended(const RearrangeRequest& asked,
                                     const intended_changes& intended, LeagueSeason& season) {
  std::set<match_address> out;
  for (const auto& division : asked.changes())
    for (const auto& x : division.matches())
      out.emplace(division.league(), x.number());
  for (const auto* list : {&intended.changed, &intended.drawn})
    for (const auto& x : *list)
      out.emplace(x.league(), put_previewed(season, x.league(), x.after()));
  if (!out.empty())
    for (const auto& x : season.divisions())
      add_named_grounds(season, x.list());
  return out;
}

void add_rearranged_match(const planned_league& planned, scheduling::index number,
                          const scheduling::match& moved, Rearrangement& out) {
  const auto& key = planned.division_of(number).division().league();
  const auto& before = planned.fixture_of(number);
  auto& divisions = *out.mutable_change()->mutable_divisions();
  const auto listed = std::ranges::find(divisions, key, &DivisionChanges::league);
  auto& own = listed == divisions.end() ? *divisions.Add() : *listed;
  own.set_league(key);
  auto& change = *own.add_matches();
  change.set_number(before.number());
  change.set_revision(before.revision());
  change.set_date(timetable::date_text(*moved.day));
  change.set_time(kick_off_text(moved.time));
  if (planned.pitch_of(moved) != before.pitch())
    change.set_pitch(planned.pitch_of(moved));
  auto& shown = *out.add_matches();
  shown.set_league(key);
  *shown.mutable_before() = before;
  auto& after = *shown.mutable_after() = before;
  actors::set_new_date(after, change.date());
  after.set_time(change.time());
  after.set_pitch(planned.pitch_of(moved));
  after.set_reason(out.change().reason());
  after.set_revision(before.revision() + 1);
}

phrase why_unplaced(const planned_league& planned, const scheduling::unplaced_match& x) {
  if (!x.cause)
    return phrase("schedule.no-days-left",
                  "the season has no match day left before it ends on {end, date}. To find one, "
                  "extend the season or add a midweek day in the calendar.",
                  {{"end", timetable::date_text(planned.plan().end)}});
  const auto subject = planned.subject_of(*x.cause);
  switch (x.cause->kind) {
    case scheduling::obstacle_kind::ground_busy:
      return phrase(
        "schedule.ground-booked",
        "on the dates on which both teams are free, {ground} is fully booked. Add a kick-off time, "
        "choose another ground, or extend the season or add a midweek day in the calendar.",
        {{"ground", subject}});
    case scheduling::obstacle_kind::ground_closed:
    case scheduling::obstacle_kind::club_ground_closed:
      return phrase("schedule.ground-closed",
                    "on the dates on which both teams are free, {ground} is closed. Choose another "
                    "ground, or extend the season or add a midweek day in the calendar.",
                    {{"ground", subject}});
    case scheduling::obstacle_kind::referee_busy:
      return phrase(
        "schedule.referee-booked",
        "on the dates on which both teams are free, {referee} has another match. Appoint another "
        "referee, or extend the season or add a midweek day in the calendar.",
        {{"referee", subject}});
    case scheduling::obstacle_kind::constraint:
      return phrase("schedule.no-date-meets-rule",
                    "no free date meets {rule}. Change the rule, or extend the season or add a "
                    "midweek day in the calendar.",
                    {{"rule", subject}});
    default:
      return phrase("schedule.team-booked",
                    "one of the teams plays on every remaining match day. To find a date, extend "
                    "the season or add a midweek day in the calendar.");
  }
}

void add_rearrangement_problems(const planned_league& planned,
                                const scheduling::rearrangement& found, Rearrangement& out) {
  const auto title = [&planned](scheduling::index number) {
    return planned.title_of(planned.plan().matches[number]) + " ("
           + planned.division_of(number).division().name() + ')';
  };
  for (const auto& x : found.unplaced) {
    auto& added = *out.add_problems();
    set_sentence(added, phrase("schedule.no-date-found", "No date was found for {match}: {reason}",
                               {{"match", title(x.number)}, {"reason", why_unplaced(planned, x)}}));
    if (x.cause && x.cause->kind == scheduling::obstacle_kind::constraint)
      added.set_rule(planned.rule_number(x.cause->subject));
  }
  for (const auto& [rule, number] : found.broken) {
    auto& added = *out.add_problems();
    added.set_rule(planned.rule_number(rule));
    set_sentence(
      added, phrase("schedule.new-date-breaks-rule",
                    "The new date of {match} does not meet {rule}. If the rule must be met, choose "
                    "a date yourself.",
                    {{"match", title(number)},
                     {"rule", planned.subject_of({scheduling::obstacle_kind::constraint, rule})}}));
  }
}

} // namespace

tl::expected<Rearrangement, refusal> rearrange_schedule(LeagueSeason season,
                                                        const RearrangeRequest& asked,
                                                        scheduling::date today,
                                                        const intended_changes& intended,
                                                        const std::set<std::string>& fixed) {
  const auto start
    = asked.start().empty() ? today + std::chrono::days{1} : plan_date(asked.start());
  if (!start)
    return tl::unexpected{
      refusal{INVALID_ARGUMENT,
              phrase("schedule.bad-date", "\"{text}\" is not a valid date. Write it as YYYY-MM-DD.",
                     {{"text", excerpt(asked.start())}})}};
  Rearrangement out;
  out.mutable_change()->set_pyramid(season.league().pyramid());
  out.mutable_change()->set_season(season.season());
  *out.mutable_change()->mutable_divisions() = asked.changes();
  out.mutable_matches()->Assign(intended.changed.begin(), intended.changed.end());
  const auto has_intent = !asked.changes().empty() || asked.has_draw();
  if (!has_intent && std::ranges::all_of(season.divisions(), [](auto& x) {
        return x.list().fixtures().empty();
      }))
    return tl::unexpected{refusal{
      NOT_FOUND, phrase("schedule.no-fixtures", "This season has no fixtures to rearrange.")}};
  *season.mutable_calendar() = working_calendar(season);
  if (season.calendar().start().empty() || season.calendar().end().empty()) {
    // No league match has a date, so none can be displaced.
    if (has_intent && asked.matches().empty())
      return out;
    return tl::unexpected{refusal{CONFLICT, season_dates_missing()}};
  }
  const auto changed = put_intended(asked, intended, season);
  const planned_league planned{season};
  const auto open = open_matches_of(planned, asked, changed, today, fixed);
  if (!open)
    return tl::unexpected{open.error()};
  const auto found
    = scheduling::rearrange_around_cups(planned.plan(), *open, today, std::max(*start, today));
  if (!found)
    return tl::unexpected{refusal{
      INVALID_ARGUMENT,
      phrase(
        "schedule.too-many-to-rearrange",
        "More than {most} matches need a new date. Check the calendar, or select some of them.",
        {{"most", scheduling::max_rearranged_matches}})}};
  for (const auto& [number, moved] : found->moved)
    if (overtakes_next_leg(planned, *found, number, *moved.day))
      set_sentence(
        *out.add_problems(),
        phrase("schedule.no-date-before-second-leg",
               "No date was found for {match} before its second leg. Postpone that match "
               "too, and look for new dates again.",
               {{"match", planned.title_of(planned.plan().matches[number])}}));
    else
      add_rearranged_match(planned, number, moved, out);
  add_rearrangement_problems(planned, *found, out);
  for (auto& x : unknown_team_problems(season))
    *out.add_problems() = std::move(x);
  return out;
}

} // namespace touchline::server
