// How the ties of a cup's knock-out rounds were decided: one match, replays or two legs, with or
// without away goals. Where the scores and the next round disagree, the next round is right.
#pragma once

#include "league/cup_files/cup_stages.hpp"
#include "league/cups/cup_format.hpp"

#include <tl/expected.hpp>

#include <set>
#include <span>
#include <vector>

namespace touchline::league {

/// What is known about a round from the rest of its cup.
struct tie_context {
  std::span<const season_team> teams;
  /// The teams that play in later rounds.
  std::set<int> later{};
  /// Whether away goals count if the round's own ties do not tell.
  bool has_away_goals = false;
  /// Whether an earlier round had replays.
  bool has_replays = false;
  /// Whether a last round with one match for each tie is likely to have second legs to come.
  bool expects_two_legs = false;
  bool is_third_place = false;
};

struct read_ties {
  cups::tie_rules rules{};
  /// For each tie. `no_team` if it is undecided.
  std::vector<cups::team> winners{};
  std::vector<phrase> notes{};
};

/// Above 0 if a round's ties show that away goals count, and below 0 if they show the opposite.
int away_goals_evidence(const cup_stage& round);

/// Finds a round's rules, and changes its matches so that those rules give the real winners: home
/// teams alternate, a leg that was never played is void, and what the scores do not explain is an
/// award. Fails if a tie is level and nothing shows who won it.
tl::expected<read_ties, phrase> settle_ties(cup_stage& round, const tie_context& context);

} // namespace touchline::league
