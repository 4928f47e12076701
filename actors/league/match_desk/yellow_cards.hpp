// A competition's rules for yellow cards: how many lead to a suspension, and when they are cleared.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

namespace touchline::actors {

/// The most steps by which suspensions for yellow cards can become longer.
inline constexpr int max_yellow_card_steps = 10;

/// The length of the suspension that a player gets on reaching `count` yellow cards. 0 for none.
uint32_t matches_for_yellow_cards(const DeskRules& rules, uint32_t count);

/// What is wrong with a newly chosen reset, if anything.
std::optional<phrase> check_yellow_card_reset(const MatchDeskState& desk,
                                              const YellowCardReset& reset);

/// Places a desk's matches before or after its reset. The desk must outlive it.
class reset_phases {
public:
  explicit reset_phases(const MatchDeskState& desk);

  SharedRecord::ResetPhase of(const Fixture& match) const;

private:
  /// The rounds' numbers, from 1. Empty without a reset.
  std::map<std::string_view, uint32_t> numbers_;
  /// 0 if no round has the reset's name.
  uint32_t last_cleared_ = 0;
};

} // namespace touchline::actors
