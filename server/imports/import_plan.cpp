#include "server/imports/import_plan.hpp"

#include "server/shared/formats/digest.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace touchline::server {

const SeasonImport* known_season::unfinished_import() const {
  if (!imports || imports->imports().empty() || imports->imports().rbegin()->has_rules_after())
    return nullptr;
  return &*imports->imports().rbegin();
}

bool season_update::is_empty() const {
  return teams.empty() && aliases.empty() && opening.empty() && commands.empty()
         && !has_later_changes;
}

const FixtureListGenerate* season_update::list() const {
  for (const auto& x : opening)
    if (const auto* found = std::get_if<FixtureListGenerate>(&x))
      return found;
  return nullptr;
}

std::string season_update::fingerprint() const {
  auto text = league + '/' + season + '/' + std::to_string(adjustments);
  const auto add = [&text](const auto& message) { message.AppendToString(&text); };
  std::ranges::for_each(teams, add);
  for (const auto& x : opening)
    std::visit(add, x);
  for (const auto& x : commands)
    std::visit(add, x.message);
  for (const auto changes : match_change_lists) {
    text += '\n';
    for (const auto& x : report.*changes)
      text.append(x.match).append("|").append(x.before).append("|").append(x.after).append("|");
  }
  return digest_of(text);
}

} // namespace touchline::server
