// The plan that rollover.confirm would carry out now.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "messages/runtime/error.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <string>

namespace touchline::server {

/// Gives the bytes of the state at an address, or a sentence.
using state_source = std::function<tl::expected<std::string, std::string>(const std::string&)>;

/// For a plan that is only looked at. The name does not affect the teams, and not every season has
/// a default for it.
inline std::string any_next_season(const std::string& season) {
  return season == "next" ? "later" : "next";
}

/// Reads what the league's entities would report, and plans from it as the league does.
tl::expected<RolloverPlan, refusal> plan_from_states(const state_source& states,
                                                     const RolloverRequest& request);

/// The same from the store. Changes nothing. Blocks.
tl::expected<RolloverPlan, refusal> preview_rollover(entity_access& access,
                                                     const RolloverRequest& request);

} // namespace touchline::server
