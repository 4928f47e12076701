#include "server/imports/reports/played_output.hpp"

#include "server/shared/formats/cup_output.hpp"
#include "server/shared/formats/table_format.hpp"

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

nlohmann::ordered_json played_json(const played_season& season) {
  if (!season.cup)
    return table_json(season.table);
  nlohmann::ordered_json out{{"league", season.cup->league_name()},
                             {"season", season.cup->season()},
                             {"complete", season.cup->complete()}};
  out.update(cup_result_json(*season.cup));
  return out;
}

} // namespace

std::string format_played(const std::vector<played_season>& seasons, output_format format) {
  if (format == output_format::json) {
    auto all = nlohmann::ordered_json::array();
    for (const auto& x : seasons)
      all.push_back(played_json(x));
    return (all.size() == 1 ? all.front() : nlohmann::ordered_json{{"seasons", all}}).dump() + '\n';
  }
  std::vector<LeagueTable> tables;
  for (const auto& x : seasons)
    if (!x.cup)
      tables.push_back(x.table);
  auto out = tables.empty() ? std::string{} : format_tables(tables, format);
  for (const auto& x : seasons)
    if (x.cup)
      out.append(out.empty() ? "" : "\n")
        .append(format == output_format::csv ? cup_output_csv(*x.cup) : cup_output_text(*x.cup));
  return out;
}

} // namespace touchline::server
