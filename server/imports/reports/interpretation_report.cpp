#include "server/imports/reports/interpretation_report.hpp"

#include "league/files/file_text.hpp"
#include "league/files/season_label.hpp"
#include "server/imports/import_check.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/reports/row_account.hpp"
#include "server/imports/reports/update_text.hpp"
#include "text/counted.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::server {

namespace {

/// Lines of one list of the interpretation.
constexpr size_t shown_choices = 60;

std::string indented_list(const std::vector<std::string>& lines) {
  std::string out;
  for (size_t i = 0; i < std::min(lines.size(), shown_choices); ++i)
    out.append("  ").append(lines[i]).append("\n");
  if (lines.size() > shown_choices)
    out += "  and " + std::to_string(lines.size() - shown_choices)
           + " more, which --format json lists\n";
  return out;
}

std::string choice_line(const league::decision& x) {
  constexpr size_t width = 40;
  auto line = option_text(x.about, x.subject,
                          x.about == league::topic::season && x.value.empty() ? "SEASON" : x.value);
  line.append(width - std::min(league::code_points(line), width - 2), ' ').append(to_string(x.why));
  return x.reason.empty() ? line : line + ". " + x.reason;
}

std::string part_line(const imported_part& x) {
  const auto& plan = x.season->plan;
  return league::season_title(x.season->file.league, plan.season)
         + (x.stage.empty() ? "" : ", " + x.stage) + (x.counts ? "" : " (not in the table)") + ": "
         + rows_phrase(x.rows);
}

nlohmann::json choice_json(const league::decision& x) {
  nlohmann::json out{{"parameter", to_string(x.about)},
                     {"subject", x.subject},
                     {"value", x.value},
                     {"basis", to_string(x.why)},
                     {"alternatives", x.alternatives},
                     {"sheet", x.sheet},
                     {"heading", x.heading},
                     {"samples", x.samples}};
  put_phrase(out, "reason", x.reason);
  return out;
}

nlohmann::json rows_json(const row_list& rows) {
  nlohmann::json out{{"count", rows.size()}};
  put_phrase(out, "rows", rows_phrase(rows));
  return out;
}

constexpr auto finding_groups = std::to_array<std::pair<const char*, const char*>>(
  {{"values", "Scores, dates and times that are not imported"},
   {"statuses", "Statuses"},
   {"columns", "Unused columns"},
   {"teams", "Teams"},
   {"outcome", "Not stated in the file"},
   {"seasons", "Seasons and dates"}});

nlohmann::json remedies_json(const std::vector<league::remedy>& remedies) {
  auto out = nlohmann::json::array();
  for (const auto& [label, statements] : remedies) {
    put_phrase(out.emplace_back(), "label", label);
    for (const auto& x : statements)
      out.back()["answers"].push_back(
        {{"parameter", to_string(x.about)}, {"subject", x.subject}, {"value", x.value}});
  }
  return out;
}

nlohmann::json findings_json(const league::interpretation& how, bool are_notices) {
  std::multimap<league::file_place, const std::string*> ids;
  for (const auto& x : how.grid().rows)
    ids.emplace(x.place, &x.id);
  auto out = nlohmann::json::array();
  for (const auto& x : how.findings()) {
    if (needs_no_action(x) != are_notices)
      continue;
    out.push_back({{"group", finding_groups[static_cast<size_t>(x.group)].first},
                   {"code", x.code},
                   {"rows", nlohmann::json::array()},
                   {"remedies", remedies_json(x.remedies)}});
    put_phrase(out.back(), "text", x.text);
    for (const auto& place : std::set(x.rows.begin(), x.rows.end()))
      for (auto [at, end] = ids.equal_range(place); at != end; ++at)
        out.back()["rows"].push_back(*at->second);
  }
  return out;
}

nlohmann::json interpretation_json(const import_job& job) {
  auto choices = nlohmann::json::array();
  for (const auto& x : job.interpretation().decisions())
    choices.push_back(choice_json(x));
  const auto account = account_for_rows(job.planned());
  auto parts = nlohmann::json::array();
  for (const auto& x : account.parts) {
    const auto& plan = x.season->plan;
    parts.push_back(rows_json(x.rows));
    parts.back().update(
      {{"league", plan.league},
       {"competition", x.season->file.league},
       {"season", plan.season.empty() ? x.season->file.season : reported_season(plan)},
       {"stage", x.stage},
       {"counts", x.counts}});
  }
  auto left_out = nlohmann::json::array();
  for (const auto& x : account.left_out) {
    left_out.push_back(rows_json(x.rows));
    put_phrase(left_out.back(), "reason", x.reason);
  }
  return {{"choices", choices},
          {"parts", parts},
          {"rows",
           {{"read", account.read},
            {"imported", account.imported},
            {"headings", account.headings},
            {"left_out", left_out}}}};
}

} // namespace

std::string findings_text(const import_job& job) {
  std::map<league::finding_group, std::pair<size_t, std::vector<std::string>>> groups;
  for (const auto& x : job.interpretation().findings()) {
    if (needs_no_action(x))
      continue;
    groups[x.group].first += std::max<size_t>(x.rows.size(), 1);
    groups[x.group].second.push_back(
      x.text + (x.remedies.empty() ? "" : "\n    " + how_to_apply(x.remedies, false)));
  }
  std::string out;
  for (const auto& [group, found] : groups)
    out += std::string{"Check: "} + finding_groups[static_cast<size_t>(group)].second + " ("
           + std::to_string(found.first) + ")\n" + indented_list(found.second);
  return out.empty() ? out : out + '\n';
}

std::string interpretation_text(const import_job& job) {
  std::vector<std::string> choices;
  std::string unused;
  for (const auto& x : job.interpretation().decisions())
    if (x.about == league::topic::column && x.value == "ignore" && x.reason.empty())
      unused.append(unused.empty() ? "" : ", ").append(league::in_quotes(x.subject));
    else
      choices.push_back(choice_line(x));
  auto out = "How the file was read (" + job.format()
             + "). To change a choice, give its option with another value:\n"
             + indented_list(choices);
  if (!unused.empty())
    out += "Columns not used: " + unused + '\n';
  const auto account = account_for_rows(job.planned());
  std::vector<std::string> rows;
  rows.reserve(account.parts.size() + account.left_out.size());
  for (const auto& x : account.parts)
    rows.push_back(part_line(x));
  for (const auto& x : account.left_out)
    rows.push_back("Left out, " + rows_phrase(x.rows) + ": " + x.reason);
  return out + counted(account.read, "row") + " read, " + std::to_string(account.imported)
         + " to import, " + std::to_string(account.read - account.imported) + " left out:\n"
         + indented_list(rows);
}

void add_interpretation(const import_job& job, nlohmann::json& report) {
  report["interpretation"] = interpretation_json(job);
  report["findings"] = findings_json(job.interpretation(), false);
  report["notices"] = findings_json(job.interpretation(), true);
  auto open = nlohmann::json::array();
  for (const auto& x : job.interpretation().questions()) {
    open.push_back({{"parameter", to_string(x.about)},
                    {"subject", x.subject},
                    {"alternatives", x.alternatives},
                    {"remedies", remedies_json(x.remedies)}});
    put_phrase(open.back(), "question", x.text);
    if (report.contains("questions")) {
      report["questions"].push_back(x.text.text());
      report["questions_phrases"].push_back(x.text.json());
    }
  }
  report["open_questions"] = std::move(open);
}

std::vector<asked_question> questions_of(const import_job& job, bool is_http) {
  std::vector<asked_question> out;
  for (const auto& x : job.interpretation().questions())
    out.push_back({x.text, how_to_answer(x, is_http)});
  for (const auto& season : job.seasons()) {
    const auto& teams = season.plan.report.team_questions;
    for (const auto& x : season.plan.report.questions) {
      const auto team = std::ranges::find(teams, x, &league::team_choice::question);
      out.push_back({x, team == teams.end() ? std::string{} : how_to_answer(*team, is_http)});
    }
  }
  return out;
}

std::string obstacle_text(const import_job& job) {
  auto questions = questions_of(job, false);
  const auto& refused = job.refused();
  if (refused && !refused->is_question) {
    const auto same = std::ranges::find(questions, refused->why.text, &asked_question::text);
    return refused->why.text + (same == questions.end() ? "" : ' ' + same->hint);
  }
  if (refused)
    questions.front().text = refused->why.text;
  std::string out;
  for (const auto& x : questions)
    out.append(x.text).append(x.hint.empty() ? "" : " ").append(x.hint).append("\n");
  return refused ? out.substr(0, out.size() - 1) : out + "Nothing has been changed.";
}

} // namespace touchline::server
