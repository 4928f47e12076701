// Queries about one season of a whole league, and about the rollover to the next.
#include "actors/league/calendar.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/competitions/rollover_preview.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/matches/schedules.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/entry_placements.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/rollover_choices.hpp"
#include "server/seasons/rollover_preview.hpp"
#include "server/seasons/season_routes.hpp"
#include "server/shared/gateway/league_query.hpp"

namespace touchline::server {

namespace {

/// A competition secretary needs the other competitions' matches and referees to avoid double
/// bookings, but not what clubs and referees have written about them.
void limit_to_secretary(LeagueSeason& season, const league_query& query) {
  for (auto& club : *season.mutable_clubs())
    club.clear_officials();
  for (auto& entry : *season.mutable_divisions()) {
    if (is_secretary_of(query.who, entry.division().league()))
      continue;
    const std::string pyramid{pyramid_of(entry.division().league())};
    entry.mutable_list()->clear_requests();
    filter_message(query.who, pyramid, query.services.published.wait_for_league(pyramid),
                   *entry.mutable_list());
    entry.clear_declined();
    for (auto& appointment : *entry.mutable_referees())
      appointment.clear_reason();
    for (auto& ground : *entry.mutable_closed())
      for (auto& days : *ground.mutable_days())
        days.clear_reason();
  }
}

query_result<LeagueSeasonRequest> serve_league_season(const LeagueSeasonRequest& asked,
                                                      const league_query& query) {
  season_focus focus{.lists_all = asked.all_divisions()};
  if (!asked.league().empty())
    focus.competitions.push_back(asked.league());
  auto season = read_league_season(query.access, asked.pyramid(), asked.season(), focus);
  if (season && season->divisions().empty())
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("route.league-not-found", "This league does not exist.")}};
  if (season && !sees_all(query.who, asked.pyramid()))
    limit_to_secretary(*season, query);
  return season;
}

query_result<MatchdayRequest> serve_matchday(const MatchdayRequest& asked,
                                             const league_query& query) {
  if (!actors::parse_date(asked.date()))
    return tl::unexpected{refusal{INVALID_ARGUMENT, actors::not_a_date(asked.date())}};
  LeagueSeasonRequest whole;
  whole.set_league(asked.league());
  whole.set_pyramid(asked.pyramid());
  whole.set_season(asked.season());
  return serve_league_season(whole, query).map([&asked](const LeagueSeason& season) {
    return find_matchday(season, asked.date());
  });
}

query_result<RolloverPreview> serve_rollover_preview(const RolloverPreview& asked,
                                                     const league_query& query) {
  RolloverRequest request;
  request.set_pyramid(asked.pyramid());
  request.set_season(asked.season());
  request.set_next_season(asked.next_season());
  *request.mutable_placements() = asked.placements();
  return preview_rollover(query.access, request);
}

} // namespace

void add_season_queries(application& app) {
  add_whole_league_query<LeagueSeasonRequest>(app, serve_league_season);
  add_whole_league_query<MatchdayRequest>(app, serve_matchday);
  add_whole_league_query<RolloverPreview>(app, serve_rollover_preview);
  add_whole_league_query<RolloverChoicesRequest>(app, [](auto& asked, const league_query& query) {
    return read_rollover_choices(query.access, asked).and_then([&](const auto& choices) {
      return with_entry_placements(query.access, query.current.views(), asked, choices);
    });
  });
}

} // namespace touchline::server
