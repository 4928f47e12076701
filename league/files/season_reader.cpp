#include "league/files/season_reader.hpp"

#include "league/file_errors.hpp"
#include "league/files/calendar_file.hpp"
#include "league/files/football_json.hpp"
#include "league/files/football_txt.hpp"
#include "league/files/match_lines.hpp"
#include "league/files/match_table.hpp"
#include "league/files/open_document.hpp"
#include "league/files/table_layouts.hpp"
#include "league/files/web_page.hpp"
#include "league/files/workbook.hpp"
#include "league/located_json.hpp"
#include "league/season_label.hpp"
#include "text/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace touchline::league {

namespace {

struct known_league {
  std::string_view code; ///< of football-data.co.uk and its like; empty for none
  std::string_view country;
  int tier;
  std::string_view name;
};

// Names that files give by a code alone, as openfootball has them.
constexpr std::array leagues
  = std::to_array<known_league>({{"E0", "en", 1, "English Premier League"},
                                 {"E1", "en", 2, "English Championship"},
                                 {"E2", "en", 3, "English League One"},
                                 {"E3", "en", 4, "English League Two"},
                                 {"EC", "en", 5, "English National League"},
                                 {"D1", "de", 1, "Deutsche Bundesliga"},
                                 {"D2", "de", 2, "Deutsche 2. Bundesliga"},
                                 {"I1", "it", 1, "Italian Serie A"},
                                 {"I2", "it", 2, "Italian Serie B"},
                                 {"SP1", "es", 1, "Spanish Primera División"},
                                 {"SP2", "es", 2, "Spanish Segunda División"},
                                 {"F1", "fr", 1, "French Ligue 1"},
                                 {"F2", "fr", 2, "French Ligue 2"},
                                 {"N1", "nl", 1, "Dutch Eredivisie"},
                                 {"B1", "be", 1, "Belgian First Division A"},
                                 {"P1", "pt", 1, "Portuguese Primeira Liga"},
                                 {"T1", "tr", 1, "Turkish Süper Lig"},
                                 {"G1", "gr", 1, "Greek Super League"},
                                 {"SC0", "sco", 1, "Scottish Premiership"},
                                 {"SC1", "sco", 2, "Scottish Championship"},
                                 {"SC2", "sco", 3, "Scottish League One"},
                                 {"SC3", "sco", 4, "Scottish League Two"}});

template <class Test>
std::string name_of_league(const Test& test) {
  const auto known = std::find_if(leagues.begin(), leagues.end(), test);
  return known == leagues.end() ? std::string{} : std::string{known->name};
}

std::string_view without_extension(std::string_view base) {
  const auto point = base.rfind('.');
  return point == std::string_view::npos || point == 0 ? base : base.substr(0, point);
}

// The name and season in the rules of an exported cup.
std::string name_of_export(std::string_view json) {
  const auto document = parse_located_json(json);
  const auto* name = document ? document->find("league_name") : nullptr;
  const auto* season = document ? document->find("season") : nullptr;
  return name == nullptr || season == nullptr ? std::string{} : name->text + ' ' + season->text;
}

class file_reader {
public:
  file_reader(std::string_view file_name, interpretation& how)
    : file_name_{file_name},
      file_{split_file_name(file_name)},
      how_{how},
      choice_{how.given()},
      is_named_{!choice_.name.empty()} {
    if (choice_.name.empty())
      choice_.name = name_of_file();
    if (parse_season_label(choice_.season) && !split_league_name(choice_.name).second)
      choice_.name += ' ' + choice_.season;
  }

  tl::expected<file_contents, import_error> read(std::string_view bytes) {
    if (auto refused = refuse_size(bytes.size(), file_name_))
      return tl::unexpected{std::move(*refused)};
    auto source = read_source(bytes);
    if (!source)
      return tl::unexpected{std::move(source.error())};
    if (source->name.empty() && source->is_exported_cup && !is_named_)
      source->name = name_of_export(source->exported);
    if (source->name.empty())
      source->name = choice_.name;
    source->meetings = choice_.meetings;
    for (auto& match : source->matches)
      if (const auto name
          = name_of_league([&match](const auto& x) { return x.code == match.league; });
          !match.league.empty() && !name.empty())
        match.league = name;
    for (auto& fault : source->left_out)
      if (fault.message.empty())
        fault.message = in_file(file_.base, fault.place, fault.reason);
    file_contents out;
    out.format = source->format;
    auto seasons = conclude_seasons(std::move(*source), file_name_, how_);
    if (!seasons)
      return tl::unexpected{std::move(seasons.error())};
    out.seasons = std::move(*seasons);
    if (out.seasons.size() == 1)
      out.points = std::move(points_);
    return out;
  }

private:
  // What the name of a file says of a league: a code of openfootball, or the name itself.
  std::string name_of_file() const {
    std::string name;
    if (file_.tier) {
      const auto country = file_.country == "eng" ? std::string{"en"} : file_.country;
      name = name_of_league(
        [&](const auto& x) { return x.country == country && x.tier == *file_.tier; });
    }
    if (name.empty() && !file_name_.empty())
      name = without_extension(file_.base);
    if (file_.season && !split_league_name(name).second)
      name += ' ' + file_.season->text;
    return name;
  }

  tl::unexpected<import_error> fail(import_code code, const phrase& what) const {
    return tl::unexpected{import_error{code, in_file(file_.base, what), 0, 0}};
  }

  static phrase empty_file() { return phrase("file.empty", "The file is empty."); }

  tl::expected<season_source, import_error> read_source(std::string_view bytes) {
    if (is_open_document(bytes))
      return read_sheets(read_open_document(bytes), "ODS");
    if (is_workbook(bytes))
      return read_sheets(read_workbook(bytes), "XLSX");
    const auto text = read_text(bytes, phrase("file.formats", "CSV, XLSX or football.json"));
    if (!text)
      return fail(import_code::not_json, text.error());
    const auto content = without_fence(text->text);
    const auto begin = content.find_first_not_of(" \t\n");
    if (begin == std::string_view::npos)
      return fail(import_code::too_few, empty_file());
    if (content[begin] == '{' || content.substr(begin, 2) == "//"
        || content.substr(begin, 2) == "/*"
        || (content[begin] == '[' && content.find('{') < begin + 8))
      return read_football_json(content, file_.base, choice_);
    if (is_football_txt(content))
      return read_football_txt(content);
    auto source = read_rows(content);
    if (source && text->is_guessed)
      source->notes.push_back(phrase("file.encoding-guessed",
                                     "The file's encoding seems to be {encoding}. If a name looks "
                                     "wrong, save the file as UTF-8 and try again.",
                                     {{"encoding", text->encoding}}));
    return source;
  }

  tl::expected<season_source, import_error> read_rows(std::string_view text) {
    if (is_calendar(text))
      return read_tables({read_calendar(text)}, "iCalendar");
    if (is_web_page(text))
      return read_sheets(read_web_page(text), "HTML");
    auto table = read_text_table(text);
    if (!table)
      return fail(import_code::too_large, table.error());
    points_ = read_points(*table);
    auto source = read_tables({std::move(*table)}, "CSV");
    if (source && (!source->matches.empty() || source->is_exported_cup))
      return source;
    const auto label = split_league_name(choice_.name).second;
    const auto lines = read_match_lines(text, label ? label->start_year : 0);
    return lines ? read_tables({*lines}, "text") : source;
  }

  tl::expected<season_source, import_error> read_sheets(
    tl::expected<std::vector<text_table>, phrase> sheets, const char* format) {
    if (!sheets)
      return fail(import_code::not_json, sheets.error());
    for (auto& sheet : *sheets) {
      for (auto& row : sheet.rows)
        std::ranges::for_each(row.cells, drop_formula_guard);
      if (points_.empty())
        points_ = read_points(sheet);
    }
    return read_tables(*sheets, format);
  }

  // A text that was copied from a chat or a README stands between two lines of its own.
  static std::string_view without_fence(std::string_view text) {
    constexpr std::string_view fence = "```";
    if (!trimmed(text).starts_with(fence))
      return text;
    text = trimmed(text);
    text.remove_prefix(std::min(text.find('\n'), text.size()));
    return text.substr(0, text.rfind(fence));
  }

  // The sheet with the most matches; the others are notes, or other lists.
  tl::expected<season_source, import_error> read_tables(const std::vector<text_table>& sheets,
                                                        const char* format) const {
    std::optional<season_source> best;
    import_error why{import_code::in_doubt, empty_file()};
    for (const auto& sheet : sheets) {
      const auto rows = how_.find(topic::column) == nullptr ? as_match_rows(sheet) : std::nullopt;
      auto source = read_match_table(rows ? *rows : sheet, choice_);
      if (!source) {
        if (!sheet.rows.empty())
          why = source.error();
      } else if (!best || source->matches.size() > best->matches.size()) {
        best = std::move(*source);
      }
    }
    if (!best) {
      why.message = in_file(file_.base, why.message);
      return tl::unexpected{std::move(why)};
    }
    best->format = format;
    return std::move(*best);
  }

  std::string_view file_name_;
  file_name_parts file_;
  std::vector<point_decision> points_;
  interpretation& how_;
  reading_choice choice_;
  bool is_named_;
};

} // namespace

tl::expected<file_contents, import_error> read_seasons(std::string_view bytes,
                                                       std::string_view file_name,
                                                       interpretation& how) {
  return file_reader{file_name, how}.read(bytes);
}

} // namespace touchline::league
