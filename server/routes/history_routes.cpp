// A league's history, and the three older views of it: a division's minutes, history and changes.
#include "server/routes/route_groups.hpp"

#include "messages/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/client/written_records.hpp"
#include "server/history/league_history.hpp"
#include "server/routes/changes_resource.hpp"
#include "server/routes/league_route.hpp"
#include "server/routes/minutes_resource.hpp"
#include "server/routes/season_history.hpp"
#include "server/seasons/league_season.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

json minutes_view_schema() {
  auto entry = object_of({{"position", number("Of the record; for `before`.")},
                          {"time_ms", number("Milliseconds since 1970.")},
                          {"by", text("The account; empty for those whom it does not concern.")},
                          {"text", text()},
                          {"reason", text()},
                          {"match", number("Its number; 0 for none.")},
                          {"teams", list_of(text())}});
  return object_of(
    {{"league", text()}, {"season", text()}, {"minutes", list_of(std::move(entry))}});
}

/// A match before a decision and after it.
json history_view_schema() {
  json fixture{{"$ref", "#/components/schemas/Fixture"}};
  auto change = object_of(
    {{"before", {{"anyOf", json::array({fixture, {{"type", "null"}}})}}}, {"after", fixture}});
  auto entry = object_of({{"position", number("Of the record.")},
                          {"at_ms", number("Milliseconds since 1970.")},
                          {"account", text("Who decided; empty when nobody is known.")},
                          {"from", text("The way that it came.")},
                          {"message", text()},
                          {"changed", number("Matches.")},
                          {"fixtures", list_of(std::move(change))},
                          {"adjustment", {{"$ref", "#/components/schemas/Adjustment"}}},
                          {"withdrawal", {{"$ref", "#/components/schemas/Withdrawal"}}},
                          {"ended", object_of({{"how", text()}, {"reason", text()}})},
                          {"reason", text("Why rules were changed, or a decision was undone.")},
                          {"former_goals", list_of({{"$ref", "#/components/schemas/Goal"}})},
                          {"rules_changed", flag("The season has other rules.")},
                          {"duplicate", text("Key of the team that was made one with another.")},
                          {"import", object_of({{"id", text("Of the import.")},
                                                {"file", text("Its file's name.")},
                                                {"undone", flag("It was taken back.")}})}},
                         {"adjustment", "withdrawal", "ended", "reason", "rules_changed",
                          "duplicate", "import", "former_goals"});
  return object_of({{"entries", list_of(std::move(entry))},
                    {"next", or_null("integer", "The parameter `before` of the next page.")}});
}

json changes_view_schema() {
  auto change = object_of(
    {{"id", text("Later changes have larger ones.")},
     {"at_ms", number("Milliseconds since 1970.")},
     {"account", text("Who changed it; empty when nobody is known.")},
     {"from", text("The way that it came.")},
     {"kind", text("club, rules, player, fine, transfer, sponsor, account, "
                   "invitation, site, hidden, desk or suspension.")},
     {"team", text("Key of the team that it is about, if any.")},
     {"key", text("Which one of its kind.")},
     {"before", or_null("object", "As it was; null before it was made.")},
     {"after", or_null("object", "As it became; null when it was removed.")},
     {"replaced",
      or_null("object",
              "Of a latest change: the crest before, or the player before his transfer.")},
     {"latest", flag("Nothing has happened to it since.")}});
  auto changes = list_of(std::move(change));
  changes["description"] = "The newest first.";
  return object_of(
    {{"changes", std::move(changes)},
     {"next", or_null("string", "The parameter `before` of the next page.")},
     {"complete", flag("False when there are more teams or accounts than are read.")}});
}

} // namespace

} // namespace json_schema

namespace {

tl::expected<LeagueHistory, refusal> serve_league_history(nodes::league_access& access,
                                                          const HistoryRequest& request) {
  wait_for_all_records(access);
  const auto league = nodes::read_league(access, request.pyramid());
  if (!league)
    return tl::unexpected{league.error()};
  return nodes::read_league_history(access.store(), *league, request);
}

http_response serve_minutes_view(league_services& services, const exchange& x) {
  const auto league = x.path.field("league");
  const auto season = x.path.field("season");
  if (x.path.malformed || check_key("The league's key", league)
      || check_key("The season's key", season)) {
    constexpr unsigned bad_request = 400;
    return response_of(problem{bad_request, INVALID_ARGUMENT, "This is no league and season."});
  }
  const auto address = "fixture-manager/" + league + '/' + season;
  const auto rules = services.shown.known(std::string{pyramid_of(league)});
  if (!may_read(*x.holder, pyramid_of(league), rules.disclosure, x.config.public_reads))
    return response_of(wrong(FORBIDDEN, "The account may not read about this league."));
  if (!services.is_shown(*x.holder, address))
    return response_of(removed_league());
  wait_for_records(services.base.access, address);
  return list_minutes(x.request, league, season, *x.holder, rules, services.base.access.store());
}

http_response serve_history_view(league_services& services, const exchange& x) {
  const auto league = x.path.field("league");
  const auto season = x.path.field("season");
  wait_for_records(services.base.access, "fixture-manager/" + league + '/' + season);
  return season_history(x.request, *x.holder, league, season, services.base.access.store());
}

http_response serve_changes_view(league_services& services, const exchange& x) {
  return list_changes(x.request, *x.holder, x.path.field("league"), x.path.field("season"),
                      services.base.access);
}

} // namespace

void add_history_routes(route_list& routes, league_services& services) {
  auto from_store = [&services](auto* serve) {
    return on_worker(services.historian, std::bind_front(serve, std::ref(services)));
  };
  add_league_route<HistoryRequest, LeagueHistory>(
    routes, services, services.historian,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}/history", "league.history",
     "What was done in a league, the newest first, with the command that undoes each entry. "
     "`league` selects one division, and `before` is the `next` of the previous page"},
    serve_league_history);
  routes.add(
    {"GET", season_path("minutes"), "minutes.get", permission::reader,
     from_store(serve_minutes_view),
     route_description{
       .summary = "What happened in a season: when, what and why, and to administrators who",
       .parameters = {league_in_path,
                      season_in_path,
                      {"match", "query", "Only about the match with this number", "integer"},
                      {"team", "query", "Only about this team"},
                      {"before", "query", "Only before this position", "integer"},
                      {"limit", "query", "How many at most, 1 to 1000", "integer"}},
       .response = {"Minutes", json_schema::minutes_view_schema()}}});
  routes.add(
    {"GET", season_path("history"), "history.get", permission::signed_in,
     from_store(serve_history_view),
     route_description{
       .summary = "Who decided what about the season, when and why, the newest first",
       .parameters = {league_in_path,
                      season_in_path,
                      {"before", "query", "What the page before ended with: `next`", "integer"},
                      {"limit", "query", "How many at most, 1 to 200", "integer"}},
       .response = {"History", json_schema::history_view_schema()},
       .messages = {Fixture::descriptor(), Adjustment::descriptor(), Withdrawal::descriptor(),
                    Goal::descriptor()}}});
  routes.add(
    {"GET", season_path("changes"), "changes.get", permission::signed_in,
     from_store(serve_changes_view),
     route_description{
       .summary = "Who changed clubs, players, money, accounts and settings, the newest first",
       .parameters = {league_in_path,
                      season_in_path,
                      {"before", "query", "What the page before ended with: `next`"}},
       .response = {"LeagueChanges", json_schema::changes_view_schema()}}});
}

} // namespace touchline::front
