#include "server/imports/update_text.hpp"

#include "text/counted.hpp"

#include <nlohmann/json.hpp>

namespace touchline::nodes {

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

nlohmann::json json_of(const std::vector<match_change>& list) {
  auto out = nlohmann::json::array();
  for (auto& x : list)
    out.push_back(
      {{"number", x.number}, {"match", x.match}, {"before", x.before}, {"after", x.after}});
  return out;
}

} // namespace

std::string update_text(const season_update& update, bool is_preview) {
  const auto& x = update.report;
  auto out = update.league_name + ' ' + update.season + " (" + update.league + '/' + update.season
             + ")" + (is_preview ? ", nothing is changed yet" : "") + '\n';
  add_list(out, x.questions, "To be said first");
  add_list(out, x.new_teams, counted(x.new_teams.size(), "new team", "new teams"));
  add_list(out, x.other_names, "Other spellings");
  add_list(out, x.new_matches, counted(x.new_matches.size(), "new match", "new matches"));
  add_list(out, x.moved, counted(x.moved.size(), "match moved", "matches moved"));
  add_list(out, x.called_off,
           counted(x.called_off.size(), "match called off", "matches called off"));
  add_list(out, x.results, counted(x.results.size(), "new result", "new results"));
  add_list(out, x.corrected, counted(x.corrected.size(), "corrected result", "corrected results"));
  add_list(out, x.kept,
           "Stays as the league has it, though the file has it otherwise (--corrections takes what "
           "the file has changed)");
  add_list(out, x.left_out, "Left out");
  add_list(out, x.notes, "Notes");
  if (x.questions.empty() && update.is_empty())
    out += "Everything is as the file has it.\n";
  return out;
}

std::string undo_text(const update_report& x) {
  std::string out;
  add_list(out, x.results, counted(x.results.size(), "result taken back", "results taken back"));
  add_list(out, x.corrected, counted(x.corrected.size(), "result restored", "results restored"));
  add_list(out, x.moved, counted(x.moved.size(), "match moved back", "matches moved back"));
  add_list(out, x.called_off, counted(x.called_off.size(), "match removed", "matches removed"));
  add_list(out, x.kept, "Stays, because somebody has changed it since");
  add_list(out, x.left_out, "Could not be taken back");
  add_list(out, x.notes, "Notes");
  return out.empty() ? "There was nothing to take back.\n" : out;
}

nlohmann::json update_json(const season_update& update) {
  const auto& x = update.report;
  auto left_out = nlohmann::json::array();
  for (auto& fault : x.left_out)
    left_out.push_back({{"place", fault.place}, {"reason", fault.reason}});
  auto team_questions = nlohmann::json::array();
  for (const auto& choice : x.team_questions)
    team_questions.push_back(
      {{"question", choice.question}, {"name", choice.name}, {"similar", choice.similar}});
  return {{"league", update.league},
          {"season", update.season},
          {"league_name", update.league_name},
          {"new_teams", x.new_teams},
          {"other_names", x.other_names},
          {"new_matches", json_of(x.new_matches)},
          {"moved", json_of(x.moved)},
          {"called_off", json_of(x.called_off)},
          {"results", json_of(x.results)},
          {"corrected", json_of(x.corrected)},
          {"kept", json_of(x.kept)},
          {"left_out", std::move(left_out)},
          {"notes", x.notes},
          {"questions", x.questions},
          {"team_questions", std::move(team_questions)}};
}

} // namespace touchline::nodes
