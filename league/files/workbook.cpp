#include "league/files/workbook.hpp"

#include "league/file_errors.hpp"
#include "league/files/season_source.hpp"
#include "league/files/text_table.hpp"
#include "league/files/written_day.hpp"
#include "league/files/xml_archive.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>

namespace touchline::league {

namespace {

constexpr std::size_t most_sheets = 64;

// All text of a cell or a shared text, without the readings of Asian names.
std::string text_of(const pugi::xml_node& node) {
  std::string text;
  for (const auto& part : node.children())
    if (plain_name(part) == "t")
      text += part.text().get();
    else if (plain_name(part) == "r")
      text += text_of(part);
  return text;
}

enum class shown : std::uint8_t { as_number, as_day, as_time };

// What a number's format makes of it. Letters in quotes and brackets are text, colours and the
// like.
shown shown_by(std::string_view format) {
  auto in_quotes = false;
  auto in_brackets = false;
  auto has_day = false;
  auto has_time = false;
  for (const char c : format) {
    if (c == '"')
      in_quotes = !in_quotes;
    in_brackets = (in_brackets || c == '[') && c != ']';
    if (in_quotes || in_brackets)
      continue;
    has_day = has_day || c == 'd' || c == 'y' || c == 'D' || c == 'Y';
    has_time = has_time || c == 'h' || c == 'H' || c == 's';
  }
  return has_day ? shown::as_day : has_time ? shown::as_time : shown::as_number;
}

shown shown_by(unsigned built_in) {
  if ((built_in >= 14 && built_in <= 17) || built_in == 22 || (built_in >= 27 && built_in <= 36)
      || (built_in >= 50 && built_in <= 58))
    return shown::as_day;
  return (built_in >= 18 && built_in <= 21) || (built_in >= 45 && built_in <= 47)
           ? shown::as_time
           : shown::as_number;
}

class workbook_reader {
public:
  explicit workbook_reader(const xml_archive& from) : from_{from} {}

  tl::expected<std::vector<text_table>, phrase> read() {
    const auto book = from_.part("xl/workbook.xml");
    const auto links = from_.part("xl/_rels/workbook.xml.rels");
    if (!book || !links)
      return tl::unexpected{
        phrase("file.not-a-workbook",
               "The file is a ZIP archive, not a spreadsheet. Save the table as XLSX or CSV.")};
    const auto root = book->document_element();
    const auto settings = child(root, "workbookPr");
    is_1904_ = settings.attribute("date1904").as_bool();
    read_texts();
    read_formats();
    std::map<std::string, std::string> targets;
    for (const auto& link : links->document_element().children())
      targets[link.attribute("Id").value()] = link.attribute("Target").value();
    std::vector<text_table> sheets;
    for (const auto& sheet : child(root, "sheets").children()) {
      if (sheets.size() == most_sheets)
        break;
      std::string id;
      for (const auto& attribute : sheet.attributes())
        if (std::string_view{attribute.name()}.ends_with(":id"))
          id = attribute.value();
      auto path = targets[id];
      if (path.starts_with('/'))
        path.erase(0, 1);
      else
        path.insert(0, "xl/");
      if (auto read = read_sheet(path)) {
        read->sheet = sheet.attribute("name").value();
        sheets.push_back(std::move(*read));
      }
      if (cells_ > max_table_cells)
        return tl::unexpected{too_many_cells()};
    }
    if (sheets.empty())
      return tl::unexpected{phrase(
        "file.no-sheet", "The spreadsheet has no readable sheet. Save it again as XLSX or CSV.")};
    return sheets;
  }

private:
  void read_texts() {
    if (const auto part = from_.part("xl/sharedStrings.xml"))
      for (const auto& text : part->document_element().children())
        texts_.push_back(as_cell(text_of(text)));
  }

  void read_formats() {
    const auto part = from_.part("xl/styles.xml");
    if (!part)
      return;
    std::map<unsigned, shown> own;
    for (const auto& format : child(part->document_element(), "numFmts").children())
      own[format.attribute("numFmtId").as_uint()]
        = shown_by(std::string_view{format.attribute("formatCode").value()});
    for (const auto& style : child(part->document_element(), "cellXfs").children()) {
      const auto id = style.attribute("numFmtId").as_uint();
      const auto known = own.find(id);
      formats_.push_back(known == own.end() ? shown_by(id) : known->second);
    }
  }

  std::optional<text_table> read_sheet(const std::string& path) {
    const auto part = from_.part(path);
    if (!part)
      return std::nullopt;
    text_table table;
    std::size_t number = 0;
    for (const auto& row : child(part->document_element(), "sheetData").children()) {
      number = std::max<std::size_t>(number + 1, row.attribute("r").as_uint());
      table_row read{number, {}};
      for (const auto& cell : row.children()) {
        const auto column = column_of(cell.attribute("r").value(), read.cells.size());
        constexpr std::size_t most_columns = 1000;
        if (column >= most_columns)
          break;
        if (read.cells.size() <= column)
          read.cells.resize(column + 1);
        read.cells[column] = value_of(cell);
        ++cells_;
      }
      const auto is_filled = [](const std::string& x) { return !trimmed(x).empty(); };
      if (std::any_of(read.cells.begin(), read.cells.end(), is_filled))
        table.rows.push_back(std::move(read));
    }
    return table;
  }

  // The column of "AB12", from 0.
  static std::size_t column_of(std::string_view reference, std::size_t next) {
    std::size_t column = 0;
    for (const char c : reference) {
      if (c < 'A' || c > 'Z' || column > 100'000)
        break;
      column = column * 26 + static_cast<std::size_t>(c - 'A') + 1;
    }
    return column == 0 ? next : column - 1;
  }

  std::string value_of(const pugi::xml_node& cell) const {
    const std::string_view type = cell.attribute("t").value();
    if (type == "inlineStr")
      return as_cell(text_of(child(cell, "is")));
    std::string value = child(cell, "v").text().get();
    if (type == "s") {
      std::size_t place = 0;
      std::from_chars(value.data(), value.data() + value.size(), place);
      return place < texts_.size() ? texts_[place] : std::string{};
    }
    if (type == "b")
      return value == "1" ? "true" : "false";
    if (!type.empty() && type != "n")
      return value;
    const auto style = cell.attribute("s").as_uint();
    return style < formats_.size() && !value.empty() ? shown_as(value, formats_[style]) : value;
  }

  std::string shown_as(const std::string& value, shown how) const {
    double number = 0;
    const auto [end, failed] = std::from_chars(value.data(), value.data() + value.size(), number);
    constexpr double last_day = 120'000;
    if (how == shown::as_number || failed != std::errc{} || number < 0 || number > last_day)
      return value;
    constexpr int days_1900_to_1904 = 1462;
    const auto days = std::floor(number);
    auto time = time_of_part(number - days).to_string();
    if (how == shown::as_time || days == 0)
      return time;
    const auto day
      = day_of_serial(static_cast<int>(days) + (is_1904_ ? days_1900_to_1904 : 0)).to_string();
    return number == days ? day : day + ' ' + time;
  }

  const xml_archive& from_;
  bool is_1904_ = false;
  std::size_t cells_ = 0;
  std::vector<std::string> texts_;
  std::vector<shown> formats_;
};

} // namespace

bool is_workbook(std::string_view bytes) noexcept {
  return bytes.starts_with("PK\x03\x04");
}

tl::expected<std::vector<text_table>, phrase> read_workbook(std::string_view bytes) {
  const auto opened = xml_archive::open(bytes);
  if (!opened)
    return tl::unexpected{
      phrase("file.workbook-damaged", "The spreadsheet is damaged. Save it again as XLSX.")};
  return workbook_reader{*opened}.read();
}

} // namespace touchline::league
