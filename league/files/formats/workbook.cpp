#include "league/files/formats/workbook.hpp"

#include "league/files/dates/written_day.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/sheet_cells.hpp"
#include "league/files/formats/xml_archive.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>

#include <unicode/unistr.h>

namespace touchline::league {

namespace {

// `_x000D_` stands for a unit of UTF-16 (ST_Xstring in ECMA-376).
std::string unescaped_cell(const std::string& text) {
  constexpr std::size_t length = 7;
  constexpr int hexadecimal = 16;
  const std::string_view all = text;
  icu::UnicodeString out;
  std::size_t done = 0;
  for (auto at = all.find("_x"); at != std::string_view::npos && at + length <= all.size();
       at = all.find("_x", std::max(done, at + 1))) {
    std::uint16_t unit = 0;
    const auto* end = &all[at + length - 1];
    if (*end != '_' || std::from_chars(&all[at + 2], end, unit, hexadecimal).ptr != end)
      continue;
    out.append(icu::UnicodeString::fromUTF8(all.substr(done, at - done)));
    out.append(unit < ' ' ? u' ' : static_cast<char16_t>(unit));
    done = at + length;
  }
  std::string begun;
  return as_cell(out.toUTF8String(begun).append(all.substr(done)));
}

// All text of a cell or a shared text, without the readings of Asian names.
std::string text_of(const pugi::xml_node& node) {
  std::string text;
  for (const auto& part : node.children())
    if (plain_name(part) == "t")
      text += part.text().get();
    else if (plain_name(part) == "r")
      text += child(part, "t").text().get();
  return unescaped_cell(text);
}

struct number_format {
  enum : std::uint8_t { number, day, time, duration } kind = number;
  std::optional<int> decimals{};
};

// Only a format's first section is for positive numbers.
number_format format_of_code(std::string_view code) {
  std::string signs; // without text, colours and conditions
  for (std::size_t at = 0; at < code.size() && code[at] != ';'; ++at) {
    const auto c = code[at];
    if (c == '[' && (code.substr(at).starts_with("[h") || code.substr(at).starts_with("[H")))
      return {number_format::duration};
    if (c == '"' || c == '[')
      at = std::min(code.find(c == '"' ? '"' : ']', at + 1), code.size());
    else if (c == '\\' || c == '_' || c == '*')
      ++at;
    else
      signs += c;
  }
  const auto has = [&signs](const char* any) { return signs.find_first_of(any) != signs.npos; };
  if (has("dDyY"))
    return {number_format::day};
  if (has("hHs"))
    return {number_format::time};
  if (!has("0#") || has("%/E"))
    return {};
  const auto fraction = std::string_view{signs}.substr(std::min(signs.find('.'), signs.size()));
  if (fraction.find_first_of("#?") != std::string_view::npos)
    return {};
  return {number_format::number, static_cast<int>(std::ranges::count(fraction, '0'))};
}

// The built-in formats of ECMA-376, part 1, 18.8.30.
number_format format_of_id(unsigned id) {
  const auto is_in = [id](unsigned first, unsigned last) { return id >= first && id <= last; };
  if (is_in(14, 17) || id == 22 || is_in(27, 36) || is_in(50, 58))
    return {number_format::day};
  if (is_in(18, 21) || is_in(45, 47))
    return {id == 46 ? number_format::duration : number_format::time};
  if (is_in(1, 4) || is_in(37, 40))
    return {number_format::number, id == 2 || id == 4 || id >= 39 ? 2 : 0};
  return {};
}

phrase damaged_workbook() {
  return phrase("file.workbook-damaged", "The spreadsheet is damaged. Save it again as XLSX.");
}

class workbook_reader {
public:
  workbook_reader(xml_archive& from, bool is_exact) : from_{from}, is_exact_{is_exact} {}

  tl::expected<std::vector<text_table>, phrase> read() {
    const auto book = from_.part("xl/workbook.xml");
    const auto links = from_.part("xl/_rels/workbook.xml.rels");
    if (!book || !links)
      return tl::unexpected{
        phrase("file.not-a-workbook",
               "The file is a ZIP archive, not a spreadsheet. Save the table as XLSX or CSV.")};
    const auto root = book->document_element();
    is_1904_ = child(root, "workbookPr").attribute("date1904").as_bool();
    if (const auto part = from_.part("xl/sharedStrings.xml"))
      for (const auto& text : part->document_element().children())
        if (plain_name(text) == "si")
          texts_.push_back(text_of(text));
    read_formats();
    std::map<std::string, std::string> paths;
    for (const auto& link : links->document_element().children()) {
      const std::string path = link.attribute("Target").value();
      if (!path.empty())
        paths[link.attribute("Id").value()] = path.starts_with('/') ? path.substr(1) : "xl/" + path;
    }
    for (const auto& sheet : child(root, "sheets").children()) {
      const auto id = sheet.find_attribute(
        [](const auto& x) { return std::string_view{x.name()}.ends_with(":id"); });
      const auto path = paths.find(id.value());
      if (path == paths.end() || cells_.is_full())
        continue;
      const std::string_view state = sheet.attribute("state").value();
      const auto is_hidden = state == "hidden" || state == "veryHidden";
      cells_.begin_sheet(unescaped_cell(sheet.attribute("name").value()), is_hidden);
      if (const auto part = from_.part(path->second))
        read_sheet(part->document_element());
      else if (!is_hidden)
        return tl::unexpected{damaged_workbook()};
    }
    auto sheets = cells_.finish();
    if (sheets && sheets->empty())
      return tl::unexpected{phrase(
        "file.no-sheet", "The spreadsheet has no readable sheet. Save it again as XLSX or CSV.")};
    return sheets;
  }

private:
  void read_formats() {
    const auto part = from_.part("xl/styles.xml");
    if (!part)
      return;
    std::map<unsigned, number_format> own;
    for (const auto& format : child(part->document_element(), "numFmts").children())
      own[format.attribute("numFmtId").as_uint()]
        = format_of_code(format.attribute("formatCode").value());
    for (const auto& style : child(part->document_element(), "cellXfs").children()) {
      const auto id = style.attribute("numFmtId").as_uint();
      if (plain_name(style) == "xf")
        formats_.push_back(own.contains(id) ? own[id] : format_of_id(id));
    }
  }

  void read_sheet(const pugi::xml_node& sheet) {
    std::size_t number = 0;
    for (const auto& row : child(sheet, "sheetData").children()) {
      if (plain_name(row) != "row")
        continue;
      number = std::max<std::size_t>(number + 1, row.attribute("r").as_uint());
      cells_.begin_row(number, row.attribute("hidden").as_bool());
      std::size_t column = 0;
      for (const auto& cell : row.children()) {
        if (plain_name(cell) != "c" || cells_.is_full())
          continue;
        if (const auto at = read_cell_address(cell.attribute("r").value()))
          column = at->column;
        read_cell(cell, column++);
      }
    }
    for (const auto& merged : child(sheet, "mergeCells").children()) {
      const std::string_view range = merged.attribute("ref").value();
      const auto first = read_cell_address(range.substr(0, range.find(':')));
      const auto last = read_cell_address(range.substr(range.find(':') + 1));
      if (first && last)
        cells_.merge(*first, *last);
    }
  }

  void read_cell(const pugi::xml_node& cell, std::size_t column) {
    const std::string_view type = cell.attribute("t").as_string("n");
    const std::string value = child(cell, "v").text().get();
    const auto formula = child(cell, "f");
    if (type == "inlineStr") {
      cells_.set(column, text_of(child(cell, "is")));
    } else if (type == "s") {
      if (const auto at = whole_number(value); at && std::cmp_less(*at, texts_.size()))
        cells_.set(column, texts_[static_cast<std::size_t>(*at)]);
    } else if (type == "b") {
      cells_.set(column, value == "1" ? "true" : "false");
    } else if (const auto number = type == "n" ? stored_number(value) : std::nullopt) {
      const auto style = cell.attribute("s").as_uint();
      cells_.set(column,
                 shown(*number, style < formats_.size() ? formats_[style] : number_format{}));
      if (formula && *number == 0)
        cells_.add_zero_formula(formula.text().get(), '!');
    } else if (formula && type == "n" && value.empty()) {
      cells_.note(phrase("file.uncalculated",
                         "A formula was saved without its value and is read as empty. Open the "
                         "file in a spreadsheet program and save it again."));
    } else {
      cells_.set(column, unescaped_cell(value));
    }
  }

  std::string shown(double number, const number_format& format) const {
    constexpr double last_day = 120'000;
    if (format.kind == number_format::number || number < 0 || number > last_day)
      return shown_number(number, is_exact_ ? std::nullopt : format.decimals);
    if (format.kind == number_format::duration)
      return shown_duration(number);
    constexpr int days_1900_to_1904 = 1462;
    constexpr double half_a_minute = 0.5 / 24 / 60;
    const auto days = std::floor(number + half_a_minute);
    auto time = shown_duration(std::max(number - days, 0.0));
    if (format.kind == number_format::time || days == 0)
      return time;
    const auto day
      = day_of_serial(static_cast<int>(days) + (is_1904_ ? days_1900_to_1904 : 0)).to_string();
    return time == "00:00" ? day : day + ' ' + time;
  }

  xml_archive& from_;
  bool is_exact_;
  bool is_1904_ = false;
  sheet_cells cells_;
  std::vector<std::string> texts_;
  std::vector<number_format> formats_;
};

} // namespace

bool is_workbook(std::string_view bytes) noexcept {
  return bytes.starts_with("PK\x03\x04");
}

tl::expected<std::vector<text_table>, phrase> read_workbook(std::string_view bytes, bool is_exact) {
  auto opened = xml_archive::open(bytes);
  if (!opened)
    return tl::unexpected{damaged_workbook()};
  return workbook_reader{*opened, is_exact}.read();
}

} // namespace touchline::league
