#include "server/routes/season_import.hpp"

#include "messages/field_names.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "server/imports/import_clashes.hpp"
#include "server/imports/season_importer.hpp"
#include "server/imports/single_target.hpp"
#include "server/imports/update_text.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace touchline::front {

namespace {

using nlohmann::json;

constexpr unsigned unsupported_media_type = 415;

tl::unexpected<import_problem> wrong_import(phrase detail, std::string field = {},
                                            unsigned status = 0) {
  import_problem out;
  out.status = status;
  out.detail = std::move(detail);
  out.field = std::move(field);
  return tl::unexpected{std::move(out)};
}

constexpr std::array parameter_names{"file",          "name",        "rules",           "into",
                                     "season",        "preview",     "dates",           "column",
                                     "team",          "corrections", "points_per_game", "meetings",
                                     "points_halved", "undo"};

/// NAME=VALUE; the last equals sign counts, as a name may have one.
tl::expected<std::pair<std::string, std::string>, import_problem> read_pair(
  const std::string& name, const std::string& text) {
  const auto equals = text.rfind('=');
  if (equals == 0 || equals == std::string::npos)
    return wrong_import("The parameter " + name + " must be two names separated by =, such as "
                          + (name == "team" ? "team=Ash%20Town%3Dash" : "column=home%3DClub%20A")
                          + '.',
                        name);
  return std::pair{text.substr(0, equals), text.substr(equals + 1)};
}

tl::expected<bool, import_problem> read_truth(const std::string& name, const std::string& text) {
  if (text != "true" && text != "false")
    return wrong_import("The parameter " + name + " must be true or false.", name);
  return text == "true";
}

tl::expected<void, import_problem> read_choice(const std::string& name, const std::string& value,
                                               posted_file& into) {
  auto& choice = into.choice;
  for (auto [known, text] :
       {std::pair{"file", &into.name}, std::pair{"name", &choice.reading.name},
        std::pair{"rules", &choice.rules.rule_set}, std::pair{"into", &choice.league},
        std::pair{"season", &choice.season}, std::pair{"undo", &into.undo}})
    if (name == known)
      *text = value;
  for (auto [known, truth] :
       {std::pair{"preview", &into.is_preview}, std::pair{"corrections", &choice.corrections},
        std::pair{"points_per_game", &choice.rules.points_per_game},
        std::pair{"points_halved", &choice.points_halved}})
    if (name == known) {
      auto read = read_truth(name, value);
      if (!read)
        return tl::unexpected{read.error()};
      *truth = *read;
    }
  if (name == "dates") {
    if (value != "day" && value != "month")
      return wrong_import("The parameter dates must be day or month, whichever comes first in a "
                          "date such as 05/09/2026.",
                          name);
    choice.reading.statements.push_back({league::topic::dates, "", value});
  }
  if (name == "meetings") {
    if (value.size() != 1 || value[0] < '1' || value[0] > '4')
      return wrong_import("The parameter meetings must be from 1 to 4. It is the number of times "
                          "that each pair of teams meets.",
                          name);
    choice.reading.meetings = static_cast<size_t>(value[0] - '0');
  }
  if (name == "team" || name == "column") {
    auto pair = read_pair(name, value);
    if (!pair)
      return tl::unexpected{pair.error()};
    if (name == "team")
      choice.teams[pair->first] = pair->second;
    else
      choice.reading.statements.push_back({league::topic::column, pair->second, pair->first});
  }
  return {};
}

std::string list_of_parameters() {
  std::string list;
  for (size_t i = 0; i < parameter_names.size(); ++i)
    list += (i == 0                           ? ""
             : i + 1 < parameter_names.size() ? ", "
                                              : " and ")
            + std::string{parameter_names[i]};
  return list;
}

tl::expected<posted_file, import_problem> read_parameters(const http_request& request) {
  auto parameters = query_parameters(request.query);
  constexpr unsigned bad_request_status = 400;
  if (!parameters)
    return wrong_import("The URL's query string cannot be decoded.", {}, bad_request_status);
  posted_file out;
  for (auto& [name, value] : *parameters) {
    if (std::ranges::count(parameter_names, name) == 0)
      return wrong_import("Unknown parameter " + excerpt(name) + ". The parameters are "
                            + list_of_parameters() + '.',
                          excerpt(name));
    if (auto why = check_name("The parameter " + name, value))
      return wrong_import(*why, name);
    if (auto done = read_choice(name, value, out); !done)
      return tl::unexpected{done.error()};
  }
  return out;
}

std::string path_of(const nodes::season_update& update) {
  return "/v1/leagues/" + percent_encoded(update.league) + "/seasons/"
         + percent_encoded(update.season);
}

tl::expected<posted_file, import_problem> read_undo(const http_request& request,
                                                    posted_file asked) {
  const auto& choice = asked.choice;
  if (!request.body.empty() || asked.is_preview || check_key("", choice.league)
      || check_key("", choice.season))
    return wrong_import(
      "To undo an import, give the keys of its division and season, and send no file or preview "
      "parameter. For example: ?undo=newest&into=sunday.1&season=2026-27.",
      "undo");
  asked.targets.push_back({choice.league, choice.season, {}});
  return asked;
}

tl::expected<nodes::season_update, refusal> take_back(nodes::season_importer& importer,
                                                      const posted_file& asked) {
  nodes::season_update out;
  out.league = asked.choice.league;
  out.season = asked.choice.season;
  auto report = importer.undo(out.league, out.season, asked.undo == "newest" ? "" : asked.undo);
  if (!report)
    return tl::unexpected{report.error()};
  out.report = std::move(*report);
  return out;
}

json json_of(const nodes::season_update& update, const league::season_file& season) {
  auto told = nodes::update_json(update);
  told["table"] = path_of(update) + "/table";
  told["teams"] = season.teams.size();
  told["fixtures"] = season.matches.size();
  told["results_now"] = update.report.results.size() + update.report.corrected.size();
  told["results_before"] = update.report.known_results;
  return told;
}

} // namespace

http_response response_of(const import_problem& what) {
  return response_of(static_cast<const problem&>(what));
}

tl::expected<posted_file, import_problem> read_import(const http_request& request) {
  auto file = read_parameters(request);
  if (!file)
    return file;
  if (!file->undo.empty())
    return read_undo(request, std::move(*file));
  if (request.header("content-type").starts_with("multipart/"))
    return wrong_import("Send the file itself as the request body, not as a multipart form.",
                        "Content-Type", unsupported_media_type);
  if (file->name.empty() && file->choice.reading.name.empty()
      && request.header("content-type").starts_with("text/csv"))
    return wrong_import("A CSV file does not name its division and season. Give them in the name "
                        "parameter, such as ?name=English%20Premier%20League%202022/23.",
                        "name");
  file->choice.reading.season = file->choice.season;
  auto contents = league::read_seasons(
    request.body, file->name.empty() ? std::string{"The body"} : file->name, file->choice.reading);
  if (!contents) {
    const auto& why = contents.error();
    auto refused
      = wrong_import(why.message, why.match > 0 ? "matches[" + std::to_string(why.match - 1) + ']'
                                                : std::string{});
    return refused;
  }
  file->contents = std::move(*contents);
  file->choice.points = file->contents.points;
  for (auto& season : file->contents.seasons) {
    auto target = nodes::target_of(season, file->choice);
    if (!target)
      return wrong_import(target.error());
    for (auto& why : {check_key(field_names::division_key, target->league),
                      check_key(field_names::season_key, target->season)})
      if (why)
        return wrong_import(*why, "into");
    file->targets.push_back(std::move(*target));
  }
  return file;
}

http_response run_import(nodes::league_access& league, const posted_file& file, origin by) {
  nodes::progress silent{nullptr};
  nodes::season_importer importer{league, 0, silent};
  importer.speak_for(std::move(by));
  if (auto why = nodes::check_single_target(file.contents, file.choice.league,
                                            importer.goes_into_cup(file.contents, file.choice)))
    return response_of(wrong_import(*why, "into").value());
  auto seasons = json::array();
  std::string first;
  if (!file.undo.empty()) {
    auto undone = take_back(importer, file);
    if (!undone)
      return response_of(problem_of(undone.error()));
    first = path_of(*undone);
    seasons.push_back(json_of(*undone, {}));
  }
  for (auto& season : file.contents.seasons) {
    auto update = file.is_preview ? importer.preview(season, file.choice, file.name)
                                  : importer.import(season, file.choice, file.name);
    if (!update)
      return response_of(problem_of(update.error()));
    if (!update->report.questions.empty() && !file.is_preview)
      return response_of(problem_of(
        {CONFLICT,
         phrase(
           "import.question-unanswered", "{question}{hint, api}",
           {{"question", update->report.questions.front()},
            {"hint",
             " Answer with the team parameter. Use preview=true to list all the questions."}})}));
    nodes::add_clash_notes(league, *update, file.is_preview);
    if (first.empty())
      first = path_of(*update);
    seasons.push_back(json_of(*update, season));
  }
  // A file with one season is the usual one.
  auto body = seasons.front();
  body["format"] = file.contents.format;
  body["preview"] = file.is_preview;
  body["seasons"] = seasons.size() > 1 ? seasons : json::array();
  http_response out;
  out.body = body.dump();
  out.set("Content-Type", "application/json");
  out.set("Link", '<' + first + "/fixtures>; rel=\"related\"");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace touchline::front
