#include "league/files/formats/open_document.hpp"

#include "league/files/file_text.hpp"
#include "league/files/formats/sheet_cells.hpp"
#include "league/files/formats/xml_archive.hpp"

#include <algorithm>
#include <cmath>
#include <set>

namespace touchline::league {

namespace {

// Groups of rows and spans of text are nested.
constexpr int deepest_nesting = 16;

void add_paragraphs(const pugi::xml_node& node, int depth, std::string& to) {
  for (const auto& part : node.children()) {
    const auto name = plain_name(part);
    if (part.type() == pugi::node_pcdata)
      to += part.value();
    else if (name == "s" || name == "tab" || name == "line-break" || name == "p")
      to += ' ';
    if ((name == "p" || name == "span" || name == "a") && depth < deepest_nesting)
      add_paragraphs(part, depth + 1, to);
  }
}

// The number with as many decimals as its cell shows, whatever the language: "10,20 Uhr".
std::string number_as_shown(double number, std::string_view text) {
  std::string digits{text.substr(0, text.find_first_not_of("0123456789.,"))};
  std::ranges::replace(digits, ',', '.');
  const auto point = digits.find('.');
  const auto decimals
    = static_cast<int>(point == std::string::npos ? 0 : digits.size() - point - 1);
  const auto rounded = shown_number(number, decimals);
  return rounded == digits ? rounded : shown_number(number, std::nullopt);
}

// "PT14H59M59.999S". With a date, the hours count from the year 1900.
std::string time_as_shown(std::string_view value) {
  constexpr double longest_duration = 100; // days
  double days = 0;
  double unit = 24;
  for (const auto part : pieces_of(value, "PTHMS")) {
    days += stored_number(part).value_or(0) / unit;
    unit *= 60;
  }
  return shown_duration(std::abs(days) < longest_duration ? days : std::fmod(days, 1));
}

// Days and times by their values, not as the language of the sheet shows them.
std::string value_of_cell(const pugi::xml_node& cell, bool is_exact) {
  std::string text;
  add_paragraphs(cell, 0, text);
  text = as_cell(std::string{trimmed(text)});
  const std::string_view type = cell.attribute("office:value-type").value();
  if (is_error_value(text) && !text.starts_with("##"))
    return text;
  if (type == "date") {
    const std::string day = cell.attribute("office:date-value").value();
    return day.ends_with("T00:00:00") ? day.substr(0, day.find('T')) : day;
  }
  if (type == "time")
    return time_as_shown(cell.attribute("office:time-value").value());
  if (is_exact && (type == "float" || type == "currency"))
    return cell.attribute("office:value").value();
  if (type == "float")
    return number_as_shown(stored_number(cell.attribute("office:value").value()).value_or(0), text);
  return type == "boolean" ? cell.attribute("office:boolean-value").value() : text;
}

void add_cells(const pugi::xml_node& row, std::size_t number, bool is_exact, sheet_cells& to) {
  std::size_t column = 0;
  for (const auto& cell : row.children()) {
    if (!plain_name(cell).ends_with("table-cell"))
      continue;
    const auto first = column;
    column += cell.attribute("table:number-columns-repeated").as_uint(1);
    // A covered cell lies under a merged one.
    const auto value
      = plain_name(cell) == "table-cell" ? value_of_cell(cell, is_exact) : std::string{};
    for (auto at = first; !value.empty() && at < std::min(column, max_sheet_columns); ++at)
      to.set(at, column == first + 1 ? value : repeated_cell(value));
    constexpr std::string_view reference = "of:=[";
    if (const std::string_view formula = cell.attribute("table:formula").value();
        formula.starts_with(reference) && formula.ends_with(']') && column == first + 1
        && (stored_number(value) == 0 || value == "00:00" || value == "1899-12-30"))
      to.add_zero_formula(formula.substr(reference.size(), formula.size() - reference.size() - 1),
                          '.');
    if (const auto rows = cell.attribute("table:number-rows-spanned"); !rows.empty())
      to.merge({number, first},
               {number + rows.as_uint() - 1,
                first + cell.attribute("table:number-columns-spanned").as_uint(1) - 1});
  }
}

void add_rows(const pugi::xml_node& parent, int depth, std::size_t& number, bool is_exact,
              sheet_cells& to) {
  for (const auto& row : parent.children()) {
    if (plain_name(row) == "table-row" && !to.is_full()) {
      // A sheet ends with a million empty rows in one element; full ones that repeat say no more.
      to.begin_row(number, row.attribute("table:visibility").as_string("visible")
                             != std::string{"visible"});
      add_cells(row, number, is_exact, to);
      number += std::max(row.attribute("table:number-rows-repeated").as_uint(), 1U);
    } else if (depth < deepest_nesting) {
      add_rows(row, depth + 1, number, is_exact, to);
    }
  }
}

} // namespace

bool is_open_document(std::string_view bytes) noexcept {
  constexpr std::size_t first_part = 128;
  return bytes.starts_with("PK")
         && bytes.substr(0, first_part).find("opendocument.spreadsheet") != std::string_view::npos;
}

tl::expected<std::vector<text_table>, phrase> read_open_document(std::string_view bytes,
                                                                 bool is_exact) {
  auto archive = xml_archive::open(bytes);
  const auto content = archive ? archive->part("content.xml") : std::nullopt;
  if (!content)
    return tl::unexpected{phrase(
      "file.ods-unreadable",
      "The spreadsheet is damaged or protected by a password. Save it again without a password.")};
  const auto root = content->document_element();
  std::set<std::string_view> hidden_styles;
  for (const auto& style : child(root, "automatic-styles"))
    if (!child(style, "table-properties").attribute("table:display").as_bool(true))
      hidden_styles.insert(style.attribute("style:name").value());
  sheet_cells cells;
  for (const auto& sheet : child(child(root, "body"), "spreadsheet"))
    if (plain_name(sheet) == "table" && !cells.is_full()) {
      cells.begin_sheet(as_cell(sheet.attribute("table:name").value()),
                        hidden_styles.contains(sheet.attribute("table:style-name").value()));
      std::size_t number = 1;
      add_rows(sheet, 0, number, is_exact, cells);
    }
  return cells.finish();
}

} // namespace touchline::league
