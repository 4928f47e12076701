// Writes workbooks. Declared in workbook.hpp. Debian's library for it needs a folder for temporary
// files and writes the time into them, so that the same table would have another ETag each time.
#include "league/files/formats/workbook.hpp"

#include "league/files/dates/written_day.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <memory>

#include <zip.h>

namespace touchline::league {

namespace {

constexpr const char* xml_head = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
constexpr const char* main_space = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
constexpr const char* link_space
  = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
constexpr const char* package_space
  = "http://schemas.openxmlformats.org/package/2006/relationships";

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text)
    if (c == '&')
      out += "&amp;";
    else if (c == '<')
      out += "&lt;";
    else if (c == '>')
      out += "&gt;";
    else if (c == '"')
      out += "&quot;";
    else if (static_cast<unsigned char>(c) >= ' ' || c == '\n' || c == '\t')
      out += c;
  return out;
}

// "A1" for column 0 and row 1.
std::string reference(std::size_t column, std::size_t row) {
  std::string letters;
  for (auto rest = column + 1; rest > 0; rest = (rest - 1) / 26)
    letters.insert(letters.begin(), static_cast<char>('A' + (rest - 1) % 26));
  return letters + std::to_string(row);
}

int serial_of(const calendar_date& day) {
  using namespace std::chrono;
  const year_month_day date{year{day.year} / day.month / day.day};
  return static_cast<int>((sys_days{date} - sys_days{1899y / December / 30}).count());
}

// Styles by their place in styles.xml.
enum style : int { plain, bold, as_day, as_time, as_money };

std::string text_cell(const std::string& at, std::string_view text, style how) {
  if (text.empty())
    return {};
  return "<c r=\"" + at + "\" s=\"" + std::to_string(how)
         + "\" t=\"inlineStr\"><is><t xml:space=\"preserve\">" + escaped(text) + "</t></is></c>";
}

std::string number_cell(const std::string& at, const std::string& number, style how) {
  return "<c r=\"" + at + "\" s=\"" + std::to_string(how) + "\"><v>" + number + "</v></c>";
}

std::string cell(const std::string& at, const std::string& text, cell_kind kind) {
  if (kind == cell_kind::number) {
    long long value = 0;
    const auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (failed == std::errc{} && end == text.data() + text.size())
      return number_cell(at, text, plain);
  } else if (kind == cell_kind::money) {
    if (text.find_first_not_of("-.0123456789") == std::string::npos)
      return number_cell(at, text, text.find('.') + 3 == text.size() ? as_money : plain);
  } else if (kind == cell_kind::day) {
    const auto day = read_written_day(text, 0);
    if (day && day->certain())
      return number_cell(at, std::to_string(serial_of(*day->certain())), as_day);
  } else if (kind == cell_kind::time) {
    if (const auto time = read_written_time(text)) {
      constexpr double minutes_of_day = 24 * 60;
      char part[32];
      std::snprintf(part, sizeof part, "%.10f", (time->hour * 60 + time->minute) / minutes_of_day);
      return number_cell(at, part, as_time);
    }
  }
  return text_cell(at, text, plain);
}

std::string sheet_xml(std::span<const sheet_column> columns,
                      std::span<const std::vector<std::string>> rows) {
  std::string out = xml_head;
  out += std::string{"<worksheet xmlns=\""} + main_space
         + "\"><sheetViews><sheetView workbookViewId=\"0\"><pane ySplit=\"1\" topLeftCell=\"A2\" "
           "activePane=\"bottomLeft\" state=\"frozen\"/></sheetView></sheetViews><cols>";
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const auto number = std::to_string(i + 1);
    out += "<col min=\"" + number;
    out += "\" max=\"" + number;
    out += "\" width=\"" + std::to_string(columns[i].width) + "\" customWidth=\"1\"/>";
  }
  out += "</cols><sheetData><row r=\"1\">";
  for (std::size_t i = 0; i < columns.size(); ++i)
    out += text_cell(reference(i, 1), columns[i].heading, bold);
  out += "</row>";
  for (std::size_t row = 0; row < rows.size(); ++row) {
    const auto number = row + 2;
    out += "<row r=\"" + std::to_string(number) + "\">";
    for (std::size_t i = 0; i < std::min(rows[row].size(), columns.size()); ++i)
      if (!rows[row][i].empty())
        out += cell(reference(i, number), rows[row][i], columns[i].kind);
    out += "</row>";
  }
  return out + "</sheetData><autoFilter ref=\"A1:"
         + reference(std::max<std::size_t>(columns.size(), 1) - 1, rows.size() + 1)
         + "\"/></worksheet>";
}

std::string styles_xml() {
  // Day 14 and time 20 are shown as the reader's country writes them.
  return std::string{xml_head} + "<styleSheet xmlns=\"" + main_space
         + "\"><fonts count=\"2\"><font><sz val=\"11\"/><name val=\"Calibri\"/></font><font><b/>"
           "<sz val=\"11\"/><name val=\"Calibri\"/></font></fonts>"
           "<fills count=\"2\"><fill><patternFill patternType=\"none\"/></fill>"
           "<fill><patternFill patternType=\"gray125\"/></fill></fills>"
           "<borders "
           "count=\"1\"><border><left/><right/><top/><bottom/><diagonal/></border></borders>"
           "<cellStyleXfs count=\"1\"><xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\"/>"
           "</cellStyleXfs><cellXfs count=\"5\">"
           "<xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\" xfId=\"0\"/>"
           "<xf numFmtId=\"0\" fontId=\"1\" fillId=\"0\" borderId=\"0\" xfId=\"0\" "
           "applyFont=\"1\"/>"
           "<xf numFmtId=\"14\" fontId=\"0\" fillId=\"0\" borderId=\"0\" xfId=\"0\" "
           "applyNumberFormat=\"1\"/>"
           "<xf numFmtId=\"20\" fontId=\"0\" fillId=\"0\" borderId=\"0\" xfId=\"0\" "
           "applyNumberFormat=\"1\"/>"
           "<xf numFmtId=\"4\" fontId=\"0\" fillId=\"0\" borderId=\"0\" xfId=\"0\" "
           "applyNumberFormat=\"1\"/></cellXfs>"
           "<cellStyles count=\"1\"><cellStyle name=\"Normal\" xfId=\"0\" builtinId=\"0\"/>"
           "</cellStyles></styleSheet>";
}

struct part {
  const char* name;
  std::string text;
};

std::vector<part> parts_of(const std::string& sheet, std::string content) {
  const std::string head = xml_head;
  const std::string links = link_space;
  return {{"[Content_Types].xml",
           head
             + "<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">"
               "<Default Extension=\"rels\" "
               "ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
               "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
               "<Override PartName=\"/xl/workbook.xml\" ContentType=\"application/"
               "vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml\"/>"
               "<Override PartName=\"/xl/worksheets/sheet1.xml\" ContentType=\"application/"
               "vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml\"/>"
               "<Override PartName=\"/xl/styles.xml\" ContentType=\"application/"
               "vnd.openxmlformats-officedocument.spreadsheetml.styles+xml\"/></Types>"},
          {"_rels/.rels", head + "<Relationships xmlns=\"" + package_space
                            + "\"><Relationship Id=\"rId1\" Type=\"" + links
                            + "/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>"},
          {"xl/workbook.xml", head + "<workbook xmlns=\"" + main_space + "\" xmlns:r=\"" + links
                                + "\"><sheets><sheet name=\"" + escaped(sheet)
                                + "\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>"},
          {"xl/_rels/workbook.xml.rels",
           head + "<Relationships xmlns=\"" + package_space + "\"><Relationship Id=\"rId1\" Type=\""
             + links
             + "/worksheet\" Target=\"worksheets/sheet1.xml\"/><Relationship Id=\"rId2\" Type=\""
             + links + "/styles\" Target=\"styles.xml\"/></Relationships>"},
          {"xl/styles.xml", styles_xml()},
          {"xl/worksheets/sheet1.xml", std::move(content)}};
}

std::string zipped(const std::vector<part>& parts) {
  zip_error_t failed;
  zip_error_init(&failed);
  auto* target = zip_source_buffer_create(nullptr, 0, 0, &failed);
  if (target == nullptr)
    return {};
  // Closing the archive gives its source up; this one is read afterwards.
  zip_source_keep(target);
  const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> owner{target, &zip_source_free};
  auto* archive = zip_open_from_source(target, ZIP_TRUNCATE, &failed);
  if (archive == nullptr)
    return {};
  for (const auto& x : parts) {
    auto* content = zip_source_buffer(archive, x.text.data(), x.text.size(), 0);
    const auto place = zip_file_add(archive, x.name, content, ZIP_FL_ENC_UTF_8);
    // The first day that an archive can name: 1 January 1980.
    constexpr zip_uint16_t first_day = (1U << 5U) | 1U;
    if (place >= 0)
      zip_file_set_dostime(archive, static_cast<zip_uint64_t>(place), 0, first_day, 0);
  }
  if (zip_close(archive) != 0) {
    zip_discard(archive);
    return {};
  }
  zip_stat_t about;
  zip_stat_init(&about);
  if (zip_source_stat(target, &about) != 0 || zip_source_open(target) != 0)
    return {};
  std::string out(about.size, '\0');
  const auto read = zip_source_read(target, out.data(), out.size());
  zip_source_close(target);
  out.resize(read < 0 ? 0 : static_cast<std::size_t>(read));
  return out;
}

} // namespace

std::string write_workbook(const std::string& sheet, std::span<const sheet_column> columns,
                           std::span<const std::vector<std::string>> rows) {
  return zipped(parts_of(sheet, sheet_xml(columns, rows)));
}

} // namespace touchline::league
