// What the decisions about a season share: which fixture is meant, whom a change of fixtures is
// told to, and when the season is over.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/match_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "touchline/entity.hpp"

#include <tl/expected.hpp>

#include <optional>
#include <string>

namespace touchline::actors {

/// The most fixtures of a season: 64 teams that meet four times, twice over.
inline constexpr int max_fixtures = 16'128;
/// The most matches of one fixtures.change, and of a decision that can be undone.
inline constexpr size_t max_matches_per_decision = 512;
/// Decisions of a season that can be taken back, the newest ones.
inline constexpr int max_kept_decisions = 16;
/// Requests of clubs that a season keeps. Answered ones are forgotten first.
inline constexpr int max_kept_requests = 128;
/// Imports of a season that can be taken back.
inline constexpr int max_imports = 8;

/// Changes the state of a season by a fact.
void apply_fact(FixtureManagerState& now, const FixtureManagerEvent& fact);

/// Changes a match by the event of an ordinary result.
void apply_result(const Score& score, Fixture& match);

/// The state after a decision's events.
FixtureManagerState state_after(FixtureManagerState now, const decision<FixtureManagerEvent>& made);

/// Whether the season has been created. A cup has no matches until its first draw.
bool season_exists(const FixtureManagerState& now);

/// Refuses for a cup what only a division can do.
std::optional<refusal> check_is_division(const FixtureManagerState& now);

/// What is wrong with the keys and names of a season's teams, if anything.
std::optional<phrase> check_team_list(const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// A season that is to be created exists.
phrase season_already_exists(const FixtureManagerState& now);

/// Refuses a message about a season that has not been created.
std::optional<refusal> check_season_exists(const FixtureManagerState& now,
                                           const std::string& league, const std::string& season);

/// The fixture with a number, or the one of two teams: of several the play-off or open decider, and
/// else the only one that is not void. Refuses when the season or the fixture is not there, or when
/// the number is needed.
tl::expected<const Fixture*, refusal> find_fixture(const FixtureManagerState& now,
                                                   const std::string& league,
                                                   const std::string& season, uint32_t number,
                                                   const std::string& home,
                                                   const std::string& away);

/// The fixture with a number, also one that was taken off the list.
tl::expected<const Fixture*, refusal> fixture_of_any_state(const FixtureManagerState& now,
                                                           uint32_t number);

/// Refuses a message whose sender saw another revision of a match than the present one.
template <class Message>
std::optional<refusal> check_seen(const FixtureManagerState& now, const Fixture& match,
                                  const Message& message) {
  if (!message.has_revision() || message.revision() == match.revision())
    return std::nullopt;
  return refusal{CONFLICT, changed_by_someone_else(match_phrase(now.teams(), match))};
}

/// Why nothing can be decided about the league matches of a season any more, if so: it is complete,
/// or its play-offs have begun.
std::optional<refusal> check_running(const FixtureManagerState& now);

/// Why nothing can be decided about points and results, if so: the play-offs have begun, or the
/// season is over and the next one has begun.
std::optional<refusal> check_decidable(const FixtureManagerState& now);

/// The same for one match. Play-offs and deciders can be changed while the play-offs run. A cup can
/// always be changed, except for the matches that its bracket has cancelled.
std::optional<refusal> check_match_decidable(const FixtureManagerState& now, const Fixture& match);

/// Whether a team has results of at least so many percent of its league matches, with those that
/// the list still lacks; never of 0 percent.
bool has_played_most(const FixtureManagerState& now, const std::string& team, uint32_t percent);

/// Counts the results of a season, and how many complete it.
void count_again(FixtureManagerState& now);

/// Says that a match is new or has changed.
InfoFixtureChanged change_of(const FixtureManagerState& now, const Fixture& match);

/// Records how fixtures are now, and tells both teams and the statistics.
void change_fixtures(const FixtureManagerState& now, FixtureManagerEvent::Changed changed,
                     decision<FixtureManagerEvent>& result);

/// A changed match as a decision leaves it, after the consequences that `go_on` has added.
Fixture recorded_version(const decision<FixtureManagerEvent>& made, Fixture match);

/// Records with the facts of a decision how everything was before, so that decision.undo can take
/// it back: about a team, or about matches or the season when `team` is empty.
void remember_decision(const FixtureManagerState& now, const std::string& team,
                       decision<FixtureManagerEvent>& result);

/// Tells the teams that had these matches before, and have them no more, that they are off their
/// lists: each message about a match goes to the two teams that it names.
void tell_former_teams(const FixtureManagerState& now, const FixtureManagerEvent::Changed& matches,
                       decision<FixtureManagerEvent>& result);

/// Says that a fixture has a result, without its scorers.
InfoFixtureCompleted result_of(const FixtureManagerState& now, Fixture fixture);

/// Tells the statistics of a season when its rules, its name or the number of its results are
/// others than before.
void tell_season(const FixtureManagerState& before, const FixtureManagerState& now,
                 decision<FixtureManagerEvent>& result);

/// The fixtures of one team, as it and the statistics hear of them.
InfoFixtureListGenerated list_of_team(const FixtureManagerState& now, int index);

/// Tells the table a team's new name.
LeagueTableUpdateData name_for_table(const FixtureManagerState& now, const TeamRef& team);

/// What is wrong with the rules of a season, if anything: an unknown rule set, teams that are not
/// in it, groups, tie-breaks or points that cannot be.
std::optional<phrase> check_format(const SeasonRules& rules,
                                   const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// Whether everybody who shall go up, play off and go down has a place of the table; else a
/// sentence.
std::optional<phrase> check_promotion(const FixtureListGenerate& message,
                                      const google::protobuf::RepeatedPtrField<Fixture>& list);

/// Takes a fixture list over for a season that has one: moves matches that stand there otherwise
/// and adds those that are missing. `list` are the message's fixtures, or the generated ones.
decided<FixtureManagerEvent> update_list(const FixtureManagerState& now,
                                         const FixtureListGenerate& message,
                                         const google::protobuf::RepeatedPtrField<Fixture>& list);

/// The answer to a decision: how many things it changed, and a sentence.
Changes changes_of(int count, const phrase& text);

/// The answer to a command that had no effect.
phrase nothing_changed();

/// A match cannot be changed while it has a result.
phrase undo_result_first(const FixtureManagerState& now, const Fixture& match);

/// A match cannot be changed because it `is_struck`.
phrase void_since_team_left(const FixtureManagerState& now, const Fixture& match);

/// A play-off cannot be void.
phrase play_off_needs_winner(const FixtureManagerState& now, const Fixture& match);

/// A command has the same match twice.
phrase listed_twice(const google::protobuf::RepeatedPtrField<TeamRef>& teams, const Fixture& match);

/// The team with this name is on both sides of a match.
phrase plays_itself(const std::string& team);

/// A match cannot have a time without a date.
phrase time_needs_date();

} // namespace touchline::actors
