// Season files in every format, with and without options.
#include "messages/runtime/header.hpp"
#include "messages/runtime/text.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/outcome_check.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/preview_report.hpp"
#include "server/imports/reports/row_account.hpp"
#include "tests/system/fuzz/fuzz_target.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <array>

#include <zip.h>

namespace touchline::fuzz {

namespace {

enum choice : uint8_t { of_json, of_csv, of_named_csv, of_text, of_xlsx, of_ods, of_profile };

/// Zips XML documents, so that changes to them pass the archive's checksums.
std::string spreadsheet_of(uint8_t how, std::string_view input) {
  constexpr std::array xlsx_names{"xl/sheet.xml", "xl/sharedStrings.xml", "xl/styles.xml",
                                  "xl/workbook.xml", "xl/_rels/workbook.xml.rels"};
  auto* target = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(target);
  auto* archive = zip_open_from_source(target, ZIP_TRUNCATE, nullptr);
  const auto add = [archive](const char* name, std::string_view text) {
    const auto index
      = zip_file_add(archive, name, zip_source_buffer(archive, text.data(), text.size(), 0), 0);
    zip_set_file_compression(archive, static_cast<zip_uint64_t>(index), ZIP_CM_STORE, 0);
  };
  const auto parts = split_parts(input);
  if (how == of_ods) {
    add("mimetype", "application/vnd.oasis.opendocument.spreadsheet");
    add("content.xml", parts.front());
  } else {
    for (size_t i = 0; i < parts.size() && i < xlsx_names.size(); ++i)
      add(xlsx_names.at(i), parts[i]);
  }
  must(zip_close(archive) == 0, "an archive can be written");
  zip_stat_t about;
  zip_source_stat(target, &about);
  std::string bytes(about.size, '\0');
  zip_source_open(target);
  zip_source_read(target, bytes.data(), bytes.size());
  zip_source_close(target);
  zip_source_free(target);
  return bytes;
}

void check(const server::season_update& update) {
  must(!check_key("", update.league), "a league that is imported has a key");
  must(!check_key("", update.season), "a season that is imported has a key");
  const auto check_text
    = [](const auto& x) { must(!check_text_fields(x), "imported text is UTF-8"); };
  for (auto& x : update.opening)
    std::visit(check_text, x);
  for (auto& x : update.teams)
    must(!check_key("", x.team()) && !check_name("", x.name()),
         "an imported team has key and name");
  for (auto& x : update.commands)
    std::visit(check_text, x.message);
}

void check(server::import_job& job) {
  must(!job.seasons().empty(), "a file that is not refused has a season");
  for (auto& x : job.seasons()) {
    const auto target = server::target_of(x.file, x.choice);
    must(target.has_value(), "every season of a file goes somewhere");
    if (target && !x.file.cup) {
      x.plan = server::plan_update(x.file, *target, {}, x.choice, "file");
      check(x.plan);
    }
  }
  const auto account = server::account_for_rows(job.planned());
  auto rows = account.imported;
  for (const auto& x : account.left_out) {
    rows += x.rows.size();
    must(x.reason.code() != "import.row-without-match", "a row that is left out has a reason");
  }
  must(rows == account.read, "every row is imported or left out");
  must(!server::interpretation_text(job).empty(), "the interpretation can be shown");
  for (const auto& x : server::check_outcome(job.planned()))
    must(!x.text.empty(), "a finding is a sentence");
  must(server::grid_json(job).at("rows").size() == account.grid.size(), "the grid has every row");
  must(count_code_points(server::grid_csv(job)).has_value(), "the grid's copy is UTF-8");
}

/// Takes the options from a query string, and ignores those that are not valid.
server::import_request request_of(std::string_view query, std::string_view bytes) {
  server::import_request out{.bytes = std::string{bytes}};
  for (const auto& [name, value] :
       query_parameters(query).value_or(std::vector<std::pair<std::string, std::string>>{})) {
    if (check_name("", value))
      continue;
    if (name == "file")
      out.file_name = value;
    else if (name == "name")
      out.choice.reading.name = value;
    else if (const auto about = league::topic_called(name))
      server::add_option_value(*about, value, out.choice);
  }
  return out;
}

/// The first matches of the bundled season.
nlohmann::json some_matches(size_t count) {
  auto season = nlohmann::json::parse(project_file("data/2022-23/en.1.json"));
  auto& matches = season["matches"];
  matches.erase(matches.begin() + static_cast<std::ptrdiff_t>(count), matches.end());
  return season;
}

server::import_request request_of(std::string_view input) {
  const auto how = take_choice(input);
  if (how == of_named_csv) {
    // The options are the first line.
    const auto line = input.substr(0, input.find('\n'));
    return request_of(line, input.substr(std::min(input.size(), line.size() + 1)));
  }
  auto out = request_of(
    how == of_csv ? "name=English%20Premier%20League%202022/23" : "file=2022-23/en.1.json", input);
  if (how == of_xlsx || how == of_ods)
    out.bytes = spreadsheet_of(how, input);
  if (how == of_profile) {
    const auto parts = split_parts(input);
    out.choice.reading.profile = parts.front();
    out.bytes = parts.back();
  }
  return out;
}

/// Checks that a seed gets past the recognition of its format.
std::string importable(uint8_t how, const std::vector<std::string>& parts) {
  auto seed = chosen(how, join_parts(parts));
  must(!server::import_job{request_of(seed)}.refused(), "a seed can be imported");
  return seed;
}

std::string xlsx_seed() {
  return importable(
    of_xlsx,
    {R"(<worksheet><sheetData><row r="1"><c r="A1" t="s"><v>0</v></c>
<c t="s"><v>1</v></c><c t="s"><v>2</v></c></row><row r="2" hidden="1"><c s="1"><v>44779.625</v></c>
<c t="inlineStr"><is><t>Ash_x0020_FC</t></is></c><c t="str"><f>A1</f><v>Bay</v></c>
<c r="E2" s="2"><v>1.5E1</v></c><c t="b"><v>1</v></c></row></sheetData>
<mergeCells><mergeCell ref="E2:E3"/></mergeCells></worksheet>)",
     R"(<sst><si><t>Date</t></si><si><r><t>Home</t></r></si><si><t>Away</t></si></sst>)",
     R"(<styleSheet><numFmts><numFmt numFmtId="164" formatCode="[$-809]d/m/yy\ h:mm"/></numFmts>
<cellXfs><xf/><xf numFmtId="164"/><xf numFmtId="2"/></cellXfs></styleSheet>)",
     R"(<workbook><workbookPr date1904="0"/><sheets><sheet name="Results" state="visible" r:id="1"/>
</sheets></workbook>)",
     R"(<Relationships><Relationship Id="1" Target="sheet.xml"/></Relationships>)"});
}

std::string ods_seed() {
  return importable(of_ods, {R"(<document-content><body><spreadsheet><table table:name="Results">
<table-row><table-cell><p>Date</p></table-cell><table-cell><p>Home</p></table-cell>
<table-cell><p>Away</p></table-cell><table-cell><p>Time</p></table-cell></table-row>
<table-row table:number-rows-repeated="1">
<table-cell office:value-type="date" office:date-value="2022-08-06" table:number-rows-spanned="1"/>
<table-cell><p>Ash<s/><span>FC</span></p></table-cell><table-cell><p>Bay</p></table-cell>
<table-cell office:value-type="time" office:time-value="PT14H59M59.999S"/>
<table-cell office:value-type="float" office:value="2" table:number-columns-repeated="2"/>
</table-row></table></spreadsheet></body></document-content>)"});
}

constexpr const char* calendar_seed = R"(BEGIN:VCALENDAR
X-WR-CALNAME:Sunday League
BEGIN:VEVENT
DTSTART;TZID="Europe/London":20220806T150000
SUMMARY:Ash v
  Bay
LOCATION:Moor Lane\, Ash
DESCRIPTION:Result: 2-1\nRound 1
END:VEVENT
BEGIN:VEVENT
DTSTART:20220813T140000Z
SUMMARY:Ash @ Bay
STATUS:CANCELLED
END:VEVENT
END:VCALENDAR
)";

constexpr const char* page_seed = R"(<html><meta charset="utf-8"><h1>Sunday League</h1><table>
<tr><th>Date<th>Home<th>Score<th>Away<tr><td colspan="4">Round 1
<tr><td rowspan="2">6 August 2022<td><a>Ash &amp; Elm</a><td>2&ndash;1<td>Bay<br>
<tr><td>Cob<td>P-P<td>Dale</table></html>)";

constexpr const char* profile_seed = R"({"profiles": {"own": {"title": "Own",
"statuses": {"W/O H": "home-walkover"}, "layouts": [{"headings": ["A", "B"], "width": 3,
"dates": "month", "columns": {"#1": "date", "A": "home", "B": "away"}}]}}})";

} // namespace

void take(std::string_view input) {
  server::import_job job{request_of(input)};
  if (const auto& refused = job.refused())
    must(!refused->why.text.empty() && count_code_points(refused->why.text).has_value(),
         "a refusal is a sentence");
  else
    check(job);
}

std::vector<std::string> seeds() {
  constexpr const char* csv = "round,date,time,home_name,away_name,home_goals,away_goals\r\n"
                              "1,2022-08-05,20:00,\"Crystal \"\"P\"\" Palace\",Arsenal FC,0,2\r\n"
                              "1,2022-08-06,12:30,Fulham FC,Liverpool FC,2,2\n"
                              "2,2022-08-13,,Arsenal FC,Fulham FC,,\n";
  auto rich = R"({"name":"English Premier League 2022/23","matches":[{"round":"Matchday 1",
"date":"2022-08-05","time":"20:00","team1":"A FC","team2":"B","score":{"ht":[0,1],"ft":[2,2],
"et":[3,3],"p":[5,4]},"goals1":[{"name":"X","minute":"90+3","penalty":true}],
"goals2":[{"name":"Y","minute":7,"owngoal":true}],"status":"awarded"},
{"round":"Play-off final","stage":"Final","date":"2023-05-28","team1":"B","team2":"A FC"}]})";
  auto rounds = R"({"name":"Premier League 2014/15","rounds":[{"name":"Matchday 1","matches":[
{"date":"2014-08-16","team1":{"name":"Arsenal","code":"ARS"},"team2":{"name":"Spurs"},"score1":2,
"score2":1}]}]})";
  auto text = "= English Premier League 2025/26\n\n\u25aa Matchday 1\n  Fri Aug/15 2025\n"
              "    20.00  Liverpool FC  v AFC Bournemouth  4-2 (1-0)\n"
              "  Sat Aug/16\n    A  2-2 a.e.t. (1-1, 0-0), 5-4 pen.  B  @ C [awarded]\n";
  auto german = "Spieltag;Datum;Heim;Gast;Ergebnis\n1;05.09.26;M\xfchldorf;Aich;2:1 (1:0)\n"
                "1;05.09.26;Bernau;Calw;verlegt\n";
  return {
    xlsx_seed(),
    ods_seed(),
    importable(of_text, {calendar_seed}),
    importable(of_text, {page_seed}),
    importable(of_profile, {profile_seed, "Day,A,B\n08/06/2022,Ash,Bay\n"}),
    chosen(of_text, project_file("tests/data/spreadsheets/libreoffice.xlsx")),
    chosen(of_text, text),
    chosen(of_text, german),
    chosen(of_json, some_matches(6).dump()),
    chosen(of_json, some_matches(2).dump(2)),
    chosen(of_json, rich),
    chosen(of_json, rounds),
    chosen(of_csv, csv),
    chosen(of_named_csv, "file=a.csv&column=home%3D%235&column=away%3D%234&dates=day&kind=division"
                         "&times=afternoon&time_zone=UTC&headings=1\n"
                           + std::string{csv}),
    chosen(of_named_csv, "file=a.csv&cell=2-3:score%3D1-0&cell=4:state%3Dvoid&row=3%3Dskip"
                         "&rename=Fulham%20FC%3DFulham&kind=groups\n"
                           + std::string{csv}),
    chosen(of_named_csv,
           "file=a.csv&own_team=Ash&status=Snow%3Dpostponed\n"
           "Date,Opponent,H/A,Status,Other\n2026-09-05,Bay,H,Snow,2-1\n2026-09-12,Cob,A,,\n"),
    chosen(of_csv,
           "Starttijd;Dag;Veld;Divisie;Poule;Team 1;Team 2\n09:30;19-06-2027;1;JO11;A;Ash;Bay\n"),
    chosen(of_named_csv, "name=Premier%20League%202022/23&file=a/es.1.json\n" + std::string{csv})};
}

} // namespace touchline::fuzz
