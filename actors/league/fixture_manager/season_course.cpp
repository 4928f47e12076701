#include "actors/league/fixture_manager/season_course.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meeting_facts.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/match_copies.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/competitions/season_presence.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

// -- which fixture --------------------------------------------------------------------------------

tl::expected<const Fixture*, refusal> fixture_with_number(const state& now, uint32_t number,
                                                          const std::string& home,
                                                          const std::string& away) {
  const auto* fixture = number <= static_cast<uint32_t>(now.fixtures_size())
                          ? &now.fixtures(static_cast<int>(number) - 1)
                          : nullptr;
  if (!fixture || fixture->state() == REMOVED)
    return refuse(NOT_FOUND, no_such_match(now.season(), number));
  if ((!home.empty() && home != fixture->home()) || (!away.empty() && away != fixture->away()))
    return refuse(
      INVALID_ARGUMENT,
      phrase(
        "match.other-teams", "Match {number} is {match}, not {home} v {away}.",
        {{"number", number},
         {"match", match_phrase(now.teams(), *fixture)},
         {"home", excerpt(team_name_in(now.teams(), home.empty() ? fixture->home() : home))},
         {"away", excerpt(team_name_in(now.teams(), away.empty() ? fixture->away() : away))}}));
  return fixture;
}

std::vector<phrase> numbers_of(const std::vector<const Fixture*>& all) {
  std::vector<phrase> result;
  result.reserve(all.size());
  for (auto* x : all)
    result.push_back(x->date().empty() ? phrase{std::to_string(x->number())}
                                       : phrase("match.number-and-date", "{number} on {date, date}",
                                                {{"number", x->number()}, {"date", x->date()}}));
  return result;
}

} // namespace

tl::expected<const Fixture*, refusal> fixture_of_any_state(const state& now, uint32_t number) {
  if (number < 1 || number > static_cast<uint32_t>(now.fixtures_size()))
    return refuse(NOT_FOUND, no_such_match(now.season(), number));
  return &now.fixtures(static_cast<int>(number) - 1);
}

state state_after(state now, const decision<event>& made) {
  for (const auto& fact : made.events)
    apply_fact(now, fact);
  return now;
}

bool season_exists(const state& now) {
  return holds_season(now);
}

std::optional<refusal> check_is_division(const state& now) {
  if (!now.rules().cup())
    return std::nullopt;
  return refusal{CONFLICT, phrase("cup.only-for-divisions",
                                  "This is not possible, because {name} is a cup. Its matches "
                                  "follow from its format, draws and results.",
                                  {{"name", now.league_name()}})};
}

phrase season_already_exists(const state& now) {
  return phrase("season.exists", "{division} already has a {season} season. Nothing was changed.",
                {{"division", now.league_name()}, {"season", now.season()}});
}

std::optional<refusal> check_season_exists(const state& now, const std::string& league,
                                           const std::string& season) {
  if (season_exists(now))
    return std::nullopt;
  return refusal{NOT_FOUND,
                 followed_by(no_such_season(league, season),
                             phrase("season.create-list-first", "Create its fixture list first."))};
}

tl::expected<const Fixture*, refusal> find_fixture(const state& now, const std::string& league,
                                                   const std::string& season, uint32_t number,
                                                   const std::string& named_home,
                                                   const std::string& named_away) {
  const auto& home = merged_key(now.rules(), named_home);
  const auto& away = merged_key(now.rules(), named_away);
  if (auto missing = check_season_exists(now, league, season))
    return tl::unexpected{*missing};
  if (number > 0)
    return fixture_with_number(now, number, home, away);
  if (home.empty() && away.empty())
    return refuse(
      INVALID_ARGUMENT,
      phrase("match.not-named", "Give the number of the match, or its home and away teams."));
  if (home == away)
    return refuse(INVALID_ARGUMENT, plays_itself(excerpt(team_name_in(now.teams(), home))));
  std::vector<const Fixture*> fitting;
  const Fixture* empty = nullptr;
  for (auto& x : now.fixtures()) {
    if (x.home() != home || x.away() != away || x.state() == REMOVED)
      continue;
    if (x.play_off() || (x.decider() && is_open(x)))
      fitting.clear();
    if (x.state() == VOID)
      empty = &x;
    else
      fitting.push_back(&x);
  }
  if (fitting.empty() && empty)
    return empty;
  if (fitting.empty())
    return refuse(NOT_FOUND, phrase("match.not-listed",
                                    "There is no match {home} v {away} in the {season} season.",
                                    {{"home", excerpt(team_name_in(now.teams(), home))},
                                     {"away", excerpt(team_name_in(now.teams(), away))},
                                     {"season", season}}));
  if (fitting.size() > 1)
    return refuse(INVALID_ARGUMENT, phrase("match.ambiguous",
                                           "{match} is in the fixture list more than once. Give "
                                           "the number of the match that you mean: {numbers}.",
                                           {{"match", match_phrase(now.teams(), *fitting.front())},
                                            {"numbers", numbers_of(fitting)}}));
  return fitting.front();
}

std::optional<refusal> check_running(const state& now) {
  if (now.rules().cup())
    return std::nullopt;
  if (now.completed())
    return refusal{
      CONFLICT, phrase("season.complete",
                       "The {season} season is complete. You can correct results and adjust points "
                       "until the next season starts. For other changes, reopen the season.",
                       {{"season", now.season()}})};
  if (has_play_offs(now))
    return refusal{CONFLICT, phrase("play-off.started",
                                    "The {season} play-offs have started, so the league matches "
                                    "and the table can no longer be changed.",
                                    {{"season", now.season()}})};
  return std::nullopt;
}

std::optional<refusal> check_decidable(const state& now) {
  if (!now.completed() || now.rules().cup())
    return check_running(now);
  if (auto held = check_not_held(now))
    return held;
  // It moves its teams as soon as all of its leagues are over.
  if (!now.rules().pyramid().empty() && (now.settled() || !now.decidable()))
    return refusal{CONFLICT,
                   phrase("season.settled",
                          "The {season} results can no longer be changed, because the league "
                          "{league, league} uses the final table for promotion and relegation.",
                          {{"season", now.season()}, {"league", now.rules().pyramid()}})};
  if (!now.next_season().empty())
    return refusal{
      CONFLICT,
      phrase(
        "season.succeeded",
        "The {next} season has started, so {season} can no longer be changed. "
        "If no match has been played yet, undo the start of {next} first{hint, api}.",
        {{"hint", " (rollover.undo)"}, {"next", now.next_season()}, {"season", now.season()}})};
  if (!now.decidable())
    return refusal{
      CONFLICT, phrase("season.recorded-complete",
                       "The {season} season was recorded as complete. Reopen it to make changes.",
                       {{"season", now.season()}})};
  if (now.rules().ending() == WITHOUT_RESULT)
    return refusal{CONFLICT,
                   phrase("season.void",
                          "The {season} season was declared void. Reopen it to make changes.",
                          {{"season", now.season()}})};
  return std::nullopt;
}

std::optional<refusal> check_match_decidable(const state& now, const Fixture& match) {
  if (is_superseded(match))
    return refusal{CONFLICT,
                   phrase("cup.match-superseded",
                          "{match} was cancelled because an earlier result or the draw changed. "
                          "Undo that change to bring it back.",
                          {{"match", match_phrase(now.teams(), match)}})};
  if (const auto& next = now.division().shared_play_off().next_season(); !next.empty())
    return refusal{CONFLICT, phrase("play-off.season-started",
                                    "The {next} season has started, so the play-off can no longer "
                                    "be changed. Undo the start of {next} first.",
                                    {{"next", next}})};
  return now.completed() || is_league_match(match) ? check_decidable(now) : std::nullopt;
}

namespace {

/// How often two teams of these groups meet.
uint32_t meetings_of(const state& now, int group, int other_group) {
  const auto& rules = now.rules();
  if (!rules.has_split())
    return group == other_group ? now.meetings() : 0;
  auto together = !rules.groups().empty() && group == other_group;
  return now.meetings() + (together ? std::max(rules.split().meetings(), 1u) : 0);
}

} // namespace

bool has_played_most(const state& now, const std::string& team, uint32_t percent) {
  std::map<std::string_view, uint32_t> met;
  uint32_t played = 0;
  uint32_t all = 0;
  for (auto& x : now.fixtures()) {
    const auto& other = x.home() == team ? x.away() : x.home();
    if (!is_league_match(x) || x.state() == REMOVED || is_expelled(now.rules(), other)
        || (x.home() != team && x.away() != team))
      continue;
    ++met[other];
    all += x.state() == VOID ? 0u : 1u;
    played += x.has_score() ? 1u : 0u;
  }
  // A list may hold but a part of the season.
  for (auto& x : now.teams())
    if (x.team() != team && !is_expelled(now.rules(), x.team())) {
      auto wanted = meetings_of(now, group_of(now.rules(), team), group_of(now.rules(), x.team()));
      all += wanted - std::min(wanted, met[x.team()]);
    }
  constexpr uint64_t whole = 100;
  return percent > 0 && played > 0 && whole * played >= uint64_t{percent} * all;
}

void count_again(state& now) {
  const auto teams = static_cast<size_t>(now.teams_size());
  const auto& rules = now.rules();
  std::map<std::string_view, size_t> places;
  std::vector<int> groups;
  for (auto& x : now.teams())
    if (!is_expelled(rules, x.team())) {
      places.emplace(x.team(), places.size());
      groups.push_back(group_of(rules, x.team()));
    }
  std::vector<uint32_t> met(teams * teams);
  uint32_t results = 0;
  uint32_t needed = 0;
  for (int i = 0; i < now.fixtures_size(); ++i) {
    const auto& x = now.fixtures(i);
    auto home = places.find(x.home());
    auto away = places.find(x.away());
    if (!is_league_match(x) || x.state() == REMOVED || home == places.end() || away == places.end())
      continue;
    auto [low, high] = std::minmax(home->second, away->second);
    ++met[high * teams + low];
    needed += x.state() == VOID ? 0u : 1u;
    results += x.has_score() && now.counted(i) ? 1u : 0u;
  }
  // A list may hold but a part of the season.
  if (rules.ending() == PLAYED_OUT)
    for (size_t high = 0; high < places.size(); ++high)
      for (size_t low = 0; low < high; ++low) {
        auto wanted = meetings_of(now, groups[high], groups[low]);
        needed += wanted - std::min(wanted, met[high * teams + low]);
      }
  now.set_results(results);
  now.set_needed(needed);
}

InfoFixtureChanged change_of(const state& now, const Fixture& match) {
  const auto is_new = match.number() > static_cast<uint32_t>(now.fixtures_size());
  const auto& before
    = is_new ? Fixture::default_instance() : now.fixtures(static_cast<int>(match.number()) - 1);
  InfoFixtureChanged info;
  info.set_league(now.league());
  info.set_season(now.season());
  info.set_home(match.home());
  info.set_away(match.away());
  *info.mutable_fixture() = as_told(match);
  *info.mutable_before() = arrangement_of(before);
  if (is_new)
    info.mutable_before()->set_state(REMOVED);
  info.set_result_withdrawn(before.has_score() && !match.has_score());
  return info;
}

void change_fixtures(const state& now, event::Changed changed, decision<event>& result) {
  if (changed.fixtures().empty() && changed.joined().empty())
    return;
  for (auto& x : changed.fixtures())
    if (auto info = change_of(now, x); x.state() != REMOVED || info.before().state() != REMOVED)
      result.send(std::move(info));
  event fact;
  *fact.mutable_changed() = std::move(changed);
  result.record(std::move(fact));
}

Fixture recorded_version(const decision<event>& made, Fixture match) {
  for (const auto& fact : made.events)
    for (const auto& x : fact.changed().fixtures())
      if (x.number() == match.number() && x.revision() > match.revision())
        match = x;
  return match;
}

void tell_former_teams(const state& now, const event::Changed& matches, decision<event>& result) {
  for (auto& x : matches.fixtures()) {
    const auto& before = now.fixtures(static_cast<int>(x.number()) - 1);
    if (x.state() == REMOVED || has_same_teams(before, x))
      continue;
    InfoFixtureChanged info;
    info.set_league(now.league());
    info.set_season(now.season());
    info.set_home(before.home());
    info.set_away(before.away());
    *info.mutable_before() = arrangement_of(before);
    auto& gone = *info.mutable_fixture() = as_told(before);
    gone.set_state(REMOVED);
    gone.clear_score();
    gone.clear_reason();
    gone.set_revision(before.revision() + 1);
    result.send(std::move(info));
  }
}

InfoFixtureCompleted result_of(const state& now, Fixture fixture) {
  InfoFixtureCompleted info;
  info.set_league(now.league());
  info.set_season(now.season());
  *info.mutable_fixture() = as_told(std::move(fixture));
  return info;
}

void tell_season(const state& before, const state& now, decision<event>& result) {
  auto is_renamed = now.league_name() != before.league_name();
  if (now.needed() == before.needed() && !is_renamed
      && now.rules().SerializeAsString() == before.rules().SerializeAsString())
    return;
  InfoSeasonChanged info;
  info.set_league(now.league());
  info.set_season(now.season());
  *info.mutable_rules() = now.rules();
  info.set_needed_results(now.needed());
  info.set_changes(now.changes());
  if (is_renamed)
    info.set_league_name(now.league_name());
  result.send(std::move(info));
}

LeagueTableUpdateData name_for_table(const state& now, const TeamRef& team) {
  LeagueTableUpdateData update;
  update.set_league(now.league());
  update.set_season(now.season());
  update.set_team(team.team());
  update.set_name(team.name());
  update.set_revision(team.revision());
  return update;
}

InfoFixtureListGenerated list_of_team(const state& now, int index) {
  InfoFixtureListGenerated info;
  const auto& team = now.teams(index);
  info.set_league(now.league());
  info.set_season(now.season());
  info.set_league_name(now.league_name());
  info.set_team(team.team());
  info.set_name(team.name());
  for (auto& fixture : now.fixtures())
    if (fixture.state() != REMOVED
        && (fixture.home() == team.team() || fixture.away() == team.team()))
      *info.add_fixtures() = as_told(fixture);
  *info.mutable_rules() = now.rules();
  info.set_index(static_cast<uint32_t>(index));
  info.set_teams(static_cast<uint32_t>(now.teams_size()));
  info.set_needed_results(now.needed());
  info.set_changes(now.changes());
  return info;
}

namespace {

void apply_list(const event::Generated& x, state& now) {
  now.set_league(x.league());
  now.set_season(x.season());
  now.set_league_name(x.league_name());
  *now.mutable_teams() = x.teams();
  *now.mutable_fixtures() = x.fixtures();
  *now.mutable_rules() = x.rules();
  now.set_meetings(x.meetings());
  now.mutable_counted()->Resize(x.fixtures_size(), false);
  count_again(now);
}

/// What has no score any more does not count.
void apply_changes(const event::Changed& x, state& now) {
  now.mutable_teams()->MergeFrom(x.joined());
  for (auto& fixture : x.fixtures()) {
    auto place = static_cast<int>(fixture.number()) - 1;
    if (place == now.fixtures_size()) {
      now.add_fixtures();
      now.add_counted(false);
    }
    *now.mutable_fixtures(place) = fixture;
    if (!fixture.has_score())
      now.set_counted(place, false);
  }
  now.set_changes(now.changes() + 1);
  count_again(now);
}

/// A consequence does not count as a later change, so earlier decisions can still be undone.
void keep_decisions_current(const event::Changed& consequences, state& now) {
  std::map<uint32_t, uint32_t> revisions;
  for (const auto& x : consequences.fixtures())
    revisions.emplace(x.number(), x.revision());
  for (auto& made : *now.mutable_decisions())
    for (int i = 0; i < made.before_size(); ++i)
      if (const auto at = revisions.find(made.before(i).number());
          at != revisions.end() && made.revisions(i) + 1 == at->second)
        made.set_revisions(i, at->second);
}

/// When a league was divided, or a team was made one with another or is two again, what was decided
/// before cannot be taken back any more.
void apply_rules(const SeasonRules& rules, state& now) {
  if ((rules.has_split() && rules.groups_size() != now.rules().groups_size())
      || rules.mergers_size() != now.rules().mergers_size())
    now.clear_decisions();
  if (has_split_already(rules) && !has_split_already(now.rules()) && now.rulings().last() > 0) {
    now.mutable_division()->set_split_ruling(now.rulings().last());
    now.mutable_division()->set_split_after(static_cast<uint32_t>(now.fixtures_size()));
  }
  if (rules.meetings() != now.rules().meetings())
    now.set_meetings(usual_meetings(rules));
  // Undoing a decision restores earlier rules, but cards shown since then still count.
  auto fair_play = now.rules().fair_play();
  *now.mutable_rules() = rules;
  *now.mutable_rules()->mutable_fair_play() = std::move(fair_play);
  now.set_changes(now.changes() + 1);
  count_again(now);
}

/// A season that was recorded as complete with its list waits for all matches from now on. What was
/// decided before can be taken back, and does not bring the end back.
void apply_reopening(state& now) {
  now.set_completed(false);
  now.set_closed(false);
  now.clear_went_down();
  for (auto& x : *now.mutable_decisions())
    if (x.has_rules()) {
      x.mutable_rules()->clear_ending();
      x.mutable_rules()->clear_ending_reason();
    }
  now.set_corrections(now.corrections() + 1);
  if (now.meetings() == 0 && !now.rules().points_per_game())
    now.set_meetings(usual_meetings(now.rules()));
  count_again(now);
}

/// What was decided stays, and can be taken back.
void apply_resumption(state& now) {
  now.set_completed(false);
  now.set_closed(false);
  now.clear_went_down();
  now.set_corrections(now.corrections() + 1);
}

/// The matches are as the decision before it left them, with a revision that is newer: then that
/// one can be taken back next.
void apply_undoing(int place, state& now) {
  if (place >= now.decisions_size())
    return;
  const auto undone = now.decisions(place);
  for (int i = 0; i < undone.before_size(); ++i)
    for (auto& earlier : *now.mutable_decisions())
      for (int j = 0; j < earlier.before_size(); ++j)
        if (earlier.before(j).number() == undone.before(i).number()
            && earlier.revisions(j) == undone.before(i).revision())
          earlier.set_revisions(j, undone.revisions(i) + 1);
  now.mutable_decisions()->DeleteSubrange(place, 1);
}

void apply_request(const FixtureRequest& x, state& now) {
  auto& all = *now.mutable_requests();
  now.set_last_request(std::max(now.last_request(), x.request()));
  if (auto at = std::ranges::find(all, x.request(), &FixtureRequest::request); at != all.end()) {
    *at = x;
    return;
  }
  *all.Add() = x;
  if (all.size() <= max_kept_requests)
    return;
  auto answered = std::ranges::find_if(all, [](auto& one) { return one.state() != OPEN; });
  if (answered != all.end())
    all.erase(answered);
}

void apply_cup_event(const event& fact, CupSetup& cup) {
  auto& draws = *cup.mutable_draws();
  if (fact.has_cup_formatted())
    *cup.mutable_format() = fact.cup_formatted();
  else if (fact.has_cup_drawn())
    *draws.Add() = fact.cup_drawn();
  else if (const auto at
           = std::ranges::find(draws, fact.cup_draw_cancelled(), &RecordedDraw::stage);
           at != draws.end())
    draws.erase(at);
  cup.set_revision(cup.revision() + 1);
}

} // namespace

void apply_result(const Score& score, Fixture& match) {
  *match.mutable_score() = score;
  match.set_revision(match.revision() + 1);
}

void apply_fact(state& now, const event& fact) {
  if (fact.typed_causes())
    now = with_typed_causes(std::move(now));
  apply_ruling(fact, now);
  note_meeting_facts(fact, now);
  switch (fact.event_case()) {
    case event::kGenerated:
      apply_list(fact.generated(), now);
      break;
    case event::kResult:
      apply_result(fact.result().score(),
                   *now.mutable_fixtures(static_cast<int>(fact.result().fixture()) - 1));
      break;
    case event::kCounted: {
      const auto& fixture = now.fixtures(static_cast<int>(fact.counted()) - 1);
      now.set_counted(static_cast<int>(fact.counted()) - 1, true);
      if (is_league_match(fixture) && !is_struck(now.rules(), fixture))
        now.set_results(now.results() + 1);
      break;
    }
    case event::kPlayOffRound:
      now.clear_decisions();
      *now.mutable_qualifiers() = fact.play_off_round().qualifiers();
      now.mutable_fixtures()->MergeFrom(fact.play_off_round().fixtures());
      now.mutable_counted()->Resize(now.fixtures_size(), false);
      break;
    case event::kChanged:
      apply_changes(fact.changed(), now);
      if (fact.follows_departures())
        keep_decisions_current(fact.changed(), now);
      break;
    case event::kRuled:
      apply_rules(fact.ruled(), now);
      break;
    case event::kRulesReplaced:
      if (!now.has_posted_rules())
        *now.mutable_posted_rules() = now.rules();
      apply_rules(fact.rules_replaced(), now);
      break;
    case event::kFairPlay:
      *now.mutable_rules()->mutable_fair_play() = fact.fair_play().teams();
      now.set_changes(now.changes() + 1);
      break;
    case event::kAlerts:
      now.set_alerts(fact.alerts());
      break;
    case event::kFollowed:
      now.set_followed(fact.followed());
      break;
    case event::kImported:
      apply_import(fact.imported(), now);
      break;
    case event::kCompleted:
      now.set_completed(true);
      break;
    case event::kClosed:
      now.set_closed(true);
      break;
    case event::kRenamed:
      for (auto& team : *now.mutable_teams())
        if (team.team() == fact.renamed().team())
          team = fact.renamed();
      break;
    case event::kDecided:
      *now.add_decisions() = fact.decided();
      if (now.decisions_size() > max_kept_decisions)
        now.mutable_decisions()->DeleteSubrange(0, 1);
      break;
    case event::kUndone:
      apply_undoing(static_cast<int>(fact.undone()), now);
      break;
    case event::kForgotten:
      now.mutable_decisions()->DeleteSubrange(static_cast<int>(fact.forgotten()), 1);
      break;
    case event::kSucceeded:
      now.set_next_season(fact.succeeded());
      break;
    case event::kReopened:
      apply_reopening(now);
      break;
    case event::kResumed:
      apply_resumption(now);
      break;
    case event::kDivision:
      apply_division(fact.division(), now);
      count_again(now);
      break;
    case event::kSettled:
      now.set_settled(true);
      break;
    case event::kRequested:
      apply_request(fact.requested(), now);
      break;
    case event::kRemoved: {
      const auto removals = now.removals() + 1;
      const auto last_ruling = now.rulings().last();
      now.Clear();
      now.set_removals(removals);
      if (last_ruling > 0)
        now.mutable_rulings()->set_last(last_ruling);
      break;
    }
    case event::kRelegated:
      *now.mutable_went_down() = fact.relegated().teams();
      now.set_closed_as_of(fact.relegated().as_of());
      break;
    case event::kCorrected:
      now.set_corrections(fact.corrected());
      now.set_decidable(true);
      break;
    case event::kLeagueRenamed:
      now.set_league_name(fact.league_renamed());
      break;
    case event::kCupFormatted:
    case event::kCupDrawn:
    case event::kCupDrawCancelled:
      apply_cup_event(fact, *now.mutable_cup());
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

Changes changes_of(int count, const phrase& text) {
  Changes result;
  result.set_changed(static_cast<uint32_t>(count));
  result.set_text(text);
  result.set_phrase(text.json());
  return result;
}

phrase nothing_changed() {
  return phrase("season.nothing-changed", "Nothing was changed.");
}

phrase undo_result_first(const state& now, const Fixture& match) {
  return phrase(
    "match.has-result", "{match} already has the result {score}. Remove the result first.",
    {{"match", match_phrase(now.teams(), match)}, {"score", score_phrase(match.score())}});
}

phrase void_since_team_left(const state& now, const Fixture& match) {
  return phrase("match.team-left",
                "{match} is void, because one of the teams has left the division.",
                {{"match", match_phrase(now.teams(), match)}});
}

phrase play_off_needs_winner(const state& now, const Fixture& match) {
  return phrase("play-off.needs-winner",
                "{match} is a play-off and needs a winner, so it cannot be void.",
                {{"match", match_phrase(now.teams(), match)}});
}

phrase listed_twice(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                    const Fixture& match) {
  return phrase("match.listed-twice", "{match} is listed twice.",
                {{"match", match_phrase(teams, match)}});
}

phrase plays_itself(const std::string& team) {
  return phrase("match.same-team", "{team} cannot be both the home team and the away team.",
                {{"team", team}});
}

phrase time_needs_date() {
  return phrase("match.time-needs-date", "Enter a date as well as the kick-off time.");
}

} // namespace touchline::actors
