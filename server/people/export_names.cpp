#include "server/people/export_names.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "server/people/league_states.hpp"

#include <map>

namespace touchline::people {

namespace {

using nlohmann::json;

class key_names {
public:
  explicit key_names(const people_directory& directory) : directory_{directory} {}

  /// `key` is "COMPETITION/SEASON". Later seasons must come later, because their name prevails.
  void add_season(const std::string& key, const actors::FixtureManagerState& season) {
    if (!season.league_name().empty())
      competitions_[key.substr(0, key.find('/'))] = season.league_name();
    for (const auto& match : season.fixtures())
      matches_[key][match.number()] = {match.home(), match.away()};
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
    // A suspension can be about a match of another competition.
    const auto own_season = address.substr(address.find('/') + 1);
    const auto slash = std::min(own_season.find('/'), own_season.size());
    const auto season
      = matches_.find((text("league").empty() ? own_season.substr(0, slash) : text("league"))
                      + (text("season").empty() ? own_season.substr(slash) : '/' + text("season")));
    if (const auto number = fields.value("number", json{});
        season != matches_.end() && number.is_number())
      if (const auto match = season->second.find(number.get<uint32_t>());
          match != season->second.end())
        out["number"] = {{"home", team_name(tenant, match->second.first)},
                         {"away", team_name(tenant, match->second.second)}};
    return out;
  }

private:
  std::string team_name(const std::string& tenant, const std::string& team) const {
    const auto found = directory_.team_names.find({tenant, team});
    return found == directory_.team_names.end() ? std::string{} : found->second;
  }

  const people_directory& directory_;
  std::map<std::string, std::string> competitions_;
  /// The keys of the home and away teams, by season and match number.
  std::map<std::string, std::map<uint32_t, std::pair<std::string, std::string>>> matches_;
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
  return {};
}

} // namespace touchline::people
