#include "server/seasons/schedule_rearrangement.hpp"

#include "actors/fixture_manager/match_moves.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "league/scheduling/rearrangement.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/match_rules.hpp"
#include "messages/runtime/text.hpp"
#include "server/seasons/calendar_proposal.hpp"
#include "server/seasons/planned_league.hpp"
#include "server/seasons/schedule_phrases.hpp"

#include <algorithm>
#include <map>

namespace touchline::nodes {

namespace {

static_assert(scheduling::max_rearranged_matches <= actors::max_matches_per_decision,
              "One schedule.change must be able to do a whole rearrangement.");

using open_matches = std::vector<scheduling::open_match>;

bool can_be_rearranged(const FixtureList& list, const Fixture& x) {
  return is_open(x) && !is_struck(list.rules(), x) && !list.complete();
}

scheduling::open_match open_match_of(const planned_league& planned, scheduling::index number,
                                     bool must_move) {
  const auto& x = planned.fixture_of(number);
  const auto& lost = x.state() == ABANDONED && !x.date().empty() ? x.date() : x.postponed_from();
  return {number, must_move, plan_date(lost), !is_league_match(x)};
}

open_matches all_open_matches(const planned_league& planned, scheduling::date today) {
  open_matches out;
  for (scheduling::index number = 0; number < planned.plan().matches.size(); ++number) {
    const auto& x = planned.fixture_of(number);
    // Earlier releases left a replay marked as abandoned on its new date.
    const auto is_replay = x.state() == ABANDONED && plan_date(x.date()) > today;
    if (can_be_rearranged(planned.division_of(number).list(), x) && !is_replay)
      out.push_back(open_match_of(planned, number, false));
  }
  return out;
}

tl::expected<open_matches, refusal> named_open_matches(const planned_league& planned,
                                                       const RearrangeRequest& asked) {
  std::map<std::pair<std::string, uint32_t>, scheduling::index> numbers;
  for (scheduling::index number = 0; number < planned.plan().matches.size(); ++number)
    numbers[{planned.division_of(number).division().league(), planned.fixture_of(number).number()}]
      = number;
  std::map<scheduling::index, scheduling::open_match> named;
  for (const auto& x : asked.matches()) {
    const auto found = numbers.find({x.league(), x.number()});
    if (found == numbers.end())
      return tl::unexpected{refusal{
        NOT_FOUND,
        phrase("schedule.no-such-match",
               "The division \"{division, division}\" has no match number {number} this season.",
               {{"division", excerpt(x.league())}, {"number", x.number()}})}};
    const auto number = found->second;
    if (!can_be_rearranged(planned.division_of(number).list(), planned.fixture_of(number)))
      return tl::unexpected{
        refusal{CONFLICT, phrase("schedule.cannot-rearrange",
                                 "{match} cannot be rearranged, because it has a result, is void, "
                                 "or its season is over. Leave it out.",
                                 {{"match", planned.title_of(planned.plan().matches[number])}})}};
    named[number] = open_match_of(planned, number, true);
  }
  open_matches out;
  for (const auto& entry : named)
    out.push_back(entry.second);
  return out;
}

void add_rearranged_match(const planned_league& planned, scheduling::index number,
                          const scheduling::match& moved, Rearrangement& out) {
  const auto& key = planned.division_of(number).division().league();
  const auto& before = planned.fixture_of(number);
  auto& divisions = *out.mutable_change()->mutable_divisions();
  if (divisions.empty() || divisions.rbegin()->league() != key)
    divisions.Add()->set_league(key);
  auto& change = *divisions.rbegin()->add_matches();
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
                                                        scheduling::date today) {
  const auto start
    = asked.start().empty() ? today + std::chrono::days{1} : plan_date(asked.start());
  if (!start)
    return tl::unexpected{
      refusal{INVALID_ARGUMENT,
              phrase("schedule.bad-date", "\"{text}\" is not a valid date. Write it as YYYY-MM-DD.",
                     {{"text", excerpt(asked.start())}})}};
  if (std::ranges::all_of(season.divisions(), [](auto& x) { return x.list().fixtures().empty(); }))
    return tl::unexpected{refusal{
      NOT_FOUND, phrase("schedule.no-fixtures", "This season has no fixtures to rearrange.")}};
  *season.mutable_calendar() = working_calendar(season);
  if (season.calendar().start().empty() || season.calendar().end().empty())
    return tl::unexpected{refusal{CONFLICT, season_dates_missing()}};
  const planned_league planned{season};
  const auto open = asked.matches().empty() ? all_open_matches(planned, today)
                                            : named_open_matches(planned, asked);
  if (!open)
    return tl::unexpected{open.error()};
  const auto found = scheduling::rearrange(planned.plan(), *open, today, std::max(*start, today));
  if (!found)
    return tl::unexpected{refusal{
      INVALID_ARGUMENT,
      phrase(
        "schedule.too-many-to-rearrange",
        "More than {most} matches need a new date. Check the calendar, or select some of them.",
        {{"most", scheduling::max_rearranged_matches}})}};
  Rearrangement out;
  out.mutable_change()->set_pyramid(season.league().pyramid());
  out.mutable_change()->set_season(season.season());
  for (const auto& [number, moved] : found->moved)
    add_rearranged_match(planned, number, moved, out);
  add_rearrangement_problems(planned, *found, out);
  for (auto& x : unknown_team_problems(season))
    *out.add_problems() = std::move(x);
  return out;
}

} // namespace touchline::nodes
