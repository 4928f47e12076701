#include "server/people/person_json.hpp"

#include "actors/league/local_date.hpp"

namespace touchline::people {

std::string day_text(int64_t ms, const std::string& time_zone) {
  return ms == 0 ? std::string{} : actors::local_date(ms, time_zone);
}

nlohmann::json person_json(const person& who) {
  auto teams = nlohmann::json::array();
  for (const auto& team : who.teams)
    teams.push_back({{"team", team.name},
                     {"joined", day_text(team.from_ms, who.time_zone)},
                     {"left", day_text(team.until_ms, who.time_zone)}});
  return {{"id", who.id},
          {"ids", who.ids},
          {"name", who.name},
          {"earlier_names", who.earlier_names},
          {"date_of_birth", who.date_of_birth},
          {"roles", who.roles},
          {"teams", std::move(teams)},
          {"left", day_text(who.left_ms, who.time_zone)}};
}

} // namespace touchline::people
