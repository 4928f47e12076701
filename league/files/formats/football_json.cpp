#include "league/files/formats/football_json.hpp"

#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/json_matches.hpp"
#include "league/files/tables/match_table.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

constexpr const char* football_json_format = "football.json";

using format_fields = std::initializer_list<std::pair<column, const char*>>;

tl::unexpected<import_error> json_error(import_code code, phrase what, std::size_t line = 0) {
  return tl::unexpected{import_error{code, std::move(what), 0, line}};
}

std::span<const located_json> items_of(const located_json& object, std::string_view field) {
  const auto* list = object.find(field);
  return list == nullptr ? std::span<const located_json>{} : list->items;
}

// Reads JSON Lines as an array, with every match on its original line, and JSON that was saved
// inside a JSON string.
tl::expected<located_json, json_problem> parse_json_or_lines(std::string& text) {
  auto document = parse_located_json(text);
  if (document && document->type == located_json::kind::text) {
    text = std::string{document->text};
    return parse_located_json(text);
  }
  std::string_view rest = text;
  if (document || !parse_located_json(take_line(rest)) || !trimmed(rest).starts_with('{'))
    return document;
  std::string array;
  for (rest = text; !rest.empty();) {
    const auto line = trimmed(take_line(rest));
    array.append(array.empty() ? "[" : line.empty() ? "" : ",").append(line).append("\n");
  }
  text = std::move(array.append("]"));
  return parse_located_json(text);
}

// ---- Scorers of football.json ----

// A minute is 90, "90" or "90+3". Stoppage time may also be in `offset`.
bool read_goal_minute(const located_json& scorer, std::string_view text, goal& into) {
  constexpr int last_minute = 120;
  constexpr int longest_stoppage = 30;
  const auto plus = text.find('+');
  const auto offset = json_text(scorer, "offset");
  auto played = whole_number(text.substr(0, plus)).value_or(0);
  auto added = !offset.empty()                  ? whole_number(offset).value_or(-1)
               : plus == std::string_view::npos ? 0
                                                : whole_number(text.substr(plus + 1)).value_or(-1);
  // Some files count on after extra time.
  if (played > last_minute && added == 0)
    added = std::exchange(played, last_minute) - last_minute;
  into.minute = played;
  into.stoppage = added;
  return played >= 1 && played <= last_minute && added >= 0 && added <= longest_stoppage;
}

// What is wrong with a match.
using json_fault = std::optional<std::pair<import_code, phrase>>;

json_fault read_json_scorers(const located_json& match, const std::string& field,
                             std::vector<goal>& into) {
  const auto items = items_of(match, field);
  if (items.size() > max_scorers)
    return {{import_code::too_many,
             phrase("file.too-many-scorers",
                    "{field} lists {count} goals. The limit for one team is {most}.",
                    {{"field", in_quotes(field)}, {"count", items.size()}, {"most", max_goals}})}};
  for (const auto& item : items) {
    const auto name = json_text(item, "name");
    if (!is_valid_name(name))
      return {{name.empty() ? import_code::bad_goal : import_code::bad_name,
               name_problem(in_quotes(field + ".name"), name)}};
    auto& scored = into.emplace_back();
    scored.scorer = trimmed(name);
    scored.penalty = json_text(item, "penalty") == "true";
    scored.own_goal = json_text(item, {"owngoal", "own_goal"}) == "true";
    if (const auto minute = json_text(item, "minute");
        !minute.empty() && !read_goal_minute(item, minute, scored))
      return {{import_code::bad_goal, phrase("file.bad-minute",
                                             "{text} is not a valid minute for a goal. Use 1 to "
                                             "120, and write stoppage time like 90+3.",
                                             {{"text", in_quotes(minute)}})}};
  }
  return std::nullopt;
}

// The format gives goals as numbers, and a date for every result.
json_fault check_json_result(const located_json& match, bool has_dates) {
  const auto* result = match.find("score");
  const auto goals = result == nullptr ? items_of(match, "score") : items_of(*result, "ft");
  for (const auto& x : goals)
    if (x.type == located_json::kind::text && !whole_number(trimmed(x.text)))
      return {{import_code::wrong_type,
               phrase("file.json-bad-goals",
                      "'ft' contains {found}. Goals must be a whole number from 0 to {most}.",
                      {{"found", in_quotes(x.text)}, {"most", max_goals}})}};
  if (has_dates && !goals.empty() && goals[0].type != located_json::kind::null
      && json_text(match, "date").empty())
    return {{import_code::missing_field,
             phrase("file.date-missing", "'date' is missing. Add a date such as \"2022-08-05\".")}};
  return std::nullopt;
}

// ---- Touchline's own fixture lists ----

bool is_own_list(const located_json& document) {
  if (document.find("season") == nullptr)
    return false;
  const auto teams = items_of(document, "teams");
  const auto has_key = [](const located_json& x) { return !json_text(x, "team").empty(); };
  const auto has_score_as_text = [](const located_json& x) {
    return !json_text(x, {"score", "result"}).empty() || !items_of(x, "score").empty();
  };
  return (document.find("cup") != nullptr && document.find("rules") != nullptr)
         || (document.find("fixtures") != nullptr && !teams.empty()
             && std::ranges::all_of(teams, has_key)
             && std::ranges::none_of(items_of(document, "fixtures"), has_score_as_text));
}

std::string pair_of_numbers(const located_json& goals, std::string_view home,
                            std::string_view away) {
  // An export may omit fields that are 0.
  const auto number = [](std::string x) { return x.empty() ? "0" : std::move(x); };
  return number(json_text(goals, home)) + '-' + number(json_text(goals, away));
}

void add_own_score(const located_json& goals, json_cells& into) {
  into["score"] = pair_of_numbers(goals, "home", "away");
  if (auto kicks = pair_of_numbers(goals, "shootout_home", "shootout_away"); kicks != "0-0")
    into["shootout"] = std::move(kicks);
  into["extra_time"] = json_text(goals, "extra_time");
  into["ruling"] = json_text(goals, "ruling");
  const auto to = json_text(goals, "award");
  into["award"] = to == "TO_HOME"     ? "home"
                  : to == "TO_AWAY"   ? "away"
                  : to == "TO_NOBODY" ? "nobody"
                                      : "";
}

json_matches own_matches(const located_json& document) {
  json_matches out{.title = json_text(document, {"league_name", "league"}) + ' '
                            + json_text(document, "season")};
  std::map<std::string, std::string> names;
  for (const auto& team : items_of(document, "teams"))
    names[json_text(team, "team")] = repeated_cell(json_text(team, {"name", "team"}));
  for (const auto& item : items_of(document, "fixtures")) {
    auto& cells = out.matches.emplace_back(json_match{&item}).cells;
    for (const auto* field :
         {"round", "time", "state", "ground", "reason", "pitch", "stage", "decider"})
      cells[field] = json_text(item, field);
    for (const std::string side : {"home", "away"}) {
      const auto& key = cells[side + "_key"] = json_text(item, side);
      cells[side] = names.try_emplace(key, key).first->second;
    }
    cells["date"] = json_text(item, {"date", "postponed_from"});
    if (json_text(item, "cause") == "BRACKET_CHANGED")
      cells.erase("stage");
    // Neither counts in the table.
    if (json_text(item, "play_off") == "true" || json_text(item, "decider") == "true")
      cells["play_off"] = "true";
    if (const auto* goals = item.find("score");
        goals != nullptr && goals->type == located_json::kind::object)
      add_own_score(*goals, cells);
    if (const auto* goals = item.find("former_score");
        goals != nullptr && goals->type == located_json::kind::object)
      cells["former_score"] = pair_of_numbers(*goals, "home", "away");
    if (out.matches.size() > max_table_rows)
      break;
  }
  return out;
}

// ---- The table ----

// football.json has its results in `score`, or in `score1` and `score2`.
bool is_football_json(const located_json& document, const json_matches& found) {
  const auto has = [&found](std::string_view heading) {
    return std::ranges::any_of(found.matches,
                               [heading](auto& x) { return x.cells.contains(heading); });
  };
  if ((document.find("matches") == nullptr && document.find("rounds") == nullptr)
      || (!has("team1") && !has("team2")))
    return false;
  json_flattener fields{document};
  return has("score") || std::ranges::none_of(found.matches, [&fields](const json_match& match) {
           return std::ranges::any_of(match.cells, [&fields](const auto& x) {
             return fields.means(x.first, {column::score, column::home_goals});
           });
         });
}

class json_tabulator {
public:
  json_tabulator(std::string_view text, const char* format) : text_{text} {
    table_.format = format;
  }

  // `fields` are those that the format defines, if it does.
  tl::expected<text_table, import_error> tabulate(json_matches found, format_fields fields = {}) {
    for (const auto& match : found.matches)
      for (const auto& cell : match.cells)
        if (places_.size() <= max_table_columns)
          places_.try_emplace(cell.first, places_.size());
    for (const auto& [what, heading] : fields)
      if (places_.contains(heading) || what == column::home || what == column::away
          || what == column::award || what == column::cup_round)
        table_.columns[what] = places_.try_emplace(heading, places_.size()).first->second;
    if (places_.size() > max_table_columns)
      return json_error(import_code::too_large,
                        phrase("file.json-too-many-columns",
                               "The matches have more than {most} different fields. Remove those "
                               "that are not needed.",
                               {{"most", max_table_columns}}));
    if (places_.size() * found.matches.size() > max_table_cells)
      return json_error(import_code::too_large, too_many_cells());
    table_.title = std::move(found.title);
    table_.note = std::move(found.note);
    table_.rows.push_back({0, std::vector<std::string>(places_.size())});
    for (const auto& [heading, place] : places_)
      table_.rows[0].cells[place] = heading;
    for (std::size_t i = 0; i < found.matches.size(); ++i)
      add_row(i + 1, found.matches[i]);
    return std::move(table_);
  }

private:
  void add_row(std::size_t number, json_match& match) {
    // Matches are in the order of the text, so each line is counted once.
    line_ += line_at(text_.substr(counted_), match.value->offset - counted_) - 1;
    counted_ = match.value->offset;
    table_row row{number, std::vector<std::string>(places_.size()), line_};
    for (auto& [heading, text] : match.cells)
      row.cells[places_[heading]] = std::move(text);
    if (auto fault = read_beyond_cells(*match.value, number))
      table_.faults.push_back(
        row_fault(fault->first, table_.place_of(row), number, std::move(fault->second)));
    else
      table_.rows.push_back(std::move(row));
  }

  // Checks a match, and takes the scorers of football.json.
  json_fault read_beyond_cells(const located_json& match, std::size_t number) {
    if (match.type != located_json::kind::object)
      return {{import_code::wrong_type,
               phrase("file.match-not-an-object", "A match must be an object, but this is {found}.",
                      {{"found", match.type_name()}})}};
    if (table_.format != football_json_format)
      return std::nullopt;
    // The row reader would ignore such a name, and count a play-off in the table.
    for (const auto* field : {"round", "stage"}) {
      const auto name = json_text(match, field);
      if (const auto fault = fault_of_name(name);
          fault == name_fault::too_long || fault == name_fault::hidden_characters)
        return {{import_code::bad_name, name_problem(in_quotes(field), name)}};
    }
    if (auto fault = check_json_result(match, places_.contains("date")))
      return fault;
    auto& [home, away] = table_.scorers[number];
    auto fault = read_json_scorers(match, "goals1", home);
    return fault ? fault : read_json_scorers(match, "goals2", away);
  }

  std::string_view text_;
  std::size_t counted_ = 0;
  std::size_t line_ = 1;
  std::map<std::string, std::size_t> places_;
  text_table table_{.unit = "match"};
};

tl::expected<text_table, import_error> read_own_list(std::string_view text,
                                                     const located_json& document) {
  using enum column;
  const format_fields fields{{round, "round"},
                             {date, "date"},
                             {time, "time"},
                             {home, "home"},
                             {away, "away"},
                             {home_key, "home_key"},
                             {away_key, "away_key"},
                             {score, "score"},
                             {extra_time, "extra_time"},
                             {shoot_out, "shootout"},
                             {award, "award"},
                             {play_off, "play_off"},
                             {state, "state"},
                             {ground, "ground"},
                             {reason, "reason"},
                             {pitch, "pitch"},
                             {cup_round, "stage"},
                             {decider, "decider"},
                             {former_score, "former_score"},
                             {ruling, "ruling"}};
  auto table
    = json_tabulator{text, "a fixture list of Touchline"}.tabulate(own_matches(document), fields);
  if (!table || document.find("rules") == nullptr)
    return table;
  table->exported = text;
  // As in a CSV export, only a cup has this column.
  if (const auto* cup = document.find("cup");
      cup == nullptr || cup->type != located_json::kind::object)
    table->columns.erase(cup_round);
  return table;
}

tl::expected<text_table, import_error> read_football_json(std::string_view text,
                                                          json_matches found) {
  using enum column;
  if (!found.title.empty() && !is_valid_name(found.title))
    return json_error(import_code::bad_name, name_problem("'name'", found.title));
  for (auto& match : found.matches)
    if (const auto named = match.cells.find("group"); named != match.cells.end())
      match.cells.try_emplace("stage", named->second);
  const format_fields fields{
    {round, "round"}, {date, "date"},    {time, "time"},     {home, "team1"},  {away, "team2"},
    {score, "score"}, {half_time, "ht"}, {extra_time, "et"}, {shoot_out, "p"}, {state, "status"},
    {stage, "stage"}, {group, "group"},  {ground, "ground"}};
  return json_tabulator{text, football_json_format}.tabulate(std::move(found), fields);
}

} // namespace

bool is_json(std::string_view text) {
  text = trimmed(text);
  // "[Sat Sep/5]" is a date of Football.TXT.
  const auto first = text.find_first_not_of("[ \t\r\n");
  return text.starts_with('{') || text.starts_with("//") || text.starts_with("/*")
         || text.starts_with(R"("[{\")") || text.starts_with(R"("{\")")
         || (text.starts_with('[')
             && (first == std::string_view::npos
                 || std::string_view{"{\"]"}.find(text[first]) != std::string_view::npos));
}

tl::expected<text_table, import_error> read_json_table(std::string_view text) {
  std::string json{text};
  const auto document = parse_json_or_lines(json);
  if (!document)
    return json_error(import_code::not_json, document.error().what, document.error().line);
  if (is_own_list(*document))
    return read_own_list(json, *document);
  auto found = find_json_matches(*document);
  if (found.matches.empty())
    return json_error(
      import_code::too_few,
      phrase("file.json-no-matches",
             "The JSON contains no list of matches. Write each match like {example}.",
             {{"example", R"({"date": "2026-09-05", "home": "Ash", "away": "Bay"})"}}));
  if (is_football_json(*document, found))
    return read_football_json(json, std::move(found));
  // Releases up to 0.2.0 named this layout after the file, and its keys must stay the same.
  const auto listed = items_of(*document, "matches");
  const auto was_read = [&listed](const char* field) { return listed[0].find(field) != nullptr; };
  if (!is_valid_name(found.title)
      || (!listed.empty() && (was_read("home") || was_read("homeTeam") || was_read("home_team"))))
    found.title.clear();
  return json_tabulator{json, "JSON"}.tabulate(std::move(found));
}

} // namespace touchline::league
