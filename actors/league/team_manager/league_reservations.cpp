#include "actors/league/team_manager/league_reservations.hpp"

#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

bool has_expired(const LeagueReservation& reservation, int64_t time_ms) {
  return time_ms - reservation.time_ms() >= reservation_ms;
}

template <class Predicate>
void drop_reservations(TeamManagerState& pyramid, const Predicate& is_dropped) {
  auto& all = *pyramid.mutable_reservations();
  all.erase(std::remove_if(all.begin(), all.end(), is_dropped), all.end());
}

/// Teams without a season are left by an interrupted attempt or a removed season. If the caller
/// names one of them, it is creating the same league again.
bool has_other_teams(const TeamManagerState& pyramid, const LeagueReserve& message) {
  auto has_teams = false;
  for (const auto* team : teams_under(pyramid, message.league())) {
    if (team->relegated())
      continue;
    if (std::ranges::count(message.names(), team->name()) > 0)
      return false;
    has_teams = true;
  }
  return has_teams;
}

std::optional<refusal> check_key_is_free(const TeamManagerState& pyramid,
                                         const LeagueReserve& message, int64_t time_ms) {
  const auto& league = message.league();
  const auto held = std::ranges::find(pyramid.reservations(), league, &LeagueReservation::league);
  const auto is_held = held != pyramid.reservations().end() && !has_expired(*held, time_ms);
  if (is_held && held->attempt() == message.attempt())
    return std::nullopt;
  // A key without a division's number names the whole league.
  const bool has_season = league == pyramid_of(league)
                            ? !pyramid.seasons().empty() || !pyramid.cups().empty()
                            : pyramid.seasons().contains(league) || latest_cup(pyramid, league);
  if (has_season || has_other_teams(pyramid, message))
    return refusal{ALREADY_EXISTS, league_phrases::key_taken(league)};
  if (is_held)
    return refusal{
      ALREADY_EXISTS,
      phrase("league.key-reserved",
             "Someone else is creating a league with the key \"{key}\". Choose another key.",
             {{"key", league}})};
  if (std::ranges::count_if(pyramid.reservations(),
                            [time_ms](auto& x) { return !has_expired(x, time_ms); })
      >= max_reservations)
    return refusal{CONFLICT, phrase("league.too-many-reservations",
                                    "{limit} divisions have been created in this league in the "
                                    "past hour, which is the limit. Try again later.",
                                    {{"limit", max_reservations}})};
  return std::nullopt;
}

} // namespace

decided<TeamManagerEvent> reserve_league(const TeamManagerState& pyramid,
                                         const LeagueReserve& message, const header& head) {
  for (auto& wrong : {check_key(field_names::league_key, message.league()),
                      check_key("The attempt ID", message.attempt())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  if (pyramid.held() && pyramid.seasons().empty() && pyramid.cups().empty()
      && tenant_of_account(head.by.account) != pyramid_of(message.league()))
    return refuse(ALREADY_EXISTS, league_phrases::key_taken(message.league()));
  if (auto taken = check_key_is_free(pyramid, message, head.time_ms))
    return tl::unexpected{*taken};
  TeamManagerEvent reserved;
  reserved.mutable_reserved()->set_league(message.league());
  reserved.mutable_reserved()->set_attempt(message.attempt());
  reserved.mutable_reserved()->set_time_ms(head.time_ms);
  decision<TeamManagerEvent> result;
  return std::move(result.record(std::move(reserved)));
}

void store_reservation(const LeagueReservation& reservation, TeamManagerState& pyramid) {
  drop_reservations(pyramid, [&reservation](const LeagueReservation& x) {
    return x.league() == reservation.league() || has_expired(x, reservation.time_ms());
  });
  *pyramid.add_reservations() = reservation;
}

void release_reservation(const std::string& league, TeamManagerState& pyramid) {
  drop_reservations(pyramid,
                    [&league](const LeagueReservation& x) { return x.league() == league; });
}

} // namespace touchline::actors
