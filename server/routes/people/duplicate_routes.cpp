// Likely duplicates: the administrator's list, a club's own players, and warnings in answers.
#include "messages/league/clubs/teams.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/routes/route_groups.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

using nlohmann::json;

/// Runs `use` on the model keeper's thread.
void with_duplicates(league_services& services, const std::string& pyramid, const std::string& team,
                     std::function<void(const duplicate_list&)> use,
                     model_keeper::failure_callback fail) {
  services.base.models.ask(
    [&services, pyramid, team, use = std::move(use)] {
      duplicate_list found;
      if (!services.duplicates.find(pyramid, team, found))
        return false;
      use(found);
      return true;
    },
    std::move(fail));
}

/// The keys of the players in a team's squad that are in one of the pairs.
std::set<std::string> flagged_players(const duplicate_list& found, const std::string& team) {
  std::set<std::string> out;
  for (const auto& pair : found.pairs)
    for (const auto* player : {&pair.first, &pair.second})
      if (player->team == team && !player->has_left)
        out.insert(player->key);
  return out;
}

json listed_player_json(const listed_player& x) {
  return {{"player", x.key},
          {"name", x.name},
          {"date_of_birth", x.date_of_birth},
          {"team_name", x.team_name},
          {"has_left", x.has_left}};
}

void serve_league_duplicates(league_services& services, const shared_exchange& x) {
  const auto pyramid = x->path.field("pyramid");
  if (auto why = check_key(field_names::league_key, pyramid))
    return x->refuse(wrong(INVALID_ARGUMENT, *why, "pyramid"));
  if (!sees_all(*x->holder, pyramid))
    return x->refuse(administrators_only());
  const auto answer = [x](const duplicate_list& found) {
    auto pairs = json::array();
    for (const auto& pair : found.pairs)
      pairs.push_back(
        {{"first", listed_player_json(pair.first)}, {"second", listed_player_json(pair.second)}});
    x->respond(json_response({{"pairs", std::move(pairs)}, {"has_more", found.has_more}}));
  };
  with_duplicates(services, pyramid, {}, answer, [x](const problem& why) { x->refuse(why); });
}

/// A club learns nothing about the other record, which may be another club's.
void serve_team_duplicates(league_services& services, const shared_exchange& x) {
  const std::string pyramid{pyramid_of(x->path.field("league"))};
  const auto team = x->path.field("team");
  if (auto why = check_key(field_names::league_key, pyramid))
    return x->refuse(wrong(INVALID_ARGUMENT, *why, "league"));
  if (!sees_all(*x->holder, pyramid) && !acts_for(*x->holder, pyramid, team))
    return x->refuse(
      wrong(FORBIDDEN, phrase("people.other-team",
                              "Only this team's officials and the league's administrators can see "
                              "which of its players may be duplicates.")));
  with_duplicates(
    services, pyramid, team,
    [x, team](const duplicate_list& found) {
      x->respond(json_response({{"players", flagged_players(found, team)}}));
    },
    [x](const problem& why) { x->refuse(why); });
}

json duplicates_schema() {
  using namespace json_schema;
  const auto player = [](const char* description) {
    auto out = object_of({{"player", text("The player's key.")},
                          {"name", text("The player's name.")},
                          {"date_of_birth", text("The player's date of birth.")},
                          {"team_name", text("The name of the player's team.")},
                          {"has_left", flag("True if the player is no longer in that team.")}});
    out["description"] = description;
    return out;
  };
  auto pairs
    = list_of(object_of({{"first", player("One player.")}, {"second", player("The other.")}}));
  pairs["description"] = "Players who have been neither merged nor marked as different.";
  return object_of(
    {{"pairs", std::move(pairs)},
     {"has_more", flag("True if more pairs will be listed once these have been decided.")}});
}

/// The keys of the players that a command adds, changes or registers.
std::vector<std::string> commanded_players(const exchange& x, const answer& reply) {
  std::vector<std::string> out;
  if (const auto* request = dynamic_cast<const PlayerRegister*>(x.message.get()))
    for (const auto& player : request->players())
      out.push_back(player.player());
  else if (Player player; player.ParseFromString(reply.body) && !player.date_of_birth().empty())
    out.push_back(player.player());
  return out;
}

} // namespace

bool may_make_duplicates(const message_info& info) {
  return std::ranges::count(
           std::array{number_of<PlayerAdd>, number_of<PlayerUpdate>, number_of<PlayerRegister>},
           info.number)
         > 0;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void warn_of_duplicates(league_services& services, const shared_exchange& x, const answer& reply,
                        const std::function<void()>& then) {
  const auto players = commanded_players(*x, reply);
  if (players.empty())
    return then();
  const auto team = text_field(*x->message, "team");
  const auto warn = [x, players, team, then](const duplicate_list& found) {
    const auto flagged = flagged_players(found, team);
    for (const auto& key : players)
      if (flagged.contains(key))
        x->warnings.push_back("The player " + key
                              + " may already be on record in this league. An administrator can "
                                "merge the records.");
    then();
  };
  // The command has taken effect, so it is answered even if the check fails.
  with_duplicates(services, std::string{pyramid_of(text_field(*x->message, "league"))}, team, warn,
                  [x, then](const problem&) {
                    x->warnings.emplace_back("Duplicate players could not be checked.");
                    then();
                  });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void add_duplicate_routes(route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/v1/pyramids/{pyramid}/duplicates", "person.duplicates", permission::signed_in,
     std::bind_front(serve_league_duplicates, std::ref(services)),
     route_description{.summary = "List a league's players with the same name and date of birth",
                       .parameters = {{"pyramid", "path", "The league's key"}},
                       .response = {"Duplicates", duplicates_schema()}}});
  auto keys = json_schema::list_of(json_schema::text());
  keys["description"] = "The keys of those players.";
  routes.add({"GET", "/v1/leagues/{league}/teams/{team}/duplicates", "team.duplicates",
              permission::signed_in, std::bind_front(serve_team_duplicates, std::ref(services)),
              route_description{
                .summary = "List a team's players who may already be on record in the league",
                .parameters = {league_in_path, {"team", "path", "The team's key"}},
                .response = {"TeamDuplicates", json_schema::object_of({{"players", keys}})}}});
}

} // namespace touchline::front
