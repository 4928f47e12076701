// Decisions that are taken back: each remembers how matches and rules were before it.
#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/fixture_manager/season_end.hpp"
#include "actors/season_rules.hpp"
#include "messages/runtime/text.hpp"
#include "messages/teams.hpp"

#include <algorithm>
#include <optional>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Matches that one decision remembers: more than a team plays that leaves. A longer list is posted
/// again instead.
constexpr int max_remembered_matches = 512;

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

/// Why a decision cannot be taken back by itself any more, if so.
std::optional<refusal> check_untouched(const state& now, int place) {
  const auto& x = now.decisions(place);
  for (int i = 0; i < x.before_size(); ++i)
    if (const auto& match = now.fixtures(static_cast<int>(x.before(i).number()) - 1);
        match.revision() != x.revisions(i))
      return refusal{CONFLICT, match.home() + " against " + match.away() + ", number "
                                 + std::to_string(match.number())
                                 + ", was changed since; take that back first."};
  for (int later = place + 1; x.has_rules() && later < now.decisions_size(); ++later)
    if (const auto& other = now.decisions(later); other.has_rules())
      return refusal{CONFLICT, "Something else was decided since about "
                                 + (other.team().empty() ? "the season" : other.team())
                                 + "; take that back first."};
  return std::nullopt;
}

/// Whether a decision that is taken back would leave a play-off without a result.
bool opens_play_off(const Fixture& before) {
  return before.play_off() && !before.has_score();
}

/// A club that was made one with another is two again, and has its place in the league.
void bring_duplicate_back(const state& now, const SeasonDecision& undone, decision<event>& result) {
  if (!undone.has_rules() || undone.rules().mergers_size() >= now.rules().mergers_size())
    return;
  TeamPromote back;
  back.set_league(now.league());
  back.set_season(now.season());
  back.set_team(now.rules().mergers().rbegin()->duplicate());
  back.set_to_league(now.league());
  back.set_may_be_unknown(true);
  result.send(std::move(back));
}

decided<event> take_back(const state& now, int place, const std::string& reason) {
  if (auto touched = check_untouched(now, place))
    return tl::unexpected{*touched};
  if (now.completed() && std::ranges::any_of(now.decisions(place).before(), opens_play_off))
    return refuse(CONFLICT, "The season " + now.season()
                              + " is complete; the result of a play-off can be corrected, and not "
                                "taken back.");
  const auto& decision_taken = now.decisions(place);
  decision<event> result;
  if (decision_taken.has_rules()) {
    event fact;
    *fact.mutable_ruled() = decision_taken.rules();
    result.record(std::move(fact));
  }
  event::Changed changed;
  for (int i = 0; i < decision_taken.before_size(); ++i) {
    auto& x = *changed.add_fixtures() = decision_taken.before(i);
    const auto& present = now.fixtures(static_cast<int>(x.number()) - 1);
    // One revision more is that in which another team loses it.
    const auto changes_hands = x.home() != present.home() || x.away() != present.away();
    x.set_revision(decision_taken.revisions(i) + (changes_hands ? 2 : 1));
    if (!reason.empty())
      x.set_reason(reason);
  }
  const auto matches = changed;
  bring_duplicate_back(now, decision_taken, result);
  tell_former_teams(now, changed, result);
  change_fixtures(now, std::move(changed), result);
  for (int i = 0; i < matches.fixtures_size(); ++i)
    if (matches.fixtures(i).has_score()) {
      auto info = result_of(now, matches.fixtures(i));
      info.set_goals_kept(true);
      result.send(std::move(info));
    }
  event undone;
  undone.set_reason(reason);
  undone.set_undone(static_cast<uint32_t>(place));
  result.record(std::move(undone));
  Changes reply;
  reply.set_changed(static_cast<uint32_t>(std::max(matches.fixtures_size(), 1)));
  reply.set_text(
    matches.fixtures_size() == 1
      ? matches.fixtures(0).home() + " against " + matches.fixtures(0).away() + " is as before."
      : "It is as before. Matches that changed: " + std::to_string(matches.fixtures_size()) + ".");
  result.answer_with(reply);
  return go_on(now, std::move(result));
}

/// What was done last to one match. A result that was its first is taken back like any other.
decided<event> take_back_match(const state& now, const DecisionUndo& message, const header& head) {
  auto fixture = fixture_of_any_state(now, message.number());
  if (!fixture)
    return tl::unexpected{fixture.error()};
  const auto& x = **fixture;
  auto place = find_decision(now, [&x](auto& one) {
    for (int i = 0; i < one.before_size(); ++i)
      if (one.before(i).number() == x.number() && one.revisions(i) == x.revision())
        return true;
    return false;
  });
  if (place && is_about_matches_alone(now.decisions(*place)))
    return take_back(now, *place, message.reason());
  if (place)
    return refuse(CONFLICT, x.home() + " against " + x.away() + " was changed by a decision about "
                              + (now.decisions(*place).team().empty()
                                   ? "the season; take that back without a number."
                                   : now.decisions(*place).team() + "; take that back with team="
                                       + now.decisions(*place).team() + "."));
  ResultWithdraw withdraw;
  withdraw.set_league(message.league());
  withdraw.set_season(message.season());
  withdraw.set_number(message.number());
  withdraw.set_reason(message.reason());
  auto done = fixture_manager::decide(now, withdraw, head);
  if (!done)
    return done;
  Changes reply;
  reply.set_changed(1);
  reply.set_text(x.home() + " against " + x.away() + " has no result any more.");
  done->answer_with(reply);
  return done;
}

} // namespace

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
  if ((made.before().empty() && !made.has_rules()) || made.before_size() > max_remembered_matches)
    return;
  event fact;
  *fact.mutable_decided() = std::move(made);
  result.record(std::move(fact));
}

decided<event> fixture_manager::decide(const state& now, const DecisionUndo& message,
                                       const header& head) {
  if (now.fixtures_size() == 0)
    return refuse(NOT_FOUND,
                  "The league " + message.league() + " has no season " + message.season() + ".");
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto over = check_decidable(now))
    return tl::unexpected{*over};
  if (message.number() > 0 && !message.team().empty())
    return refuse(INVALID_ARGUMENT, "Take back what was decided about a match, by its number, or "
                                    "about a team; not both.");
  if (message.number() > 0)
    return take_back_match(now, message, head);
  auto place = find_decision(
    now, [&message](auto& x) { return x.team() == message.team() && !is_about_matches_alone(x); });
  if (place)
    return take_back(now, *place, message.reason());
  return refuse(NOT_FOUND,
                "Nothing was decided about "
                  + (message.team().empty() ? "the season " + message.season()
                                            : "the team \"" + excerpt(message.team()) + "\"")
                  + " that can be taken back. A match has a number.");
}

} // namespace touchline::actors
