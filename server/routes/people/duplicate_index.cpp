#include "server/routes/people/duplicate_index.hpp"

#include "actors/league/people/person_index.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/people/person.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

bool changes_squad(const std::string& bytes) {
  actors::TeamEvent event;
  return !event.ParseFromString(bytes)
         || !(event.has_fixture_changed() || event.has_season_opened() || event.has_fined()
              || event.has_sponsors_paid() || event.has_balance_carried());
}

/// One entry for each person: the one in a squad, if there is one.
std::vector<const listed_player*> distinct_players(
  const std::multimap<std::string, listed_player>& entries, const actors::person_index& people) {
  std::map<std::string_view, const listed_player*> by_person;
  for (const auto& [address, player] : entries)
    if (auto& known = by_person[people.person_of(player.key)]; !known || known->has_left)
      known = &player;
  std::vector<const listed_player*> out;
  out.reserve(by_person.size());
  for (const auto& [person, player] : by_person)
    out.push_back(player);
  return out;
}

} // namespace

duplicate_index::duplicate_index(model_keeper& keeper) : read_model{keeper, {"team", "people"}} {}

bool duplicate_index::find(const std::string& pyramid, const std::string& team,
                           duplicate_list& out) {
  if (!add_league(pyramid) || !refresh(pyramid))
    return false;
  const auto& known = leagues_[pyramid];
  const actors::person_index people{known.decisions.links()};
  std::set<std::pair<std::string_view, std::string_view>> different;
  for (const auto& x : known.decisions.different()) {
    different.emplace(people.person_of(x.person()), people.person_of(x.other()));
    different.emplace(people.person_of(x.other()), people.person_of(x.person()));
  }
  const auto is_wanted
    = [&team](const listed_player* x) { return team.empty() || (x->team == team && !x->has_left); };
  out = {};
  for (const auto& likeness : known.shared) {
    const auto players = distinct_players(known.alike.at(likeness), people);
    for (auto a = players.begin(); a != players.end(); ++a) {
      for (auto b = a + 1; b != players.end(); ++b) {
        if ((!is_wanted(*a) && !is_wanted(*b))
            || different.contains({people.person_of((*a)->key), people.person_of((*b)->key)}))
          continue;
        out.has_more = out.pairs.size() == max_duplicate_pairs;
        if (out.has_more)
          return true;
        out.pairs.push_back({**a, **b});
      }
    }
  }
  return true;
}

bool duplicate_index::add_league(const std::string& pyramid) {
  if (!leagues_.contains(pyramid)) {
    const auto teams = nodes::addresses_with(store(), "team/" + pyramid + '/');
    if (!teams)
      return tolerates({storage::error_code::io_error, teams.error()});
    if (leagues_.size() >= max_duplicate_leagues)
      leagues_.erase(
        std::ranges::min_element(leagues_, {}, [](const auto& x) { return x.second.last_use; }));
    for (const auto& address : *teams)
      mark_unread(address);
    mark_unread("people/" + pyramid);
  }
  leagues_[pyramid].last_use = ++uses_;
  return true;
}

std::string duplicate_index::key_of(const std::string& address) const {
  return pyramid_of_address(address);
}

bool duplicate_index::is_affected_by(std::string_view kind, const Record& record) const {
  return kind == "people" || std::ranges::any_of(record.event(), changes_squad);
}

bool duplicate_index::update(const std::string& address) {
  const auto known = leagues_.find(key_of(address));
  if (known == leagues_.end())
    return true;
  if (address.starts_with("team/"))
    return update_team(address, known->second);
  actors::PeopleState decisions;
  if (!load(address, decisions))
    return false;
  known->second.decisions = std::move(decisions);
  return true;
}

bool duplicate_index::update_team(const std::string& address, league& out) {
  actors::TeamState state;
  if (!load(address, state))
    return false;
  auto& own = out.by_team[address];
  for (const auto& likeness : std::exchange(own, {})) {
    auto& entries = out.alike[likeness];
    entries.erase(address);
    if (entries.size() < 2)
      out.shared.erase(likeness);
    if (entries.empty())
      out.alike.erase(likeness);
  }
  const auto& team = state.details();
  const auto add = [&](const Player& player, bool has_left) {
    if (player.date_of_birth().empty() || is_removed_name(player.name()))
      return;
    const auto likeness = people::comparable_name(player.name()) + '/' + player.date_of_birth();
    auto& entries = out.alike[likeness];
    entries.emplace(address, listed_player{player.player(), player.name(), player.date_of_birth(),
                                           team.team(), team.name(), has_left});
    own.insert(likeness);
    if (entries.size() > 1)
      out.shared.insert(likeness);
  };
  for (const auto& player : team.squad())
    add(player, team.relegated());
  for (const auto& former : team.former_players())
    add(former.player(), true);
  return true;
}

} // namespace touchline::front
