#include "league/files/open_document.hpp"

#include "league/file_errors.hpp"
#include "league/file_text.hpp"
#include "league/files/text_table.hpp"
#include "league/files/xml_archive.hpp"

#include <algorithm>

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

// Days and times by their values, not as the language of the sheet shows them.
std::string value_of_cell(const pugi::xml_node& cell) {
  const std::string_view type = cell.attribute("office:value-type").value();
  if (type == "date") {
    const std::string day = cell.attribute("office:date-value").value();
    return day.ends_with("T00:00:00") ? day.substr(0, day.find('T')) : day;
  }
  if (type == "time") {
    const auto parts = pieces_of(cell.attribute("office:time-value").value(), "PTHMS");
    return parts.size() < 2 ? std::string{} : std::string{parts[0]}.append(":").append(parts[1]);
  }
  if (type == "float")
    return cell.attribute("office:value").value();
  if (type == "boolean")
    return cell.attribute("office:boolean-value").value();
  std::string text;
  add_paragraphs(cell, 0, text);
  return as_cell(std::string{trimmed(text)});
}

class document_reader {
public:
  bool is_too_large() const noexcept { return cells_ > max_table_cells; }

  text_table read(const pugi::xml_node& sheet) {
    text_table table;
    table.sheet = sheet.attribute("table:name").value();
    number_ = 0;
    add_rows(sheet, 0, table);
    return table;
  }

private:
  void add_rows(const pugi::xml_node& parent, int depth, text_table& to) {
    for (const auto& row : parent.children()) {
      if (plain_name(row) != "table-row") {
        if (depth < deepest_nesting)
          add_rows(row, depth + 1, to);
        continue;
      }
      // A sheet ends with a million empty rows in one element; full ones that repeat say no more.
      if (auto cells = cells_of(row); !cells.empty() && !is_too_large())
        to.rows.push_back({number_ + 1, std::move(cells)});
      number_ += row.attribute("table:number-rows-repeated").as_uint(1);
    }
  }

  std::vector<std::string> cells_of(const pugi::xml_node& row) {
    constexpr std::size_t most_columns = 1000;
    std::vector<std::string> cells;
    std::size_t column = 0;
    for (const auto& cell : row.children()) {
      if (!plain_name(cell).ends_with("table-cell"))
        continue;
      const auto end = std::min(column + cell.attribute("table:number-columns-repeated").as_uint(1),
                                most_columns);
      if (const auto value = value_of_cell(cell); !value.empty()) {
        cells.resize(column);
        cells.resize(end, end == column + 1 ? value : repeated_cell(value));
      }
      column = end;
    }
    cells_ += cells.size();
    return cells;
  }

  std::size_t number_ = 0;
  std::size_t cells_ = 0;
};

} // namespace

bool is_open_document(std::string_view bytes) noexcept {
  constexpr std::size_t first_part = 128;
  return bytes.starts_with("PK")
         && bytes.substr(0, first_part).find("opendocument.spreadsheet") != std::string_view::npos;
}

tl::expected<std::vector<text_table>, phrase> read_open_document(std::string_view bytes) {
  const auto archive = xml_archive::open(bytes);
  const auto content = archive ? archive->part("content.xml") : std::nullopt;
  if (!content)
    return tl::unexpected{phrase(
      "file.ods-unreadable",
      "The spreadsheet is damaged or protected by a password. Save it again without a password.")};
  document_reader reader;
  std::vector<text_table> sheets;
  for (const auto& sheet : child(child(content->document_element(), "body"), "spreadsheet"))
    if (plain_name(sheet) == "table")
      sheets.push_back(reader.read(sheet));
  if (reader.is_too_large())
    return tl::unexpected{too_many_cells()};
  return sheets;
}

} // namespace touchline::league
