#include "league/files/season_naming.hpp"

#include "league/located_json.hpp"

#include <algorithm>
#include <array>

namespace touchline::league {

namespace {

struct known_league {
  std::string_view code; ///< of football-data.co.uk and its like; empty for none
  std::string_view country;
  int tier;
  std::string_view name;
};

// Names that files give by a code alone, as openfootball has them.
constexpr std::array known_leagues
  = std::to_array<known_league>({{"E0", "en", 1, "English Premier League"},
                                 {"E1", "en", 2, "English Championship"},
                                 {"E2", "en", 3, "English League One"},
                                 {"E3", "en", 4, "English League Two"},
                                 {"EC", "en", 5, "English National League"},
                                 {"D1", "de", 1, "Deutsche Bundesliga"},
                                 {"D2", "de", 2, "Deutsche 2. Bundesliga"},
                                 {"I1", "it", 1, "Italian Serie A"},
                                 {"I2", "it", 2, "Italian Serie B"},
                                 {"SP1", "es", 1, "Spanish Primera División"},
                                 {"SP2", "es", 2, "Spanish Segunda División"},
                                 {"F1", "fr", 1, "French Ligue 1"},
                                 {"F2", "fr", 2, "French Ligue 2"},
                                 {"N1", "nl", 1, "Dutch Eredivisie"},
                                 {"B1", "be", 1, "Belgian First Division A"},
                                 {"P1", "pt", 1, "Portuguese Primeira Liga"},
                                 {"T1", "tr", 1, "Turkish Süper Lig"},
                                 {"G1", "gr", 1, "Greek Super League"},
                                 {"SC0", "sco", 1, "Scottish Premiership"},
                                 {"SC1", "sco", 2, "Scottish Championship"},
                                 {"SC2", "sco", 3, "Scottish League One"},
                                 {"SC3", "sco", 4, "Scottish League Two"}});

template <class Test>
std::string name_of_league(const Test& test) {
  const auto known = std::find_if(known_leagues.begin(), known_leagues.end(), test);
  return known == known_leagues.end() ? std::string{} : std::string{known->name};
}

std::string_view without_extension(std::string_view base) {
  const auto point = base.rfind('.');
  return point == std::string_view::npos || point == 0 ? base : base.substr(0, point);
}

// The name and season in the rules of an exported cup.
std::string name_of_export(std::string_view json) {
  const auto document = parse_located_json(json);
  const auto* name = document ? document->find("league_name") : nullptr;
  const auto* season = document ? document->find("season") : nullptr;
  return name == nullptr || season == nullptr ? std::string{} : name->text + ' ' + season->text;
}

// What the name of a file says of a league: a code of openfootball, or the name itself.
std::string name_of_file(std::string_view file_name) {
  const auto file = split_file_name(file_name);
  std::string name;
  if (file.tier) {
    const auto country = file.country == "eng" ? std::string{"en"} : file.country;
    name
      = name_of_league([&](const auto& x) { return x.country == country && x.tier == *file.tier; });
  }
  if (name.empty() && !file_name.empty())
    name = without_extension(file.base);
  if (file.season && !split_league_name(name).second)
    name += ' ' + file.season->text;
  return name;
}

} // namespace

std::optional<season_label> known_season(const interpretation& how, std::string_view title,
                                         std::string_view file_name) {
  const auto* said = how.find(topic::season);
  for (auto label :
       {parse_season_label(how.given().season), split_league_name(how.given().name).second,
        said == nullptr ? std::nullopt : parse_season_label(said->value),
        split_league_name(title).second})
    if (label)
      return label;
  return split_league_name(name_of_file(file_name)).second;
}

void name_source(season_source& source, std::string_view file_name, const interpretation& how) {
  const auto& given = how.given();
  if (source.name.empty() && source.is_exported_cup && given.name.empty())
    source.name = name_of_export(source.exported);
  if (source.name.empty()) {
    source.name = given.name.empty() ? name_of_file(file_name) : given.name;
    if (parse_season_label(given.season) && !split_league_name(source.name).second)
      source.name += ' ' + given.season;
  }
  source.meetings = given.meetings;
  for (auto& match : source.matches)
    if (auto name = name_of_league([&match](const auto& x) { return x.code == match.league; });
        !name.empty())
      match.league = std::move(name);
}

} // namespace touchline::league
