#include "server/exports/renderings.hpp"

#include "league/files/formats/csv_style.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/runtime/text.hpp"
#include "server/exports/league_csv.hpp"
#include "server/exports/league_xlsx.hpp"
#include "server/exports/positions.hpp"

#include <nlohmann/json.hpp>

#include <utility>

namespace touchline::front {

namespace {

using google::protobuf::Message;
using text_result = tl::expected<std::string, problem>;

constexpr const char* csv_type = "text/csv; charset=utf-8; header=present";

/// Nothing for programs.
tl::expected<std::optional<league::csv_style>, problem> style_of(const std::string& locale) {
  if (locale.empty())
    return std::nullopt;
  auto style = league::csv_style_of(locale);
  if (style)
    return style;
  problem why;
  why.detail
    = phrase("export.unknown-locale",
             "\"{locale}\" is not a valid locale. Give a language and a country, such as de-AT.",
             {{"locale", excerpt(locale)}});
  why.field = "locale";
  return tl::unexpected{std::move(why)};
}

} // namespace

rendering as_positions() {
  return {"application/json", [](const Message& x, int64_t) {
            return text_result{positions_json(static_cast<const FixtureList&>(x)).dump()};
          }};
}

tl::expected<rendering, problem> as_table_csv(const std::string& locale) {
  return style_of(locale).map([&locale](const std::optional<league::csv_style>& style) {
    return rendering{csv_type,
                     [style](const Message& x, int64_t) {
                       return text_result{table_csv(static_cast<const LeagueTable&>(x), style)};
                     },
                     false, locale};
  });
}

tl::expected<rendering, problem> as_fixtures_csv(const std::string& locale, bool played_only,
                                                 bool with_postponed_from) {
  return style_of(locale).map([&](const std::optional<league::csv_style>& style) {
    return rendering{csv_type,
                     [=](const Message& x, int64_t) {
                       return text_result{fixtures_csv(static_cast<const FixtureList&>(x),
                                                       played_only, style, with_postponed_from)};
                     },
                     false, with_postponed_from ? locale + "+postponed" : locale};
  });
}

rendering as_table_workbook() {
  return {xlsx_type, [](const Message& x, int64_t) {
            return text_result{table_workbook(static_cast<const LeagueTable&>(x))};
          }};
}

rendering as_fixtures_workbook() {
  return {xlsx_type, [](const Message& x, int64_t) {
            return text_result{fixtures_workbook(static_cast<const FixtureList&>(x))};
          }};
}

rendering as_calendar(const std::string& team, calendar_reader read_parts) {
  return {
    "text/calendar; charset=utf-8",
    [team, read_parts = std::move(read_parts)](const Message& x, int64_t stamp_ms) -> text_result {
      const auto parts = read_parts(static_cast<const FixtureList&>(x), stamp_ms);
      if (!parts)
        return tl::unexpected{parts.error()};
      auto out = season_calendar(*parts, team);
      if (out)
        return *out;
      problem why;
      why.code = NOT_FOUND;
      why.detail = team.empty()
                     ? phrase("export.no-fixtures", "This season has no fixtures with dates yet.")
                     : phrase("export.no-team-fixtures",
                              "{team, team} have no fixtures with dates in this season.",
                              {{"team", excerpt(team)}});
      return tl::unexpected{std::move(why)};
    },
    true};
}

std::optional<rendering> csv_of(uint32_t number) {
  if (number == number_of<LeagueTableGet>)
    return as_table_csv({}).value();
  if (number == number_of<FixtureListGet>)
    return as_fixtures_csv({}, false).value();
  return std::nullopt;
}

} // namespace touchline::front
