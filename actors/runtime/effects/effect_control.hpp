// The entity that remembers which effects are paused. Every node's dispatcher reads it.
#pragma once

#include "messages/runtime/effects.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

inline constexpr std::string_view effect_control_address = "effect-control/cluster";

/// The numbers of the effect with this name, or of all effects for an empty name.
tl::expected<std::vector<uint32_t>, refusal> effects_named(const std::string& name);

/// Null if the effect is not paused.
const PausedEffects::Entry* find_pause(const PausedEffects& all, uint32_t number);

struct effect_control {
  static constexpr std::string_view kind = "effect-control";
  using state = PausedEffects;
  using event = PausedEffects;
  using messages
    = message_list<EffectsPause, EffectsResume, PausedEffectsGet, EffectsList, EffectsRetry>;

  static decided<event> decide(state now, const EffectsPause&, const header&);
  static decided<event> decide(const state& now, const EffectsResume&, const header&);
  static decided<event> decide(const state& now, const PausedEffectsGet&, const header&);

  /// A leader passes a client's EffectsList and EffectsRetry to its dispatcher instead.
  static decided<event> decide(const state&, const google::protobuf::Message&, const header&);

  static void apply(state& now, const event& changed);
};

} // namespace touchline::actors
