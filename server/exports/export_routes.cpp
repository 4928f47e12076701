// Routes that serve tables and fixtures in other forms than JSON messages.
#include "server/exports/export_routes.hpp"

#include "server/shared/formats/email_language.hpp"

#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/dispatch/message_handler.hpp"
#include "server/exports/calendar_parts.hpp"
#include "server/exports/renderings.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "text/json_schema.hpp"
#include "text/percent_encoding.hpp"

namespace touchline::server {

namespace schemas {

using namespace json_schema;

namespace {

json positions_schema() {
  auto round = object_of({{"name", text()},
                          {"results", number("The number of results in the round.")},
                          {"fixtures", number("The number of matches in the round.")}});
  auto team
    = object_of({{"team", text()},
                 {"name", text()},
                 {"positions", list_of(number("The position after a round."))},
                 {"places", list_of(number("The position after a round, shared by tied teams."))},
                 {"points", list_of(number("The points total after a round."))}});
  return object_of({{"league", text()},
                    {"season", text()},
                    {"season_rounds", number()},
                    {"rounds", list_of(std::move(round))},
                    {"teams", list_of(std::move(team))}});
}

} // namespace

} // namespace schemas

namespace {

constexpr route_parameter league_in_path{"league", "path", "The division's key, such as en.1"};
constexpr route_parameter season_in_path{"season", "path", "The season's key, such as 2022-23"};

std::string season_path(const std::string& rest) {
  return "/v1/leagues/{league}/seasons/{season}/" + rest;
}

/// The form in which a request wants its answer.
using rendering_choice
  = std::function<tl::expected<front::rendering, http_problem>(front::exchange&)>;

front::rendering calendar_of(league_services& services, const front::exchange& x,
                             const std::string& team) {
  return as_calendar(team,
                     std::bind_front(read_calendar_parts, std::ref(services), *x.holder, team));
}

/// Serves a read about a season in another form than JSON.
template <class Message>
front::route_handler rendered(league_services& services, front::message_handler& messages,
                              rendering_choice choose) {
  return [read = services.base.routes.find(number_of<Message>), &messages,
          choose = std::move(choose)](const front::shared_exchange& x) {
    auto how = choose(*x);
    if (!how)
      return x->refuse(how.error());
    x->shown = std::move(*how);
    x->where.found = read;
    x->where.malformed = x->path.malformed;
    x->where.fields = {{"league", x->path.field("league")}, {"season", x->path.field("season")}};
    // People add parameters to get past the cache of a spreadsheet or calendar program.
    x->request.query.clear();
    messages.serve(x);
  };
}

/// Refuses a caller who does not get the season's results.
front::route_handler of_results(league_services& services, front::route_handler handler) {
  return [&services, handler = std::move(handler)](const front::shared_exchange& x) {
    const auto address = "stats-manager/" + x->path.field("league") + '/' + x->path.field("season");
    services.when_shown(x, address, [handler, x] { handler(x); });
  };
}

/// Reads for a request, which is refused if that fails.
template <class Reply, class Message>
void read_for_calendar(league_services& services, const front::shared_exchange& x, Message question,
                       std::function<void(const Reply&)> then) {
  const auto& info = *catalogue_data::find(number_of<Message>);
  services.base.client.ask(
    "front/" + info.name, info, std::make_shared<Message>(std::move(question)),
    [x, then = std::move(then)](const answer& reply, int64_t) {
      Reply body;
      // During an upgrade, the cluster does not take the messages about cups, and has none.
      if (reply.code == UNSUPPORTED)
        return then(body);
      if (!reply.ok() || !body.ParseFromString(reply.body))
        return x->refuse(problem_of({reply.ok() ? DAMAGED : reply.code, reply.text}));
      then(body);
    });
}

/// The calendar of the season that a team plays, or played last. It follows a team that has moved
/// to another league, if the reader may see that league.
void serve_current_calendar(league_services& services, front::message_handler& messages,
                            const front::shared_exchange& x, const TeamGet& get, int moves = 0) {
  const auto serve = [&services, &messages, x, team = get.team()](const std::string& league,
                                                                  const std::string& season) {
    x->where.found = services.base.routes.find(number_of<FixtureListGet>);
    x->where.fields = {{"league", league}, {"season", season}};
    x->shown = calendar_of(services, *x, team);
    x->request.query.clear();
    messages.serve(x);
  };
  const auto with_team = [&services, &messages, x, serve, moves](const TeamDetails& team) {
    if (const auto moved = moved_team(team, moves))
      return serve_current_calendar(services, messages, x, *moved, moves + 1);
    if (!team.season().empty())
      return serve(team.league(), team.season());
    // A guest has no season of its own, only those of its cups.
    EnteredCupList question;
    question.set_league(team.league());
    read_for_calendar<EnteredCups>(
      services, x, std::move(question),
      [x, serve, key = team.team(), name = team.name()](const EnteredCups& all) {
        const auto last
          = std::find_if(all.cups().rbegin(), all.cups().rend(), [&key](const EnteredCup& cup) {
              return std::ranges::count(cup.teams(), key) > 0;
            });
        if (last != all.cups().rend())
          return serve(last->league(), last->season());
        x->respond(read_response_for(*x, empty_calendar(name), "text/calendar; charset=utf-8"));
      });
  };
  const auto address = "team/" + std::string{pyramid_of(get.league())} + '/' + get.team();
  services.when_shown(x, address, [&services, x, get, with_team] {
    read_for_calendar<TeamDetails>(services, x, get, with_team);
  });
}

constexpr route_parameter export_language_parameter{
  "language", "query", "Write the file for people who speak this language, such as de"};

/// Empty if none is asked for, and English if there is no translation.
std::string export_language_of(front::exchange& x) {
  const auto asked = take_parameter(x.request.query, "language");
  return asked.empty() ? asked : mail::language_tagged(asked).tag;
}

csv_audience csv_audience_of(front::exchange& x) {
  return {take_parameter(x.request.query, "locale"), export_language_of(x)};
}

tl::expected<front::rendering, http_problem> fixtures_csv_of(front::exchange& x) {
  const auto postponed = take_parameter(x.request.query, "postponed_from");
  if (!postponed.empty() && postponed != "true" && postponed != "false")
    return tl::unexpected{problem_of(INVALID_ARGUMENT, "`postponed_from` must be true or false.")};
  return as_fixtures_csv(csv_audience_of(x), false, postponed == "true");
}

void add_spreadsheet_routes(front::route_list& routes, league_services& services,
                            front::message_handler& messages) {
  auto add_csv = [&routes](const char* name, const char* summary, front::route_handler handler,
                           decltype(front::route_description::parameters) more = {}) {
    front::route_description about{
      .summary = summary,
      .parameters
      = {league_in_path,
         season_in_path,
         {"locale", "query", "Format the file for a language and region, such as de-AT"},
         export_language_parameter,
         front::if_none_match},
      .content_type = "text/csv"};
    about.parameters.insert(about.parameters.end(), more.begin(), more.end());
    routes.add({"GET", season_path(name), name, permission::reader, std::move(handler), about});
  };
  add_csv("table.csv", "Download the table as CSV",
          rendered<LeagueTableGet>(services, messages, [](front::exchange& x) {
            return as_table_csv(csv_audience_of(x));
          }));
  add_csv("fixtures.csv", "Download the fixture list and results as CSV",
          rendered<FixtureListGet>(services, messages, fixtures_csv_of),
          {{"postponed_from", "query", "true adds the former dates of postponed matches"}});
  add_csv("results.csv", "Download the results as CSV",
          of_results(services, rendered<FixtureListGet>(services, messages, [](front::exchange& x) {
                       return as_fixtures_csv(csv_audience_of(x), true);
                     })));

  auto add_workbook
    = [&routes](const char* name, const char* summary, front::route_handler handler) {
        routes.add(
          {"GET", season_path(name), name, permission::reader, std::move(handler),
           front::route_description{.summary = summary,
                                    .parameters = {league_in_path, season_in_path,
                                                   export_language_parameter, front::if_none_match},
                                    .content_type = xlsx_type}});
      };
  add_workbook("table.xlsx", "Download the table as an Excel workbook",
               rendered<LeagueTableGet>(services, messages, [](front::exchange& x) {
                 return as_table_workbook(export_language_of(x));
               }));
  add_workbook("fixtures.xlsx", "Download the fixture list and results as an Excel workbook",
               rendered<FixtureListGet>(services, messages, [](front::exchange& x) {
                 return as_fixtures_workbook(export_language_of(x));
               }));
}

void add_calendar_routes(front::route_list& routes, league_services& services,
                         front::message_handler& messages) {
  const route_parameter team{"team", "path", "The team's key"};
  const auto of_season
    = rendered<FixtureListGet>(services, messages, [&services](front::exchange& x) {
        return calendar_of(services, x, x.path.field("team"));
      });
  routes.add({"GET", season_path("teams/{team}/fixtures.ics"), "fixtures.ics", permission::reader,
              of_season,
              front::route_description{
                .summary = "Download a team's league and cup fixtures for one season as a calendar",
                .parameters = {league_in_path, season_in_path, team, front::if_none_match},
                .content_type = "text/calendar"}});
  routes.add(
    {"GET", season_path("fixtures.ics"), "season.ics", permission::reader, of_season,
     front::route_description{.summary = "Download a season's fixtures as a calendar",
                              .parameters = {league_in_path, season_in_path, front::if_none_match},
                              .content_type = "text/calendar"}});
  routes.add(
    {"GET", "/v1/leagues/{league}/teams/{team}/fixtures.ics", "team.ics", permission::reader,
     [&services, &messages](const front::shared_exchange& x) {
       serve_current_calendar(services, messages, x,
                              team_request(x->path.field("league"), x->path.field("team")));
     },
     front::route_description{
       .summary
       = "Subscribe to a calendar of a team's league and cup fixtures in the current season",
       .parameters = {league_in_path, team, front::if_none_match},
       .content_type = "text/calendar"}});
}

} // namespace

void add_export_routes(front::route_list& routes, league_services& services,
                       front::message_handler& messages) {
  routes.add(
    {"GET", season_path("positions"), "positions.get", permission::reader,
     of_results(services, rendered<FixtureListGet>(
                            services, messages, [](front::exchange&) { return as_positions(); })),
     front::route_description{.summary = "Get each team's position and points after each round",
                              .parameters = {league_in_path, season_in_path, front::if_none_match},
                              .response = {"Positions", schemas::positions_schema()}}});
  add_spreadsheet_routes(routes, services, messages);
  add_calendar_routes(routes, services, messages);
}

} // namespace touchline::server
