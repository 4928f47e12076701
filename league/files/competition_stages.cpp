#include "league/files/competition_stages.hpp"

namespace touchline::league {

competition_stages find_stages(std::span<const named_match> matches,
                               std::span<const named_match> unpaired, std::string_view name,
                               interpretation& /*how*/) {
  competition_stages found{std::nullopt, find_parts(matches, name)};
  auto stages = find_cup_stages(matches, unpaired);
  if (is_cup(stages, name) || (found.parts.is_knock_out && !stages.main.empty()))
    found.cup = std::move(stages);
  return found;
}

} // namespace touchline::league
