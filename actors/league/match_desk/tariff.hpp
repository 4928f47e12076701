// A competition's fines for cards, walkovers and late results. A fine keeps its amount if the
// tariff changes later, and is refunded when its cause is undone.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>

namespace touchline::actors {

/// The days after a match until its result is overdue.
inline constexpr uint32_t default_late_result_days = 2;
inline constexpr uint32_t max_late_result_days = 60;

/// The running time that clubs get for a result whose deadline passed during an outage.
inline constexpr int64_t outage_grace_ms = int64_t{24} * 60 * 60'000;

/// What is wrong with the fines in `rules`, if anything.
std::optional<phrase> check_tariff(const DeskRules& rules);

/// Fines the teams for the cards in `sheet`, and refunds the fines for the match's earlier sheet.
void fine_for_cards(const MatchDeskState& desk, const DeskMatch& match, const MatchSheet& sheet,
                    const header& head, decision<MatchDeskEvent>& result);

/// Fines the teams that have not reported a result that was due by `time_ms`, unless an outage
/// has kept them from it.
void fine_for_late_results(const MatchDeskState& desk, int64_t time_ms, const header& head,
                           decision<MatchDeskEvent>& result);

/// Fines new walkovers, refunds the fines whose causes have gone, and notes when results are due.
void apply_tariff(const MatchDeskState& before, const MatchDeskState& after, const header& head,
                  decision<MatchDeskEvent>& result);

} // namespace touchline::actors
