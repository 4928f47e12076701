// Who plays in which division next season. The preview, rollover.confirm, season.next and leagues
// that roll over automatically all use this one pure function.
#pragma once

#include "actors/pyramid/pyramid.pb.h"
#include "messages/divisions.hpp"
#include "messages/leagues.hpp"
#include "touchline/entity.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Placements of one rollover: every team of the largest league.
inline constexpr int max_placements = 2'048;

struct rollover_division {
  Division division;
  /// Else its season's own rules say who goes up and down, and a team that has no division to go to
  /// leaves the league.
  bool is_described = false;
  /// Without teams when it did not play the season: it then starts with its registered teams.
  DivisionOutcome outcome;
};

/// Everything that a plan depends on.
struct rollover_input {
  /// The divisions that `league` lists need not be all of `divisions`.
  League league;
  std::vector<rollover_division> divisions;
  /// Only directories and clubs are read. Both may be missing.
  LeagueFacts facts;
  RolloverRequest request;
};

/// The division whose rules and dates one of them takes: itself, or if it did not play the season,
/// the lowest that did, of its own age group if possible.
const rollover_division& model_for(const rollover_input& input, size_t division);

/// Plans the next season. Each division has those who stay, in the order of its old list; then the
/// relegated and the promoted teams, best first; then the others.
///
/// Every team of the outcomes is in the plan once. Problems that the secretary can resolve are
/// issues of the plan. Refuses placements that name unknown teams or divisions, and a next season
/// whose key is not valid or cannot be told.
tl::expected<RolloverPlan, refusal> plan_rollover(const rollover_input& input);

/// The refusal of a plan that has a blocking issue.
std::optional<refusal> check_plan(const RolloverPlan& plan);

/// The league with the keys that a plan gives to joined divisions.
League with_next_keys(League league, const RolloverPlan& plan);

} // namespace touchline::actors
