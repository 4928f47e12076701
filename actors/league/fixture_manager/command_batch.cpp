#include "actors/league/fixture_manager/command_batch.hpp"

#include "actors/league/fixture_manager/cup_course.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

decided<FixtureManagerEvent> decide_one(const FixtureManagerState& season,
                                        const MatchCommand& command, const header& head,
                                        bool& is_confirmed) {
  const auto decide = [&](auto message) -> decided<FixtureManagerEvent> {
    if ((!message.league().empty() && message.league() != season.league())
        || (!message.season().empty() && message.season() != season.season()))
      return refuse(INVALID_ARGUMENT, "The command is about another competition or season.");
    if constexpr (requires { message.confirm(); })
      is_confirmed = is_confirmed || message.confirm();
    message.set_league(season.league());
    message.set_season(season.season());
    return fixture_manager::decide(season, message, head);
  };
  switch (command.command_case()) {
    case MatchCommand::kAdd:
      return decide(command.add());
    case MatchCommand::kUpdate:
      return decide(command.update());
    case MatchCommand::kRemove:
      return decide(command.remove());
    case MatchCommand::kEnterResult:
      return decide(command.enter_result());
    case MatchCommand::kCorrectResult:
      return decide(command.correct_result());
    case MatchCommand::kRemoveResult:
      return decide(command.remove_result());
    case MatchCommand::COMMAND_NOT_SET:
      break;
  }
  return refuse(INVALID_ARGUMENT, "The command is empty.");
}

/// Applies a command's changes to the matches, without counting the season's results again.
/// Returns false if a match gets a result after losing one, which the match desk would take for a
/// correction.
bool take_matches(const decision<FixtureManagerEvent>& made, FixtureManagerState& season,
                  std::set<uint32_t>& changed, std::set<uint32_t>& withdrawn) {
  const auto take = [&](const Fixture& x) {
    const auto place = static_cast<int>(x.number()) - 1;
    auto& match
      = *(place < season.fixtures_size() ? season.mutable_fixtures(place) : season.add_fixtures());
    if (match.has_score() && !x.has_score())
      withdrawn.insert(x.number());
    match = x;
    changed.insert(x.number());
    return !x.has_score() || !withdrawn.contains(x.number());
  };
  return std::ranges::all_of(made.events, [&](const FixtureManagerEvent& fact) {
    if (!fact.has_result())
      return std::ranges::all_of(fact.changed().fixtures(), take);
    auto match = season.fixtures(static_cast<int>(fact.result().fixture()) - 1);
    apply_result(fact.result().score(), match);
    return take(match);
  });
}

ChangedMatches answer_to_batch(const FixtureManagerState& now,
                               const decision<FixtureManagerEvent>& made) {
  ChangedMatches reply;
  for (auto& x : matches_changed_by(made)) {
    auto& entry = *reply.add_matches();
    entry.set_league(now.league());
    if (const auto place = static_cast<int>(x.number()) - 1; place < now.fixtures_size())
      *entry.mutable_before() = as_told(now.fixtures(place));
    *entry.mutable_after() = std::move(x);
  }
  return reply;
}

} // namespace

decided<FixtureManagerEvent> decide_commands(const FixtureManagerState& now,
                                             const FixturesChange& message, const header& head) {
  if (!message.matches().empty() || !message.reason().empty())
    return refuse(INVALID_ARGUMENT, "Give `commands` without `matches` and `reason`.");
  if (std::cmp_greater(message.commands_size(), max_matches_per_decision))
    return refuse(INVALID_ARGUMENT, "Give at most " + std::to_string(max_matches_per_decision)
                                      + " commands at once.");
  auto next = now;
  next.set_in_batch(true);
  decision<FixtureManagerEvent> result;
  std::set<uint32_t> changed;
  std::set<uint32_t> withdrawn;
  SeasonRuling ruling;
  auto is_confirmed = message.confirm();
  for (int i = 0; i < message.commands_size(); ++i) {
    auto made = decide_one(next, message.commands(i), head, is_confirmed);
    if (made && !take_matches(*made, next, changed, withdrawn))
      made = refuse(INVALID_ARGUMENT, "The batch has removed this match's result. Correct the "
                                      "result instead, or enter the new one separately.");
    if (!made)
      return refuse(made.error().code,
                    phrase("match.command-refused", "Command {position} was refused. {problem}",
                           {{"position", i + 1}, {"problem", made.error().text}}));
    ruling.MergeFrom(ruling_in(made->events));
    std::ranges::move(made->messages, std::back_inserter(result.messages));
  }
  if (changed.empty())
    return decision<FixtureManagerEvent>{}.answer_with(ChangedMatches{});
  auto& fact = *result.events.emplace_back().mutable_changed();
  for (const auto number : changed)
    *fact.add_fixtures() = next.fixtures(static_cast<int>(number) - 1);
  for (const auto& terms : ruling.terms())
    add_ruling_terms(terms, result);
  remember_decision(now, {}, result);
  auto made = go_on(now, std::move(result), is_confirmed);
  if (!made)
    return made;
  const auto reply = answer_to_batch(now, *made);
  if (message.preview())
    *made = {};
  made->answer_with(reply);
  return made;
}

} // namespace touchline::actors
