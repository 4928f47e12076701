// A league's team decisions, with the steps that undo them. Address: decisions/PYRAMID. See
// docs/adr/0145-team-decisions.md.
#pragma once

#include "actors/league/decisions/decision_register.pb.h"
#include "messages/league/decisions/team_decisions.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The decisions that can be undone. Beyond that, the oldest is forgotten.
inline constexpr int max_undoable_team_decisions = 128;

/// The decisions and undos that can run at once in a league.
inline constexpr int max_running_team_decisions = 8;

/// The context "decisions".
struct decision_register {
  static constexpr std::string_view kind = "decisions";
  using state = DecisionRegisterState;
  using event = DecisionRegisterEvent;
  using messages = message_list<TeamDecisionMake, TeamDecisionUndo>;
  using calls = message_list<TeamDecisionRun>;

  /// Both start a workflow, and answer when it has ended.
  static decided<event> decide(const state&, const TeamDecisionMake&, const header&);
  static decided<event> decide(const state&, const TeamDecisionUndo&, const header&);
  static decided<event> decide(const state&, const replied<TeamDecisionRun>&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
