// Leagues that pyramid.create made, which start each season when all divisions have completed the
// last one.
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/pyramid/pyramid_plan.hpp"
#include "actors/league/pyramid/rollover_messages.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

using event = PyramidEvent;
using state = PyramidState;
using keys = google::protobuf::RepeatedPtrField<std::string>;
using tiers = google::protobuf::RepeatedPtrField<state::Tier>;
using moves = google::protobuf::RepeatedPtrField<state::Move>;

bool contains(const keys& list, const std::string& key) {
  return std::ranges::find(list, key) != list.end();
}

const std::string& league_of_tier(const state& now, uint32_t tier) {
  return now.created().tiers(static_cast<int>(tier)).league();
}

std::string season_of(const state& now) {
  return key_of_season(now.created(), now.year());
}

std::optional<int> tier_of(const state& now, const std::string& league) {
  for (int i = 0; i < now.tiers_size(); ++i)
    if (now.created().tiers(i).league() == league)
      return i;
  return std::nullopt;
}

// -- the end of a season --------------------------------------------------------------------------

/// Whether `movers` are `count` different teams of the final order.
bool are_movers(const keys& movers, uint32_t count, const keys& final_order) {
  std::set<std::string> different{movers.begin(), movers.end()};
  return different.size() == count && movers.size() == static_cast<int>(count)
         && std::ranges::all_of(movers, [&](auto& x) { return contains(final_order, x); });
}

std::optional<std::string> check_completed(const state& now, int tier,
                                           const SponsorDistribute& message) {
  const auto& teams = now.tiers(tier).teams();
  auto is_listed = [&](auto& x) { return contains(message.teams(), x.team()); };
  if (message.teams_size() != teams.size() || !std::ranges::all_of(teams, is_listed))
    return "The " + message.season() + " final table of " + message.league()
           + " does not list the teams that the league has in that division.";
  auto both = message.promoted();
  both.MergeFrom(message.relegated());
  auto up = going_up(now.created(), tier);
  auto down = going_down(now.created(), tier);
  if (!are_movers(message.promoted(), up, message.teams())
      || !are_movers(both, up + down, message.teams()))
    return "The " + message.season() + " season of " + message.league() + " must end with "
           + std::to_string(up) + " of its teams promoted and " + std::to_string(down)
           + " relegated, with no team listed twice.";
  return std::nullopt;
}

/// Whether a league says nothing new about its season any more.
bool has_settled(const state::Tier& x) {
  return x.completed() && x.settled() && x.correction() >= x.settled_as_of();
}

bool is_completed(const state& now) {
  return std::ranges::all_of(now.tiers(), &state::Tier::completed);
}

/// Asks a league to leave its final table as it is, unless it has said so.
void ask_to_settle(const state& now, int tier, decision<event>& result) {
  if (now.tiers(tier).settled())
    return;
  SeasonSettle question;
  question.set_league(league_of_tier(now, static_cast<uint32_t>(tier)));
  question.set_season(season_of(now));
  question.set_pyramid(now.created().pyramid());
  result.send(std::move(question));
}

event tier_completed(int tier, const SponsorDistribute& message) {
  event fact;
  auto& completed = *fact.mutable_tier_completed();
  completed.set_tier(static_cast<uint32_t>(tier));
  *completed.mutable_final_order() = message.teams();
  *completed.mutable_promoted() = message.promoted();
  *completed.mutable_relegated() = message.relegated();
  completed.set_correction(message.correction());
  return fact;
}

/// The plan for a season whose divisions are all complete. It has one entry for each tier.
RolloverPlan automatic_plan(const state& now) {
  rollover_input input;
  input.league = league_of(now, now.created().pyramid());
  input.request.set_season(season_of(now));
  input.request.set_next_season(key_of_season(now.created(), now.year() + 1));
  for (int i = 0; i < now.tiers_size(); ++i) {
    const auto& tier = now.tiers(i);
    DivisionOutcome outcome;
    *outcome.mutable_summary()->mutable_teams() = tier.teams();
    *outcome.mutable_summary()->mutable_promoted() = tier.promoted();
    *outcome.mutable_summary()->mutable_relegated() = tier.relegated();
    *outcome.mutable_ranking() = tier.final_order();
    outcome.set_complete(true);
    input.divisions.push_back({input.league.divisions(i), true, std::move(outcome)});
  }
  // Without placements, and with a valid key of the next season, nothing is refused.
  return plan_rollover(input).value_or(RolloverPlan{});
}

void add_moves(const RolloverPlan& plan, const std::string& league, MoveKind kind, uint32_t from,
               moves& out) {
  for (int to = 0; to < plan.divisions_size(); ++to)
    for (const auto& team : plan.divisions(to).teams()) {
      if (team.move() != kind || team.from_league() != league)
        continue;
      auto& move = *out.Add();
      move.set_team(team.team());
      move.set_from(from);
      move.set_to(static_cast<uint32_t>(to));
      move.set_position(team.position());
    }
}

/// The season as it is remembered, and who moves, from the highest tier down.
event season_completed(const state& now) {
  event fact;
  auto& completed = *fact.mutable_season_completed();
  completed.mutable_season()->set_season(season_of(now));
  const auto plan = automatic_plan(now);
  for (uint32_t i = 0; i < static_cast<uint32_t>(now.tiers_size()); ++i) {
    const auto& tier = now.tiers(static_cast<int>(i));
    auto& kept = *completed.mutable_season()->add_tiers();
    kept.set_league(league_of_tier(now, i));
    kept.set_champion(tier.final_order(0));
    *kept.mutable_promoted() = tier.promoted();
    *kept.mutable_relegated() = tier.relegated();
    for (const auto kind : {PROMOTED, RELEGATED})
      add_moves(plan, kept.league(), kind, i, *completed.mutable_moves());
  }
  return fact;
}

void send_moves(const state& now, decision<event>& result) {
  for (const auto& move : now.moves())
    send_move({move.team(), league_of_tier(now, move.from()), league_of_tier(now, move.to()),
               move.position(), move.to() > move.from()},
              season_of(now), now.created().pyramid(), result);
}

// -- the next season ------------------------------------------------------------------------------

/// Gives the teams that moved their newest names. A name by which another team is known is not
/// taken: that team has another one by now, which nobody told. A name may become free by a later
/// move, so it goes on until nothing changes: the order of the moves does not matter.
void take_names(const moves& all, tiers& in) {
  std::map<std::string, TeamRef*> teams;
  std::set<std::string> known;
  for (auto& tier : in)
    for (auto& team : *tier.mutable_teams()) {
      teams[team.team()] = &team;
      known.insert(team.name());
    }
  for (auto changed = true; std::exchange(changed, false);)
    for (auto& move : all) {
      auto& team = *teams.at(move.team());
      if (move.name().empty() || !known.insert(move.name()).second)
        continue;
      known.erase(team.name());
      team.set_name(move.name());
      changed = true;
    }
}

tiers next_tiers(const state& now) {
  std::map<std::string, const TeamRef*> known;
  for (const auto& tier : now.tiers())
    for (const auto& team : tier.teams())
      known[team.team()] = &team;
  tiers result;
  const auto plan = automatic_plan(now);
  for (const auto& entry : plan.divisions()) {
    auto& tier = *result.Add();
    for (const auto& team : entry.teams())
      *tier.add_teams() = *known.at(team.team());
  }
  take_names(now.moves(), result);
  return result;
}

void send_lists(const PyramidCreate& plan, int32_t year, const tiers& members,
                decision<event>& result) {
  for (int i = 0; i < members.size(); ++i) {
    auto list = list_of_tier(plan, year, i);
    *list.mutable_teams() = members[i].teams();
    result.send(std::move(list));
  }
}

/// Begins the next season, if there is one.
void open_next_season(const state& now, decision<event>& result) {
  auto year = now.year() + 1;
  if (!days_of_season(now.created(), year))
    return;
  event fact;
  fact.mutable_season_opened()->set_year(year);
  *fact.mutable_season_opened()->mutable_tiers() = next_tiers(now);
  send_lists(now.created(), year, fact.season_opened().tiers(), result);
  result.record(std::move(fact));
}

decided<event> end_season(state now, decision<event> result) {
  result.record(season_completed(now));
  pyramid::apply(now, result.events.back());
  send_moves(now, result);
  if (now.moves().empty())
    open_next_season(now, result);
  return result;
}

/// Ends the season when all leagues have said that their tables stand.
decided<event> conclude(state now, decision<event> result) {
  if (!std::ranges::all_of(now.tiers(), has_settled))
    return result;
  return end_season(std::move(now), std::move(result));
}

/// `Info` is InfoTeamRelegated or InfoTeamPromoted.
template <class Info>
decided<event> confirm(const state& now, const Info& message) {
  auto is_confirmed = [&](auto& x) {
    return !x.confirmed() && x.team() == message.team()
           && league_of_tier(now, x.to()) == message.to_league();
  };
  decision<event> result;
  if (std::ranges::none_of(now.moves(), is_confirmed) || message.season() != season_of(now))
    return result;
  event fact;
  fact.mutable_confirmed()->set_team(message.team());
  fact.mutable_confirmed()->set_name(message.name());
  auto next = now;
  pyramid::apply(next, fact);
  result.record(std::move(fact));
  if (std::ranges::all_of(next.moves(), &state::Move::confirmed))
    open_next_season(next, result);
  return result;
}

} // namespace

decided<event> pyramid::decide(const state& now, const PyramidCreate& message, const header& head) {
  decision<event> result;
  if (now.has_created()) {
    if (now.created().SerializeAsString() == message.SerializeAsString())
      return result;
    return refuse(
      CONFLICT,
      phrase("league.exists-with-other-plan",
             "The league \"{key}\" already exists with different divisions, teams or rules.",
             {{"key", message.pyramid()}}));
  }
  if (now.has_league() || now.has_task())
    return refuse(CONFLICT, league_phrases::key_taken(message.pyramid()));
  if (auto wrong = check_pyramid(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!head.allows(2) && message.rule_set() == "standard")
    return tl::unexpected{needs_finished_upgrade("the standard rules")};
  event fact;
  *fact.mutable_created() = message;
  state opened;
  apply(opened, fact);
  send_lists(message, opened.year(), opened.tiers(), result);
  return std::move(result.record(std::move(fact)));
}

decided<event> pyramid::decide(const state& now, const PyramidGet& message, const header&) {
  if (!now.has_created())
    return refuse(NOT_FOUND, league_phrases::unknown_league(message.pyramid()));
  PyramidDetails reply;
  reply.set_pyramid(now.created().pyramid());
  reply.set_name(now.created().name());
  reply.set_season(season_of(now));
  reply.set_simulation_model(now.created().simulation_model());
  for (int i = 0; i < now.tiers_size(); ++i) {
    auto& tier = *reply.add_tiers();
    tier.set_league(now.created().tiers(i).league());
    tier.set_name(now.created().tiers(i).name());
    *tier.mutable_teams() = now.tiers(i).teams();
    tier.set_completed(now.tiers(i).completed());
  }
  for (auto& move : now.moves())
    if (!move.confirmed())
      reply.add_moving(move.team());
  reply.set_completed_seasons(now.completed_seasons());
  *reply.mutable_seasons() = now.seasons();
  return decision<event>{}.answer_with(reply);
}

decided<event> pyramid::decide(const state& now, const SponsorDistribute& message,
                               const header& head) {
  decision<event> result;
  auto tier = tier_of(now, message.league());
  if (!tier || message.season() != season_of(now) || has_settled(now.tiers(*tier))
      || !now.moves().empty())
    return result;
  if (const auto& known = now.tiers(*tier);
      (known.completed() || known.correction() > 0) && message.correction() <= known.correction())
    return result;
  if (auto wrong = check_completed(now, *tier, message))
    return refuse(CONFLICT, *wrong);
  auto next = now;
  result.record(tier_completed(*tier, message));
  apply(next, result.events.back());
  // The previous release cannot be asked, and no final table changes while it may lead.
  if (!head.allows(2) && is_completed(next))
    return end_season(std::move(next), std::move(result));
  if (!is_completed(now) && is_completed(next))
    for (int i = 0; i < next.tiers_size(); ++i)
      ask_to_settle(next, i, result);
  return conclude(std::move(next), std::move(result));
}

decided<event> pyramid::decide(const state& now, const SeasonSettled& message, const header&) {
  decision<event> result;
  auto tier = tier_of(now, message.league());
  if (!tier || message.season() != season_of(now) || now.tiers(*tier).settled()
      || !now.tiers(*tier).completed())
    return result;
  // Its new end came before its word that the season goes on.
  if (message.open() && now.tiers(*tier).correction() >= message.correction()) {
    ask_to_settle(now, *tier, result);
    return result;
  }
  event fact;
  auto& settled = *fact.mutable_tier_settled();
  settled.set_tier(static_cast<uint32_t>(*tier));
  settled.set_correction(message.correction());
  settled.set_open(message.open());
  auto next = now;
  apply(next, fact);
  result.record(std::move(fact));
  return conclude(std::move(next), std::move(result));
}

decided<event> pyramid::decide(const state& now, const InfoTeamRelegated& message, const header&) {
  return confirm(now, message);
}

decided<event> pyramid::decide(const state& now, const InfoTeamPromoted& message, const header&) {
  return confirm(now, message);
}

} // namespace touchline::actors
