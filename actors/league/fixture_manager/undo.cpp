// The commands that undo a ruling. decision.undo finds the earlier state among the season's last
// decisions, and season.restore brings it along. Both put it back with `put_back`.
#include "actors/league/fixture_manager/undo.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/invariants/season_invariants.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meeting_facts.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/scorers.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/scorers.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// How a match was before an event changed it. One that was added was not there.
Fixture before(const state& now, const Fixture& changed) {
  if (changed.number() <= static_cast<uint32_t>(now.fixtures_size()))
    return now.fixtures(static_cast<int>(changed.number()) - 1);
  auto result = changed;
  result.set_state(REMOVED);
  result.clear_reason();
  return result;
}

void add_match(const state& now, const Fixture& changed, SeasonDecision& to) {
  *to.add_before() = before(now, changed);
  to.add_revisions(changed.revision());
}

/// The place of the newest decision that fits; nothing when there is none.
template <class Fits>
std::optional<int> find_decision(const state& now, Fits fits) {
  for (int i = now.decisions_size() - 1; i >= 0; --i)
    if (fits(now.decisions(i)))
      return i;
  return std::nullopt;
}

bool is_about_matches_alone(const SeasonDecision& x) {
  return x.team().empty() && !x.has_rules() && x.before_size() == 1;
}

refusal changed_since_decision(const state& now, const Fixture& match) {
  return {CONFLICT,
          phrase("season.undo-match-changed",
                 "{match} (match {number}) has been changed since then. Undo that change first.",
                 {{"match", match_phrase(now.teams(), match)}, {"number", match.number()}})};
}

/// Why a decision cannot be taken back by itself any more, if so.
std::optional<refusal> check_untouched(const state& now, int place) {
  const auto& x = now.decisions(place);
  for (int i = 0; i < x.before_size(); ++i)
    if (const auto& match = now.fixtures(static_cast<int>(x.before(i).number()) - 1);
        match.revision() != x.revisions(i))
      return changed_since_decision(now, match);
  for (int later = place + 1; x.has_rules() && later < now.decisions_size(); ++later)
    if (const auto& other = now.decisions(later); other.has_rules())
      return refusal{CONFLICT,
                     other.team().empty()
                       ? phrase("season.undo-later-decision",
                                "There is a later decision about the season. Undo that one first.")
                       : phrase("season.undo-later-team-decision",
                                "There is a later decision about {team}. Undo that one first.",
                                {{"team", team_name_in(now.teams(), other.team())}})};
  return std::nullopt;
}

/// A team whose merger is cancelled has its place in the division again.
void bring_duplicates_back(const state& now, const SeasonRules& rules, decision<event>& result) {
  for (const auto& merger : now.rules().mergers()) {
    if (std::ranges::count(rules.mergers(), merger.duplicate(), &Merger::duplicate) > 0)
      continue;
    TeamPromote back;
    back.set_league(now.league());
    back.set_season(now.season());
    back.set_team(merger.duplicate());
    back.set_to_league(now.league());
    back.set_may_be_unknown(true);
    result.send(std::move(back));
  }
}

using restored_matches = google::protobuf::RepeatedPtrField<RestoredMatch>;

event::Changed as_changed(const restored_matches& matches) {
  event::Changed result;
  for (const auto& match : matches)
    read_old_fields(*result.add_fixtures() = match.fixture());
  return result;
}

/// When a change of the number of meetings is undone, matches that were added or came back since
/// must follow it too.
restored_matches with_later_meetings(const state& now, const SeasonRules& rules,
                                     restored_matches matches, const header& head) {
  if (!head.allows(3) || usual_meetings(rules) == usual_meetings(now.rules()))
    return matches;
  auto next = now;
  std::set<uint32_t> numbers;
  for (const auto changed = as_changed(matches); const auto& x : changed.fixtures()) {
    *next.mutable_fixtures(static_cast<int>(x.number()) - 1) = x;
    numbers.insert(x.number());
  }
  if (usual_meetings(rules) < usual_meetings(now.rules()))
    for (const auto number : extra_matches(now, usual_meetings(rules)))
      next.mutable_fixtures(static_cast<int>(number) - 1)->set_state(REMOVED);
  for (const auto later = matches_for_meetings(next, usual_meetings(rules));
       const auto& x : later.fixtures())
    if (!numbers.contains(x.number()))
      *matches.Add()->mutable_fixture() = x;
  return matches;
}

/// Records earlier rules, if given, and earlier matches, and tells teams and statistics.
void put_back(const state& now, const SeasonRules* rules, const restored_matches& matches,
              const std::string& reason, decision<event>& result) {
  if (rules) {
    event fact;
    *fact.mutable_ruled() = *rules;
    result.record(std::move(fact));
    bring_duplicates_back(now, *rules, result);
  }
  auto changed = as_changed(matches);
  for (auto& x : *changed.mutable_fixtures()) {
    const auto& present = now.fixtures(static_cast<int>(x.number()) - 1);
    // One revision more is that in which another team loses it.
    x.set_revision(present.revision() + (has_same_teams(x, present) ? 1 : 2));
    if (!reason.empty())
      x.set_reason(reason);
    // With its cause, a match that is removed now would come back with a team that has left.
    if (x.state() == REMOVED && present.state() != REMOVED)
      clear_cause(x);
  }
  tell_former_teams(now, changed, result);
  change_fixtures(now, changed, result);
  for (int i = 0; i < matches.size(); ++i)
    if (changed.fixtures(i).has_score()) {
      auto info = result_of(now, changed.fixtures(i));
      *info.mutable_goals() = matches[i].goals();
      info.set_goals_kept(matches[i].goals().empty() && !matches[i].without_goals());
      result.send(std::move(info));
    }
}

Changes answer_to_undo(const state& now, const restored_matches& matches) {
  if (matches.size() == 1)
    return changes_of(1, phrase("match.restored", "The change to {match} was undone.",
                                {{"match", match_phrase(now.teams(), matches[0].fixture())}}));
  if (matches.empty())
    return changes_of(1, phrase("season.decision-undone", "The decision was undone."));
  return changes_of(matches.size(),
                    phrase("match.several-restored", "The changes to {count} matches were undone.",
                           {{"count", matches.size()}}));
}

/// The season does not store scorers, so it tells the statistics which ones come back.
void restore_scorers(const state& now, const SeasonDecision& taken, decision<event>& result) {
  for (const auto& earlier : taken.before()) {
    const auto& present = now.fixtures(static_cast<int>(earlier.number()) - 1);
    // After a merger the statistics have moved the scorers to the other team themselves.
    if (taken.ruling().id() == 0 || !earlier.has_score() || !has_same_teams(earlier, present))
      continue;
    ScorersUpdate update;
    update.set_league(now.league());
    update.set_season(now.season());
    auto& match = *update.mutable_fixture();
    match.set_number(earlier.number());
    match.set_play_off(earlier.play_off());
    match.set_revision(present.revision() + 1);
    *match.mutable_score() = earlier.score();
    update.set_restored_revision(earlier.revision());
    result.send(std::move(update));
  }
}

decided<event> take_back(const state& now, int place, const DecisionUndo& message,
                         const header& head) {
  const auto& reason = message.reason();
  if (auto touched = check_untouched(now, place))
    return tl::unexpected{*touched};
  const auto& taken = now.decisions(place);
  restored_matches matches;
  for (const auto& earlier : taken.before())
    *matches.Add()->mutable_fixture() = earlier;
  const auto& rules = taken.has_rules() ? taken.rules() : now.rules();
  matches = with_later_meetings(now, rules, std::move(matches), head);
  decision<event> result;
  put_back(now, taken.has_rules() ? &taken.rules() : nullptr, matches, reason, result);
  restore_scorers(now, taken, result);
  event undone;
  undone.set_reason(reason);
  undone.set_undone(static_cast<uint32_t>(place));
  result.record(std::move(undone));
  result.answer_with(answer_to_undo(now, matches));
  return go_on(now, std::move(result), message.confirm(), decision_kind::undo);
}

phrase changed_by_wider_decision(const state& now, const Fixture& match, const std::string& team) {
  const auto title = match_phrase(now.teams(), match);
  if (team.empty())
    return phrase(
      "match.changed-by-season-decision",
      "{match} was changed by a decision about the whole season. Undo that decision instead.",
      {{"match", title}});
  return phrase("match.changed-by-team-decision",
                "{match} was changed by a decision about {team}. Undo that decision instead.",
                {{"match", title}, {"team", team_name_in(now.teams(), team)}});
}

/// What was done last to one match. A result that was its first is taken back like any other.
decided<event> take_back_match(const state& now, const DecisionUndo& message, const header& head) {
  auto fixture = fixture_of_any_state(now, message.number());
  if (!fixture)
    return tl::unexpected{fixture.error()};
  const auto& x = **fixture;
  if (auto over = is_superseded(x) ? std::nullopt : check_match_decidable(now, x))
    return tl::unexpected{*over};
  auto place = find_decision(now, [&x](auto& one) {
    for (int i = 0; i < one.before_size(); ++i)
      if (one.before(i).number() == x.number() && one.revisions(i) == x.revision())
        return true;
    return false;
  });
  if (place && is_about_matches_alone(now.decisions(*place)))
    return take_back(now, *place, message, head);
  if (place)
    return refuse(CONFLICT, changed_by_wider_decision(now, x, now.decisions(*place).team()));
  ResultWithdraw withdraw;
  withdraw.set_league(message.league());
  withdraw.set_season(message.season());
  withdraw.set_number(message.number());
  withdraw.set_reason(message.reason());
  withdraw.set_confirm(message.confirm());
  auto done = fixture_manager::decide(now, withdraw, head);
  if (!done)
    return done;
  // The first event is the removal, and the others are its consequences.
  if (auto broken = check_invariants({now, std::span{done->events}.first(1), decision_kind::undo}))
    return tl::unexpected{*broken};
  retract_ruling(first_result_in_force(now, x.number()), *done);
  done->answer_with(changes_of(1, phrase("result.undone", "The result of {match} was undone.",
                                         {{"match", match_phrase(now.teams(), x)}})));
  return done;
}

// -- season.restore -------------------------------------------------------------------------------

/// The rules without the adjustment, withdrawal or merger that a message cancels.
tl::expected<SeasonRules, refusal> rules_without_cancelled(const state& now,
                                                           const SeasonRestore& message) {
  auto rules = now.rules();
  const auto erase_last = [](auto& list, auto is_meant) {
    for (int i = list.size() - 1; i >= 0; --i)
      if (is_meant(list[i])) {
        list.DeleteSubrange(i, 1);
        return true;
      }
    return false;
  };
  bool is_found = true;
  if (message.has_adjustment())
    is_found = erase_last(*rules.mutable_adjustments(), [&message](const Adjustment& x) {
      return x.SerializeAsString() == message.adjustment().SerializeAsString();
    });
  if (message.has_withdrawn_team())
    is_found = erase_last(*rules.mutable_withdrawn(), [&message](const Withdrawal& x) {
      return x.team() == message.withdrawn_team();
    });
  if (message.has_merged_team())
    is_found = erase_last(*rules.mutable_mergers(), [&message](const Merger& x) {
      return x.duplicate() == message.merged_team();
    });
  if (!is_found)
    return refuse(CONFLICT, phrase("season.undo-not-in-force",
                                   "This decision is not in force, so there is nothing to undo."));
  return rules;
}

/// What is wrong with the texts and scorers of a match, which come from outside like other input.
std::optional<phrase> check_restored_input(const RestoredMatch& match) {
  const auto& x = match.fixture();
  constexpr size_t longest_match_bytes = 8'192;
  if (!x.warnings().empty() || !MatchCause_IsValid(x.cause())
      || x.ByteSizeLong() > longest_match_bytes)
    return "Send the match exactly as it appears in the history entry.";
  for (const auto* name : {&x.round(), &x.ground(), &x.ground_id(), &x.pitch()})
    if (auto wrong
        = name->empty() ? std::nullopt : check_name("The name of a round, ground or pitch", *name))
      return wrong;
  // The reason of a withdrawal's matches is longer than one that is typed.
  const auto is_control = [](unsigned char c) { return c < ' '; };
  if (std::ranges::any_of(x.reason(), is_control))
    return reason_not_one_line();
  for (const auto& wrong : {check_decision({}, x.date()), check_decision({}, x.postponed_from()),
                            check_kick_off(x.time()), check_scorers(x, x.score(), match.goals())})
    if (wrong)
      return wrong;
  return std::nullopt;
}

/// Refuses a match that is not as the sender saw it.
std::optional<refusal> check_restored_match(const state& now, const SeasonRestore& message,
                                            const RestoredMatch& match) {
  const auto& x = match.fixture();
  const auto found = fixture_of_any_state(now, x.number());
  if (!found)
    return found.error();
  const auto& present = **found;
  if (x.revision() != present.revision())
    return refusal{CONFLICT, phrase("match.changed-since-seen",
                                    "{match} has changed since you saw it. Check it and try again.",
                                    {{"match", match_phrase(now.teams(), present)}})};
  // A decision about a team or the season can be undone after later changes to its matches.
  if (message.ruling() != 0 && message.decision_case() == SeasonRestore::DECISION_NOT_SET
      && ruling_in_force(now, x.number()) != message.ruling())
    return changed_since_decision(now, present);
  if (auto wrong = check_restored_input(match))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

/// An import's undo does not name the import if that has no rulings.
decision_kind kind_of_restore(const state& now, const SeasonRestore& message) {
  const auto undoes_split = [&](const SeasonImport& x) {
    return message.import() == (x.ruling_after() > 0 ? x.import() : "") && has_made_split(x);
  };
  return message.ruling() == 0 && std::ranges::any_of(now.imports(), undoes_split)
           ? decision_kind::undo_with_split
           : decision_kind::undo;
}

/// Earlier rules and names are checked and recorded as season.update does it. Matches that the
/// message brings take the place of those that the update would change.
decided<event> update_back(const state& now, const SeasonRestore& message, const header& head) {
  SeasonUpdate update;
  update.set_league(message.league());
  update.set_season(message.season());
  update.set_league_name(message.league_name());
  update.set_reason(message.reason());
  update.set_confirm(message.confirm());
  if (message.has_rules())
    *update.mutable_rules() = message.rules();
  auto updated = fixture_manager::decide(now, update, head);
  const auto changes_meetings
    = message.has_rules() && usual_meetings(message.rules()) != usual_meetings(now.rules());
  if (!updated || (message.matches().empty() && !changes_meetings))
    return updated;
  decision<event> result;
  auto matches = message.matches();
  for (auto& fact : updated->events) {
    if (fact.has_rules_replaced())
      matches = with_later_meetings(now, fact.rules_replaced(), std::move(matches), head);
    if (fact.has_rules_replaced() || fact.has_league_renamed())
      result.record(std::move(fact));
  }
  put_back(now, nullptr, matches, {}, result);
  result.answer_with(answer_to_undo(now, matches));
  remember_decision(now, {}, result);
  return go_on(now, std::move(result), message.confirm(), decision_kind::undo);
}

decided<event> restore_earlier_state(const state& now, const SeasonRestore& message,
                                     const header& head) {
  if (message.has_reopen()) {
    SeasonReopen reopen;
    reopen.set_league(message.league());
    reopen.set_season(message.season());
    reopen.set_reason(message.reason());
    return fixture_manager::decide(now, reopen, head);
  }
  if (message.has_rules() || !message.league_name().empty())
    return update_back(now, message, head);
  const auto rules = rules_without_cancelled(now, message);
  const auto has_decision = message.decision_case() != SeasonRestore::DECISION_NOT_SET;
  decision<event> result;
  put_back(now, has_decision ? &*rules : nullptr, message.matches(), {}, result);
  result.events.front().set_reason(message.reason());
  result.answer_with(answer_to_undo(now, message.matches()));
  // At most one of these is set.
  remember_decision(
    now, message.adjustment().team() + message.withdrawn_team() + message.merged_team(), result);
  return go_on(now, std::move(result), message.confirm(), kind_of_restore(now, message));
}

/// Refuses a message that is malformed or out of date.
std::optional<refusal> check_restore_message(const state& season, const SeasonRestore& message) {
  if (!season_exists(season))
    return refusal{NOT_FOUND, no_such_season(message.league(), message.season())};
  if (auto wrong = check_decision(message.reason(), {}))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (auto unknown = check_ruling_exists(season, message.ruling()))
    return unknown;
  const auto has_decision = message.decision_case() != SeasonRestore::DECISION_NOT_SET;
  const auto is_renaming = !message.league_name().empty();
  if (has_decision || is_renaming ? !message.has_revision() : message.matches().empty())
    return refusal{INVALID_ARGUMENT, "Give the matches to restore, or a decision with `revision`."};
  if ((message.has_reopen() && (!message.reopen() || !message.matches().empty()))
      || (is_renaming && has_decision && !message.has_rules()))
    return refusal{INVALID_ARGUMENT,
                   "`reopen` must be true and cannot be combined with `matches`. `league_name` "
                   "cannot be combined with any decision except `rules`."};
  if (message.matches_size() > max_restored_matches)
    return refusal{TOO_LARGE, phrase("match.too-many-to-restore",
                                     "At most {most} matches can be restored at once.",
                                     {{"most", max_restored_matches}})};
  if (auto stale = check_seen_revision(
        message, [&] { return rules_revision(season); }, season.league_name()))
    return stale;
  if (const auto rules = rules_without_cancelled(season, message); !rules)
    return rules.error();
  std::set<uint32_t> numbers;
  for (const auto& match : message.matches()) {
    if (!numbers.insert(match.fixture().number()).second)
      return refusal{INVALID_ARGUMENT, "List each match only once."};
    if (auto wrong = check_restored_match(season, message, match))
      return wrong;
  }
  return std::nullopt;
}

} // namespace

uint32_t rules_revision(const state& season) {
  state part;
  part.set_league_name(season.league_name());
  part.set_removals(season.removals());
  // Old adjustments are given their cause when a decision is made, and cards are no decision.
  auto& rules = *part.mutable_rules() = season.rules();
  rules.clear_fair_play();
  for (auto& adjustment : *rules.mutable_adjustments())
    adjustment.clear_cause();
  return content_revision(part);
}

std::optional<refusal> check_restore(const state& season, const SeasonRestore& message,
                                     const header& head) {
  const auto refusal_of_command = [&]() -> std::optional<refusal> {
    const auto tried = fixture_manager::decide(season, message, head);
    return tried ? std::nullopt : std::optional{tried.error()};
  };
  if (message.has_reopen() || message.has_rules() || !message.league_name().empty())
    return refusal_of_command();
  if (auto wrong = check_restore_message(season, message))
    return wrong;
  std::vector<event> events(1);
  *events.front().mutable_changed() = as_changed(message.matches());
  if (message.decision_case() != SeasonRestore::DECISION_NOT_SET)
    *events.emplace_back().mutable_ruled() = *rules_without_cancelled(season, message);
  if (auto broken = check_invariants({season, events, kind_of_restore(season, message)}))
    return broken;
  // Only the whole table shows whether other teams would have qualified.
  return has_play_offs(season) ? refusal_of_command() : std::nullopt;
}

decided<event> fixture_manager::decide(const state& now, const SeasonRestore& message,
                                       const header& head) {
  if (auto wrong = check_restore_message(now, message))
    return tl::unexpected{*wrong};
  auto made = restore_earlier_state(now, message, head);
  if (!made)
    return made;
  retract_ruling(message.ruling(), *made);
  if (const auto import = std::ranges::find(now.imports(), message.import(), &SeasonImport::import);
      import != now.imports().end())
    for (const auto& match : message.matches())
      for (const auto id : rulings_of_import(now, *import, match.fixture().number()))
        retract_ruling(id, *made);
  return made;
}

void remember_decision(const state& now, const std::string& team, decision<event>& result) {
  SeasonDecision made;
  made.set_team(team);
  for (auto& x : result.events) {
    if (x.has_ruled() || x.has_rules_replaced())
      *made.mutable_rules() = now.rules();
    for (auto& fixture : x.changed().fixtures())
      add_match(now, fixture, made);
    if (x.has_result()) {
      auto changed = now.fixtures(static_cast<int>(x.result().fixture()) - 1);
      changed.set_revision(changed.revision() + 1);
      add_match(now, changed, made);
    }
  }
  if ((made.before().empty() && !made.has_rules())
      || std::cmp_greater(made.before_size(), max_matches_per_decision))
    return;
  event fact;
  *fact.mutable_decided() = std::move(made);
  result.record(std::move(fact));
}

decided<event> fixture_manager::decide(const state& now, const DecisionUndo& message,
                                       const header& head) {
  if (!season_exists(now))
    return refuse(NOT_FOUND, no_such_season(message.league(), message.season()));
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (message.number() > 0 && !message.team().empty())
    return refuse(INVALID_ARGUMENT, phrase("season.undo-match-and-team",
                                           "Give either a match number or a team, but not both."));
  if (message.number() > 0)
    return take_back_match(now, message, head);
  // A play-off draw leaves no decisions to find, so name it first.
  if (auto over = check_decidable(now))
    return tl::unexpected{*over};
  auto place = find_decision(
    now, [&message](auto& x) { return x.team() == message.team() && !is_about_matches_alone(x); });
  if (place)
    return take_back(now, *place, message, head);
  if (has_split_already(now.rules()))
    return refuse(NOT_FOUND, phrase("season.nothing-to-undo-since-split",
                                    "There is no such decision to undo since {division} split. For "
                                    "an earlier one, see the league's history.",
                                    {{"division", now.league_name()}}));
  if (message.team().empty())
    return refuse(NOT_FOUND, phrase("season.nothing-to-undo",
                                    "There is no decision about the {season} season to undo. To "
                                    "undo a change to a match, give its number.",
                                    {{"season", message.season()}}));
  return refuse(
    NOT_FOUND,
    phrase(
      "season.nothing-to-undo-for-team",
      "There is no decision about {team} to undo. To undo a change to a match, give its number.",
      {{"team", excerpt(team_name_in(now.teams(), message.team()))}}));
}

} // namespace touchline::actors
