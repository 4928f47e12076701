// The addresses of the web app that the server sees. web/shared/route.js and web/app/pages.js have the same.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::pages {

enum class page_area : std::uint8_t {
  unknown,
  /// "/"
  start,
  /// "/search"
  search,
  /// "/league/en"
  home,
  /// "/notices/en"
  notices,
  /// "/privacy/en"
  privacy,
  /// "/legal/en"
  legal,
  /// "/team/en/arsenal-fc"
  team,
  /// "/league/en.1" and "/league/en.1/2022-23/match/12"
  competition,
  /// "/league/en.1/2022-23/weekend": a page that only people who are signed in can use.
  signed_in
};

struct page_address {
  page_area area = page_area::unknown;
  /// The key of the league or the competition.
  std::string key = {};
  /// Empty for the current one.
  std::string season = {};
  /// "match". A competition's first page is "table".
  std::string page = {};
  /// What follows: a match's number, a team's key or a round's name, and any tab.
  std::vector<std::string> rest = {};

  /// The first of `rest`, or nothing.
  std::string subject() const { return rest.empty() ? std::string{} : rest.front(); }
};

/// `path` is percent-encoded. An address with an invalid key is unknown.
page_address read_page_address(std::string_view path);

/// Joins and encodes the names of a path.
std::string path_of(std::initializer_list<std::string_view> names);

/// "/league/en.1/2022-23/table" for a message with `league` and `season`, or "…/match/12".
template <class Season>
std::string season_page(const Season& season, std::string_view page,
                        std::string_view subject = {}) {
  auto out = path_of({"league", season.league(), season.season(), page});
  return subject.empty() ? out : out + path_of({subject});
}

} // namespace touchline::pages
