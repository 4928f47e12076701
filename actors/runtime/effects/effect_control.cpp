#include "actors/runtime/effects/effect_control.hpp"

#include "actors/runtime/effects/effect_executor.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace touchline::actors {

tl::expected<std::vector<uint32_t>, refusal> effects_named(const std::string& name) {
  std::vector<uint32_t> numbers;
  std::vector<std::string> names;
  for (const auto& effect : installed_effects())
    if (names.emplace_back(catalogue_data::find(effect.number)->name) == name || name.empty())
      numbers.push_back(effect.number);
  if (!numbers.empty() || name.empty())
    return numbers;
  return refuse(NOT_FOUND, fmt::format(R"(There is no effect "{}". {})", excerpt(name),
                                       names.empty() ? "This application has no effects."
                                                     : fmt::format("Choose from: {}.",
                                                                   fmt::join(names, ", "))));
}

const PausedEffects::Entry* find_pause(const PausedEffects& all, uint32_t number) {
  for (const auto& entry : all.paused())
    if (entry.number() == number)
      return &entry;
  return nullptr;
}

decided<PausedEffects> effect_control::decide(state now, const EffectsPause& message,
                                              const header&) {
  return effects_named(message.effect()).map([&now](const auto& numbers) {
    for (const auto number : numbers)
      if (!find_pause(now, number))
        now.add_paused()->set_number(number);
    return decision<event>{}.record(now).answer_with(now);
  });
}

decided<PausedEffects> effect_control::decide(const state& now, const EffectsResume& message,
                                              const header&) {
  return effects_named(message.effect()).map([&now](const auto& numbers) {
    state left;
    for (const auto& entry : now.paused())
      if (std::ranges::count(numbers, entry.number()) == 0)
        *left.add_paused() = entry;
    return decision<event>{}.record(left).answer_with(left);
  });
}

decided<PausedEffects> effect_control::decide(const state& now, const PausedEffectsGet&,
                                              const header&) {
  return decision<event>{}.answer_with(now);
}

decided<PausedEffects> effect_control::decide(const state&, const google::protobuf::Message&,
                                              const header&) {
  return refuse(UNSUPPORTED, "Only leaders know the pending effects. Send this from a client, with "
                             "the default consistency.");
}

void effect_control::apply(state& now, const event& changed) {
  now = changed;
}

} // namespace touchline::actors
