// A season takes over what its league says about the division.
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/task_replies.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// Sets as much promotion and relegation as `room` teams can fill. Play-offs that have begun stay
/// as they are.
void fit_places(const FixtureManagerState& state, const DivisionTerms& wanted, uint32_t tables,
                uint32_t room, DivisionTerms& terms) {
  const auto groups = parallel_tables(state.rules());
  if (!has_play_offs(state)) {
    terms.set_promoted(std::min(wanted.promoted() / tables, room / groups));
    const auto fits = groups * terms.promoted() + wanted.play_offs() <= room;
    // It is too late for a complete season to get other play-offs.
    const auto is_late = state.completed() && wanted.play_offs() != state.rules().play_offs();
    terms.set_play_offs(fits && !is_late ? wanted.play_offs() : 0);
  }
  room -= std::min(room, groups * terms.promoted() + terms.play_offs());
  terms.set_relegated(std::min(wanted.relegated() / tables, room / groups));
}

/// The league also sends terms that have not changed. The places then stay, even if so many teams
/// have left that they cannot all be filled.
void take_places(const FixtureManagerState& state, const DivisionTerms& wanted, uint32_t tables,
                 DivisionTerms& terms) {
  const auto teams = static_cast<uint32_t>(std::ranges::count_if(
    state.teams(), [&state](const TeamRef& x) { return !is_expelled(state.rules(), x.team()); }));
  const auto places
    = parallel_tables(state.rules()) * (terms.promoted() + terms.relegated()) + terms.play_offs();
  auto same = terms;
  fit_places(state, wanted, tables, std::max(teams, places), same);
  if (!state.division().described() || same.SerializeAsString() != terms.SerializeAsString())
    fit_places(state, wanted, tables, teams, terms);
}

DivisionTerms terms_after(const FixtureManagerState& state, const DivisionTerms& sent) {
  auto terms = present_terms(state);
  terms.set_described(sent.described());
  if (sent.described() || state.division().described()) {
    const auto& wanted = sent.described() ? sent : state.division().own_terms();
    terms.set_name(wanted.name());
    // A league that rolls over automatically expects the numbers that it was created with.
    if (state.rules().pyramid().empty())
      take_places(state, wanted, sent.described() ? parallel_tables(state.rules()) : 1, terms);
  }
  if (!sent.time_zone().empty())
    terms.set_time_zone(sent.time_zone());
  return terms;
}

/// `Message` has a league, a season and a pyramid.
template <class Message>
LeagueTableCheck table_check_for(const Message& message) {
  LeagueTableCheck check;
  check.set_league(message.league());
  check.set_season(message.season());
  check.set_pyramid(message.pyramid());
  return check;
}

void record_terms(const FixtureManagerState& state, const DivisionTerms& terms,
                  decision<FixtureManagerEvent>& result) {
  FixtureManagerEvent event;
  *event.mutable_division()->mutable_configured() = terms;
  auto next = state;
  fixture_manager::apply(next, event);
  result.record(std::move(event));
  tell_season(state, next, result);
  if (!terms.described() || !state.closed() || !relegates_by_itself(state))
    return;
  // From now on the rollover decides where relegated teams play.
  call_back_relegated(state, result);
  FixtureManagerEvent nobody;
  nobody.mutable_relegated()->set_as_of(state.closed_as_of());
  result.record(std::move(nobody));
}

} // namespace

decided<FixtureManagerEvent> fixture_manager::decide(const state& now,
                                                     const SeasonConfigure& message,
                                                     const header& head) {
  decision<event> result;
  const auto is_current = season_exists(now) && !now.rules().cup() && now.next_season().empty();
  if (is_current)
    if (const auto terms = terms_after(now, message.terms());
        terms.SerializeAsString() != present_terms(now).SerializeAsString())
      record_terms(now, terms, result);
  if (is_current && head.allows(4) && now.rules().pyramid().empty()
      && (message.terms().described() || now.division().has_promotion()))
    result.send(review_of(now));
  if (const auto& zone = message.terms().time_zone();
      head.allows(4) && now.rules().cup() && !zone.empty() && zone != now.division().time_zone())
    result.events.emplace_back().mutable_division()->set_time_zone(zone);
  if (message.pyramid().empty())
    return result;
  return forward_request(std::move(result), head, table_check_for(message));
}

decided<FixtureManagerEvent> fixture_manager::decide(const state&, const SeasonCheck& message,
                                                     const header& head) {
  TeamSurvey teams;
  teams.set_league(message.league());
  teams.set_pyramid(message.pyramid());
  teams.set_only_confirm(true);
  auto made = forward_request<event>({}, head, std::move(teams));
  // Without a call, the league counts two reports.
  if (head.call == 0)
    made.send(table_check_for(message));
  return made;
}

decided<FixtureManagerEvent> fixture_manager::decide(const state&, const replied<TeamSurvey>& reply,
                                                     const header& head) {
  if (!reply.result)
    return relay_reply<event>(reply);
  // The state of a removed season has no keys.
  const auto key = head.key();
  const auto slash = key.find('/');
  LeagueTableCheck check;
  check.set_league(key.substr(0, slash));
  check.set_season(key.substr(slash + 1));
  return decision<event>{}.call(std::move(check), task_call(reply.tag));
}

decided<FixtureManagerEvent> fixture_manager::decide(const state&,
                                                     const replied<LeagueTableCheck>& reply,
                                                     const header&) {
  return relay_reply<event>(reply);
}

} // namespace touchline::actors
