#include "server/people/exports/export_names.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "touchline/entity_access.hpp"

#include <map>

namespace touchline::people {

namespace {

using nlohmann::json;

bool is_account_message(const std::string& field) {
  return field == "IdentityEvent.notice" || field == "AccountDetails.notices";
}

class key_names {
public:
  explicit key_names(place_reader& places) : places_{places} {
    constexpr std::string_view prefix = "fixture-manager/";
    for (const auto& [tenant, records] : places.directory().records)
      for (const auto& [address, entity] : records.entities)
        if (address.starts_with(prefix))
          seasons_[address.substr(prefix.size(), address.rfind('/') - prefix.size())].insert(
            address);
  }

  std::string first_competition() const {
    for (const auto& [key, addresses] : seasons_)
      if (auto name = competition_name(key); !name.empty())
        return name;
    return {};
  }

  json names_in(const json& record) const {
    const auto& fields = record.at("fields");
    const auto address = record.value("address", "");
    const auto tenant = pyramid_of_address(address);
    const auto text = [&fields](const char* key) {
      return fields.contains(key) && fields[key].is_string() ? fields[key].get<std::string>() : "";
    };
    auto out = json::object();
    const auto add = [&out](const char* key, const std::string& name) {
      if (!name.empty())
        out[key] = name;
    };
    add("team", team_name(tenant, record.value("team", "")));
    for (const auto* key : {"team", "from_team", "to_team", "other_team", "with"})
      add(key, team_name(tenant, text(key)));
    add("league", competition_name(text("league")));
    if (auto written = json::parse(text("phrase"), nullptr, false);
        written.contains("parameters")) {
      if (auto& parameters = written["parameters"]; parameters.contains("team"))
        parameters["team"] = team_name(tenant, parameters.value("team", ""));
      out["phrase"] = std::move(written);
    }
    // A suspension can be about a match of another competition.
    const auto own_season = address.substr(address.find('/') + 1);
    const auto slash = std::min(own_season.find('/'), own_season.size());
    const auto season
      = (text("league").empty() ? own_season.substr(0, slash) : text("league"))
        + (text("season").empty() ? own_season.substr(slash) : '/' + text("season"));
    if (const auto number = fields.value("number", json{}); number.is_number())
      if (const auto* match
          = places_.match_of({"fixture-manager/" + season, {}, number.get<uint32_t>()}))
        out["number"] = {{"home", team_name(tenant, match->home())},
                         {"away", team_name(tenant, match->away())}};
    return out;
  }

  /// The server's message to a club about a transfer begins with the key of a competition, and may
  /// end with that of a team and a full stop.
  std::string with_names(std::string message) const {
    const auto key = message.substr(0, message.find_first_of(" :"));
    const auto last = message.rfind(' ') + 1;
    const auto team
      = team_name(std::string{pyramid_of(key)}, message.substr(last, message.size() - last - 1));
    if (!team.empty())
      message.replace(last, std::string::npos, team + '.');
    if (const auto name = competition_name(key); !name.empty())
      message.replace(0, key.size(), name);
    return message;
  }

private:
  std::string team_name(const std::string& tenant, const std::string& team) const {
    const auto found = places_.directory().team_names.find({tenant, team});
    return found == places_.directory().team_names.end() ? std::string{} : found->second;
  }

  /// The latest season's name prevails.
  std::string competition_name(const std::string& key) const {
    if (const auto at = seasons_.find(key); at != seasons_.end())
      for (const auto& address : at->second)
        if (const auto& name = places_.season_of({address, {}})->league_name(); !name.empty())
          return name;
    return {};
  }

  place_reader& places_;
  /// The addresses of each competition's seasons, the latest first.
  std::map<std::string, std::set<std::string, std::greater<>>> seasons_;
};

} // namespace

std::string league_name(stored_entities from, place_reader& places) {
  const auto& pyramid = places.directory().tenants.front();
  const auto league = actors::league_of(
    from.state<actors::PyramidState>("pyramid/" + pyramid).value_or(actors::PyramidState{}),
    pyramid);
  const auto& name = league.settings().name();
  return name.empty() ? key_names{places}.first_competition() : name;
}

void add_export_names(place_reader& places, nlohmann::json& records) {
  const key_names names{places};
  for (auto& record : records)
    if (record.contains("fields"))
      record["names"] = names.names_in(record);
    else if (is_account_message(record.value("type", "")))
      record["names"] = {{"text", names.with_names(record.value("text", ""))}};
}

} // namespace touchline::people
