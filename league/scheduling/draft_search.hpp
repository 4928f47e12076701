// Simulated annealing over the drafts of all divisions at once.
#pragma once

#include <vector>

#include "league/scheduling/round_dates.hpp"

namespace touchline::scheduling {

/// The best matches found in about `steps` steps, without pitches. A step is about one match
/// that is tried somewhere else. The search ends early when no conflict or compromise is left.
std::vector<match> search_draft(const league_plan& plan, const std::vector<division_dates>& dates,
                                std::uint64_t seed, std::uint64_t steps);

} // namespace touchline::scheduling
