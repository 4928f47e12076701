// Who plays in which division next season. The preview, rollover.confirm, season.next and leagues
// that roll over automatically all use this one pure function.
#pragma once

#include "actors/league/pyramid/rollover_input.hpp"
#include "messages/league/administration/leagues.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Placements of one rollover.
inline constexpr int max_placements = 4'096;

/// Plans the next season. Each division has those who stay, in the order of its old list; then the
/// relegated and the promoted teams, best first; then the others.
///
/// Every team of the outcomes is in the plan once. Problems that the secretary can resolve are
/// issues of the plan. Refuses placements that name unknown teams or divisions, and a next season
/// whose key is not valid or cannot be told.
tl::expected<RolloverPlan, refusal> plan_rollover(const rollover_input& input);

/// The same plan, with an issue for each division that has an unfilled promotion place.
tl::expected<RolloverPlan, refusal> preview_plan(const rollover_input& input);

/// The refusal of a plan that has a blocking issue.
std::optional<refusal> check_plan(const RolloverPlan& plan);

/// The league with the keys that a plan gives to joined divisions.
League with_next_keys(League league, const RolloverPlan& plan);

} // namespace touchline::actors
