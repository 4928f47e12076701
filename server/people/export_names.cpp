#include "server/people/export_names.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "server/people/league_states.hpp"

#include <map>

namespace touchline::people {

namespace {

using nlohmann::json;

bool is_account_message(const std::string& field) {
  return field == "IdentityEvent.notice" || field == "AccountDetails.notices";
}

class key_names {
public:
  explicit key_names(const people_directory& directory) : directory_{directory} {}

  /// `key` is "COMPETITION/SEASON". Later seasons must come later, because their name prevails.
  void add_season(const std::string& key, const actors::FixtureManagerState& season) {
    if (!season.league_name().empty())
      competitions_[key.substr(0, key.find('/'))] = season.league_name();
    for (const auto& match : season.fixtures())
      matches_[{key, match.number()}] = {match.home(), match.away()};
  }

  /// A league that was never described goes by the name of its first competition.
  std::string first_competition() const {
    return competitions_.empty() ? std::string{} : competitions_.begin()->second;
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
    if (const auto found = competitions_.find(text("league")); found != competitions_.end())
      add("league", found->second);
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
      if (const auto match = matches_.find({season, number.get<uint32_t>()});
          match != matches_.end())
        out["number"] = {{"home", team_name(tenant, match->second.first)},
                         {"away", team_name(tenant, match->second.second)}};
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
    if (const auto found = competitions_.find(key); found != competitions_.end())
      message.replace(0, key.size(), found->second);
    return message;
  }

private:
  std::string team_name(const std::string& tenant, const std::string& team) const {
    const auto found = directory_.team_names.find({tenant, team});
    return found == directory_.team_names.end() ? std::string{} : found->second;
  }

  const people_directory& directory_;
  std::map<std::string, std::string> competitions_;
  /// The keys of the home and away teams, by season and match number.
  std::map<std::pair<std::string, uint32_t>, std::pair<std::string, std::string>> matches_;
};

} // namespace

tl::expected<void, refusal> add_export_names(const storage::store& from,
                                             const people_directory& directory, json& exported) {
  constexpr std::string_view prefix = "fixture-manager/";
  key_names names{directory};
  auto done = visit_states<actors::FixtureManagerState>(
    from, directory.tenants, prefix, [&](auto&, const std::string& address, const auto& season) {
      names.add_season(address.substr(prefix.size()), season);
    });
  if (!done)
    return done;
  const auto& pyramid = directory.tenants.front();
  const auto league
    = actors::league_of(nodes::read_state_of<actors::PyramidState>(from, "pyramid/" + pyramid)
                          .value_or(actors::PyramidState{}),
                        pyramid);
  const auto& name = league.settings().name();
  exported["league_name"] = name.empty() ? names.first_competition() : name;
  for (auto& record : exported["records"])
    if (record.contains("fields"))
      record["names"] = names.names_in(record);
    else if (is_account_message(record.value("type", "")))
      record["names"] = {{"text", names.with_names(record.value("text", ""))}};
  return {};
}

} // namespace touchline::people
