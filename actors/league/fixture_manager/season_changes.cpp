// A season as a whole: its name and rules, a club that it has twice, going on with it after its
// end, and removing it.
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/cup_plan.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/division_split.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/field_mask.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Why a message that has a league, a season and a reason is about nothing, if so.
template <class Message>
std::optional<refusal> check_season(const state& now, const Message& message) {
  if (!season_exists(now))
    return refusal{NOT_FOUND, no_such_season(message.league(), message.season())};
  if (auto wrong = check_decision(message.reason(), {}))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

// -- rules ----------------------------------------------------------------------------------------

/// What no message of a league's secretary changes: decisions, and what the pyramid says.
SeasonRules with_decisions_of(const SeasonRules& before, SeasonRules rules) {
  rules = with_decisions_from(before, std::move(rules));
  if (!before.pyramid().empty()) {
    rules.set_pyramid(before.pyramid());
    rules.set_tier(before.tier());
    rules.set_promoted(before.promoted());
    rules.set_relegated(before.relegated());
    rules.set_play_offs(before.play_offs());
  }
  return rules;
}

/// The rules that a message asks for, or why they cannot be.
tl::expected<SeasonRules, refusal> new_rules(const state& now, const SeasonUpdate& message) {
  const auto& before = now.rules();
  auto sent = with_masked(without_decisions(before), message.rules(), message.mask());
  if (!sent)
    return sent;
  auto rules = message.has_rules() ? *sent : before;
  if (!message.time_zone().empty())
    rules.set_time_zone(message.time_zone());
  if (auto wrong = check_time_zone(rules.time_zone()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!message.has_rules())
    return rules;
  if (auto fixed = check_division_rules(now, rules))
    return tl::unexpected{*fixed};
  if (rules.rule_set().empty())
    rules.set_rule_set(before.rule_set());
  if (rules.start_year() == 0)
    rules.set_start_year(before.start_year());
  if (before.cup()) {
    rules.clear_cup();
    if (auto wrong = check_cup_rules(rules))
      return refuse(INVALID_ARGUMENT, *wrong);
  }
  if (auto wrong = check_format(rules, now.teams()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (has_split_already(before)
      && rules.split().SerializeAsString() != before.split().SerializeAsString())
    return refuse(
      CONFLICT,
      phrase("rules.split-done",
             "The division has already split, so the rules for the split cannot be changed."));
  FixtureListGenerate list;
  list.set_league(now.league());
  *list.mutable_teams() = now.teams();
  *list.mutable_rules() = rules;
  google::protobuf::RepeatedPtrField<Fixture> matches;
  std::ranges::copy_if(now.fixtures(), google::protobuf::RepeatedFieldBackInserter(&matches),
                       [](auto& x) { return is_league_match(x) && !x.date().empty(); });
  if (!matches.empty())
    if (auto wrong = check_promotion(list, matches))
      return refuse(INVALID_ARGUMENT, *wrong);
  return with_decisions_of(before, std::move(rules));
}

void add_sentence(Changes& answer, const phrase& sentence) {
  const auto text = followed_by(phrase::restored(answer.text(), answer.phrase()), sentence);
  answer.set_text(text);
  answer.set_phrase(text.json());
}

/// Voids or restores the matches that another number of meetings affects, and adds them to the
/// answer.
void follow_meetings(const state& now, const SeasonRules& rules, decision<event>& result,
                     Changes& answer) {
  const auto meetings = usual_meetings(rules);
  const auto is_fewer = meetings < usual_meetings(now.rules());
  const auto changed = matches_for_meetings(now, meetings);
  if (changed.fixtures().empty())
    return;
  int results = 0;
  for (const auto& x : changed.fixtures()) {
    *answer.add_matches() = as_told(x);
    results += x.has_score() || now.fixtures(static_cast<int>(x.number()) - 1).has_score() ? 1 : 0;
  }
  if (is_fewer)
    add_sentence(
      answer,
      phrase("rules.matches-voided",
             "{matches, plural, one {# match is} other {# matches are}} now void.{results, plural, "
             "=0 {} one { # result no longer counts.} other { # results no longer count.}}",
             {{"matches", changed.fixtures_size()}, {"results", results}}));
  else
    add_sentence(
      answer, phrase("rules.matches-restored",
                     "{matches, plural, one {# match is} other {# matches are}} restored.{results, "
                     "plural, =0 {} one { # result counts again.} other { # results count again.}}",
                     {{"matches", changed.fixtures_size()}, {"results", results}}));
  record_meetings(now, changed, result);
}

/// Says how many matches the list lacks after the number of meetings was raised. They are not
/// added, because a list or an import may bring them with their dates.
void report_missing_matches(const state& now, const decision<event>& made, Changes& answer) {
  const auto next = state_after(now, made);
  const auto listed = std::ranges::count_if(
    next.fixtures(), [&next](const Fixture& x) { return counts_in_table(next.rules(), x); });
  if (const auto missing = int64_t{next.needed()} - listed; missing > 0)
    add_sentence(answer, phrase("rules.matches-missing",
                                "{count, plural, one {# match is missing from the fixture list. "
                                "Add or import it} other {# matches are missing from the fixture "
                                "list. Add or import them}}, or the season cannot finish.",
                                {{"count", missing}}));
}

/// Adds the matches of a split that an update causes at once to the answer.
void report_split(const state& now, const decision<event>& made, Changes& answer) {
  const auto before = answer.matches_size();
  for (const auto& fact : made.events)
    for (const auto& x : fact.changed().fixtures())
      if (x.number() > static_cast<uint32_t>(now.fixtures_size()))
        *answer.add_matches() = as_told(x);
  if (answer.matches_size() > before)
    add_sentence(
      answer,
      phrase(
        "rules.splits-now",
        "The division splits now, which adds {count, plural, one {# match} other {# matches}}.",
        {{"count", answer.matches_size() - before}}));
}

// -- the end --------------------------------------------------------------------------------------

/// The place of the decision that ended the season: the rules had no end before it, and have one
/// since. Nothing when it was played out, or is not remembered.
std::optional<int> decision_of_ending(const state& now) {
  for (int i = now.decisions_size() - 1; i >= 0 && now.rules().ending() != PLAYED_OUT; --i)
    if (const auto& x = now.decisions(i);
        x.has_rules() && x.team().empty() && x.rules().ending() == PLAYED_OUT)
      return i;
  return std::nullopt;
}

/// What was not played because the season was ended, as it is now that it goes on: as it was
/// before, if that is remembered.
event::Changed reopened_matches(const state& now, std::optional<int> ending) {
  event::Changed result;
  if (now.rules().ending() == PLAYED_OUT)
    return result;
  const auto& matches = ending ? now.decisions(*ending).before() : now.fixtures();
  for (auto& before : matches) {
    const auto& x = now.fixtures(static_cast<int>(before.number()) - 1);
    if (x.state() != VOID || x.has_score() || x.cause() != SEASON_ENDED)
      continue;
    auto& open = *result.add_fixtures() = before;
    if (!ending)
      reopen(open);
    open.set_revision(x.revision() + 1);
  }
  return result;
}

/// The ruling that ended the season. Some of its matches may have had later ones.
uint32_t ruling_that_voided(const state& now, const event::Changed& reopened) {
  const auto in_force = [&now](const Fixture& x) { return ruling_in_force(now, x.number()); };
  return reopened.fixtures().empty()
           ? 0
           : in_force(*std::ranges::min_element(reopened.fixtures(), {}, in_force));
}

// -- a club that is there twice -------------------------------------------------------------------

/// Gives a match of the duplicate to the team that stays.
Fixture handed_over(Fixture x, const TeamMerge& message) {
  x.set_home(x.home() == message.duplicate() ? message.team() : x.home());
  x.set_away(x.away() == message.duplicate() ? message.team() : x.away());
  // One revision is that in which the duplicate's team loses it.
  x.set_revision(x.revision() + 2);
  return x;
}

Fixture taken_off(Fixture x, const std::string& reason) {
  x.set_state(REMOVED);
  x.clear_score();
  clear_cause(x);
  x.set_cause(TEAMS_MERGED);
  x.set_reason(reason);
  x.set_revision(x.revision() + 1);
  return x;
}

/// The matches as they are after the merger; or why it cannot be.
tl::expected<event::Changed, refusal> merged_matches(const state& now, const TeamMerge& message) {
  // A match that is unlisted because the opponent has left may come back.
  const auto is_kept = [&now](const Fixture& x) {
    return x.state() != REMOVED || (is_held_by_departure(x) && is_struck(now.rules(), x));
  };
  std::map<std::pair<std::string, std::string>, std::vector<const Fixture*>> kept;
  for (auto& x : now.fixtures())
    if (is_kept(x) && x.home() != message.duplicate() && x.away() != message.duplicate())
      kept[{x.home(), x.away()}].push_back(&x);
  const size_t at_home = (usual_meetings(now.rules()) + 1) / 2;
  const auto reason = message.reason().empty() ? "the same club" : message.reason();
  event::Changed result;
  for (auto& x : now.fixtures()) {
    if (!is_kept(x) || (x.home() != message.duplicate() && x.away() != message.duplicate()))
      continue;
    auto own = handed_over(x, message);
    if (own.home() == own.away())
      return refuse(CONFLICT,
                    phrase("season.merge-opponents",
                           "{team} and {duplicate} play each other, so they cannot be merged.",
                           {{"team", team_name_in(now.teams(), message.team())},
                            {"duplicate", team_name_in(now.teams(), message.duplicate())}}));
    auto& known = kept[{own.home(), own.away()}];
    if (known.size() < at_home) {
      *result.add_fixtures() = std::move(own);
      continue;
    }
    const auto& other = *known.back();
    if (has_own_result(x) && has_own_result(other) && !has_same_score(x, other))
      return refuse(CONFLICT,
                    phrase("season.merge-two-results",
                           "{match} would have two different results: {first} in match {one} and "
                           "{second} in match {two}. Correct one of them first.",
                           {{"match", match_phrase(now.teams(), other)},
                            {"first", score_phrase(other.score())},
                            {"one", other.number()},
                            {"second", score_phrase(x.score())},
                            {"two", x.number()}}));
    if (!has_own_result(x) || has_own_result(other)) {
      *result.add_fixtures() = taken_off(x, reason);
      continue;
    }
    *result.add_fixtures() = taken_off(other, reason);
    *result.add_fixtures() = std::move(own);
    known.pop_back();
  }
  return result;
}

/// Splits the division into the sections of an export, whatever its table says. The import brings
/// their matches and the halved points.
decided<event> copy_sections(const state& now, const SeasonUpdate& message) {
  if (auto over = check_running(now))
    return tl::unexpected{*over};
  event fact;
  auto& rules = *fact.mutable_ruled() = now.rules();
  *rules.mutable_groups() = message.rules().groups();
  if (const auto known = to_league_rules(rules, now.teams()); !known)
    return refuse(INVALID_ARGUMENT, known.error());
  decision<event> result;
  result.answer_with(changes_of(1, {}));
  result.record(std::move(fact));
  return go_on(now, std::move(result));
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const SeasonUpdate& message,
                                       const header& head) {
  if (auto wrong = check_season(now, message))
    return tl::unexpected{*wrong};
  if (head.allows(4) && copies_sections(now, message))
    return copy_sections(now, message);
  auto rules = new_rules(now, message);
  if (!rules)
    return tl::unexpected{rules.error()};
  const auto is_renamed
    = !message.league_name().empty() && message.league_name() != now.league_name();
  const auto is_ruled = rules->SerializeAsString() != now.rules().SerializeAsString();
  if (auto wrong
      = is_renamed ? check_name(field_names::division_name, message.league_name()) : std::nullopt)
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  if (!is_renamed && !is_ruled)
    return std::move(result.answer_with(changes_of(0, nothing_changed())));
  phrase text;
  if (is_renamed) {
    event fact;
    fact.set_reason(message.reason());
    fact.set_league_renamed(message.league_name());
    result.record(std::move(fact));
    text = phrase("season.renamed", "The division is now called {name} for this season.",
                  {{"name", message.league_name()}});
  }
  if (is_ruled) {
    text = followed_by(text, phrase("rules.changed", "These rules were changed: {rules}.",
                                    {{"rules", changed_rule_names(now.rules(), *rules)}}));
    event fact;
    fact.set_reason(message.reason());
    *fact.mutable_rules_replaced() = *rules;
    result.record(std::move(fact));
  }
  auto answer = changes_of(1, text);
  if (head.allows(3))
    follow_meetings(now, *rules, result, answer);
  remember_decision(now, {}, result);
  auto made = go_on(now, std::move(result), message.confirm() || message.preview());
  if (!made)
    return made;
  if (!answer.matches().empty() && std::ranges::any_of(made->events, &event::has_completed))
    add_sentence(answer, phrase("rules.season-complete",
                                "There are no matches left to play, so the season is complete."));
  if (usual_meetings(*rules) > usual_meetings(now.rules()))
    report_missing_matches(now, *made, answer);
  if (head.allows(3) && !now.rules().cup())
    report_split(now, *made, answer);
  if (message.preview())
    *made = {};
  made->answer_with(answer);
  return made;
}

decided<event> fixture_manager::decide(const state& now, const SeasonRemove& message,
                                       const header&) {
  if (auto wrong = check_season(now, message))
    return tl::unexpected{*wrong};
  if (!now.rules().pyramid().empty())
    return refuse(CONFLICT, phrase("season.remove-in-automatic-league",
                                   "This season cannot be removed, because the league {league, "
                                   "league} starts its seasons automatically.",
                                   {{"league", now.rules().pyramid()}}));
  if (auto held = check_not_held(now))
    return tl::unexpected{*held};
  auto results = std::ranges::count_if(now.fixtures(), &Fixture::has_score);
  if (results > 0 && !message.with_results())
    return refuse(CONFLICT, phrase("season.remove-with-results",
                                   "The {season} season of {division} has {count, plural, one {# "
                                   "result} other {# results}}. Undo the results or their import "
                                   "first, or confirm that they should be removed too{hint, api}.",
                                   {{"hint", " (with_results=true)"},
                                    {"season", now.season()},
                                    {"division", now.league_name()},
                                    {"count", results}}));
  decision<event> result;
  // Who was relegated plays again, unless the next season has moved the teams.
  if (now.next_season().empty())
    call_back_relegated(now, result);
  for (auto& team : now.teams()) {
    // To each team one message that takes all its matches.
    InfoFixtureChanged info;
    info.set_league(now.league());
    info.set_season(now.season());
    info.set_home(team.team());
    info.mutable_fixture()->set_state(REMOVED);
    info.mutable_fixture()->set_stage(now.rules().cup() ? 1 : 0);
    result.send(std::move(info));
  }
  InfoSeasonChanged gone;
  gone.set_league(now.league());
  gone.set_season(now.season());
  gone.set_removed_from(now.league());
  gone.set_changes(now.changes() + 1);
  result.send(std::move(gone));
  event fact;
  fact.set_reason(message.reason());
  fact.set_removed(true);
  result.record(std::move(fact));
  const auto text
    = phrase("season.removed",
             "The {season} season of {division} was removed{count, plural, =0 {} one {, with its # "
             "result} other {, with its # results}}.",
             {{"season", now.season()}, {"division", now.league_name()}, {"count", results}});
  return std::move(result.answer_with(changes_of(now.fixtures_size(), text)));
}

decided<event> fixture_manager::decide(const state& now, const SeasonReopen& message,
                                       const header&) {
  if (auto wrong = check_season(now, message))
    return tl::unexpected{*wrong};
  if (auto wrong = check_is_division(now))
    return tl::unexpected{*wrong};
  // A season that ended early waits for a result that has been removed since.
  if (!now.completed() && (now.rules().ending() == PLAYED_OUT || has_play_offs(now)))
    return refuse(CONFLICT,
                  phrase("season.reopen-running",
                         "The {season} season is still in progress, so it does not need reopening.",
                         {{"season", now.season()}}));
  if (!now.next_season().empty())
    return refuse(CONFLICT, phrase("season.reopen-after-next",
                                   "The {next} season has started, so {season} cannot be reopened.",
                                   {{"next", now.next_season()}, {"season", now.season()}}));
  if (auto stands = now.rules().pyramid().empty() ? check_not_held(now) : check_decidable(now))
    return tl::unexpected{*stands};
  if (has_play_offs(now))
    return refuse(CONFLICT, phrase("play-off.cannot-reopen-season",
                                   "The play-offs have been played, so the season cannot be "
                                   "reopened. You can still correct results and adjust points."));
  decision<event> result;
  const auto ending = decision_of_ending(now);
  auto matches = reopened_matches(now, ending);
  const auto open_again = matches.fixtures_size();
  const auto ending_ruling = ruling_that_voided(now, matches);
  if (now.rules().ending() != PLAYED_OUT) {
    event fact;
    *fact.mutable_ruled() = now.rules();
    fact.mutable_ruled()->clear_ending();
    fact.mutable_ruled()->clear_ending_reason();
    result.record(std::move(fact));
  }
  change_fixtures(now, std::move(matches), result);
  if (ending) {
    event fact;
    fact.set_undone(static_cast<uint32_t>(*ending));
    result.record(std::move(fact));
  }
  event fact;
  fact.set_reason(message.reason());
  fact.set_reopened(true);
  auto next = state_after(now, result);
  apply_fact(next, fact);
  if (next.results() == next.needed()) {
    // Nothing is left to play: the end stands, and can be put right.
    event counts;
    counts.set_corrected(now.corrections());
    decision<event> stays;
    stays.answer_with(changes_of(0, phrase("season.reopened-complete",
                                           "Every match has a result. You can now correct results "
                                           "and adjust points until the next season starts.")));
    return std::move(stays.record(std::move(counts)));
  }
  call_back_relegated(now, result);
  result.record(std::move(fact));
  retract_ruling(ending_ruling, result);
  result.answer_with(
    changes_of(open_again, phrase("season.reopened",
                                  "The season has been reopened. {count, plural, one {# result is} "
                                  "other {# results are}} still to come.",
                                  {{"count", next.needed() - next.results()}})));
  return go_on(now, std::move(result));
}

decided<event> fixture_manager::decide(const state& now, const TeamMerge& message, const header&) {
  if (auto wrong = check_season(now, message))
    return tl::unexpected{*wrong};
  for (auto wrong : {check_is_division(now), check_running(now)})
    if (wrong)
      return tl::unexpected{*wrong};
  for (auto& team : {message.team(), message.duplicate()})
    if (!index_of_team(now.teams(), team) || is_expelled(now.rules(), team))
      return refuse(NOT_FOUND, no_such_team(now.season(), team));
  if (message.team() == message.duplicate())
    return refuse(INVALID_ARGUMENT,
                  phrase("season.merge-same-team",
                         "Choose two different teams: the one to keep and its duplicate."));
  if (!now.rules().pyramid().empty())
    return refuse(CONFLICT, phrase("season.merge-in-automatic-league",
                                   "Teams cannot be merged, because the league {league, league} "
                                   "starts its seasons automatically and needs all of its teams.",
                                   {{"league", now.rules().pyramid()}}));
  auto matches = merged_matches(now, message);
  if (!matches)
    return tl::unexpected{matches.error()};
  decision<event> result;
  event fact;
  fact.set_reason(message.reason());
  *fact.mutable_ruled() = now.rules();
  auto& merger = *fact.mutable_ruled()->add_mergers();
  merger.set_duplicate(message.duplicate());
  merger.set_team(message.team());
  result.record(std::move(fact));
  tell_former_teams(now, *matches, result);
  auto handed
    = std::ranges::count_if(matches->fixtures(), [](auto& x) { return x.state() != REMOVED; });
  change_fixtures(now, std::move(*matches), result);
  TeamRelegate leaves;
  leaves.set_league(now.league());
  leaves.set_season(now.season());
  leaves.set_team(message.duplicate());
  leaves.set_may_be_unknown(true);
  result.send(std::move(leaves));
  auto name = [&now](const std::string& team) {
    return now.teams(*index_of_team(now.teams(), team)).name();
  };
  result.answer_with(changes_of(static_cast<int>(handed),
                                phrase("season.merged",
                                       "{duplicate} have been merged into {team}, who take over "
                                       "{count, plural, one {# match} other {# matches}}.",
                                       {{"duplicate", name(message.duplicate())},
                                        {"team", name(message.team())},
                                        {"count", handed}})));
  remember_decision(now, message.duplicate(), result);
  return go_on(now, std::move(result));
}

} // namespace touchline::actors
