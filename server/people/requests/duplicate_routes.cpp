// Likely duplicates: the administrator's list, a club's own players, and warnings in answers.
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "server/people/duplicates.hpp"
#include "server/people/requests/people_routes.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// The keys of the players that a command adds, changes or registers.
std::vector<std::string> commanded_players(const front::exchange& x, const answer& reply) {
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
void warn_of_duplicates(league_services& services, const front::shared_exchange& x,
                        const answer& reply, const std::function<void()>& then) {
  const auto players = commanded_players(*x, reply);
  if (players.empty())
    return then();
  // The command has taken effect, so it is answered even if the check fails.
  const auto unchecked = [x, then] {
    x->warnings.emplace_back("Duplicate players could not be checked.");
    then();
  };
  const std::shared_ptr views = services.base.views.reader();
  const auto check = [views, x, players, unchecked, then] {
    const std::string pyramid{pyramid_of(text_field(*x->message, "league"))};
    const auto flagged = people::team_duplicates(*views, pyramid, text_field(*x->message, "team"));
    if (!flagged)
      return unchecked();
    for (const auto& key : players)
      if (std::ranges::count(flagged->players(), key) > 0)
        x->warnings.push_back("The player " + key
                              + " may already be on record in this league. An administrator can "
                                "merge the records.");
    then();
  };
  services.base.queries.post(
    query_pool{}.name, [check, unchecked](const auto& refused) { refused ? unchecked() : check(); },
    x->request.share);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void add_duplicate_queries(application& app) {
  app.query<DuplicatesGet>(
    [](const DuplicatesGet& asked, query_context& current) {
      return people::league_duplicates(current.views(), asked.pyramid());
    },
    league_pool);
  app.query<TeamDuplicatesGet>([](const TeamDuplicatesGet& asked, query_context& current) {
    return people::team_duplicates(current.views(), std::string{pyramid_of(asked.league())},
                                   asked.team());
  });
}

} // namespace touchline::server
