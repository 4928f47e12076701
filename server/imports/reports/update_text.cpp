#include "server/imports/reports/update_text.hpp"

#include "league/files/season_label.hpp"
#include "server/shared/formats/cup_output.hpp"
#include "text/counted.hpp"

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

constexpr size_t shown_lines = 10;

std::string line_of(const match_change& x) {
  auto text = x.match;
  if (!x.before.empty())
    text += ", " + x.before;
  if (!x.after.empty())
    text += (x.before.empty() ? ", " : " → ") + x.after;
  return text;
}

std::string line_of(const std::string& x) {
  return x;
}

std::string line_of(const league::import_error& x) {
  return x.message;
}

template <class List>
void add_list(std::string& out, const List& list, const std::string& title) {
  if (list.empty())
    return;
  out += title + ":\n";
  for (size_t i = 0; i < std::min(list.size(), shown_lines); ++i)
    out += "  " + line_of(list[i]) + '\n';
  if (list.size() > shown_lines)
    out += "  and " + std::to_string(list.size() - shown_lines) + " more\n";
}

/// Sets `name` and `name_phrases`, in which an empty string stands for a text without translation.
void put_phrases(nlohmann::json& into, const std::string& name, const std::vector<phrase>& list) {
  into[name] = std::vector<std::string>(list.begin(), list.end());
  auto& phrases = into[name + "_phrases"] = nlohmann::json::array();
  for (const auto& x : list)
    phrases.push_back(x.json());
}

nlohmann::json json_of(const std::vector<match_change>& list) {
  auto out = nlohmann::json::array();
  for (auto& x : list) {
    out.push_back({{"number", x.number}, {"match", x.match}});
    put_phrase(out.back(), "before", x.before);
    put_phrase(out.back(), "after", x.after);
  }
  return out;
}

} // namespace

void put_phrase(nlohmann::json& into, const std::string& name, const phrase& text) {
  into[name] = text.text();
  if (!text.json().empty())
    into[name + "_phrase"] = text.json();
}

std::string reported_season(const season_update& update) {
  return update.lacks_dates && update.season == league::unknown_season ? "" : update.season;
}

std::string update_text(const season_update& update, bool is_preview,
                        const std::vector<std::string>& questions) {
  const auto& x = update.report;
  auto out = league::season_title(update.league_name, update.season) + " (" + update.league
             + (update.season == league::unknown_season ? "" : '/' + update.season) + ")"
             + (is_preview ? ": preview, nothing has been changed" : "") + '\n';
  add_list(out, questions, "Answer before importing");
  add_list(out, x.new_teams, counted(x.new_teams.size(), "new team", "new teams"));
  add_list(out, x.other_names, "Other spellings");
  add_list(out, x.new_matches, counted(x.new_matches.size(), "new match", "new matches"));
  add_list(out, x.moved, counted(x.moved.size(), "match rearranged", "matches rearranged"));
  add_list(out, x.called_off,
           counted(x.called_off.size(), "match", "matches")
             + " postponed, abandoned, void or replaced");
  add_list(out, x.results, counted(x.results.size(), "new result", "new results"));
  add_list(out, x.corrected, counted(x.corrected.size(), "corrected result", "corrected results"));
  add_list(
    out, x.kept,
    "Different in the file, but not changed (use --corrections to apply the file's changes)");
  add_list(out, x.left_out, "Skipped");
  add_list(out, x.notes, "Notes");
  if (update.cup && !update.cup->winner().empty())
    out += winner_line(*update.cup);
  if (questions.empty() && x.questions.empty() && update.is_empty())
    out += "The season already matches the file.\n";
  return out;
}

std::string undo_text(const update_report& x) {
  std::string out;
  add_list(out, x.results, counted(x.results.size(), "result removed", "results removed"));
  add_list(out, x.corrected, counted(x.corrected.size(), "result restored", "results restored"));
  add_list(out, x.moved, counted(x.moved.size(), "match moved back", "matches moved back"));
  add_list(out, x.called_off, counted(x.called_off.size(), "match removed", "matches removed"));
  add_list(out, x.kept, "Not undone, because it was changed after the import");
  add_list(out, x.notes, "Notes");
  return out.empty() ? "There was nothing to undo.\n" : out;
}

nlohmann::json update_json(const season_update& update) {
  const auto& x = update.report;
  auto left_out = nlohmann::json::array();
  for (auto& fault : x.left_out) {
    auto& added = left_out.emplace_back();
    put_phrase(added, "place", fault.place);
    put_phrase(added, "reason", fault.reason);
  }
  auto team_questions = nlohmann::json::array();
  for (const auto& choice : x.team_questions)
    team_questions.push_back(
      {{"question", choice.question.text()}, {"name", choice.name}, {"similar", choice.similar}});
  nlohmann::json out{{"league", update.league},
                     {"season", reported_season(update)},
                     {"league_name", update.league_name},
                     {"new_teams", x.new_teams},
                     {"new_matches", json_of(x.new_matches)},
                     {"moved", json_of(x.moved)},
                     {"called_off", json_of(x.called_off)},
                     {"results", json_of(x.results)},
                     {"corrected", json_of(x.corrected)},
                     {"kept", json_of(x.kept)},
                     {"left_out", std::move(left_out)},
                     {"team_questions", std::move(team_questions)}};
  put_phrases(out, "other_names", x.other_names);
  put_phrases(out, "notes", x.notes);
  put_phrases(out, "questions", x.questions);
  if (update.cup)
    out.update(nlohmann::json(cup_result_json(*update.cup)));
  return out;
}

} // namespace touchline::server
