#include "server/exports/renderings.hpp"

#include "league/files/formats/csv_style.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/runtime/text.hpp"
#include "server/exports/league_csv.hpp"
#include "server/exports/league_xlsx.hpp"
#include "server/exports/positions.hpp"

#include <nlohmann/json.hpp>

#include <utility>

namespace touchline::server {

namespace {

using google::protobuf::Message;
using text_result = tl::expected<std::string, front::problem>;

constexpr const char* csv_type = "text/csv; charset=utf-8; header=present";

/// Nothing for programs.
tl::expected<std::optional<league::csv_style>, front::problem> style_of(
  const csv_audience& audience) {
  const auto& locale = audience.locale.empty() ? audience.language : audience.locale;
  if (locale.empty())
    return std::nullopt;
  auto style = league::csv_style_of(locale);
  if (style && !audience.language.empty())
    style->language = audience.language;
  if (style)
    return style;
  front::problem why;
  why.detail
    = phrase("export.unknown-locale",
             "\"{locale}\" is not a valid locale. Give a language and a country, such as de-AT.",
             {{"locale", excerpt(locale)}});
  why.field = "locale";
  return tl::unexpected{std::move(why)};
}

/// Tells the forms of one file apart in caches.
std::string variant_of(const csv_audience& x) {
  return x.language.empty() ? x.locale : x.locale + '+' + x.language;
}

} // namespace

front::rendering as_positions() {
  return {"application/json", [](const Message& x, int64_t) {
            return text_result{positions_json(static_cast<const FixtureList&>(x)).dump()};
          }};
}

tl::expected<front::rendering, front::problem> as_table_csv(const csv_audience& audience) {
  return style_of(audience).map([&audience](const std::optional<league::csv_style>& style) {
    return front::rendering{csv_type,
                            [style](const Message& x, int64_t) {
                              return text_result{
                                table_csv(static_cast<const LeagueTable&>(x), style)};
                            },
                            false, variant_of(audience)};
  });
}

tl::expected<front::rendering, front::problem> as_fixtures_csv(const csv_audience& audience,
                                                               bool played_only,
                                                               bool with_postponed_from) {
  return style_of(audience).map([&](const std::optional<league::csv_style>& style) {
    return front::rendering{
      csv_type,
      [=](const Message& x, int64_t) {
        return text_result{fixtures_csv(static_cast<const FixtureList&>(x), played_only, style,
                                        with_postponed_from)};
      },
      false, variant_of(audience) + (with_postponed_from ? "+postponed" : "")};
  });
}

front::rendering as_table_workbook(const std::string& language) {
  return {xlsx_type,
          [language](const Message& x, int64_t) {
            return text_result{table_workbook(static_cast<const LeagueTable&>(x), language)};
          },
          false, language};
}

front::rendering as_fixtures_workbook(const std::string& language) {
  return {xlsx_type,
          [language](const Message& x, int64_t) {
            return text_result{fixtures_workbook(static_cast<const FixtureList&>(x), language)};
          },
          false, language};
}

front::rendering as_calendar(const std::string& team, calendar_reader read_parts) {
  return {
    "text/calendar; charset=utf-8",
    [team, read_parts = std::move(read_parts)](const Message& x, int64_t stamp_ms) -> text_result {
      const auto parts = read_parts(static_cast<const FixtureList&>(x), stamp_ms);
      if (!parts)
        return tl::unexpected{parts.error()};
      auto out = season_calendar(*parts, team);
      if (out)
        return *out;
      front::problem why;
      why.code = NOT_FOUND;
      why.detail = phrase("export.no-team-fixtures",
                          "{team, team} have no fixtures with dates in this season.",
                          {{"team", excerpt(team)}});
      return tl::unexpected{std::move(why)};
    },
    true};
}

std::optional<front::rendering> csv_of(uint32_t number) {
  if (number == number_of<LeagueTableGet>)
    return as_table_csv({}).value();
  if (number == number_of<FixtureListGet>)
    return as_fixtures_csv({}, false).value();
  return std::nullopt;
}

} // namespace touchline::server
