#include "league/files/dates/time_zones.hpp"

#include "league/files/file_text.hpp"
#include "league/names/listed_words.hpp"

#include <map>
#include <memory>

#include <unicode/strenum.h>
#include <unicode/timezone.h>

namespace touchline::league {

namespace {

constexpr std::size_t max_zone_name = 200;

// Zones by the slug of their name and, if they belong to a country, of their city.
std::map<std::string, std::string> zones_by_slug() {
  std::map<std::string, std::string> zones;
  for (const auto type : {UCAL_ZONE_TYPE_ANY, UCAL_ZONE_TYPE_CANONICAL_LOCATION}) {
    UErrorCode failed = U_ZERO_ERROR;
    const std::unique_ptr<icu::StringEnumeration> all{
      icu::TimeZone::createTimeZoneIDEnumeration(type, nullptr, nullptr, failed)};
    while (const auto* next = all ? all->next(nullptr, failed) : nullptr) {
      const std::string id = next;
      // To ICU, BST is Bangladesh. A slug does not tell Etc/GMT+1 from Etc/GMT-1.
      if ((id.size() > 3 || has_entry(" CET EET MET WET ", id))
          && id.find("GMT") == std::string::npos)
        zones.try_emplace(slug(type == UCAL_ZONE_TYPE_ANY ? id : id.substr(id.rfind('/')), ""), id);
    }
  }
  return zones;
}

std::string zone_of_windows(std::string_view name) {
  UErrorCode failed = U_ZERO_ERROR;
  icu::UnicodeString id;
  icu::TimeZone::getIDForWindowsID(icu::UnicodeString::fromUTF8(name), nullptr, id, failed);
  std::string out;
  return id.toUTF8String(out);
}

} // namespace

std::string iana_time_zone(std::string_view written) {
  static const auto zones = zones_by_slug();
  if (written.size() > max_zone_name)
    return {};
  if (is_listed(" utc gmt z etc-utc etc-gmt tzone-microsoft-utc coordinated-universal-time "
                "utc-coordinated-universal-time ",
                written))
    return "UTC";
  if (auto zone = zone_of_windows(written); !zone.empty())
    return zone;
  if (written.starts_with("Etc/GMT")
      && *std::unique_ptr<icu::TimeZone>{icu::TimeZone::createTimeZone(
           icu::UnicodeString::fromUTF8(written))}
           != icu::TimeZone::getUnknown())
    return std::string{written};
  // Outlook lists cities after the offset.
  std::vector<std::string_view> names;
  if (written.starts_with('('))
    names = pieces_of(written.substr(written.find(')') + 1), ",/;");
  for (auto at = std::size_t{0}; at != std::string_view::npos; at = written.find('/', at + 1))
    names.push_back(written.substr(at));
  for (const auto name : names)
    if (const auto known = zones.find(slug(name, "")); known != zones.end())
      return known->second;
  return {};
}

} // namespace touchline::league
