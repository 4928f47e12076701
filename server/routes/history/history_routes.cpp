// A league's history, and the three older views of it: a division's minutes, history and changes.
#include "messages/league/field_names.hpp"
#include "server/routes/route_groups.hpp"

#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/direct_json.hpp"
#include "server/history/league_history.hpp"
#include "server/routes/history/changes_resource.hpp"
#include "server/routes/history/minutes_resource.hpp"
#include "server/routes/history/season_history.hpp"
#include "server/routes/league_route.hpp"
#include "server/seasons/league_season.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

json minutes_view_schema() {
  auto entry = object_of(
    {{"position",
      number("The record's position. Pass it as `before` to get the entries of earlier records.")},
     {"time_ms", number("The time, in milliseconds since the Unix epoch.")},
     {"by", text("The account that made the change. Only administrators see it.")},
     {"text", text()},
     {"reason", text()},
     {"match", number("The match number, or 0 if the entry is not about a match.")},
     {"teams", list_of(text())}});
  return object_of(
    {{"league", text()},
     {"season", text()},
     {"minutes", list_of(std::move(entry))},
     {"next",
      or_null("string", "Pass this as `after` to get earlier entries. Null on the last page.")}});
}

/// A match before a decision and after it.
json history_view_schema() {
  json fixture{{"$ref", "#/components/schemas/Fixture"}};
  auto change = object_of(
    {{"before", {{"anyOf", json::array({fixture, {{"type", "null"}}})}}}, {"after", fixture}});
  auto entry
    = object_of({{"position", number("The record's position.")},
                 {"at_ms", number("The time, in milliseconds since the Unix epoch.")},
                 {"account", text("The account that made the change, or empty if unknown.")},
                 {"from", text("Where the command was sent from.")},
                 {"message", text()},
                 {"changed", number("The number of matches changed.")},
                 {"fixtures", list_of(std::move(change))},
                 {"adjustment", {{"$ref", "#/components/schemas/Adjustment"}}},
                 {"withdrawal", {{"$ref", "#/components/schemas/Withdrawal"}}},
                 {"ended", object_of({{"how", text()}, {"reason", text()}})},
                 {"reason", text("The reason for changing the rules or undoing a decision.")},
                 {"former_goals", list_of({{"$ref", "#/components/schemas/Goal"}})},
                 {"rules_changed", flag("Whether the season's rules were changed.")},
                 {"duplicate", text("The key of the duplicate team that was merged into another.")},
                 {"import", object_of({{"id", text("The ID of the import.")},
                                       {"file", text("The name of the imported file.")},
                                       {"undone", flag("Whether the import was undone.")}})}},
                {"adjustment", "withdrawal", "ended", "reason", "rules_changed", "duplicate",
                 "import", "former_goals"});
  return object_of(
    {{"entries", list_of(std::move(entry))},
     {"next",
      or_null("integer", "Pass this as `after` to get the next page. Null on the last page.")}});
}

json changes_view_schema() {
  auto change = object_of(
    {{"id", text("The ID of the change. Later changes have higher IDs.")},
     {"at_ms", number("The time, in milliseconds since the Unix epoch.")},
     {"account", text("The account that made the change, or empty if unknown.")},
     {"from", text("Where the command was sent from.")},
     {"kind", text("What was changed: club, rules, player, fine, transfer, sponsor, account, "
                   "invitation, site, hidden, desk or suspension.")},
     {"team", text("The key of the team concerned, if any.")},
     {"key", text("The key of the item that was changed.")},
     {"before", or_null("object", "The item before the change, or null if the change created it.")},
     {"after", or_null("object", "The item after the change, or null if the change removed it.")},
     {"replaced", or_null("object", "The previous crest, or the player before their transfer. Set "
                                    "only on an item's latest change.")},
     {"latest", flag("Whether this is the latest change to the item.")}});
  auto changes = list_of(std::move(change));
  changes["description"] = "The changes, newest first.";
  return object_of(
    {{"changes", std::move(changes)},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")},
     {"complete", flag("Always true.")}});
}

} // namespace

} // namespace json_schema

namespace {

tl::expected<std::string, refusal> serve_league_history(nodes::history_reader& reader,
                                                        nodes::league_access& access,
                                                        const google::protobuf::Message& asked) {
  const auto& request = static_cast<const HistoryRequest&>(asked);
  wait_for_all_records(access);
  const auto league = nodes::read_league(access, request.pyramid());
  if (!league)
    return tl::unexpected{league.error()};
  return nodes::read_league_history(reader, *league, request).map(nodes::direct_json);
}

http_response serve_minutes_view(league_services& services, const exchange& x) {
  const auto league = x.path.field("league");
  const auto season = x.path.field("season");
  if (x.path.malformed || check_key(field_names::division_key, league)
      || check_key(field_names::season_key, season)) {
    constexpr unsigned bad_request = 400;
    return response_of(problem{bad_request, INVALID_ARGUMENT,
                               "The path does not contain a valid division key and season key."});
  }
  const auto address = "fixture-manager/" + league + '/' + season;
  const auto rules = services.shown.known(std::string{pyramid_of(league)});
  if (!may_read(*x.holder, pyramid_of(league), rules.disclosure, x.config.public_reads))
    return response_of(wrong(FORBIDDEN, private_league(*x.holder).detail));
  // The minutes tell of results, so they are published where the table is.
  if (const auto results = "stats-manager/" + league + '/' + season;
      !is_insider(*x.holder, pyramid_of(league)))
    if (const auto why = check_reader(*x.holder, pyramid_of(league),
                                      services.published.wait_for(results), x.config.public_reads))
      return response_of(*why);
  wait_for_records(services.base.access, address);
  return list_minutes(x.request, league, season, *x.holder, rules, services.histories.minutes);
}

http_response serve_history_view(league_services& services, const exchange& x) {
  const auto league = x.path.field("league");
  const auto season = x.path.field("season");
  wait_for_records(services.base.access, "fixture-manager/" + league + '/' + season);
  return season_history(x.request, *x.holder, league, season, services.histories.history);
}

http_response serve_changes_view(league_services& services, const exchange& x) {
  return list_changes(x.request, *x.holder, x.path.field("league"), x.path.field("season"),
                      services.base.access, services.histories.history);
}

} // namespace

void add_history_routes(route_list& routes, league_services& services) {
  auto& histories = services.histories;
  const auto from_store = [&services](worker& thread, auto* serve) {
    return on_worker(thread, std::bind_front(serve, std::ref(services)));
  };
  add_league_route(
    routes, services, histories.history_thread,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}/history", "league.history",
     "List a league's changes, newest first, with the command that undoes each one. "
     "Set `league` to select one division, and `after` to the previous page's `next`"},
    HistoryRequest::default_instance(), *LeagueHistory::descriptor(),
    std::bind_front(serve_league_history, std::ref(histories.history)));
  routes.add(
    {"GET", season_path("minutes"), "minutes.get", permission::reader,
     from_store(histories.minutes_thread, serve_minutes_view),
     route_description{
       .summary
       = "List what happened in a season, when and why. Administrators also see who did it",
       .parameters
       = {league_in_path,
          season_in_path,
          {"match", "query", "Only entries about the match with this number", "integer"},
          {"team", "query", "Only entries about this team"},
          {"after", "query", "The value of `next` from the previous page"},
          {"before", "query", "Only entries before this position", "integer"},
          {"limit", "query", "The maximum number of entries, from 1 to 1000", "integer"}},
       .response = {"Minutes", json_schema::minutes_view_schema()}}});
  routes.add(
    {"GET", season_path("history"), "history.get", permission::signed_in,
     from_store(histories.history_thread, serve_history_view),
     route_description{
       .summary = "List a season's decisions, newest first, with who made them, when and why",
       .parameters
       = {league_in_path,
          season_in_path,
          {"after", "query", "The value of `next` from the previous page", "integer"},
          {"before", "query", "Another name for `after`", "integer"},
          {"limit", "query", "The maximum number of entries, from 1 to 200", "integer"}},
       .response = {"History", json_schema::history_view_schema()},
       .messages = {Fixture::descriptor(), Adjustment::descriptor(), Withdrawal::descriptor(),
                    Goal::descriptor()}}});
  routes.add(
    {"GET", season_path("changes"), "changes.get", permission::signed_in,
     from_store(histories.history_thread, serve_changes_view),
     route_description{
       .summary = "List changes to teams, players, finances, accounts and settings, newest first",
       .parameters = {league_in_path,
                      season_in_path,
                      {"after", "query", "The value of `next` from the previous page"},
                      {"before", "query", "Another name for `after`"}},
       .response = {"LeagueChanges", json_schema::changes_view_schema()}}});
}

} // namespace touchline::front
