#include "server/site/page_reader.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/pyramid.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "server/site/league_search.hpp"
#include "server/site/legal_texts.hpp"
#include "server/site/pages/league_pages.hpp"
#include "server/site/site_services.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::server {

namespace {

using found_page = tl::expected<pages::page, http_problem>;

template <class Get>
Get about_league(const std::string& pyramid) {
  Get out;
  out.set_pyramid(pyramid);
  return out;
}

template <class Get>
Get about_division(const std::string& key) {
  Get out;
  out.set_league(key);
  return out;
}

template <class Get>
Get about_season(const pages::page_address& where) {
  auto out = about_division<Get>(where.key);
  out.set_season(where.season);
  return out;
}

class page_reader {
public:
  page_reader(const visitor_reads& reads, const pages::page_query& query,
              const pages::language& words)
    : reads_{reads},
      query_{query},
      words_{words} {}

  found_page start() const;
  found_page search() const;
  found_page home(const std::string& pyramid) const;
  found_page notices(const std::string& pyramid) const;
  found_page legal(const pages::page_address& where) const;
  found_page team(pages::page_address where) const;
  found_page competition(pages::page_address where) const;
  found_page competition_under_any_key(pages::page_address where) const;

private:
  /// 0 if the parameter is missing or not a number.
  uint32_t number_in_query(std::string_view name) const {
    uint32_t out = 0;
    if (const auto found = query_.find(name); found != query_.end())
      std::from_chars(std::to_address(found->second.begin()), std::to_address(found->second.end()),
                      out);
    return out;
  }

  tl::expected<SearchResults, http_problem> search_for(const SearchRequest& request) const {
    return reads_
      .start<SearchResults>([&](const auto& done) {
        auto& services = reads_.services();
        const auto run = [&services, level = reads_.sources().level, request,
                          done](const std::optional<http_problem>& refused) {
          done(refused ? tl::unexpected{*refused}
                       : search_leagues(services.directory, level, request, {}));
        };
        services.base.queries.post(search_pool.name, run, {actors::share_kind::visitors});
      })
      .get();
  }

  tl::expected<LeagueHome, http_problem> home_of(const std::string& pyramid) const {
    return reads_
      .start<LeagueHome>([&](const auto& done) {
        reads_.services().get<site_services>().homes_in(reads_.sources()).find(pyramid, {}, done);
      })
      .get();
  }

  tl::expected<std::string, http_problem> current_season(const std::string& key) const;

  const visitor_reads& reads_;
  const pages::page_query& query_;
  const pages::language& words_;
};

tl::expected<std::string, http_problem> page_reader::current_season(const std::string& key) const {
  const auto teams = reads_.ask<Teams>(about_division<TeamList>(key)).get();
  if (teams && !teams->season().empty())
    return teams->season();
  // A cup has no teams of its own.
  const auto league = home_of(std::string{pyramid_of(key)});
  if (!league)
    return tl::unexpected{league.error()};
  const auto found = std::ranges::find(league->competitions(), key, &HomeCompetition::league);
  if (found == league->competitions().end())
    return tl::unexpected{removed_league()};
  return found->season();
}

/// The home page of the only public league, or else the list of leagues.
found_page page_reader::start() const {
  return search_for({}).and_then([this](const SearchResults& all) -> found_page {
    if (all.results_size() == 1)
      return home(all.results(0).pyramid());
    return all.results().empty() ? pages::page{.title = "Touchline"}
                                 : pages::search_page({}, all, words_);
  });
}

found_page page_reader::search() const {
  SearchRequest request;
  if (const auto found = query_.find("q"); found != query_.end())
    request.set_q(found->second);
  if (const auto found = query_.find("after"); found != query_.end())
    request.set_after(found->second);
  return search_for(request).map(
    [&](const SearchResults& found) { return pages::search_page(request, found, words_); });
}

found_page page_reader::home(const std::string& pyramid) const {
  return home_of(pyramid).map([this](const LeagueHome& x) { return pages::home_page(x, words_); });
}

found_page page_reader::notices(const std::string& pyramid) const {
  const auto league = home_of(pyramid);
  if (!league)
    return tl::unexpected{league.error()};
  auto list = about_league<NoticeList>(league->pyramid());
  list.set_before(number_in_query("before"));
  return reads_.ask<Notices>(list).get().map([&](const Notices& found) {
    return pages::notices_page({league->pyramid(), league->name(), league->site()}, found, words_);
  });
}

found_page page_reader::legal(const pages::page_address& where) const {
  const auto texts = reads_
                       .start<LegalTexts>([&](const auto& done) {
                         find_legal_texts(reads_.services(), reads_.sources(), where.key, {}, done);
                       })
                       .get();
  if (!texts)
    return tl::unexpected{texts.error()};
  const auto& text
    = where.area == pages::page_area::privacy ? texts->privacy_notice() : texts->legal_notice();
  if (text.empty())
    return tl::unexpected{removed_league()};
  return pages::legal_page(read_page_league(reads_, where.key), where.area, text, words_);
}

/// The team's page in the division and season that it plays in now.
found_page page_reader::team(pages::page_address where) const {
  std::optional get = team_request(where.key, where.subject());
  for (int moves = 0; get; ++moves) {
    const auto details = reads_.ask<TeamDetails>(*get).get();
    if (!details)
      return tl::unexpected{details.error()};
    where.key = details->league();
    where.season = details->season();
    where.rest = {details->team()};
    get = moved_team(*details, moves);
  }
  return competition(std::move(where));
}

found_page page_reader::competition(pages::page_address where) const {
  if (where.season.empty()) {
    const auto season = current_season(where.key);
    if (!season)
      return tl::unexpected{season.error()};
    where.season = *season;
  }
  const bool has_results = reads_.shows_results(where.key);
  if (!has_results && where.page != "match" && where.page != "team" && where.page != "fixtures") {
    where.page = "fixtures";
    where.rest.clear();
  }
  tl::expected<LeagueTable, http_problem> table;
  if (where.page == "table") {
    table = reads_.ask<LeagueTable>(about_season<LeagueTableGet>(where)).get();
    // All of a cup's rows have a group, but so have those of a division after a split.
    if (table && std::ranges::any_of(table->rows(), [](auto& x) { return x.group().empty(); }))
      return pages::table_page(read_page_league(reads_, where.key), *table, words_);
  }
  auto list = reads_.ask<FixtureList>(about_season<FixtureListGet>(where)).get();
  if (!list)
    return tl::unexpected{list.error()};
  pages::season_material season{
    read_page_league(reads_, where.key), std::move(*list), {}, has_results};
  if (where.page == "table" && !season.list.rules().cup())
    return table.map(
      [&](const LeagueTable& x) { return pages::table_page(season.league, x, words_); });
  season.grounds = reads_.ask<Grounds>(about_league<GroundList>(season.league.pyramid))
                     .get()
                     .value_or(Grounds{});
  auto page = pages::competition_page(season, where, query_, words_);
  return page ? found_page{std::move(*page)} : tl::unexpected{removed_league()};
}

/// A division of a joined league has its earlier and its later seasons under different keys.
found_page page_reader::competition_under_any_key(pages::page_address where) const {
  auto page = competition(where);
  if (page || page.error().code != NOT_FOUND || where.season.empty())
    return page;
  auto league
    = reads_.ask<League>(about_league<PyramidDescribe>(std::string{pyramid_of(where.key)})).get();
  if (league && !league->joined_to().empty())
    league = reads_.ask<League>(about_league<PyramidDescribe>(league->joined_to())).get();
  if (!league)
    return page;
  const auto division = std::ranges::find_if(
    league->divisions(), [&where](const Division& x) { return actors::has_key(x, where.key); });
  if (division == league->divisions().end() || division->former_keys().empty())
    return page;
  where.key = where.key == division->league() ? division->former_keys(0) : division->league();
  auto other = competition(std::move(where));
  return other ? other : page;
}

} // namespace

pages::page_league read_page_league(const visitor_reads& reads, const std::string& key) {
  pages::page_league out{std::string{pyramid_of(key)}};
  auto site = reads.ask<Site>(about_division<SiteGet>(key));
  auto league = reads.ask<League>(about_league<PyramidDescribe>(out.pyramid)).get();
  if (league && !league->joined_to().empty()) {
    out.pyramid = league->joined_to();
    site = reads.ask<Site>(about_division<SiteGet>(out.pyramid));
    league = reads.ask<League>(about_league<PyramidDescribe>(out.pyramid)).get();
  }
  if (league)
    out.name = league->settings().name();
  out.site = site.get().value_or(Site{});
  return out;
}

tl::expected<pages::page, http_problem> read_page(const visitor_reads& reads,
                                                  const pages::page_address& where,
                                                  const pages::page_query& query,
                                                  const pages::language& words) {
  const page_reader reader{reads, query, words};
  switch (where.area) {
    case pages::page_area::start:
      return reader.start();
    case pages::page_area::search:
      return reader.search();
    case pages::page_area::home:
      return reader.home(where.key);
    case pages::page_area::notices:
      return reader.notices(where.key);
    case pages::page_area::privacy:
    case pages::page_area::legal:
      return reader.legal(where);
    case pages::page_area::team:
      return reader.team(where);
    case pages::page_area::competition:
      return reader.competition_under_any_key(where);
    case pages::page_area::signed_in:
      return pages::page{.title = "Touchline", .app_league = std::string{pyramid_of(where.key)}};
    case pages::page_area::unknown:
      break;
  }
  return tl::unexpected{removed_league()};
}

} // namespace touchline::server
