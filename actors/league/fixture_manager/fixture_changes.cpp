// A fixture list that is posted again, and fixtures that are moved, added and removed one by one.
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/fixture_manager/season_room.hpp"
#include "actors/league/match_copies.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

// -- a list that is posted again ------------------------------------------------------------------

tl::unexpected<refusal> other_season(const FixtureListGenerate& message, const phrase& difference) {
  return refuse(CONFLICT, phrase("season.exists-differently",
                                 "{division} already has a {season} season. {difference}",
                                 {{"division", message.league_name()},
                                  {"season", message.season()},
                                  {"difference", difference}}));
}

/// The teams that the season does not have. They join it when the list has all others as well: a
/// team in the place of another one is the same team, spelt otherwise.
tl::expected<team_refs, refusal> joining_teams(const state& now,
                                               const FixtureListGenerate& message) {
  team_refs result;
  for (auto& x : message.teams())
    if (!index_of_team(now.teams(), x.team()))
      *result.Add() = x;
  if (result.empty())
    return result;
  for (auto& x : now.teams())
    if (!index_of_team(message.teams(), x.team()) && merged_key(now.rules(), x.team()) == x.team())
      return other_season(message,
                          phrase("season.exists-with-other-teams",
                                 "Its teams are different: it includes {known} but not {listed}.",
                                 {{"known", x.name()}, {"listed", result[0].name()}}));
  return result;
}

/// The rules as a list brings them. Play-offs between level teams are known after the season only,
/// and a time zone, or how a divided league goes on, is no other season.
std::string listed_rules(const SeasonRules& all) {
  auto rules = without_decisions(all);
  rules.clear_time_zone();
  rules.clear_deciders();
  return rules.SerializeAsString();
}

bool is_same_slot(const MatchSlot& a, const MatchSlot& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

/// Whether a list has a match neither where it is nor where the list before had it.
bool stands_elsewhere(const Fixture& known, const Fixture& listed) {
  const auto slot = slot_of(listed);
  if (is_void(known) || slot.date().empty() || is_same_slot(slot_of(known), slot))
    return false;
  return !is_same_slot(known.has_listed_slot() ? known.listed_slot() : slot_of(known), slot);
}

/// A list that does not know of a reversal moves the match, but not to its former ground.
Fixture moved_to(Fixture known, const Fixture& listed) {
  set_new_date(known, listed.date());
  known.set_time(listed.time());
  known.set_round(listed.round());
  known.set_reason(listed.reason());
  if (known.home() == listed.home()) {
    set_venue(known, listed.ground(), listed.ground_id(), listed.pitch());
    known.clear_listed_slot();
    known.clear_reversed();
  } else {
    *known.mutable_listed_slot() = slot_of(listed);
  }
  known.set_revision(known.revision() + 1);
  return known;
}

/// For each match of a list the season's match; null for a new one. The meetings of two teams at
/// one ground are paired in their order. A reversed match is found as it is now if the list has it
/// on its date, and else as it was first listed.
std::vector<const Fixture*> pair_with_list(
  const state& now, const google::protobuf::RepeatedPtrField<Fixture>& list) {
  std::vector<const Fixture*> result(static_cast<size_t>(list.size()));
  std::map<std::pair<std::string, std::string>, std::deque<const Fixture*>> known;
  for (const auto& x : now.fixtures())
    if (is_league_match(x))
      known[listed_teams(x)].push_back(&x);
  for (int i = 0; i < list.size(); ++i) {
    auto& others = known[{list[i].away(), list[i].home()}];
    const auto same = std::ranges::find_if(
      others, [&](auto* x) { return x->reversed() && x->date() == list[i].date(); });
    if (same == others.end())
      continue;
    result[static_cast<size_t>(i)] = *same;
    others.erase(same);
  }
  for (int i = 0; i < list.size(); ++i) {
    auto& meetings = known[{list[i].home(), list[i].away()}];
    auto& found = result[static_cast<size_t>(i)];
    if (found != nullptr || meetings.empty())
      continue;
    found = meetings.front();
    meetings.pop_front();
  }
  return result;
}

struct list_changes {
  event::Changed changed;
  int moved = 0;
  int added = 0;
};

list_changes compare(const state& now, const google::protobuf::RepeatedPtrField<Fixture>& list,
                     bool is_generated) {
  const auto known = pair_with_list(now, list);
  list_changes result;
  for (size_t i = 0; const auto& x : list) {
    const auto* found = known[i++];
    if (found == nullptr) {
      auto& added = *result.changed.add_fixtures() = x;
      added.set_number(static_cast<uint32_t>(now.fixtures_size() + ++result.added));
      continue;
    }
    const auto& fixture = *found;
    // What was played on a day is not moved by a list that is drawn anew.
    if (!stands_elsewhere(fixture, x) || (is_generated && fixture.has_score()))
      continue;
    *result.changed.add_fixtures() = moved_to(fixture, x);
    ++result.moved;
  }
  return result;
}

/// What a list calls otherwise than the season; it is no list's to say.
phrase kept_names(const state& now, const FixtureListGenerate& message) {
  constexpr size_t most = 3;
  std::vector<std::string> kept;
  if (message.league_name() != now.league_name())
    kept.push_back(now.league_name());
  for (auto& x : message.teams())
    if (auto known = index_of_team(now.teams(), x.team());
        known && now.teams(static_cast<int>(*known)).name() != x.name())
      kept.push_back(now.teams(static_cast<int>(*known)).name());
  if (kept.empty())
    return {};
  const auto others = kept.size() - std::min(kept.size(), most);
  kept.resize(kept.size() - others);
  return phrase("season.names-kept",
                "The existing names were kept: {names}{others, plural, =0 {} other { and # more}}. "
                "Rename a division or a team separately.",
                {{"names", kept}, {"others", others}});
}

Changes answer_of(const list_changes& x, const phrase& names) {
  phrase text;
  if (x.moved > 0)
    text = phrase("season.matches-rearranged",
                  "{count, plural, one {# match was} other {# matches were}} rearranged.",
                  {{"count", x.moved}});
  if (x.added > 0)
    text
      = followed_by(text, phrase("season.matches-added",
                                 "{count, plural, one {# match was} other {# matches were}} added.",
                                 {{"count", x.added}}));
  return changes_of(x.moved + x.added, followed_by(text.empty() ? nothing_changed() : text, names));
}

// -- one fixture ----------------------------------------------------------------------------------

/// What is wrong with where and when a match shall be played, if anything. `Message` is
/// FixtureUpdate or FixtureAdd.
template <class Message>
std::optional<phrase> check_place(const state& now, const Message& message) {
  if (auto wrong = check_decision(message.reason(), {}))
    return wrong;
  return check_slot(now, slot_of(message));
}

void take_place(const FixtureUpdate& message, Fixture& to) {
  const auto given
    = [](const std::string& text) { return text.empty() ? std::nullopt : std::optional{text}; };
  if (!message.date().empty())
    set_new_date(to, message.date());
  if (!message.time().empty())
    to.set_time(message.time());
  if (!message.round().empty())
    to.set_round(message.round());
  set_venue(to, given(message.ground()), given(message.ground_id()), given(message.pitch()));
}

/// One fixture as it is now, told to everybody, in the answer too.
decided<event> change_one(const state& now, Fixture changed) {
  event::Changed fact;
  *fact.add_fixtures() = changed;
  decision<event> result;
  change_fixtures(now, std::move(fact), result);
  remember_decision(now, {}, result);
  auto made = go_on(now, std::move(result));
  if (made)
    made->answer_with(as_told(recorded_version(*made, std::move(changed))));
  return made;
}

} // namespace

/// A list names a club that was made one with another as it always did: it is that one.
FixtureListGenerate with_merged_teams(const state& now, FixtureListGenerate message) {
  const auto& rules = now.rules();
  auto& teams = *message.mutable_teams();
  auto is_duplicate = [&rules](auto& x) { return merged_key(rules, x.team()) != x.team(); };
  teams.erase(std::remove_if(teams.begin(), teams.end(), is_duplicate), teams.end());
  return message;
}

google::protobuf::RepeatedPtrField<Fixture> with_merged_teams(
  const state& now, const google::protobuf::RepeatedPtrField<Fixture>& list) {
  const auto& rules = now.rules();
  if (rules.mergers().empty())
    return list;
  std::set<std::pair<std::string, std::string>> listed;
  for (auto& x : list)
    listed.emplace(x.home(), x.away());
  google::protobuf::RepeatedPtrField<Fixture> result;
  for (auto& x : list) {
    const auto& home = merged_key(rules, x.home());
    const auto& away = merged_key(rules, x.away());
    // The list may have the same match for both.
    if ((home != x.home() || away != x.away()) && listed.contains({home, away}))
      continue;
    auto& kept = *result.Add() = x;
    kept.set_home(std::string{home});
    kept.set_away(std::string{away});
  }
  return result;
}

decided<event> update_list(const state& now, const FixtureListGenerate& asked,
                           const google::protobuf::RepeatedPtrField<Fixture>& listed) {
  const auto message = with_merged_teams(now, asked);
  const auto list = with_merged_teams(now, listed);
  auto is_generated = message.fixtures().empty();
  auto joining = joining_teams(now, message);
  if (!joining)
    return tl::unexpected{joining.error()};
  if (!joining->empty() && is_generated)
    return other_season(message, phrase("season.exists-without-team",
                                        "Its teams are different: it does not include {listed}.",
                                        {{"listed", (*joining)[0].name()}}));
  if (auto posted = listed_rules(message.rules());
      posted != listed_rules(now.rules())
      && (!now.has_posted_rules() || posted != listed_rules(now.posted_rules())))
    return other_season(message,
                        phrase("season.exists-with-other-rules",
                               "Its rules are different, and a fixture list cannot change them. "
                               "Change the rules, adjust points or withdraw a team separately."));
  auto changes = compare(now, list, is_generated);
  auto is_over = check_running(now);
  if (changes.added > 0 && is_over) {
    const auto& first = *std::ranges::find_if(changes.changed.fixtures(), [&now](auto& x) {
      return x.number() > static_cast<uint32_t>(now.fixtures_size());
    });
    return refuse(
      CONFLICT,
      phrase("season.over-cannot-add",
             "The league matches of the {season} season are over, so {match} cannot be added.",
             {{"season", message.season()}, {"match", match_phrase(now.teams(), first)}}));
  }
  decision<event> result;
  if (is_over) {
    result.answer_with(
      changes_of(0, phrase("season.over-nothing-changed",
                           "Nothing was changed, because this season's league matches are over.")));
    return result;
  }
  for (const auto& wrong : {check_season_team_room(now.teams_size(), joining->size()),
                            check_match_room(now.fixtures_size(), changes.added)})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  result.answer_with(answer_of(changes, kept_names(now, message)));
  if (now.rules().deciders_size() != message.rules().deciders_size()) {
    event fact;
    *fact.mutable_ruled() = now.rules();
    *fact.mutable_ruled()->mutable_deciders() = message.rules().deciders();
    result.record(std::move(fact));
  }
  *changes.changed.mutable_joined() = *joining;
  if (!joining->empty()) {
    auto next = now;
    event fact;
    *fact.mutable_changed() = changes.changed;
    fixture_manager::apply(next, fact);
    for (auto i = now.teams_size(); i < next.teams_size(); ++i)
      result.send(list_of_team(next, i));
  }
  const auto joins = !joining->empty();
  if (!changes.changed.fixtures().empty() || joins)
    change_fixtures(now, std::move(changes.changed), result);
  if (!joins)
    remember_decision(now, {}, result);
  return result.events.empty() ? decided<event>{std::move(result)} : go_on(now, std::move(result));
}

decided<event> fixture_manager::decide(const state& now, const FixtureUpdate& message,
                                       const header&) {
  auto fixture = find_fixture(now, message.league(), message.season(), message.number(),
                              message.home(), message.away());
  if (!fixture)
    return tl::unexpected{fixture.error()};
  if (auto over = check_match_decidable(now, **fixture))
    return tl::unexpected{*over};
  if (auto wrong = check_place(now, message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (message.postponed() && !(message.date().empty() && message.time().empty()))
    return refuse(INVALID_ARGUMENT,
                  phrase("match.postponed-with-date",
                         "Either postpone the match or give it a new date or time, but not both."));
  if (message.postponed() && (*fixture)->has_score())
    return refuse(CONFLICT, undo_result_first(now, **fixture));
  if (is_struck(now.rules(), **fixture))
    return refuse(CONFLICT, void_since_team_left(now, **fixture));
  auto changed = **fixture;
  take_place(message, changed);
  if (message.postponed() && changed.state() != POSTPONED)
    postpone(changed);
  if (!message.reason().empty())
    changed.set_reason(message.reason());
  if (changed.SerializeAsString() == (*fixture)->SerializeAsString()) {
    decision<event> same;
    return std::move(same.answer_with(as_told(std::move(changed))));
  }
  if (auto seen = check_seen(now, **fixture, message))
    return tl::unexpected{*seen};
  changed.set_reason(message.reason());
  if (!changed.has_listed_slot())
    *changed.mutable_listed_slot() = slot_of(**fixture);
  changed.set_revision(changed.revision() + 1);
  return change_one(now, std::move(changed));
}

decided<event> fixture_manager::decide(const state& now, const FixtureAdd& message, const header&) {
  if (auto missing = check_season_exists(now, message.league(), message.season()))
    return tl::unexpected{*missing};
  if (auto wrong = check_is_division(now))
    return tl::unexpected{*wrong};
  auto added = to_added_match(message);
  if (auto over = check_match_decidable(now, added))
    return tl::unexpected{*over};
  for (auto& team : {message.home(), message.away()})
    if (is_expelled(now.rules(), team))
      return refuse(INVALID_ARGUMENT, no_such_team(message.season(), team));
  if (auto wrong = check_place(now, message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_match_room(now.fixtures_size(), 1))
    return refuse(INVALID_ARGUMENT, *wrong);
  added.set_number(static_cast<uint32_t>(now.fixtures_size()) + 1);
  const auto is_twin
    = [&added](auto& x) { return x.decider() && is_open(x) && has_same_teams(x, added); };
  if (added.decider() && std::ranges::any_of(now.fixtures(), is_twin))
    return refuse(
      CONFLICT,
      phrase("match.decider-exists",
             "A decider for {match} is already in the fixture list. Rearrange or remove that one.",
             {{"match", match_phrase(now.teams(), added)}}));
  return change_one(now, std::move(added));
}

decided<event> fixture_manager::decide(const state& now, const FixtureRemove& message,
                                       const header&) {
  if (auto wrong = check_is_division(now))
    return tl::unexpected{*wrong};
  if (message.number() == 0)
    return refuse(INVALID_ARGUMENT, match_number_missing());
  auto fixture = find_fixture(now, message.league(), message.season(), message.number(), {}, {});
  if (!fixture)
    return tl::unexpected{fixture.error()};
  if (auto over
      = (*fixture)->decider() ? check_match_decidable(now, **fixture) : check_decidable(now))
    return tl::unexpected{*over};
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if ((*fixture)->has_score())
    return refuse(CONFLICT, undo_result_first(now, **fixture));
  auto changed = **fixture;
  changed.set_state(REMOVED);
  clear_cause(changed);
  changed.set_reason(message.reason());
  changed.set_revision(changed.revision() + 1);
  auto done = change_one(now, changed);
  if (!done)
    return done;
  auto left = std::ranges::count_if(now.fixtures(), [&](auto& x) {
    return x.number() != changed.number() && is_league_match(x) && x.state() != REMOVED
           && has_same_teams(x, changed);
  });
  auto text = phrase("match.removed", "{match} was removed from the fixture list.",
                     {{"match", match_phrase(now.teams(), changed)}});
  if (!changed.decider() && static_cast<uint32_t>(left) < now.meetings())
    text = followed_by(
      text, phrase("match.removed-still-needed",
                   "The season will not finish until these teams have played each other {meetings, "
                   "plural, one {once} other {# times}}, unless you end it early.",
                   {{"meetings", now.meetings()}}));
  done->answer_with(changes_of(1, text));
  return done;
}

} // namespace touchline::actors
