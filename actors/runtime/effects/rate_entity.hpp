// The entity that stores what the next leader must know about an effect's rate. It has no clock:
// the rate_coordinator that holds the latest epoch tells it how much time has passed.
#pragma once

#include "messages/runtime/effects.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

struct rate_entity {
  static constexpr std::string_view kind = "effect-rate";
  using state = EffectRateState;
  using event = EffectRateChange;
  using messages = message_list<EffectRateClaim, EffectRateUpdate, EffectPermitsRequest>;

  static decided<event> decide(state stored, const EffectRateClaim&, const header&);
  static decided<event> decide(const state& stored, const EffectRateUpdate&, const header&);

  /// A leader passes it to its dispatcher instead.
  static decided<event> decide(const state&, const EffectPermitsRequest&, const header&);

  static void apply(state& stored, const event& change);
};

/// By the number of the effect's message, which survives a renaming.
std::string rate_address(uint32_t effect);

} // namespace touchline::actors
