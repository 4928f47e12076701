// Routes that make a season's fixtures from a file or from scheduling rules.
#include "server/routes/route_groups.hpp"

#include "messages/fixtures.hpp"
#include "messages/runtime/permissions.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "server/routes/fixture_draft.hpp"
#include "server/routes/season_import.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

/// football.json, of which other fields are not read.
json season_schema() {
  auto score = object_of(
    {{"ft", {{"type", "array"}, {"items", number()}, {"minItems", 2}, {"maxItems", 2}}}}, {"ft"});
  auto match = object_of({{"date", text()},
                          {"team1", text()},
                          {"team2", text()},
                          {"round", text()},
                          {"time", text()},
                          {"score", std::move(score)}},
                         {"round", "time", "score"});
  return object_of(
    {{"name", text("Premier League 2022/23")}, {"matches", list_of(std::move(match))}});
}

json import_schema() {
  auto change = object_of({{"number", number()},
                           {"match", text("Ash – Bay")},
                           {"before", text("What the league has.")},
                           {"after", text("What the file has.")}});
  auto fault = object_of({{"place", text("row 12")}, {"reason", text()}});
  return object_of(
    {{"league", text()},
     {"season", text()},
     {"league_name", text()},
     {"teams", number()},
     {"fixtures", number()},
     {"results_now", number("Recorded by this request, or to be recorded.")},
     {"results_before", number("Found as they were recorded before.")},
     {"table", text("Where the table is.")},
     {"format", text("What the file is.")},
     {"preview", {{"type", "boolean"}}},
     {"new_teams", list_of(text())},
     {"other_names", list_of(text())},
     {"new_matches", list_of(change)},
     {"moved", list_of(change)},
     {"called_off", list_of(change)},
     {"results", list_of(change)},
     {"corrected", list_of(change)},
     {"kept", list_of(change)},
     {"left_out", list_of(std::move(fault))},
     {"notes", list_of(text())},
     {"questions", list_of(text())},
     {"team_questions", list_of(object_of({{"question", text("One of `questions`.")},
                                           {"name", text("The team's name in the file.")},
                                           {"similar", list_of(text("A team of the league."))}}))},
     {"seasons",
      {{"type", "array"},
       {"items", {{"type", "object"}}},
       {"description", "The same of each, when the file has several."}}}});
}

json wishes_schema() {
  return object_of(
    {{"wishes", text("One in a line, as docs/reference/scheduling.md explains them.")},
     {"teams", list_of(text("A name, unless the wishes have the teams."))},
     {"seed", number("The same seed gives the same list.")},
     {"seconds", number("How long to search, about: 1 to 10.")}},
    {"teams", "seed", "seconds"});
}

json draft_schema() {
  const auto wish = [](const json& more) {
    json fields{{"line", number("0 for a wish that is there from the start.")},
                {"wish", text()},
                {"must", json{{"type", "boolean"}}}};
    fields.update(more);
    return object_of(fields);
  };
  return object_of(
    {{"list", json{{"$ref", "#/components/schemas/FixtureListGenerate"}}},
     {"playable", flag("Every wish that must be is met.")},
     {"unmet", list_of(wish({{"matches", list_of(number("Number of a fixture in the list."))},
                             {"instead", list_of(wish(json::object()))}}))},
     {"contradiction", list_of(wish(json::object()))},
     {"report", text("The same in sentences.")}});
}

} // namespace

} // namespace json_schema

namespace {

/// Importing and drafting need the permission to generate the season's fixture list.
std::optional<problem> check_may_generate(const Grant& who, const std::string& league,
                                          const std::string& season) {
  FixtureListGenerate list;
  list.set_league(league);
  list.set_season(season);
  auto why = check_permission(who, *catalogue_data::find(number_of<FixtureListGenerate>), list);
  return why ? std::optional{problem_of(*why)} : std::nullopt;
}

http_response serve_import(league_services& services, const exchange& x) {
  auto file = read_import(x.request);
  if (!file)
    return response_of(file.error());
  for (auto& target : file->targets)
    if (auto why = check_may_generate(*x.holder, target.league, target.season))
      return response_of(*why);
  return run_import(services.base.access, *file, x.sender());
}

void serve_draft(league_services& services, const shared_exchange& x) {
  const auto league = x->path.field("league");
  const auto season = x->path.field("season");
  if (auto why = check_may_generate(*x->holder, league, season))
    return x->refuse(*why);
  run_on(services.planner, x, [&services, league, season](const exchange& y) {
    auto asked = read_draft_request(y.request);
    return asked ? run_draft(services.base.access, league, season, *asked)
                 : response_of(asked.error());
  });
}

std::vector<route_parameter> import_parameters() {
  return {{"file", "query", "The name of the file, as 2022-23/en.1.json"},
          {"name", "query", "The league and the season, where the file does not say them"},
          {"rules", "query", "Whose rules apply, as standard; otherwise the file's name tells"},
          {"into", "query", "Key of the league, if it does not follow from its name"},
          {"season", "query", "Key of the season, if it does not follow from the file"},
          {"preview", "query", "true to see what would change, without changing it"},
          {"corrections", "query", "true to take results that the file has otherwise"},
          {"points_per_game", "query", "true to decide a season that was not finished"},
          {"meetings", "query", "How often every two teams meet, where the matches do not tell"},
          {"points_halved", "query", "true if half of the points go on after a split"},
          {"undo", "query", "Takes back an import of into and season: its id, or newest"},
          {"dates", "query", "What stands first in 05/09/2026: day or month"},
          {"team", "query", "A name of the file and the team that it is: Ash FC=ash"},
          {"column", "query", "What a column holds and its heading: home=Club A"}};
}

} // namespace

void add_import_routes(route_list& routes, league_services& services) {
  routes.add(
    {"POST", "/v1/imports", "season.import", permission::signed_in,
     on_worker(services.importer, std::bind_front(serve_import, std::ref(services))),
     route_description{
       .summary = "Bring a season up to date from a file: football.json, CSV, XLSX or Football.TXT",
       .parameters = import_parameters(),
       .request = {"Season", json_schema::season_schema()},
       .other_request_type = "text/csv",
       .response = {"Import", json_schema::import_schema()}}});
  routes.add(
    {"POST", season_path("fixtures/draft"), "fixturelist.draft", permission::signed_in,
     std::bind_front(serve_draft, std::ref(services)),
     route_description{
       .summary = "Make a fixture list from wishes, for the league to accept; nothing is recorded",
       .parameters = {league_in_path, season_in_path},
       .request = {"Wishes", json_schema::wishes_schema()},
       .response = {"Draft", json_schema::draft_schema()},
       .messages = {FixtureListGenerate::descriptor()}}});
}

} // namespace touchline::front
