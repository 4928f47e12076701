#include "server/shared/formats/page_address.hpp"

#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace touchline::pages {

namespace {

constexpr auto public_pages = std::to_array<std::string_view>(
  {"table", "groups", "fixtures", "match", "positions", "forecast", "scorers", "team", "player",
   "seasons", "screen", "poster"});

constexpr auto signed_in_pages = std::to_array<std::string_view>(
  {"weekend",  "schedule", "teams",     "people",   "discipline",   "money", "settings",
   "history",  "office",   "calendar",  "rollover", "rules",        "join",  "site",
   "accounts", "mend",     "cups",      "notices",  "appointments", "club",  "referee",
   "do",       "entries",  "statement", "pitches"});

constexpr auto league_areas = std::to_array<std::pair<std::string_view, page_area>>(
  {{"notices", page_area::notices}, {"privacy", page_area::privacy}, {"legal", page_area::legal}});

/// Nothing if a name cannot be decoded.
std::optional<std::vector<std::string>> names_in(std::string_view path) {
  std::vector<std::string> out;
  while (!path.empty()) {
    const auto part = path.substr(0, path.find('/'));
    auto name = percent_decoded(part);
    if (!name)
      return std::nullopt;
    if (!name->empty())
      out.push_back(std::move(*name));
    path.remove_prefix(std::min(part.size() + 1, path.size()));
  }
  return out;
}

bool is_key(const std::string& text) {
  return !check_key("The key", text);
}

/// `names` begins with "league" and a valid key.
page_address league_page_address(const std::vector<std::string>& names) {
  constexpr std::size_t page_at = 3;
  const auto& key = names[1];
  if (names.size() == 2 && pyramid_of(key) == key)
    return {page_area::home, key};
  page_address out{page_area::competition, key, names.size() > 2 ? names[2] : "", "table"};
  if (names.size() > page_at) {
    out.page = names[page_at];
    out.rest.assign(names.begin() + page_at + 1, names.end());
  }
  if (std::ranges::count(signed_in_pages, out.page) > 0)
    out.area = page_area::signed_in;
  else if (std::ranges::count(public_pages, out.page) == 0)
    return {};
  return out.season.empty() || is_key(out.season) ? out : page_address{};
}

} // namespace

page_address read_page_address(std::string_view path) {
  const auto decoded = names_in(path);
  if (!decoded)
    return {};
  const auto& names = *decoded;
  if (names.empty())
    return {page_area::start};
  if (names.size() == 1 && names[0] == "search")
    return {page_area::search};
  if (names.size() == 1 || !is_key(names[1]))
    return {};
  if (names[0] == "league")
    return league_page_address(names);
  if (names[0] == "team" && names.size() == 3 && is_key(names[2]))
    return {page_area::team, names[1], {}, "team", {names[2]}};
  for (const auto& [name, area] : league_areas)
    if (names[0] == name && names.size() == 2)
      return {area, names[1]};
  return {};
}

std::string path_of(std::initializer_list<std::string_view> names) {
  std::string out;
  for (const auto name : names)
    out.append("/").append(percent_encoded(name));
  return out;
}

} // namespace touchline::pages
