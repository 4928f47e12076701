#include "league/files/season_reader.hpp"

#include "league/files/file_errors.hpp"
#include "league/files/formats/calendar_file.hpp"
#include "league/files/formats/football_json.hpp"
#include "league/files/formats/football_txt.hpp"
#include "league/files/formats/match_lines.hpp"
#include "league/files/formats/open_document.hpp"
#include "league/files/formats/web_page.hpp"
#include "league/files/formats/workbook.hpp"
#include "league/files/season_label.hpp"
#include "league/files/seasons/season_naming.hpp"
#include "league/files/tables/match_table.hpp"
#include "league/files/tables/setting_rows.hpp"
#include "league/files/tables/sheet_layout.hpp"
#include "text/text_encoding.hpp"

#include <algorithm>
#include <optional>

namespace touchline::league {

namespace {

class file_reader {
public:
  file_reader(std::string_view file_name, interpretation& how)
    : file_name_{file_name},
      file_{split_file_name(file_name)},
      how_{how} {}

  tl::expected<file_contents, import_error> read(std::string_view bytes) {
    if (auto refused = refuse_size(bytes.size(), file_name_))
      return tl::unexpected{std::move(*refused)};
    auto source = read_source(bytes);
    if (!source)
      return tl::unexpected{std::move(source.error())};
    for (auto& fault : source->left_out)
      if (fault.message.empty())
        fault.message = in_file(file_.base, fault.place, fault.reason);
    file_contents out;
    out.format = source->format;
    auto points = std::move(source->points);
    const auto doubts = std::move(source->doubts);
    auto seasons = conclude_seasons(std::move(*source), file_name_, how_);
    if (!seasons)
      return tl::unexpected{std::move(seasons.error())};
    for (const auto& x : doubts)
      how_.report(x);
    out.seasons = std::move(*seasons);
    out.is_json_without_utf8 = is_json_without_utf8_;
    if (out.seasons.size() == 1)
      out.points = std::move(points);
    return out;
  }

private:
  // Titles that are not understood may name only an opponent.
  tl::expected<season_source, import_error> read_events(std::string_view text) {
    const auto unread = [](const text_table& table) {
      return std::ranges::count_if(table.rows, [](auto& x) { return !x.unread.empty(); });
    };
    const auto* team = how_.find(topic::own_team);
    auto table = read_calendar(text, team != nullptr ? team->value : "");
    const auto count = unread(table);
    const auto others = std::ssize(table.rows) - count;
    if (team == nullptr && count >= others && count - unread(read_calendar(text, "Team")) >= others)
      return fail(import_code::in_doubt, ask_for_own_team("", how_));
    if (team != nullptr || count > 0)
      how_.decide({.about = topic::own_team, .why = basis::certain});
    return read_table(std::move(table), "iCalendar");
  }

  tl::expected<season_source, import_error> read_page(std::string_view text) {
    auto page = read_web_page(text);
    if (!page)
      return fail(import_code::not_json, page.error());
    auto untried = how_;
    const auto has_tables = !page->tables.empty();
    auto source = has_tables ? read_sheets(std::move(page->tables), "HTML")
                             : fail(import_code::not_json,
                                    phrase("file.page-without-table",
                                           "The web page has no table. Copy the matches from your "
                                           "browser into a text file and import that."));
    // Only a question about the columns means that no table has matches.
    if (source ? !source->matches.empty()
               : !how_.questions().empty() && how_.questions().front().about != topic::column)
      return source;
    auto lines = lines_of(page->text, !has_tables);
    if (!lines || (has_tables && std::ranges::any_of(untried.given().statements, [](auto& x) {
                     return !x.is_remembered
                            && (x.about == topic::headings || x.about == topic::column);
                   })))
      return source;
    lines->note
      = phrase("file.page-as-text", "No table of matches was found, so the page's text is read. "
                                    "Compare the matches and their dates with the page.");
    how_ = std::move(untried);
    return read_table(std::move(*lines), "HTML");
  }

  std::optional<text_table> lines_of(std::string_view text, bool lacks_columns) const {
    const auto season = known_season(how_, {}, file_name_);
    return read_match_lines(text, season ? season->start_year : 0, lacks_columns);
  }

  tl::unexpected<import_error> fail(import_code code, const phrase& what) const {
    return tl::unexpected{import_error{code, in_file(file_.base, what), 0, 0}};
  }

  tl::expected<season_source, import_error> read_source(std::string_view bytes) {
    if (is_open_document(bytes))
      return read_sheets(read_open_document(bytes), "ODS");
    if (is_workbook(bytes))
      return read_sheets(read_workbook(bytes), "XLSX");
    const auto text
      = read_text(unfold_calendar(bytes), phrase("file.formats", "CSV, XLSX or football.json"));
    if (!text)
      return fail(import_code::not_json, text.error());
    const auto content = without_fence(text->text);
    const auto is_empty = content.find_first_not_of(" \t\n") == std::string_view::npos;
    auto source = is_empty ? fail(import_code::too_few, empty_file()) : read_rows(content);
    // A file with this name was meant to be JSON, so that is what is wrong with it.
    if (!source && file_name_.ends_with(".json") && !is_json(content)) {
      how_ = interpretation{how_.given()};
      return read_json(content);
    }
    is_json_without_utf8_ = text->is_guessed && is_json(content);
    if (source && text->is_guessed)
      source->notes.push_back(phrase("file.encoding-guessed",
                                     "The file's encoding seems to be {encoding}. If a name looks "
                                     "wrong, save the file as UTF-8 and try again.",
                                     {{"encoding", text->encoding}}));
    return source;
  }

  tl::expected<season_source, import_error> read_rows(std::string_view text) {
    if (is_json(text))
      return read_json(text);
    if (is_football_txt(text))
      return read_table(read_football_txt(text), "Football.TXT");
    if (is_calendar(text))
      return read_events(text);
    if (is_web_page(text))
      return read_page(text);
    auto table = read_text_table(text);
    if (!table)
      return fail(import_code::too_large, table.error());
    auto untried = how_;
    const auto lacks_columns
      = std::ranges::all_of(table->rows, [](auto& x) { return x.cells.size() < 2; });
    auto source = read_table(std::move(*table), "CSV");
    if (source && (!source->matches.empty() || source->is_exported_cup))
      return source;
    auto lines = lines_of(text, lacks_columns);
    if (!lines)
      return source;
    how_ = std::move(untried);
    return read_table(std::move(*lines), "text");
  }

  tl::expected<season_source, import_error> read_json(std::string_view text) {
    auto table = read_json_table(text);
    if (table) {
      const auto format = table->format;
      return read_table(std::move(*table), format.c_str());
    }
    auto& error = table.error();
    error.message = error.line == 0
                      ? in_file(file_.base, error.message)
                      : in_file(file_.base, place_phrase({.line = error.line}), error.message);
    return tl::unexpected{std::move(error)};
  }

  tl::expected<season_source, import_error> read_sheets(
    tl::expected<std::vector<text_table>, phrase> sheets, const char* format) {
    if (!sheets)
      return fail(import_code::not_json, sheets.error());
    for (auto& sheet : *sheets)
      for (auto& row : sheet.rows)
        std::ranges::for_each(row.cells, drop_formula_guard);
    return read_tables(std::move(*sheets), format);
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

  tl::expected<season_source, import_error> read_tables(std::vector<text_table> tables,
                                                        const char* format) {
    const auto season = known_season(how_, tables.empty() ? "" : tables.front().title, file_name_);
    for (auto& table : tables)
      if (const auto wrong = take_setting_rows(table))
        return fail(import_code::wrong_type, *wrong);
    auto source = read_match_tables(std::move(tables), season, how_);
    if (!source)
      return fail(source.error().code, source.error().message);
    source->format = format;
    return source;
  }

  tl::expected<season_source, import_error> read_table(text_table table, const char* format) {
    std::vector<text_table> tables;
    tables.push_back(std::move(table));
    return read_tables(std::move(tables), format);
  }

  std::string_view file_name_;
  file_name_parts file_;
  interpretation& how_;
  bool is_json_without_utf8_ = false;
};

} // namespace

tl::expected<file_contents, import_error> read_seasons(std::string_view bytes,
                                                       std::string_view file_name,
                                                       interpretation& how) {
  return file_reader{file_name, how}.read(bytes);
}

} // namespace touchline::league
