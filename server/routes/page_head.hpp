// What a page of a league says of itself before it is drawn: a title, a description and Open Graph
// tags, by which messengers and search engines show a link. Made of what everybody may read, and
// without words of any language: names, numbers and days.
#pragma once

#include "messages/fixtures.hpp"
#include "messages/site.hpp"
#include "messages/tables.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "server/routes/publications.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::front {

/// Where an address of the page leads: "/league/en.1/2022-23/match/12".
struct page_address {
  std::string league;
  /// Empty for the one that is being played.
  std::string season;
  /// "match"; empty for the table.
  std::string page;
  /// "12": the match, the team or the round.
  std::string what;
};

page_address read_page_address(std::string_view path);

struct page_head {
  std::string title;
  std::string description;
  /// Search engines find pages, but not people.
  bool is_listed = true;
  /// Of the league whose page it is.
  std::string league;
  Site site;
};

/// The table of a season in a few words.
page_head head_of(const page_address& where, const LeagueTable& table);

/// A match, a team or the matches of a round, as the address says.
page_head head_of(const page_address& where, const FixtureList& list);

/// A text within an element of HTML, or within the quotes of an attribute.
std::string html_text(std::string_view text);

/// Where the league is on the web: "https://league.example", and the path that was asked for.
struct page_place {
  std::string origin;
  std::string path;
};

/// The page's HTML with the head in the place of its own title and description.
std::string with_head(std::string_view html, const page_head& head, const page_place& place);

/// Told nothing when not everybody may read about the league, or it does not answer.
using head_callback = std::function<void(std::optional<page_head>)>;

/// Asks the league for what heads are made of. Thread safe.
class page_heads {
public:
  page_heads(guarded_client& client, publications& published, bool has_public_reads)
    : client_{client},
      published_{published},
      has_public_reads_{has_public_reads} {}

  /// `done` is called at once or later, on any thread.
  void find(const page_address& where, head_callback done);

  /// How the league looks, without a title.
  void find_site(const std::string& league, head_callback done);

private:
  void find_season(const page_address& where, const page_head& known, head_callback done);
  void find_content(const page_address& where, const page_head& known, head_callback done);

  guarded_client& client_;
  publications& published_;
  bool has_public_reads_;
};

} // namespace touchline::front
