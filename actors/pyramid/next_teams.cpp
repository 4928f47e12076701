#include "actors/pyramid/next_teams.hpp"

namespace touchline::actors {

std::string names_in_words(const std::vector<std::string>& names) {
  constexpr size_t max_names = 6;
  std::string text;
  const auto shown = names.size() > max_names ? max_names - 1 : names.size();
  for (size_t i = 0; i < shown; ++i)
    text.append(i == 0 ? "" : i + 1 == names.size() ? " and " : ", ").append(names[i]);
  if (shown < names.size())
    text.append(" and ").append(std::to_string(names.size() - shown)).append(" more");
  return text;
}

} // namespace touchline::actors
