#include "server/people/person_json.hpp"

#include <date/date.h>

#include <chrono>

namespace touchline::people {

std::string day_text(int64_t ms) {
  const date::sys_time<std::chrono::milliseconds> time{std::chrono::milliseconds{ms}};
  return ms == 0 ? std::string{} : date::format("%F", time);
}

nlohmann::json person_json(const person& who) {
  auto teams = nlohmann::json::array();
  for (const auto& team : who.teams)
    teams.push_back(
      {{"team", team.name}, {"joined", day_text(team.from_ms)}, {"left", day_text(team.until_ms)}});
  return {{"id", who.id},
          {"ids", who.ids},
          {"name", who.name},
          {"earlier_names", who.earlier_names},
          {"date_of_birth", who.date_of_birth},
          {"roles", who.roles},
          {"teams", std::move(teams)},
          {"left", day_text(who.left_ms)}};
}

} // namespace touchline::people
