#include "server/site/pages/league_pages.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/site/pages/match_html.hpp"
#include "server/site/pages/table_html.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>

namespace touchline::pages {

namespace {

/// Plain text in which a blank line separates paragraphs.
html paragraphs(std::string_view text) {
  html out;
  while (!text.empty()) {
    const auto part = text.substr(0, text.find("\n\n"));
    out += classed("p", "served-text", {part});
    text.remove_prefix(std::min(part.size() + 2, text.size()));
  }
  return out;
}

std::string notices_title(const language& words) {
  return words.text_of(phrase("page.notices", "Notices"));
}

std::vector<shown_match> home_matches(
  const LeagueHome& home, const google::protobuf::RepeatedPtrField<HomeMatch>& matches) {
  std::vector<shown_match> out;
  for (const auto& x : matches) {
    const auto& all = home.competitions();
    const auto competition = std::ranges::find(all, x.league(), &HomeCompetition::league);
    out.push_back(
      {.fixture = x.fixture(),
       .path = season_page(x, "match", std::to_string(x.fixture().number())),
       .home = x.home_name(),
       .away = x.away_name(),
       .outcome = special_outcome(x.fixture(), {}),
       .context = all.size() > 1 && competition != all.end() ? competition->name() : ""});
  }
  return out;
}

html competition_card(const HomeCompetition& competition, const language& words) {
  html content;
  if (!competition.cup() && !competition.has_table()) {
    content += link(season_page(competition, "fixtures"), all_matches_text(words), "more");
  } else if (!competition.cup()) {
    auto table = competition.table();
    table.set_league(competition.league());
    table.set_season(competition.season());
    content += table_html(table, words);
  } else if (competition.has_winner()) {
    content += element("p", {}, {winners_text(competition.winner().name(), words)});
  } else {
    content += element(
      "p", {}, {words.text_of(phrase::restored(competition.round(), competition.round_phrase()))});
  }
  if (competition.more_rows() > 0)
    content += link(season_page(competition, "table"),
                    words.text_of(phrase("page.full-table", "Full table")), "more");
  return classed(
    "section", "card",
    {element("h2", {}, {link(season_page(competition, "table"), competition.name())}), content});
}

} // namespace

page home_page(const LeagueHome& home, const language& words) {
  page out{.title = home.name(),
           .path = path_of({"league", home.pyramid()}),
           .content = heading({}, home.name()),
           .league = {home.pyramid(), home.name(), home.site()}};
  if (!home.notices().empty())
    out.menu.push_back({path_of({"notices", home.pyramid()}), notices_title(words)});
  const auto results = home_matches(home, home.results());
  const auto fixtures = home_matches(home, home.fixtures());
  if (!results.empty())
    out.content += card(words.text_of(phrase("page.latest-results", "Latest results")),
                        match_list(results, words));
  if (!fixtures.empty())
    out.content += card(words.text_of(phrase("page.next-matches", "Next matches")),
                        match_list(fixtures, words));
  for (const auto& competition : home.competitions())
    out.content += competition_card(competition, words);
  for (const auto& notice : home.notices())
    out.content += card(notice.title(), paragraphs(notice.text()));
  if (home.more_competitions() > 0)
    out.content += link("/search", search_title(words), "more");
  out.description
    = words.text_of(phrase("page.home-description", "Tables, fixtures and results of {league}.",
                           {{"league", home.name()}}));
  return out;
}

page notices_page(const page_league& league, const Notices& notices, const language& words) {
  page out{.title = dotted({notices_title(words), league.name}),
           .path = path_of({"notices", league.pyramid}),
           .content = heading(league.name, notices_title(words)),
           .league = league};
  std::vector<std::string> titles;
  for (const auto& notice : notices.notices()) {
    out.content += card(notice.title(), paragraphs(notice.text()));
    titles.push_back(notice.title());
  }
  if (notices.next() > 0)
    out.content += link(out.path + "?before=" + std::to_string(notices.next()),
                        words.text_of(phrase("page.older-notices", "Older notices")), "more");
  out.description = dotted(titles);
  return out;
}

page legal_page(const page_league& league, page_area area, const std::string& text,
                const language& words) {
  const auto title
    = area == page_area::privacy ? privacy_notice_title(words) : legal_notice_title(words);
  // It names the people who run the league, so it has no canonical path and is not indexed.
  page out{.title = dotted({title, league.name}),
           .content = heading(league.name, title),
           .league = league};
  out.content += classed("div", "card", {paragraphs(text)});
  return out;
}

page search_page(const SearchRequest& request, const SearchResults& found, const language& words) {
  const bool is_plain_list = request.q().empty() && request.after().empty();
  page out{.title = search_title(words),
           .path = is_plain_list ? "/search" : "",
           .content = heading({}, search_title(words))};
  html items;
  for (const auto& x : found.results()) {
    const auto path = x.team().empty() ? path_of({"league", x.pyramid()})
                                       : path_of({"team", x.pyramid(), x.team()});
    items += element("p", {},
                     {link(path, x.name(), "more"), " ",
                      classed("span", "quiet", {dotted({x.division_name(), x.pyramid_name()})})});
  }
  if (items.empty())
    items = words.text_of(phrase("page.nothing-found", "Nothing was found. Try fewer words."));
  if (!found.next().empty())
    items += link("/search?q=" + percent_encoded(request.q())
                    + "&after=" + percent_encoded(found.next()),
                  words.text_of(phrase("page.more-results", "Show more")), "button");
  out.content += classed("div", "card", {items});
  return out;
}

} // namespace touchline::pages
