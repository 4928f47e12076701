#include "league/files/football_json.hpp"

#include "league/file_errors.hpp"
#include "league/files/match_table.hpp"
#include "league/files/written_day.hpp"
#include "league/files/written_score.hpp"
#include "league/located_json.hpp"
#include "league/match_reader.hpp"
#include "league/season_label.hpp"

#include <algorithm>
#include <optional>

namespace touchline::league {

namespace {

using kind = located_json::kind;

class json_source {
public:
  json_source(std::string_view text, std::string_view file, const reading_choice& choice)
    : text_{text},
      file_{file},
      choice_{choice} {}

  tl::expected<season_source, import_error> read() {
    const auto document = parse_located_json(text_);
    if (!document)
      return tl::unexpected{import_error{
        import_code::not_json,
        in_file(file_, place_phrase({.line = document.error().line}), document.error().what), 0,
        document.error().line}};
    source_.format = "football.json";
    if (const auto* items = foreign_matches(*document))
      return read_foreign(*items);
    if (document->type == kind::object
        && (document->find("fixtures") != nullptr
            || (document->find("cup") != nullptr && document->find("rules") != nullptr)))
      read_own_list(*document);
    else if (read_name(*document))
      read_matches(*document);
    if (error_)
      return tl::unexpected{std::move(*error_)};
    return std::move(source_);
  }

private:
  void fail(import_code code, const phrase& what) {
    if (!error_)
      error_ = import_error{code, in_file(file_, what), 0, 0};
  }

  void fail_as_array(std::string_view field, const located_json& found) {
    fail(import_code::wrong_type,
         phrase("file.not-an-array", "{field} must be an array, but is {found}.",
                {{"field", in_quotes(field)}, {"found", found.type_name()}}));
  }

  // ---- football.json ----

  bool read_name(const located_json& document) {
    if (document.type != kind::object) {
      fail(import_code::wrong_type,
           phrase(
             "file.season-not-an-object",
             "The file must contain an object with 'name' and 'matches', but it contains {found}.",
             {{"found", document.type_name()}}));
      return false;
    }
    const auto* name = document.find("name");
    if (name == nullptr || name->type == kind::null) {
      fail(import_code::missing_field,
           phrase("file.name-missing", "'name' is missing. Add the competition and season, such as "
                                       "\"English Premier League 2022/23\"."));
      return false;
    }
    if (name->type != kind::text) {
      fail(import_code::wrong_type, not_a_string("'name'", name->type_name()));
      return false;
    }
    if (!is_valid_name(name->text)) {
      fail(import_code::bad_name, name_problem("'name'", name->text));
      return false;
    }
    source_.name = trimmed(name->text);
    const auto* season = document.find("season");
    if (!split_league_name(source_.name).second && season != nullptr && season->type == kind::text
        && parse_season_label(season->text))
      source_.name += ' ' + season->text;
    return true;
  }

  void read_matches(const located_json& document) {
    const auto* matches = document.find("matches");
    const auto* rounds = document.find("rounds");
    if (matches == nullptr && rounds == nullptr)
      return fail(import_code::missing_field,
                  phrase("file.matches-missing",
                         "'matches' is missing. Add an array of the season's matches."));
    if (matches != nullptr)
      read_match_array(*matches, "");
    if (rounds != nullptr)
      read_rounds(*rounds);
  }

  // The layout of the first years: matches within rounds.
  void read_rounds(const located_json& rounds) {
    if (rounds.type != kind::array)
      return fail_as_array("rounds", rounds);
    for (const auto& round : rounds.items) {
      const auto* name = round.find("name");
      const auto* matches = round.find("matches");
      if (matches == nullptr)
        return fail(import_code::missing_field,
                    phrase("file.round-without-matches",
                           "A round has no 'matches'. Add an array of its matches."));
      const auto has_name = name != nullptr && name->type == kind::text;
      if (has_name && !is_valid_name(name->text))
        return fail(import_code::bad_name, name_problem("'rounds.name'", name->text));
      read_match_array(*matches, has_name ? std::string_view{name->text} : "");
    }
  }

  void read_match_array(const located_json& matches, std::string_view round) {
    if (matches.type != kind::array)
      return fail_as_array("matches", matches);
    match_reader reader{text_, file_};
    for (const auto& item : matches.items) {
      auto match = reader.read(item, ++read_, round);
      if (match) {
        match->match.place = place_of(item);
        read_free_texts(item, *match);
        source_.matches.push_back(std::move(*match));
      } else {
        source_.left_out.push_back(std::move(match.error()));
      }
    }
  }

  // What people and other programs write beyond the format: a zone, a state in their own words.
  void read_free_texts(const located_json& item, named_match& into) {
    auto& match = into.match;
    if (const auto time = read_written_time(text_of(item, "time")))
      match.utc_offset = time->offset;
    const auto text = text_of(item, "status");
    if (text.empty() || match.status != match_status::none)
      return;
    const auto state = read_state_phrase(text);
    if (!state)
      return;
    match.status = state->status;
    match.awarded_to = state->awarded;
    if (match.full_time && is_provisional(*state, *match.full_time)) {
      match.full_time.reset();
      source_.notes.push_back(
        phrase("file.provisional-score",
               "The score of {place} is not imported, because its status is {status}.",
               {{"place", place_phrase(into.match.place)}, {"status", in_quotes(text)}}));
    }
  }

  // Matches stand in their order: the lines are counted once.
  file_place place_of(const located_json& value) {
    const auto end = std::min(value.offset, text_.size());
    line_ += static_cast<std::size_t>(
      std::count(text_.begin() + static_cast<std::ptrdiff_t>(std::min(counted_, end)),
                 text_.begin() + static_cast<std::ptrdiff_t>(end), '\n'));
    counted_ = std::max(counted_, end);
    return {.line = line_, .match = read_};
  }

  // ---- Other services: a list of matches with fields of their own ----

  static bool is_object(const located_json& value) { return value.type == kind::object; }

  // The matches of a document that does not call its teams as football.json does.
  static const located_json* foreign_matches(const located_json& document) {
    const auto* items = document.type == kind::array ? &document : document.find("matches");
    if (items == nullptr || items->items.empty() || !is_object(items->items.front()))
      return nullptr;
    const auto& first = items->items.front();
    const auto has_names = first.find("team1") != nullptr && first.find("teamHome") == nullptr
                           && first.find("matchResults") == nullptr;
    const auto has_teams = first.find("homeTeam") != nullptr || first.find("home") != nullptr
                           || first.find("home_team") != nullptr || first.find("team1") != nullptr;
    return has_teams && !(has_names && document.type == kind::object) ? items : nullptr;
  }

  // A field within others is a column whose heading has the names of all of them.
  static void flatten(const located_json& value, const std::string& name,
                      std::map<std::string, std::string>& into) {
    for (const auto& field : value.fields)
      flatten(field.value, name.empty() ? field.name : name + ' ' + field.name, into);
    // OpenLigaDB lists the score at half-time and at the end.
    for (const auto& item : value.items)
      if (const auto* type = item.find("resultTypeID"); type != nullptr && type->number == 2)
        flatten(item, "result", into);
    if (value.type == kind::text)
      into[name] = value.text;
    else if (value.type == kind::whole)
      into[name] = std::to_string(value.number);
  }

  tl::expected<season_source, import_error> read_foreign(const located_json& items) {
    text_table table;
    table.rows.push_back({0, {}});
    std::map<std::string, std::size_t> columns;
    for (const auto& item : items.items) {
      std::map<std::string, std::string> cells;
      flatten(item, "", cells);
      table_row row{table.rows.size(), std::vector<std::string>(columns.size())};
      for (auto& [name, text] : cells) {
        const auto [at, is_new] = columns.try_emplace(name, columns.size());
        if (is_new) {
          table.rows.front().cells.push_back(name);
          row.cells.emplace_back();
        }
        row.cells[at->second] = std::move(text);
      }
      table.rows.push_back(std::move(row));
    }
    interpretation how{choice_};
    auto source = read_match_tables({std::move(table)}, std::nullopt, how);
    if (!source) {
      source.error().message = in_file(file_, source.error().message);
      return source;
    }
    source->format = "JSON";
    return std::move(*source);
  }

  // ---- Touchline's own lists ----

  static std::string text_of(const located_json& value, std::string_view name) {
    const auto* field = value.find(name);
    return field != nullptr && field->type == kind::text ? field->text : std::string{};
  }

  static int number_of(const located_json& value, std::string_view name, int most = max_goals) {
    const auto* field = value.find(name);
    return field != nullptr && field->type == kind::whole
             ? static_cast<int>(std::clamp<std::int64_t>(field->number, -1, most + 1))
             : 0;
  }

  void read_own_list(const located_json& document) {
    source_.format = "a fixture list of Touchline";
    if (document.find("rules") != nullptr)
      source_.exported = text_;
    const auto* cup = document.find("cup");
    source_.is_exported_cup = !source_.exported.empty() && cup != nullptr && is_object(*cup);
    auto league = text_of(document, "league_name");
    if (league.empty())
      league = text_of(document, "league");
    source_.name = league + ' ' + text_of(document, "season");
    std::map<std::string, std::string> names;
    if (const auto* teams = document.find("teams"))
      for (const auto& team : teams->items)
        names[text_of(team, "team")] = text_of(team, "name");
    if (const auto* fixtures = document.find("fixtures"))
      for (const auto& item : fixtures->items)
        read_own_fixture(item, names);
  }

  void read_own_fixture(const located_json& item, const std::map<std::string, std::string>& names) {
    ++read_;
    named_match read;
    read.match.place = place_of(item);
    read.home_key = text_of(item, "home");
    read.away_key = text_of(item, "away");
    const auto name_of = [&names](const std::string& key) {
      const auto known = names.find(key);
      return known == names.end() || known->second.empty() ? key : known->second;
    };
    read.home = name_of(read.home_key);
    read.away = name_of(read.away_key);
    auto& match = read.match;
    match.number = read_;
    match.round = text_of(item, "round");
    match.round_number = number_in(match.round);
    match.time = text_of(item, "time");
    match.ground = text_of(item, "ground");
    match.reason = text_of(item, "reason");
    read.pitch = text_of(item, "pitch");
    if (text_of(item, "cause") != "BRACKET_CHANGED")
      read.cup_round = static_cast<std::size_t>(std::max(0, number_of(item, "stage")));
    // Neither counts in the table.
    for (const auto* flag : {item.find("play_off"), item.find("decider")})
      match.is_play_off = match.is_play_off || (flag != nullptr && flag->truth);
    auto date = text_of(item, "date");
    if (date.empty())
      date = text_of(item, "postponed_from");
    if (const auto day = read_written_day(date, 0); day && day->certain())
      match.date = *day->certain();
    if (const auto state = read_match_state(text_of(item, "state")))
      match.status = state->status;
    if (const auto* score = item.find("score"); score != nullptr && score->type == kind::object)
      read_own_score(*score, match);
    if (!is_valid_name(read.home) || !is_valid_name(read.away)) {
      source_.left_out.push_back(
        {import_code::missing_field, "", read_, 0, place_phrase(read.match.place),
         phrase("file.team-key-missing",
                "'home' or 'away' is missing or not valid. Each must be a team's key.")});
      return;
    }
    source_.matches.push_back(std::move(read));
  }

  static void read_own_score(const located_json& value, season_match& into) {
    into.full_time = score{number_of(value, "home"), number_of(value, "away")};
    const score penalties{number_of(value, "shootout_home", max_shoot_out_goals),
                          number_of(value, "shootout_away", max_shoot_out_goals)};
    if (penalties != score{})
      into.shoot_out = penalties;
    if (const auto* extra_time = value.find("extra_time");
        extra_time != nullptr && extra_time->truth)
      into.extra_time = into.full_time;
    const auto awarded = text_of(value, "award");
    into.awarded_to = awarded == "TO_HOME"     ? award::home
                      : awarded == "TO_AWAY"   ? award::away
                      : awarded == "TO_NOBODY" ? award::nobody
                                               : award::by_goals;
    if (into.awarded_to != award::by_goals)
      into.status = match_status::awarded;
    into.stands = into.status == match_status::abandoned;
  }

  std::string_view text_;
  std::string_view file_;
  const reading_choice& choice_;
  std::size_t read_ = 0;
  std::size_t line_ = 1;
  std::size_t counted_ = 0;
  season_source source_;
  std::optional<import_error> error_;
};

} // namespace

tl::expected<season_source, import_error> read_football_json(std::string_view text,
                                                             std::string_view file,
                                                             const reading_choice& choice) {
  return json_source{text, file, choice}.read();
}

} // namespace touchline::league
