// A competition's tariff of fines for cards, walkovers and late results.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/phrase.hpp"

#include <optional>

namespace touchline::actors {

/// The days after a match until its result is overdue.
inline constexpr uint32_t default_late_result_days = 2;
inline constexpr uint32_t max_late_result_days = 60;

/// What is wrong with the fines in `rules`, if anything.
std::optional<phrase> check_tariff(const DeskRules& rules);

const Money& tariff_for_card(const DeskRules& rules, const Card& card);

/// A fine for one side of a match, as it would be issued today.
TeamFine tariff_fine(const MatchDeskState& desk, const Fixture& match, bool away,
                     FineCause::Offence offence, const Money& amount);

} // namespace touchline::actors
