#include "actors/league/fixture_manager/command_batch.hpp"

#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"

#include <set>

namespace touchline::actors {

namespace {

decided<FixtureManagerEvent> decide_one(const FixtureManagerState& season,
                                        const MatchCommand& command, const header& head) {
  const auto decide = [&](auto message) -> decided<FixtureManagerEvent> {
    if ((!message.league().empty() && message.league() != season.league())
        || (!message.season().empty() && message.season() != season.season()))
      return refuse(INVALID_ARGUMENT, "It is about another competition or season.");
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
  return refuse(INVALID_ARGUMENT, "It is empty.");
}

/// Applies a command's changes to the matches, without counting the season's results again.
void take_matches(const decision<FixtureManagerEvent>& made, FixtureManagerState& season,
                  std::set<uint32_t>& changed) {
  for (const auto& fact : made.events) {
    if (fact.has_result()) {
      apply_fact(season, fact);
      changed.insert(fact.result().fixture());
    }
    for (const auto& x : fact.changed().fixtures()) {
      const auto place = static_cast<int>(x.number()) - 1;
      *(place < season.fixtures_size() ? season.mutable_fixtures(place) : season.add_fixtures())
        = x;
      changed.insert(x.number());
    }
  }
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
  for (int i = 0; i < message.commands_size(); ++i) {
    auto made = decide_one(next, message.commands(i), head);
    if (!made)
      return refuse(made.error().code,
                    phrase("match.command-refused", "Command {position} was refused. {problem}",
                           {{"position", i + 1}, {"problem", made.error().text}}));
    take_matches(*made, next, changed);
    std::ranges::move(made->messages, std::back_inserter(result.messages));
  }
  if (changed.empty())
    return decision<FixtureManagerEvent>{}.answer_with(ChangedMatches{});
  auto& fact = *result.events.emplace_back().mutable_changed();
  ChangedMatches reply;
  for (const auto number : changed) {
    const auto place = static_cast<int>(number) - 1;
    auto& entry = *reply.add_matches();
    entry.set_league(now.league());
    if (place < now.fixtures_size())
      *entry.mutable_before() = as_told(now.fixtures(place));
    *entry.mutable_after() = as_told(*fact.add_fixtures() = next.fixtures(place));
  }
  remember_decision(now, {}, result);
  auto made = go_on(now, std::move(result), message.confirm());
  if (made && message.preview())
    *made = {};
  if (made)
    made->answer_with(reply);
  return made;
}

} // namespace touchline::actors
