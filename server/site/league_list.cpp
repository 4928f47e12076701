// GET /v1/leagues: the divisions and cups, with their seasons.

#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/site/site_routes.hpp"
#include "text/json_schema.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <charconv>

namespace touchline::server {

namespace {

/// Divisions and cups on one page, by default and at most.
constexpr std::size_t max_listed_leagues = 512;

struct league_list_query {
  /// Empty for all leagues.
  std::string pyramid;
  /// The league and the division of the entry before the page; empty for the first page.
  std::string after_pyramid;
  std::string after_division;
  std::size_t limit = max_listed_leagues;
};

nlohmann::json leagues_schema() {
  using namespace json_schema;
  auto former_keys = list_of(text());
  former_keys["description"] = "The keys that the division had as part of a separate league. Its "
                               "earlier seasons are listed under them.";
  auto entry
    = object_of({{"league", text("The key of the division or cup.")},
                 {"seasons", list_of(text())},
                 {"name", text("The name of the division or cup.")},
                 {"cup", flag("True for a cup. A league's cups follow its divisions.")},
                 {"tier", number("The division's tier, where 1 is the highest. 0 for a cup.")},
                 {"age_group", text("The age group, or empty for open age.")},
                 {"former_keys", std::move(former_keys)},
                 {"pyramid", text("The key of the league that the division now belongs to.")},
                 {"pyramid_name", text("That league's name.")},
                 {"time_zone", text("That league's time zone. Absent if it has none.")},
                 {"published", text("What visitors get: FIXTURES_AND_RESULTS, FIXTURES_ONLY or "
                                    "NOT_PUBLISHED. Absent if the league has not chosen.")},
                 {"players", text("Who plays: ADULTS, or an age group from U4 to U18. Absent if "
                                  "the league has not answered.")}},
                {"time_zone", "published", "players"});
  return object_of(
    {{"leagues", list_of(std::move(entry))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")},
     {"truncated", flag("True if there is a next page.")},
     {"hosted", flag("True if the server hosts leagues that have nothing to do with each other.")}},
    {"truncated", "hosted"});
}

/// Unlike a query in the catalogue, this route ignores unknown parameters.
tl::expected<league_list_query, http_problem> read_league_list_query(std::string query) {
  league_list_query out;
  out.pyramid = take_parameter(query, "pyramid");
  if (auto why = check_key(field_names::league_key, out.pyramid); why && !out.pyramid.empty())
    return tl::unexpected{problem_of(INVALID_ARGUMENT, *why, "pyramid")};
  if (const auto after = take_parameter(query, "after"); !after.empty()) {
    const auto slash = after.find('/');
    out.after_pyramid = after.substr(0, slash);
    out.after_division = slash == std::string::npos ? "" : after.substr(slash + 1);
    if (check_key("", out.after_pyramid) || check_key("", out.after_division))
      return tl::unexpected{problem_of(
        INVALID_ARGUMENT, "`after` must be the value of `next` from the previous page.", "after")};
  }
  if (const auto limit = take_parameter(query, "limit"); !limit.empty()) {
    const auto* end = std::to_address(limit.end());
    const auto [stop, failed] = std::from_chars(limit.data(), end, out.limit);
    if (failed != std::errc{} || stop != end || out.limit == 0 || out.limit > max_listed_leagues)
      return tl::unexpected{problem_of(
        INVALID_ARGUMENT,
        fmt::format("The limit must be a number from 1 to {}.", max_listed_leagues), "limit")};
  }
  return out;
}

/// The entries that a caller gets under one league's key.
std::vector<const listed_division*> listed_entries(directory_reader& leagues,
                                                   const listed_league& league) {
  std::vector<const listed_division*> out;
  for (const auto& x : league.divisions) {
    const auto tenant = pyramid_of(x.key);
    const bool is_here = x.has_moved ? !leagues.find(league.joined_to)
                                     : tenant == league.pyramid || leagues.find(tenant);
    if (is_here && leagues.may_list(x))
      out.push_back(&x);
  }
  return out;
}

std::string write_league_list(directory_reader& leagues, const league_list_query& query,
                              bool is_hosted) {
  std::string text;
  std::string cursor;
  std::size_t count = 0;
  const auto add = [&](const directory_reader::shared_league& league) {
    auto entries = listed_entries(leagues, *league);
    // If the division has gone, its league is listed again, so that nothing is left out.
    if (const auto seen = std::ranges::find(entries, query.after_division, &listed_division::key);
        league->pyramid == query.after_pyramid && seen != entries.end())
      entries.erase(entries.begin(), seen + 1);
    for (const auto* x : entries) {
      if (++count > query.limit)
        return false;
      text.append(text.empty() ? "" : ",").append(x->json);
      cursor.assign(league->pyramid).append("/").append(x->key);
    }
    return true;
  };
  if (query.pyramid.empty())
    leagues.each(query.after_pyramid, add);
  else
    for (const auto& key : std::set{query.pyramid, leagues.joined_to(query.pyramid)})
      if (const auto league = leagues.find(key); league && key >= query.after_pyramid)
        add(league);
  return fmt::format(R"({{"leagues":[{}],"next":{}{}}})", text,
                     count > query.limit ? '"' + cursor + R"(","truncated":true)" : "null",
                     is_hosted ? R"(,"hosted":true)" : "");
}

front::http_response serve_league_list(league_services& services, front::exchange& x) {
  const auto query = read_league_list_query(x.request.query);
  if (!query)
    return front::response_of(query.error());
  const auto from = services.sources_for(x);
  directory_reader leagues{services.directory, from.level, *x.holder};
  auto text = write_league_list(leagues, *query, services.hosting.is_in_use());
  if (const auto& failure = leagues.failure())
    return front::response_of(problem_of(*failure));
  services.note_staleness(x, from);
  return read_response_for(x, std::move(text));
}

} // namespace

void add_league_list_route(front::route_list& routes, league_services& services) {
  routes
    .add(
      {"GET", "/v1/leagues", "league.list", permission::reader,
       front::on_queue(services.base.queries.queue_of(query_pool{}.name),
                       std::bind_front(serve_league_list, std::ref(services))),
       front::route_description{
         .summary
         = "List the divisions and cups that have a season, grouped by league, one page at a time",
         .parameters = {{"pyramid", "query", "Only this league, and the league that it has joined"},
                        {"after", "query", "The value of `next` from the previous page"},
                        {"limit", "query",
                         "The maximum number of divisions and cups, from 1 to 512", "integer"},
                        front::if_none_match},
         .response = {"Leagues", leagues_schema()}}})
    .reads_replicas
    = true;
}

} // namespace touchline::server
