#include "server/imports/requests/import_routes.hpp"

#include "messages/league/pyramid.hpp"
#include "server/quotas/quota_demand.hpp"

#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/permissions.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/requests/season_import.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/shared/gateway/league_route.hpp"
#include "text/json_schema.hpp"

namespace touchline::server {

namespace schemas {

using namespace json_schema;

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
  return object_of({{"name", text("The division and season, such as Premier League 2022/23.")},
                    {"matches", list_of(std::move(match))}});
}

json translatable_text() {
  return text("The text as a translatable phrase: JSON with `code`, `pattern` and `parameters`.");
}

json described(json schema, const char* description) {
  schema["description"] = description;
  return schema;
}

json interpretation_schema() {
  const auto choice = object_of(
    {{"parameter", text("The parameter that changes this choice.")},
     {"subject", text("The sheet, column, competition or stage that it is about, or empty.")},
     {"value", text("What was chosen.")},
     {"basis", text("stated, remembered, certain or guessed.")},
     {"alternatives", described(list_of(text()), "The allowed values. Empty for free text.")},
     {"reason", text("What a guess rests on, or empty.")},
     {"reason_phrase", translatable_text()},
     {"sheet", text("A column's sheet, if the file has several.")},
     {"heading", text("A column's heading.")},
     {"samples", described(list_of(text()), "A column's first values.")}},
    {"reason_phrase"});
  const auto with_rows = [](const char* description, json fields) {
    fields.update({{"count", number("The number of rows.")},
                   {"rows", text("The rows, such as rows 2 to 10.")},
                   {"rows_phrase", translatable_text()}});
    return described(list_of(object_of(std::move(fields), {"reason_phrase"})), description);
  };
  return object_of(
    {{"choices", described(list_of(choice), "Every choice that was made in reading the file.")},
     {"parts", with_rows("The rows of each competition, season and stage.",
                         {{"league", text()},
                          {"competition", text("The name of the division or cup.")},
                          {"season", text()},
                          {"stage", text("The stage, or empty for a division's ordinary matches.")},
                          {"counts", flag("False for play-offs beside a table.")}})},
     {"rows",
      object_of(
        {{"read", number("The number of rows that are not empty.")},
         {"imported", number("The number of rows that give a match.")},
         {"headings", number("The number of headings and titles among the other rows.")},
         {"left_out", with_rows("The other rows, by reason.",
                                {{"reason", text()}, {"reason_phrase", translatable_text()}})}})}});
}

json remedies_schema() {
  const auto answer = object_of({{"parameter", text("The parameter to send.")},
                                 {"subject", text("What the answer is about, or empty.")},
                                 {"value", text("The value for that subject.")}});
  return described(
    list_of(object_of({{"label", text("What the answers do, as the text of a button.")},
                       {"label_phrase", translatable_text()},
                       {"answers", described(list_of(answer), "To be sent together.")}},
                      {"label_phrase"})),
    "Sets of parameters that would settle it.");
}

json finding_schema() {
  return object_of({{"group", text("values, statuses, columns, teams, outcome or seasons.")},
                    {"code", text()},
                    {"text", text()},
                    {"text_phrase", translatable_text()},
                    {"rows", list_of(text("The `id` of a row of the grid."))},
                    {"remedies", remedies_schema()}},
                   {"text_phrase"});
}

json outcome_schema() {
  const auto row = object_of(
    {{"team", text()},
     {"played", number()},
     {"goal_difference", described({{"type", "integer"}}, "Goals scored less goals conceded.")},
     {"points", {{"type", "integer"}}}});
  const auto match = object_of({{"date", text()},
                                {"time", text()},
                                {"round", text()},
                                {"home", text()},
                                {"away", text()},
                                {"outcome", text("The score or status, or empty for a fixture.")},
                                {"outcome_phrase", translatable_text()}},
                               {"outcome_phrase"});
  return object_of(
    {{"tables", described(list_of(object_of({{"name", text()}, {"rows", list_of(row)}})),
                          "The table of the division, or of each group.")},
     {"matches", list_of(match)}});
}

json grid_schema() {
  const auto row
    = object_of({{"id", text("As the parameters `row` and `cell` name the row.")},
                 {"cells", described(list_of(text()), "One for each of `fields`.")},
                 {"unused", described(list_of(text()), "The cells of the unused columns.")},
                 {"text", text("The whole row, if it names no teams.")},
                 {"status", text("The status in the file's own words.")},
                 {"skipped", flag("True if `row` leaves it out.")},
                 {"reason", text("Why the row is not imported, or empty.")},
                 {"reason_phrase", translatable_text()}},
                {"reason_phrase"});
  return object_of({{"fields", described(list_of(text()), "The fields that `cell` can correct.")},
                    {"unused", described(list_of(text()), "The unused columns.")},
                    {"rows", list_of(row)}});
}

json open_question_schema() {
  return object_of({{"parameter", text("The parameter that answers the question.")},
                    {"subject", text("What the question is about, or empty.")},
                    {"question", text("One of `questions`.")},
                    {"question_phrase", translatable_text()},
                    {"alternatives", described(list_of(text()), "The possible answers.")},
                    {"remedies", remedies_schema()}},
                   {"question_phrase"});
}

json import_schema() {
  const auto translatable = translatable_text();
  auto phrases = list_of(translatable);
  phrases["description"] = "The phrase for each text in the corresponding list, in the same order.";
  auto change = object_of({{"number", number()},
                           {"match", text("The home and away teams.")},
                           {"before", text("The value recorded before the import.")},
                           {"before_phrase", translatable},
                           {"after", text("The value in the file.")},
                           {"after_phrase", translatable}},
                          {"before_phrase", "after_phrase"});
  auto fault = object_of({{"place", text("Where the problem is in the file, such as row 12.")},
                          {"place_phrase", translatable},
                          {"reason", text()},
                          {"reason_phrase", translatable}},
                         {"place_phrase", "reason_phrase"});
  return object_of(
    {{"league", text()},
     {"season", text()},
     {"league_name", text()},
     {"teams", number("The number of teams.")},
     {"fixtures", number("The number of matches.")},
     {"results_now", number("The number of results that this import records, or would record.")},
     {"results_before", number("The number of results in the file that were already recorded.")},
     {"table", text("The URL of the table.")},
     {"format", text("The format of the file.")},
     {"preview", {{"type", "boolean"}}},
     {"plan", text("Identifies the changes. Send it with the import to make only those.")},
     {"new_teams", list_of(text())},
     {"other_names", list_of(text())},
     {"other_names_phrases", phrases},
     {"new_matches", list_of(change)},
     {"moved", list_of(change)},
     {"called_off", list_of(change)},
     {"results", list_of(change)},
     {"corrected", list_of(change)},
     {"kept", list_of(change)},
     {"left_out", list_of(std::move(fault))},
     {"notes", list_of(text())},
     {"notes_phrases", phrases},
     {"questions", list_of(text())},
     {"questions_phrases", phrases},
     {"team_questions",
      list_of(object_of({{"question", text("One of `questions`.")},
                         {"name", text("The team's name in the file.")},
                         {"similar", list_of(text("A team in the division."))}}))},
     {"findings", described(list_of(finding_schema()), "Where the outcome differs from the file.")},
     {"notices", described(list_of(finding_schema()),
                           "Findings that need no action. Their texts are among the notes.")},
     {"outcome", described(outcome_schema(), "In a preview, the resulting tables and matches.")},
     {"grid", described(grid_schema(), "With grid=json, the rows as they were read.")},
     {"interpretation", described(interpretation_schema(), "How the file was read.")},
     {"open_questions", described(list_of(open_question_schema()),
                                  "The questions that a parameter other than `team` answers.")},
     {"seasons",
      {{"type", "array"},
       {"items", {{"type", "object"}}},
       {"description", "A report like this one for each season, if the file contains several."}}},
     {"cup", flag("True for a cup. The fields below are present only then.")},
     {"winner", text("The name of the team that won the cup, or empty.")},
     {"winner_key", text("The key of that team.")},
     {"runner_up", text("The name of the team that lost the final, or empty.")},
     {"third", text("The name of the team that came third, or empty.")},
     {"plate_winner", text("The name of the team that won the plate, or empty.")},
     {"rounds",
      {{"type", "array"},
       {"items", {{"type", "object"}}},
       {"description", "Each round's group tables or ties. Empty in a preview."}}}},
    {"plan", "findings", "notices", "outcome", "grid", "interpretation", "open_questions", "cup",
     "winner", "winner_key", "runner_up", "third", "plate_winner", "rounds"});
}

} // namespace

} // namespace schemas

namespace {

/// Importing needs the permission to generate the season's fixture list.
std::optional<refusal> check_may_generate(write_gate& writes, const Grant& who,
                                          const std::string& league, const std::string& season) {
  FixtureListGenerate list;
  list.set_league(league);
  list.set_season(season);
  if (auto why = check_permission(who, *catalogue_data::find(number_of<FixtureListGenerate>), list))
    return why;
  return writes.check_not_suspended(who, std::string{pyramid_of(league)});
}

std::optional<refusal> check_import_quotas(write_gate& writes, const Grant& who,
                                           const std::vector<imported_season>& seasons) {
  std::map<std::string, quota_demand> demands;
  for (const auto& season : seasons) {
    const auto& plan = season.plan;
    auto& demand = demands[std::string{pyramid_of(plan.league)}];
    demand.competitions.insert(plan.league);
    // The answers decide which teams are new.
    if (!plan.report.questions.empty())
      continue;
    const auto add = [&demand](const auto& teams) {
      for (const auto& x : teams)
        demand.teams.insert(x.team());
    };
    add(plan.teams);
    if (const auto& cup = plan.cup)
      add(cup->teams());
    if (const auto* list = plan.list())
      add(list->teams());
  }
  for (const auto& [pyramid, demand] : demands)
    if (auto why = writes.check_room(who, pyramid, demand))
      return why;
  return std::nullopt;
}

route_response serve_import(const route_request& request, const league_query& query) {
  auto& writes = query.services.get<write_gate>();
  return run_import(query.services.base.access, request, query.current.caller(),
                    std::bind_front(check_may_generate, std::ref(writes), std::cref(query.who)),
                    std::bind_front(check_import_quotas, std::ref(writes), std::cref(query.who)));
}

std::vector<route_parameter> import_route_parameters() {
  std::vector<route_parameter> out{
    {"file", "query", "The name of the file, such as 2022-23/en.1.json"},
    {"name", "query", "The name of the division and season. By default they come from the file."},
    {"rules", "query",
     "The rule set, such as standard. By default it is chosen from the file name."},
    {"preview", "query", "Set to true to see what would change, without saving anything"},
    {"plan", "query",
     "The `plan` of a preview. The import is refused if it would now do anything else."},
    {"grid", "query",
     "Previews the file. json adds its rows as they were read, and csv returns only those."},
    {"forget", "query", "Set to true to ignore what is remembered of the league's previous file"},
    {"corrections", "query", "Set to true to overwrite recorded results that differ from the file"},
    {"points_per_game", "query", "Set to true to decide an unfinished season on points per game"},
    {"points_halved", "query", "Set to true if points are halved when the division splits"},
    {"undo", "query", "The ID of an import to undo, or `newest`. Requires `into` and `season`."},
    {"team", "query", "Maps a team name in the file to a team's key, such as Ash FC=ash"}};
  for (const auto& x : import_options())
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the names are string literals.
    out.push_back({to_string(x.about).data(), "query", x.help});
  return out;
}

} // namespace

void add_import_routes(application& app) {
  add_league_route(
    app, "POST /v1/imports", serve_import,
    {.name = "season.import",
     .allow = permission::signed_in,
     .content_type = json_media_type,
     .description
     = "Import or update a season from a football.json, CSV, XLSX or Football.TXT file",
     .queue = import_queue,
     .api = {.parameters = import_route_parameters(),
             .request = {"Season", schemas::season_schema().dump()},
             .other_request_type = "text/csv",
             .response = {"Import", schemas::import_schema().dump()}}});
}

} // namespace touchline::server
