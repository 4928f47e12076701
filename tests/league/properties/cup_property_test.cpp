// Whatever a secretary does to a cup, its matches fit its bracket and it can still be finished.
#include "tests/league/properties/property_test.hpp"

#include "tests/support/actors/lone_cup.hpp"

#include <algorithm>
#include <set>
#include <string>

using namespace touchline;
using namespace touchline::testing;

namespace {

std::string below(int limit) {
  return std::to_string(*number<int>(0, limit));
}

std::string any_flag() {
  return *rc::gen::arbitrary<bool>() ? "true" : "false";
}

std::string any_cup_format(int teams) {
  std::string text = "format { draw: " + below(4) + " preliminary_round: " + any_flag();
  text += " third_place: " + any_flag() + " plate_first_match_only: " + any_flag();
  text += *rc::gen::element<const char*>("", " plate: true", " every_place: true");
  text += " keep_apart { teams: ['a', 'b'] }";
  text += " rules { format: " + below(3) + " } ";
  if (teams >= 6 && *rc::gen::arbitrary<bool>())
    text += "rounds { groups { count: 2 advance: 2 best_placed: " + below(2) + " } } ";
  return text + "} start: '2026-10-04'";
}

void send_any_command(lone_cup& cup) {
  const auto match = "number: " + std::to_string(*number<int>(1, cup.state.fixtures_size() + 2));
  const auto team
    = "team: '" + cup.state.teams(*number<int>(0, cup.state.teams_size())).team() + "'";
  auto score = " score { home: " + below(3) + " away: " + below(3);
  score += *rc::gen::element<const char*>(
    "", "", "", " shootout_home: 3", " award: TO_AWAY", " award: TO_NOBODY",
    " award: TO_HOME ruling: DISQUALIFIED", " award: TO_AWAY ruling: LATER_RESULT_STANDS");
  score += " }";
  const auto confirm = " confirm: " + any_flag();
  const auto stage = "stage: " + below(4);
  switch (*number<int>(0, 16)) {
    case 0:
      cup.send<CupCancelDraw>(stage);
      break;
    case 1:
      cup.send<TeamWithdraw>(team + " results_stand: " + any_flag() + confirm);
      break;
    case 2:
      cup.send<DecisionUndo>((*rc::gen::arbitrary<bool>() ? match : team) + confirm);
      break;
    case 3:
      cup.send<ResultWithdraw>(match + confirm);
      break;
    case 4:
      cup.send<ResultCorrect>(match + score + confirm);
      break;
    case 5:
      cup.send<FixturesChange>("matches { " + match
                               + *rc::gen::element<const char*>(
                                 " reverse: true }", " postpone: true }", " make_void: true }"));
      break;
    case 6:
      cup.send<CupRoundUpdate>(stage + " mask: 'rules' round { rules { format: " + below(3) + " } }"
                               + confirm);
      break;
    case 7:
      cup.send<CupUpdate>(lone_cup::teams(*number<int>(2, 13)) + confirm);
      break;
    case 8:
    case 9:
      cup.send<CupDraw>();
      break;
    default:
      cup.send<ResultCreate>(match + score);
  }
}

void check_matches_fit_bracket(lone_cup& cup) {
  std::set<uint32_t> shown;
  const auto view = cup.cup();
  for (const auto& stage : view.stages()) {
    std::set<std::string> teams;
    for (const auto& side : stage.teams())
      RC_ASSERT(side.team().empty() || teams.insert(side.team()).second);
    const auto add = [&](const auto& tie_or_group) {
      for (const auto& x : tie_or_group.matches()) {
        RC_ASSERT((x.number() > 0) == !x.home().empty());
        RC_ASSERT(x.number() == 0 || shown.insert(x.number()).second);
      }
    };
    std::ranges::for_each(stage.ties(), add);
    std::ranges::for_each(stage.groups(), add);
  }
  for (const auto& x : cup.state.fixtures())
    RC_ASSERT(shown.contains(x.number()) == (x.cause() != BRACKET_CHANGED));
  RC_ASSERT(view.complete() == cup.state.completed());
}

/// Draws a round or enters a result. Returns false if neither is possible.
bool take_next_step(lone_cup& cup) {
  for (const auto fixtures = cup.state.fixtures(); const auto& x : fixtures)
    if (is_open(x) && !is_struck(cup.state.rules(), x))
      for (const auto* score : {" score { home: 9 }", " score { away: 9 }"}) {
        // A first leg must not be dated after its second.
        const std::string date = x.leg() < 2 ? "2026-10-01" : "2027-01-01";
        const auto match = "date: '" + date + "' number: " + std::to_string(x.number());
        if (cup.send<ResultCreate>(match + score).empty())
          return true;
      }
  return cup.send<CupDraw>().empty();
}

} // namespace

RC_BOOST_PROP(a_cup_stays_consistent_and_can_be_finished, ()) {
  lone_cup cup;
  const auto teams = *number<int>(2, 13);
  if (!cup.create(teams, any_cup_format(teams)).empty())
    RC_ASSERT(cup.create(teams).empty());
  for (auto commands = *number<int>(0, 100); commands > 0; --commands) {
    send_any_command(cup);
    if (*number<int>(0, 4) == 0)
      take_next_step(cup);
    check_matches_fit_bracket(cup);
  }
  while (take_next_step(cup))
    check_matches_fit_bracket(cup);
  RC_ASSERT(cup.state.completed());
}
