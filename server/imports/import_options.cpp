#include "server/imports/import_options.hpp"

#include "league/files/file_text.hpp"
#include "league/files/seasons/provisional_dates.hpp"
#include "league/files/tables/column_names.hpp"
#include "league/files/tables/sheet_layout.hpp"
#include "league/names/listed_words.hpp"
#include "server/shared/formats/kick_off.hpp"

#include <algorithm>
#include <array>

namespace touchline::server {

namespace {

using league::topic;

constexpr auto all_import_options = std::to_array<import_option>({
  {topic::profile, "The system whose export the file is, such as gotsport, or none. By default it "
                   "is recognised from the headings"},
  {topic::sheet, "A sheet to read instead of all, or SHEET=ROLE, where ROLE is matches, round, "
                 "competition or skip"},
  {topic::headings, "The number of the row with the column headings, or none"},
  {topic::column, "What a column holds, as FIELD=HEADING or FIELD=#NUMBER, such as home=Club A, "
                  "score=#4 or ignore=Notes"},
  {topic::dates, "What comes first in a date such as 05/09/26: day, month or year"},
  {topic::start, "The date of the first round, as YYYY-MM-DD, for a file without dates. The other "
                 "rounds follow weekly. all=YYYY-MM-DD puts all matches on one date"},
  {topic::times, "How to read a kick-off such as 3:00: afternoon, or as written"},
  {topic::time_zone, "The time zone of the file's kick-offs, such as UTC, if it is not the "
                     "league's own"},
  {topic::own_team, "The team of a list that names only its opponents, or SHEET=TEAM"},
  {topic::row, "Rows to leave out, as 12=skip or 12-20=skip, or to read again, as 12=read. For a "
               "title, 12=competition or 12=round says what it names"},
  {topic::cell, "A corrected cell, as ROW:FIELD=VALUE, such as 12:score=2-1 or 12-20:group=A"},
  {topic::rename, "The name to use for a team in the file, as NAME=NEW. \"* U12=*\" removes U12 "
                  "from the end of every name"},
  {topic::status, "What a status means, as WORD=MEANING, such as Snow=postponed"},
  {topic::competition, "The name for one of the file's competitions, as LABEL=NAME, or LABEL=skip"},
  {topic::kind,
   "Whether the file is a division, a cup or groups that never meet, or COMPETITION=KIND"},
  {topic::season, "The key of the season, or FOUND=SEASON for one of several. By default it is "
                  "taken from the file"},
  {topic::stage, "How a stage counts, as STAGE=ROLE, where ROLE is table, group, play-off or skip"},
  {topic::meetings, "How many times each pair of teams meets, from 1 to 4, or COMPETITION=TIMES. "
                    "By default it is worked out from the matches"},
  {topic::into, "The key of the division or cup to import into, or COMPETITION=KEY. By default it "
                "is derived from the name"},
  {topic::within, "The key of a league. The file's competitions are matched to its divisions by "
                  "their names and teams"},
  {topic::accept, "The code of a check to overrule, as given in its question"},
});

/// Splits SUBJECT=VALUE at its last equals sign, because a subject may have one.
league::statement split_statement(topic about, const std::string& text) {
  const auto equals = text.rfind('=');
  if (equals == std::string::npos)
    return {about, {}, text};
  return {about, text.substr(0, equals), text.substr(equals + 1)};
}

league::statement read_statement(topic about, const std::string& text) {
  auto out = split_statement(about, text);
  if (const auto equals = text.find('='); about == topic::column && equals != std::string::npos)
    return {about, text.substr(equals + 1), text.substr(0, equals)};
  if (about == topic::sheet && out.subject.empty())
    return {about, text, "only"};
  if (about == topic::accept && out.subject.empty())
    return {about, text, "yes"};
  return out;
}

bool is_iso_date(const std::string& text) {
  const auto day = league::read_written_day(text, 0);
  return day && day->year_first.value_or(league::calendar_date{}).to_string() == text;
}

/// Other values are checked when the file is read, because they depend on it.
std::optional<std::string> check_statement(const league::statement& x) {
  const auto is_one_of = [&x](std::string_view list) { return league::has_entry(list, x.value); };
  if (x.about == topic::column && (x.subject.empty() || x.value.empty()))
    return "needs two names separated by =, such as home=Club A";
  if (x.about == topic::stage && x.subject.empty())
    return "needs a stage and its role separated by =, such as Final=play-off";
  if (x.about == topic::dates && !(x.subject.empty() && is_one_of(" day month year ")))
    return "must be day, month or year, whichever comes first in a date such as 05/09/26";
  if (x.about == topic::start
      && !((x.subject.empty() || x.subject == league::all_on_one_date) && is_iso_date(x.value)))
    return "must be a date such as 2026-09-05, or all=2026-09-05 for all matches";
  if (x.about == topic::times && !(x.subject.empty() && is_one_of(" written afternoon ")))
    return "must be afternoon or written";
  if (x.about == topic::kind && !is_one_of(" division cup groups "))
    return "must be division or cup, or groups";
  if (x.about == topic::row && (x.subject.empty() || !is_one_of(" skip read competition round ")))
    return "needs rows and skip, read, competition or round, such as 12=skip";
  if (const auto field = league::column_called(x.subject.substr(x.subject.rfind(':') + 1));
      x.about == topic::cell && std::ranges::count(league::grid_fields, field) == 0)
    return "needs rows, a field of the grid and a value, such as 12:score=2-1";
  if (x.about == topic::rename && x.value == "*"
      && (x.subject.starts_with("* ") || x.subject.ends_with(" *")))
    return std::nullopt;
  if ((x.about == topic::rename || x.about == topic::status)
      && (x.subject.empty() || x.value == "*" || !league::is_valid_name(x.value)))
    return "needs a text from the file and its replacement, separated by =";
  if (x.about == topic::meetings && !is_one_of(" 1 2 3 4 "))
    return "must be from 1 to 4. It is the number of times that each pair of teams meets";
  SeasonRules zoned;
  zoned.set_time_zone(x.value);
  if (x.about == topic::time_zone && x.value != "local" && check_time_zones(zoned))
    return "must be a time zone such as Europe/London or UTC, or local";
  return std::nullopt;
}

std::string quoted_for_shell(const std::string& text) {
  constexpr std::string_view plain
    = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=./";
  if (!text.empty() && text.find_first_not_of(plain) == std::string::npos)
    return text;
  std::string out{"'"};
  for (const auto c : text)
    if (c == '\'')
      out += "'\\''";
    else
      out += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
  return out + '\'';
}

std::string answer_sentence(std::string_view parameter, const std::vector<std::string>& values,
                            bool is_http, std::string_view joint = " or ") {
  std::string option{parameter};
  std::ranges::replace(option, '_', '-');
  std::string out{"Answer with "};
  for (const auto& x : values) {
    out += &x == &values.front() ? "" : joint;
    if (is_http)
      out.append(parameter).append("=").append(x);
    else
      out.append("--").append(option).append(" ").append(quoted_for_shell(x));
  }
  return out + '.';
}

} // namespace

std::span<const import_option> import_options() {
  return all_import_options;
}

std::string option_name(topic about) {
  auto name = "--" + std::string{to_string(about)};
  std::ranges::replace(name, '_', '-');
  return name;
}

std::optional<std::string> add_option_value(topic about, const std::string& text,
                                            import_choice& into) {
  auto said = read_statement(about, text);
  if (auto wrong = check_statement(said))
    return wrong;
  auto& reading = into.reading;
  if (said.subject.empty() && about == topic::into) {
    into.league = said.value;
  } else if (said.subject.empty() && about == topic::season) {
    into.season = reading.season = said.value;
  } else if (said.subject.empty() && about == topic::meetings) {
    reading.meetings = static_cast<size_t>(league::whole_number(said.value).value_or(0));
  } else {
    // A field is in one column.
    if (about == topic::column && said.value != "ignore")
      std::erase_if(reading.statements, [&said](const league::statement& x) {
        return x.about == topic::column && x.value == said.value
               && (x.subject + said.subject).find("!#") == std::string::npos;
      });
    reading.statements.push_back(std::move(said));
  }
  return std::nullopt;
}

std::optional<std::string> add_team_answer(const std::string& text, import_choice& into) {
  auto said = split_statement(topic::accept, text);
  if (said.subject.empty())
    return "needs two names separated by =, such as Ash Town=ash";
  into.teams[said.subject] = std::move(said.value);
  return std::nullopt;
}

std::string option_value(topic about, const std::string& subject, const std::string& value) {
  if (about == topic::column)
    return value + '=' + subject;
  if (about == topic::accept)
    return subject;
  return subject.empty() ? value : subject + '=' + value;
}

std::string option_text(topic about, const std::string& subject, const std::string& value) {
  return option_name(about) + ' ' + quoted_for_shell(option_value(about, subject, value));
}

std::string how_to_apply(const std::vector<league::remedy>& remedies, bool is_http) {
  std::string out;
  for (const auto& [label, statements] : remedies) {
    out += (out.empty() ? "" : " ") + label + ':';
    for (const auto& x : statements)
      out += ' '
             + (is_http ? std::string{to_string(x.about)} + '='
                            + option_value(x.about, x.subject, x.value)
                        : option_text(x.about, x.subject, x.value));
    out += '.';
  }
  return out;
}

std::string how_to_answer(const league::open_question& question, bool is_http) {
  if (!question.remedies.empty() && question.about != topic::accept)
    return how_to_apply(question.remedies, is_http);
  if (!question.remedies.empty() && question.subject != league::no_results_code)
    return how_to_apply(question.remedies, is_http) + ' '
           + how_to_apply({{"Import anyway", {{question.about, question.subject, "yes"}}}},
                          is_http);
  const auto parameter = to_string(question.about);
  if (question.about == topic::column) {
    const auto& columns = question.alternatives;
    const auto has_headings
      = std::ranges::any_of(columns, [](auto& x) { return x.find('#') == std::string::npos; });
    const std::string name = has_headings ? "HEADING" : "#NUMBER";
    return answer_sentence(parameter, {"home=" + name, "away=" + name}, is_http, " and ")
           + " If one column has both teams, choose it with match=" + name + '.';
  }
  const std::string column = is_http ? "column=" : "--column ";
  if (const std::string start = is_http ? "start=" : "--start "; question.about == topic::start)
    return "Answer with " + column + "date=HEADING, with " + start
           + "all=YYYY-MM-DD if all matches are on one date, or with " + start + "YYYY-MM-DD.";
  if (question.about == topic::accept && question.subject == league::no_results_code) {
    return "Answer with " + column + "score=HEADING, or with " + column + "home_goals=HEADING and "
           + column + "away_goals=HEADING, or with " + (is_http ? "accept=" : "--accept ")
           + question.subject + '.';
  }
  std::vector<std::string> values;
  values.reserve(question.alternatives.size());
  for (const auto& x : question.alternatives)
    values.push_back(option_value(question.about, question.subject, x));
  if (values.empty())
    values.push_back(option_value(question.about, question.subject, "VALUE"));
  return answer_sentence(parameter, values, is_http);
}

std::string how_to_answer(const league::team_choice& question, bool is_http) {
  std::vector<std::string> values;
  values.reserve(question.similar.size() + 1);
  for (const auto& x : question.similar)
    values.push_back(question.name + '=' + x);
  values.push_back(question.name + '=');
  auto out = answer_sentence("team", values, is_http);
  return out.insert(out.size() - 1, " for a new team");
}

} // namespace touchline::server
