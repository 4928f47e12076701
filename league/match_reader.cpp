#include "league/match_reader.hpp"

#include "league/file_errors.hpp"
#include "league/files/written_day.hpp"
#include "league/season_label.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace touchline::league {

namespace {

using kind = located_json::kind;

constexpr int last_minute = 120;
constexpr int longest_stoppage = 30;

int days_in(int year, int month) noexcept {
  constexpr std::array days{31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  const auto is_leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
  return days[static_cast<std::size_t>(month) - 1] + (month == 2 && is_leap ? 1 : 0);
}

std::optional<calendar_date> parse_date(std::string_view text) noexcept {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-')
    return std::nullopt;
  const auto year = whole_number(text.substr(0, 4));
  const auto month = whole_number(text.substr(5, 2));
  const auto day = whole_number(text.substr(8, 2));
  if (!year || !month || !day || *year < earliest_year || *year > latest_year || *month < 1
      || *month > 12)
    return std::nullopt;
  if (*day < 1 || *day > days_in(*year, *month))
    return std::nullopt;
  return calendar_date{*year, *month, *day};
}

bool is_time(std::string_view text) noexcept {
  if (text.size() != 5 || text[2] != ':')
    return false;
  const auto hour = whole_number(text.substr(0, 2));
  const auto minute = whole_number(text.substr(3, 2));
  return hour && minute && *hour < 24 && *minute < 60;
}

phrase missing_team(std::string_view field) {
  return phrase("file.team-missing", "{field} is missing. Add the team's name.",
                {{"field", in_quotes(field)}});
}

phrase bad_json_goals(std::string_view field, const phrase& found, int most) {
  return phrase("file.json-bad-goals",
                "{field} contains {found}. Goals must be a whole number from 0 to {most}.",
                {{"field", in_quotes(field)}, {"found", found}, {"most", most}});
}

bool is_absent(const located_json* value) noexcept {
  return value == nullptr || value->type == kind::null;
}

} // namespace

tl::expected<named_match, import_error> match_reader::read(const located_json& value,
                                                           std::size_t number,
                                                           std::string_view round) {
  number_ = number;
  error_.reset();
  named_match read;
  if (value.type != kind::object) {
    fail(import_code::wrong_type, value,
         phrase("file.match-not-an-object", "A match must be an object, but this is {found}.",
                {{"found", value.type_name()}}));
    return tl::unexpected{*error_};
  }
  auto& match = read.match;
  match.number = number;
  read.home = read_team(value, "team1");
  read.away = read_team(value, "team2");
  match.date = read_date(value);
  match.time = read_time(value);
  match.round = read_label(value, "round");
  if (match.round.empty())
    match.round = round;
  match.round_number = number_in(match.round);
  match.stage = read_label(value, "stage");
  if (match.stage.empty())
    match.stage = read_label(value, "group");
  if (const auto* group = value.find("group");
      group != nullptr && group->type == kind::text && is_valid_name(group->text))
    read.group = trimmed(group->text);
  if (const auto* ground = value.find("ground");
      ground != nullptr && ground->type == kind::text && is_valid_name(ground->text))
    match.ground = trimmed(ground->text);
  match.status = read_status(value);
  read_scores(value, match);
  match.home_goals = read_scorers(value, "goals1");
  match.away_goals = read_scorers(value, "goals2");
  if (error_)
    return tl::unexpected{*error_};
  return read;
}

void match_reader::fail(import_code code, const located_json& at, const phrase& what) {
  if (error_)
    return;
  const auto line = line_at(text_, at.offset);
  const auto place = place_phrase({.line = line, .match = number_});
  error_ = import_error{code, in_file(file_, place, what), number_, line, place, what};
}

// A label such as a round: a text or a number, empty if absent.
std::string match_reader::read_label(const located_json& object, std::string_view name) {
  const auto* value = object.find(name);
  if (is_absent(value))
    return {};
  if (value->type == kind::whole)
    return std::to_string(value->number);
  if (value->type != kind::text) {
    fail(import_code::wrong_type, *value, not_a_string(in_quotes(name), value->type_name()));
    return {};
  }
  return name_words(value->text).empty() ? std::string{} : checked_name(*value, in_quotes(name));
}

std::string match_reader::checked_name(const located_json& value, std::string_view what) {
  if (value.type != kind::text) {
    fail(import_code::wrong_type, value, not_a_string(what, value.type_name()));
    return {};
  }
  if (!is_valid_name(value.text)) {
    fail(import_code::bad_name, value, name_problem(what, value.text));
    return {};
  }
  return std::string{trimmed(value.text)};
}

std::string match_reader::read_team(const located_json& match, std::string_view name) {
  const auto* value = match.find(name);
  if (is_absent(value)) {
    fail(import_code::missing_field, match, missing_team(name));
    return {};
  }
  if (value->type != kind::object)
    return checked_name(*value, in_quotes(name));
  const auto* inner = value->find("name");
  const auto path = std::string{name} + ".name";
  if (is_absent(inner)) {
    fail(import_code::missing_field, *value, missing_team(path));
    return {};
  }
  return checked_name(*inner, in_quotes(path));
}

calendar_date match_reader::read_date(const located_json& match) {
  const auto* value = match.find("date");
  if (is_absent(value)) {
    fail(import_code::missing_field, match,
         phrase("file.date-missing", "'date' is missing. Add a date such as \"2022-08-05\"."));
    return {};
  }
  auto date = value->type == kind::text ? parse_date(value->text) : std::nullopt;
  if (!date && value->type == kind::text)
    if (const auto day = read_written_day(value->text, 0))
      date = day->certain();
  if (!date) {
    const auto found
      = value->type == kind::text ? phrase{in_quotes(value->text)} : value->type_name();
    fail(value->type == kind::text ? import_code::bad_date : import_code::wrong_type, *value,
         phrase("file.json-bad-date",
                "'date' is {found}, which is not a valid date. Write it as YYYY-MM-DD.",
                {{"found", found}}));
    return {};
  }
  return *date;
}

std::string match_reader::read_time(const located_json& match) {
  const auto* value = match.find("time");
  if (is_absent(value))
    return {};
  if (value->type != kind::text) {
    fail(import_code::wrong_type, *value,
         phrase("file.time-not-a-string",
                "'time' must be a string such as \"15:00\", but is {found}.",
                {{"found", value->type_name()}}));
    return {};
  }
  // Some files add the zone, as in "17:00 UTC+3", or leave out the hour's zero.
  const auto text = trimmed(value->text);
  auto time = std::string{text.substr(0, text.find(' '))};
  if (time.size() == 4)
    time.insert(time.begin(), '0');
  if (!time.empty() && !is_time(time))
    fail(import_code::bad_date, *value,
         phrase("file.json-bad-time",
                "'time' is {text}, which is not a valid time. Write it as HH:MM.",
                {{"text", in_quotes(text)}}));
  return time;
}

match_status match_reader::read_status(const located_json& match) {
  const auto* value = match.find("status");
  if (is_absent(value))
    return match_status::none;
  if (value->type != kind::text) {
    fail(import_code::wrong_type, *value, not_a_string("'status'", value->type_name()));
    return match_status::none;
  }
  std::string word{trimmed(value->text)};
  std::transform(word.begin(), word.end(), word.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
  if (word == "awarded")
    return match_status::awarded;
  if (word == "postponed" || word == "suspended")
    return match_status::postponed;
  if (word == "cancelled" || word == "canceled")
    return match_status::cancelled;
  if (word == "abandoned")
    return match_status::abandoned;
  if (word == "annulled" || word == "void" || word == "voided")
    return match_status::annulled;
  return match_status::none;
}

void match_reader::read_scores(const located_json& match, season_match& into) {
  const auto* value = match.find("score");
  if (is_absent(value)) {
    into.full_time = read_split_pair(match, "", max_goals);
    into.half_time = read_split_pair(match, "i", max_goals);
    into.extra_time = read_split_pair(match, "et", max_goals);
    into.shoot_out = read_split_pair(match, "p", max_shoot_out_goals);
    return;
  }
  if (value->type == kind::array) {
    into.full_time = read_pair(*value, "score", max_goals);
    return;
  }
  if (value->type != kind::object) {
    fail(import_code::wrong_type, *value,
         phrase("file.json-bad-score", "'score' is {found}. Write it like {object} or [2, 1].",
                {{"found", value->type_name()}, {"object", R"({"ft": [2, 1]})"}}));
    return;
  }
  const auto read = [&](std::string_view name, int most) {
    const auto* pair = value->find(name);
    return is_absent(pair) ? std::nullopt : read_pair(*pair, name, most);
  };
  into.full_time = read("ft", max_goals);
  into.half_time = read("ht", max_goals);
  into.extra_time = read("et", max_goals);
  into.shoot_out = read("p", max_shoot_out_goals);
}

std::optional<score> match_reader::read_pair(const located_json& pair, std::string_view name,
                                             int most) {
  if (pair.type != kind::array) {
    fail(import_code::wrong_type, pair,
         phrase("file.score-not-an-array",
                "{field} is {found}. Write it as an array of two numbers, such as [2, 1].",
                {{"field", in_quotes(name)}, {"found", pair.type_name()}}));
    return std::nullopt;
  }
  const auto is_null = [](const located_json& item) { return item.type == kind::null; };
  if (std::all_of(pair.items.begin(), pair.items.end(), is_null)
      && (pair.items.empty() || pair.items.size() == 2))
    return std::nullopt;
  if (pair.items.size() != 2) {
    fail(import_code::bad_score, pair,
         phrase("file.score-not-a-pair",
                "{field} has {count, plural, one {# value} other {# values}}. Write it as an array "
                "of two numbers, such as [2, 1].",
                {{"field", in_quotes(name)}, {"count", pair.items.size()}}));
    return std::nullopt;
  }
  return score{read_goals_of_score(pair.items[0], name, most),
               read_goals_of_score(pair.items[1], name, most)};
}

// The layout of the first years: score1 and score2, with suffixes for half-time, extra time and
// penalties.
std::optional<score> match_reader::read_split_pair(const located_json& match,
                                                   std::string_view suffix, int most) {
  const auto home_name = "score1" + std::string{suffix};
  const auto away_name = "score2" + std::string{suffix};
  const auto* home = match.find(home_name);
  const auto* away = match.find(away_name);
  if (is_absent(home) && is_absent(away))
    return std::nullopt;
  if (is_absent(home) || is_absent(away)) {
    fail(import_code::missing_field, match,
         phrase("file.json-half-a-score",
                "Only one of {home} and {away} is given. A score needs both.",
                {{"home", in_quotes(home_name)}, {"away", in_quotes(away_name)}}));
    return std::nullopt;
  }
  return score{read_goals_of_score(*home, home_name, most),
               read_goals_of_score(*away, away_name, most)};
}

int match_reader::read_goals_of_score(const located_json& value, std::string_view name, int most) {
  if (const auto digits
      = value.type == kind::text ? whole_number(trimmed(value.text)) : std::nullopt;
      digits && *digits <= most)
    return *digits;
  if (value.type != kind::whole) {
    const auto is_number = value.type == kind::real;
    const auto found = is_number ? phrase("file.odd-number", "a fraction or a very large number")
                                 : value.type_name();
    fail(is_number ? import_code::bad_score : import_code::wrong_type, value,
         bad_json_goals(name, found, most));
    return 0;
  }
  if (value.number < 0 || value.number > most) {
    fail(import_code::bad_score, value, bad_json_goals(name, std::to_string(value.number), most));
    return 0;
  }
  return static_cast<int>(value.number);
}

std::vector<goal> match_reader::read_scorers(const located_json& match, std::string_view name) {
  std::vector<goal> goals;
  const auto* value = match.find(name);
  if (is_absent(value))
    return goals;
  if (value->type != kind::array) {
    fail(import_code::wrong_type, *value,
         phrase("file.scorers-not-an-array", "{field} must be an array of scorers, but is {found}.",
                {{"field", in_quotes(name)}, {"found", value->type_name()}}));
    return goals;
  }
  if (value->items.size() > max_scorers) {
    fail(import_code::too_many, *value,
         phrase("file.too-many-scorers",
                "{field} lists {count} goals. The limit for one team is {most}.",
                {{"field", in_quotes(name)}, {"count", value->items.size()}, {"most", max_goals}}));
    return goals;
  }
  for (const auto& item : value->items)
    goals.push_back(read_scorer(item, name));
  return goals;
}

goal match_reader::read_scorer(const located_json& value, std::string_view list) {
  goal scored;
  const auto* name = value.find("name");
  if (value.type != kind::object || is_absent(name)) {
    fail(import_code::bad_goal, value,
         phrase("file.scorer-without-name",
                "A scorer in {field} has no name. Write each scorer like {example}.",
                {{"field", in_quotes(list)}, {"example", R"({"name": "…", "minute": 90})"}}));
    return scored;
  }
  scored.scorer = checked_name(*name, in_quotes(std::string{list} + ".name"));
  read_minute(value, scored);
  const auto is_set = [&](std::string_view flag) {
    const auto* set = value.find(flag);
    return set != nullptr && set->type == kind::boolean && set->truth;
  };
  scored.penalty = is_set("penalty");
  scored.own_goal = is_set("owngoal") || is_set("own_goal");
  return scored;
}

// A minute is 90, "90" or "90+3"; the added minutes may also stand in `offset`.
void match_reader::read_minute(const located_json& value, goal& into) {
  const auto* minute = value.find("minute");
  if (is_absent(minute))
    return;
  const auto text = minute->type == kind::whole ? std::to_string(minute->number) : minute->text;
  const auto plus = text.find('+');
  auto played = whole_number(std::string_view{text}.substr(0, plus));
  auto added = plus == std::string::npos ? std::optional{0}
                                         : whole_number(std::string_view{text}.substr(plus + 1));
  if (const auto* offset = value.find("offset"); !is_absent(offset) && offset->type == kind::whole)
    added = offset->number >= 0 && offset->number <= longest_stoppage
              ? std::optional{static_cast<int>(offset->number)}
              : std::nullopt;
  // Some files count on after extra time.
  if (played > last_minute && added == 0)
    added = std::exchange(played, last_minute).value_or(0) - last_minute;
  if (!played || !added || *played < 1 || *played > last_minute || *added > longest_stoppage) {
    fail(
      import_code::bad_goal, *minute,
      phrase(
        "file.bad-minute",
        "{text} is not a valid minute for a goal. Use 1 to 120, and write stoppage time like 90+3.",
        {{"text", in_quotes(text)}}));
    return;
  }
  into.minute = played;
  into.stoppage = *added;
}

} // namespace touchline::league
