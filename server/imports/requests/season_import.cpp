#include "server/imports/requests/season_import.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/preview_report.hpp"
#include "server/imports/reports/update_text.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <map>
#include <utility>

namespace touchline::server {

namespace {

using nlohmann::json;

std::optional<http_problem> read_import_parameter(const std::string& name, const std::string& value,
                                                  import_parameters& into) {
  auto& choice = into.request.choice;
  const std::map<std::string, std::string*> texts{{"file", &into.request.file_name},
                                                  {"name", &choice.reading.name},
                                                  {"rules", &choice.rules.rule_set},
                                                  {"plan", &into.request.plan},
                                                  {"grid", &into.grid},
                                                  {"undo", &into.undo}};
  const std::map<std::string, bool*> flags{{"preview", &into.is_preview},
                                           {"forget", &into.request.forget},
                                           {"corrections", &choice.corrections},
                                           {"points_per_game", &choice.rules.points_per_game},
                                           {"points_halved", &choice.points_halved}};
  const auto about = league::topic_called(name);
  if (!about && name != "team" && !texts.contains(name) && !flags.contains(name)) {
    std::string known;
    for (const auto& x : texts)
      known.append(x.first).append(", ");
    for (const auto& x : flags)
      known.append(x.first).append(", ");
    for (const auto& x : import_options())
      known.append(to_string(x.about)).append(", ");
    return problem_of(INVALID_ARGUMENT,
                      "Unknown parameter " + excerpt(name) + ". The parameters are " + known
                        + "and team.",
                      excerpt(name));
  }
  // Each side of SUBJECT=VALUE is a name, and one of them may be empty.
  for (const auto part : texts.contains(name) || value.empty()
                           ? std::vector{std::string_view{value}}
                           : league::pieces_of(value, "="))
    if (auto why = check_name("The parameter " + name, part))
      return problem_of(INVALID_ARGUMENT, *why, name);
  std::optional<std::string> must;
  if (name == "grid" && value != "json" && value != "csv")
    must = "must be json or csv";
  else if (texts.contains(name))
    *texts.at(name) = value;
  else if (flags.contains(name) && value != "true" && value != "false")
    must = "must be true or false";
  else if (flags.contains(name))
    *flags.at(name) = value == "true";
  else
    must = about ? add_option_value(*about, value, choice) : add_team_answer(value, choice);
  if (must)
    return problem_of(INVALID_ARGUMENT, "The parameter " + name + ' ' + *must + '.', name);
  return std::nullopt;
}

std::string path_of(const season_update& update) {
  return "/v1/leagues/" + percent_encoded(update.league) + "/seasons/"
         + percent_encoded(update.season);
}

json json_of(const season_update& update, const league::season_file& season) {
  auto told = update_json(update);
  told["table"] = path_of(update) + "/table";
  told["teams"] = season.teams.size();
  told["fixtures"] = season.matches.size();
  told["results_now"] = update.report.results.size() + update.report.corrected.size();
  told["results_before"] = update.report.known_results;
  return told;
}

/// A file may be quoted in it, and need not be UTF-8.
std::string import_body(const json& body) {
  return body.dump(-1, ' ', false, json::error_handler_t::replace);
}

route_response report_response(const json& body, const season_update& first) {
  auto out = json_response(import_body(body));
  out.headers["Link"] = '<' + path_of(first) + "/fixtures>; rel=\"related\"";
  return out;
}

route_response undo_response(season_importer& importer, const import_parameters& asked,
                             bool has_body) {
  season_update undone;
  undone.league = asked.request.choice.league;
  undone.season = asked.request.choice.season;
  if (has_body || asked.is_preview || check_key("", undone.league) || check_key("", undone.season))
    return problem_response(problem_of(
      INVALID_ARGUMENT,
      "To undo an import, give the keys of its division and season, and send no file or preview "
      "parameter. For example: ?undo=newest&into=sunday.1&season=2026-27.",
      "undo"));
  if (const auto why = asked.request.check_permission(undone.league, undone.season))
    return problem_response(problem_of(*why));
  auto report
    = importer.undo(undone.league, undone.season, asked.undo == "newest" ? "" : asked.undo);
  if (!report)
    return problem_response(problem_of(report.error()));
  undone.report = std::move(*report);
  auto body = json_of(undone, {});
  body.update({{"format", ""}, {"preview", false}, {"seasons", json::array()}});
  return report_response(body, undone);
}

/// The job's refusal or first question, with the interpretation, so that the caller can change it.
route_response obstacle_response(const import_job& job, bool with_grid) {
  const auto& refused = job.refused();
  auto what = refused ? problem_of(refused->why.code, refused->why.text, refused->field)
                      : problem_of(CONFLICT, {});
  if (!refused || refused->is_question) {
    const auto first = questions_of(job, true).front();
    what.detail
      = phrase("import.question-unanswered", "{question}{hint, api}",
               {{"question", refused ? what.detail : first.text},
                {"hint", (first.hint.empty() ? "" : ' ' + first.hint)
                           + (refused ? "" : " Use preview=true to list all the questions.")}});
  }
  auto out = problem_response(what);
  auto body = json::parse(out.body);
  add_interpretation(job, body);
  if (with_grid)
    body["grid"] = grid_json(job);
  if (const auto& open = job.interpretation().questions(); !open.empty()) {
    const auto& first = open.front();
    body["question"]
      = {{"parameter", to_string(first.about)},
         {"headings",
          first.about == league::topic::column ? first.alternatives : std::vector<std::string>{}}};
  }
  out.body = import_body(body);
  return out;
}

} // namespace

tl::expected<import_parameters, http_problem> read_import_parameters(const route_request& request) {
  constexpr unsigned bad_request = 400;
  constexpr unsigned unsupported_media_type = 415;
  const auto parameters = query_parameters(request.query);
  if (!parameters)
    return tl::unexpected{http_problem{bad_request, INVALID_ARGUMENT,
                                       "The URL's query string cannot be decoded, or has more than "
                                         + std::to_string(max_query_parameters) + " parameters."}};
  import_parameters out;
  for (const auto& [name, value] : *parameters)
    if (auto why = read_import_parameter(name, value, out))
      return tl::unexpected{std::move(*why)};
  out.is_preview = out.is_preview || !out.grid.empty();
  const auto type = request.header("content-type");
  if (out.undo.empty() && type.starts_with("multipart/"))
    return tl::unexpected{http_problem{
      unsupported_media_type, INVALID_ARGUMENT,
      "Send the file itself as the request body, not as a multipart form.", "Content-Type"}};
  if (out.undo.empty() && out.request.file_name.empty() && out.request.choice.reading.name.empty()
      && type.starts_with("text/csv"))
    return tl::unexpected{problem_of(
      INVALID_ARGUMENT,
      "A CSV file does not name its division and season. Give them in the name parameter, "
      "such as ?name=English%20Premier%20League%202022/23.",
      "name")};
  return out;
}

route_response run_import(nodes::league_access& league, const route_request& request, origin by,
                          import_permission check_permission, import_quota_check check_quotas) {
  auto asked = read_import_parameters(request);
  if (!asked)
    return problem_response(asked.error());
  asked->request.check_permission = std::move(check_permission);
  asked->request.check_quotas = std::move(check_quotas);
  asked->request.own_league = tenant_of_account(by.account);
  progress silent{nullptr};
  season_importer importer{league, 0, silent};
  importer.speak_for(std::move(by));
  if (!asked->undo.empty())
    return undo_response(importer, *asked, !request.body.empty());
  asked->request.bytes = request.body;
  import_job job{std::move(asked->request)};
  job.review(league, importer);
  const auto with_grid = !asked->grid.empty() && !job.interpretation().grid().rows.empty();
  if (with_grid && asked->grid == "csv") {
    return {.body = grid_csv(job),
            .headers = {{"Content-Type", "text/csv; charset=utf-8"}, {"Cache-Control", "no-store"}},
            .has_defaults = false};
  }
  if (job.refused() || (job.has_questions() && !asked->is_preview))
    return obstacle_response(job, with_grid);
  const auto plan = job.fingerprint();
  if (asked->is_preview)
    job.add_preview_clashes(league);
  else if (auto done = job.import(league, importer); !done)
    return problem_response(problem_of(done.error()));
  auto seasons = json::array();
  for (const auto& x : job.seasons()) {
    seasons.push_back(json_of(x.plan, x.file));
    if (asked->is_preview)
      seasons.back()["outcome"] = outcome_json(x);
  }
  // A file with one season is the usual one.
  auto body = seasons.front();
  body["format"] = job.format();
  body["preview"] = asked->is_preview;
  body["plan"] = plan;
  if (with_grid)
    body["grid"] = grid_json(job);
  body["seasons"] = seasons.size() > 1 ? seasons : json::array();
  add_interpretation(job, body);
  return report_response(body, job.seasons().front().plan);
}

} // namespace touchline::server
