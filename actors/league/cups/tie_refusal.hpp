// Why a result cannot be right for its tie, for the league and for a club that reports it.
#pragma once

#include "league/cups/tie.hpp"
#include "messages/league/values.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// `match` names the match that has the problem, and `result` is its score.
refusal refusal_of_tie(cups::tie_problem problem, const phrase& match, const Score& result);

} // namespace touchline::actors
