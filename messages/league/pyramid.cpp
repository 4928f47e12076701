#include "messages/league/pyramid.hpp"

#include <algorithm>

namespace touchline {

std::string_view pyramid_of(std::string_view league) {
  auto point = league.rfind('.');
  if (point == std::string_view::npos || point == 0 || point + 1 == league.size())
    return league;
  auto tier = league.substr(point + 1);
  auto is_number = std::ranges::all_of(tier, [](char c) { return c >= '0' && c <= '9'; });
  return is_number ? league.substr(0, point) : league;
}

std::string team_id(std::string_view pyramid, std::string_view division, std::string_view team) {
  const auto tenant = pyramid_of(division);
  return tenant == pyramid ? std::string{team} : std::string{tenant}.append("/").append(team);
}

} // namespace touchline
