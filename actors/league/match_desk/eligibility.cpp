#include "actors/league/match_desk/eligibility.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/match_desk/age_checks.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/registrations.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/account_name.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

namespace touchline::actors {

namespace {

/// Lists a person under each of their keys. A player without a key cannot be recognised in another
/// team, because different people can have the same name.
std::map<std::string, CupTiedPlayer> first_cup_appearances(const MatchDeskState& desk) {
  std::vector<const DeskMatch*> played;
  for (const auto& x : desk.matches())
    if (x.took_place())
      played.push_back(&x);
  std::ranges::stable_sort(played, {}, [](const DeskMatch* x) {
    return std::tie(x->fixture().date(), x->fixture().time());
  });
  std::map<std::string, CupTiedPlayer> first;
  if (played.empty())
    return first;
  const person_index people{desk.people()};
  for (const auto* match : played)
    for (const auto away : {false, true})
      for (const auto& x : away ? match->away_players() : match->home_players()) {
        if (x.player().empty() || first.contains(x.player()))
          continue;
        for (const auto& key : people.ids_of(x.player())) {
          if (!tenant_of_account(key).empty())
            continue;
          auto& tied = first[key];
          tied.set_team(away ? match->fixture().away() : match->fixture().home());
          tied.set_player(key);
          tied.set_date(match->fixture().date());
        }
      }
  return first;
}

/// A stored line-up can hold another club's player, if the league entered it or an earlier release
/// accepted it. A name without a key proves nothing, so the league's own words do not follow it.
bool may_know_reason(const MatchDeskState& desk, const Suspension& x, const std::string& team,
                     const std::string& date) {
  if (x.team() == team)
    return true;
  if (x.player().empty())
    return !x.phrase().empty();
  const person_index people{desk.people()};
  return std::ranges::any_of(people.ids_of(x.player()), [&](const std::string& key) {
    return people.plays_for(key, team) || people.was_with(key, team, date);
  });
}

} // namespace

eligibility::eligibility(const MatchDeskState& desk, reader who)
  : desk_{desk},
    reader_{who},
    suspensions_{desk},
    cup_tied_{first_cup_appearances(desk)} {}

phrase eligibility::ban_on(const Fixture& match, const std::string& team,
                           const LinedPlayer& player) const {
  if (const auto* x = suspensions_.against(match, team, player))
    return x->reason().empty() || reader_ == reader::referee
               || !may_know_reason(desk_, *x, team, match.date())
             ? phrase("sheet.suspended", "suspended")
             : phrase::restored(x->reason(), x->phrase());
  const auto tied = cup_tied_.find(player.player());
  if (tied == cup_tied_.end() || tied->second.team() == team)
    return {};
  return phrase("sheet.cup-tied", "cup-tied, having played for {team, team} on {date, date}",
                {{"team", tied->second.team()}, {"date", tied->second.date()}});
}

LineUp eligibility::line_up(const DeskMatch& match, bool away) const {
  LineUp result;
  const auto& fixture = match.fixture();
  result.set_number(fixture.number());
  result.set_team(away ? fixture.away() : fixture.home());
  *result.mutable_players() = away ? match.away_players() : match.home_players();
  // An erased player stays in the record of a match that was played, but will play no other.
  if (auto& players = *result.mutable_players(); !fixture.has_score() && !match.took_place())
    players.erase(std::remove_if(players.begin(), players.end(),
                                 [](const auto& x) { return is_removed_name(x.name()); }),
                  players.end());
  if (result.players().empty())
    return result;
  const auto needs_registration = rules_of(desk_).registration();
  const auto registrations = registrations_for(desk_, result.team());
  const team_ages ages{desk_, result.team()};
  for (auto& x : *result.mutable_players()) {
    const auto own = std::ranges::find(registrations, x.player(), &Registration::player);
    const auto is_registered = own != registrations.end() && own->state() == REGISTERED;
    auto reason = ban_on(fixture, result.team(), x);
    if (!reason.empty() && suspensions_.against(fixture, result.team(), x))
      x.set_suspended(true);
    if (reason.empty() && needs_registration && !is_registered)
      reason = phrase("sheet.not-registered", "not registered");
    if (reason.empty() && !(is_registered && ages.shown(*own).dispensation())) {
      x.set_age(ages.finding(x.player()));
      reason = age_finding_phrase(x.age());
    }
    x.set_barred(reason);
    x.set_phrase(reason.json());
  }
  return result;
}

} // namespace touchline::actors
