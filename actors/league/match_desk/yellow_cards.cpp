#include "actors/league/match_desk/yellow_cards.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

uint32_t matches_for_yellow_cards(const DeskRules& rules, uint32_t count) {
  const auto& steps = rules.yellow_card_steps().steps();
  if (steps.empty())
    return rules.yellow_cards() > 0 && count % rules.yellow_cards() == 0 ? 1 : 0;
  if (const auto at = std::ranges::find(steps, count, &YellowCardSteps::Step::cards);
      at != steps.end())
    return at->matches();
  const auto& last = steps[steps.size() - 1];
  const auto interval = last.cards() - (steps.size() > 1 ? steps[steps.size() - 2].cards() : 0);
  return count > last.cards() && (count - last.cards()) % interval == 0 ? last.matches() : 0;
}

std::optional<phrase> check_yellow_card_reset(const MatchDeskState& desk,
                                              const YellowCardReset& reset) {
  if (reset.round().empty() || std::ranges::count(desk.rounds().names(), reset.round()) > 0)
    return std::nullopt;
  return phrase("sheet.unknown-reset-round",
                "{division, division} has no round called \"{round}\". Choose the last round "
                "whose yellow cards are cleared.",
                {{"division", desk.league()}, {"round", excerpt(reset.round())}});
}

reset_phases::reset_phases(const MatchDeskState& desk) {
  if (!desk.rules().has_yellow_card_reset())
    return;
  uint32_t number = 0;
  for (const auto& name : desk.rounds().names()) {
    numbers_.try_emplace(name, ++number);
    if (name == desk.rules().yellow_card_reset().round())
      last_cleared_ = number;
  }
}

SharedRecord::ResetPhase reset_phases::of(const Fixture& match) const {
  const auto named = numbers_.find(match.round());
  const auto round = match.stage() > 0 || named == numbers_.end() ? match.stage() : named->second;
  if (last_cleared_ == 0 || round < last_cleared_)
    return SharedRecord::BEFORE_RESET;
  return round == last_cleared_ ? SharedRecord::IN_LAST_ROUND : SharedRecord::AFTER_RESET;
}

} // namespace touchline::actors
