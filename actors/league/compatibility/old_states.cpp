#include "actors/league/compatibility/old_states.hpp"

#include <algorithm>

namespace touchline::actors {

bool is_from_old_list(const TeamState& team, const InfoFixtureChanged& message) {
  const auto& match = message.fixture();
  const auto is_doubtful = message.league() != team.details().league()
                           || (match.cause() == TEAM_MOVED && match.state() == VOID);
  return !is_doubtful || match.number() == 0
         || std::ranges::any_of(team.details().fixtures(), [&match](const Fixture& x) {
              return x.number() == match.number()
                     && std::minmax(x.home(), x.away()) == std::minmax(match.home(), match.away());
            });
}

const DivisionConfigure& division_with_time_zone(const TeamManagerState& state) {
  const auto at = std::ranges::find_if(
    state.divisions(), [](const DivisionConfigure& x) { return !x.terms().time_zone().empty(); });
  return at == state.divisions().end() ? DivisionConfigure::default_instance() : *at;
}

ReportedScorers old_referee_scorers(const DeskMatch& match) {
  ReportedScorers reported;
  if (match.has_referee()) {
    reported.set_account(match.appointment().account());
    *reported.mutable_score() = match.referee().report().score();
    *reported.mutable_goals() = match.referee().report().goals();
  }
  return reported;
}

void find_copied_reasons(const std::vector<FixtureManagerEvent>& events, copied_reasons& out) {
  for (const auto& answered : events) {
    const auto& request = answered.requested();
    if (request.state() != GRANTED || request.reason().empty())
      continue;
    for (const auto& event : events)
      for (const auto& match : event.changed().fixtures())
        if (match.reason() == request.reason())
          out.emplace(match.number(), match.reason());
  }
}

} // namespace touchline::actors
