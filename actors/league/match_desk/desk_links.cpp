#include "actors/league/match_desk/desk_links.hpp"

#include "actors/league/match_desk/carried/carried_suspensions.hpp"
#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/match_desk/yellow_cards.hpp"
#include "actors/league/people/person_index.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

namespace touchline::actors {

namespace {

/// Whether the desk is a cup's that has steps or a reset of its own. Such rules can only apply to a
/// separate count.
bool counts_yellow_cards_separately(const MatchDeskState& desk) {
  return own_cup(desk) != nullptr
         && (desk.rules().has_yellow_card_reset()
             || !desk.rules().yellow_card_steps().steps().empty());
}

bool has_same_bytes(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

const EnteredCup* linked_cup(const DeskLink& link, const std::string& key) {
  const auto at = std::ranges::find(link.cups(), key, &EnteredCup::league);
  return at == link.cups().end() ? nullptr : &*at;
}

/// The competitions that a cup connects with this one.
std::set<std::string> linked_keys(const MatchDeskState& desk) {
  std::set<std::string> keys;
  if (!desk.known())
    return keys;
  for (const auto& cup : desk.link().cups())
    keys.insert(cup.league());
  if (own_cup(desk))
    keys.insert(desk.link().divisions().begin(), desk.link().divisions().end());
  keys.erase(desk.link().league());
  return keys;
}

uint32_t shared_number(const SharedRecord::Match& match) {
  return match.fixture().number();
}

/// The parts of a desk that decide the suspensions of the teams that pass the filter.
template <class Filter>
SharedRecord record_of_teams(const MatchDeskState& desk, const Filter& is_wanted) {
  SharedRecord record;
  record.set_league(desk.league());
  record.set_cup(own_cup(desk) != nullptr);
  *record.mutable_rules() = rules_of(desk);
  // Age limits, dispensations and rounds belong to one competition.
  record.mutable_rules()->clear_age_limits();
  record.mutable_rules()->clear_yellow_card_reset();
  record.set_configured(desk.has_rules());
  record.set_separate_yellow_cards(counts_yellow_cards_separately(desk));
  const reset_phases phases{desk};
  for (const auto& match : desk.matches()) {
    if (!is_wanted(match.fixture().home()) && !is_wanted(match.fixture().away()))
      continue;
    auto& shared = *record.add_matches() = match_for_suspensions(match);
    shared.set_phase(phases.of(match.fixture()));
    for (const auto& card : match.sheet().cards())
      if (is_wanted(card.team()))
        *shared.add_cards() = card;
  }
  auto& decided = *record.mutable_decided();
  for (auto& x : imposed_and_carried(desk))
    if (is_wanted(x.team()))
      *decided.add_suspensions() = std::move(x);
  for (auto& x : teams_that_left(desk))
    if (is_wanted(x.team()))
      *decided.add_left() = std::move(x);
  return record;
}

/// Adds the desk's teams that the person plays for under any of their keys.
void add_teams_of_person(const MatchDeskState& desk, const person_index& people,
                         const std::string& player, std::set<std::string>& teams) {
  for (const auto& key : people.ids_of(player))
    for (const auto& match : desk.matches())
      for (const auto* team : {&match.fixture().home(), &match.fixture().away()})
        if (people.plays_for(key, *team))
          teams.insert(*team);
}

/// The teams whose matches can decide a suspension of a player who was transferred or merged.
std::set<std::string> teams_of_linked_players(const MatchDeskState& desk,
                                              const person_index& people) {
  std::set<std::string> left;
  for (const auto& x : teams_that_left(desk))
    left.insert(x.team());
  for (const auto& record : desk.shared())
    for (const auto& x : record.decided().left())
      left.insert(x.team());
  std::set<std::string> teams;
  const auto add_all = [&](const auto& cards_or_suspensions) {
    for (const auto& x : cards_or_suspensions) {
      if (!people.is_linked(x.player()))
        continue;
      teams.insert(x.team());
      auto needs_next_team = left.contains(x.team());
      for (const auto* move : people.moves_of(x.player())) {
        teams.insert(move->to_team());
        needs_next_team = needs_next_team || left.contains(move->to_team());
      }
      if (needs_next_team)
        add_teams_of_person(desk, people, x.player(), teams);
    }
  };
  add_all(imposed_and_carried(desk));
  for (const auto& match : desk.matches())
    add_all(match.sheet().cards());
  for (const auto& record : desk.shared()) {
    add_all(record.decided().suspensions());
    for (const auto& match : record.matches())
      add_all(match.cards());
  }
  return teams;
}

/// What one state of a desk shares, and with whom. The desk must outlive it.
struct shared_view {
  explicit shared_view(const MatchDeskState& state)
    : desk{state},
      people{state.people()},
      linked{linked_keys(state)},
      followed_teams{teams_of_linked_players(state, people)},
      receivers{linked} {
    const auto is_followed = [this](const DeskMatch& x) {
      return followed_teams.contains(x.fixture().home())
             || followed_teams.contains(x.fixture().away());
    };
    const auto is_linked = [this](const Registration& x) { return people.is_linked(x.player()); };
    const auto is_absent_but_followed
      = [this](const DepartedTeams::Team& x) { return followed_teams.contains(x.team()); };
    if (desk.known()
        && (std::ranges::any_of(desk.matches(), is_followed)
            || std::ranges::any_of(teams_that_left(desk), is_absent_but_followed)
            || std::ranges::any_of(desk.registrations(), is_linked)))
      receivers.insert(desk.people().leagues().begin(), desk.people().leagues().end());
    if (desk.known())
      for (const auto& moved : desk.link().moved_teams())
        receivers.insert(moved.divisions().begin(), moved.divisions().end());
    receivers.erase(desk.league());
  }

  const MatchDeskState& desk;
  person_index people;
  std::set<std::string> linked;
  std::set<std::string> followed_teams;
  std::set<std::string> receivers;
};

/// A cup gets what concerns its teams. A division gets all of a cup, because teams can move into it
/// during the season. Every receiver gets what concerns transferred and merged players, and the
/// teams that have moved to or from it.
SharedRecord record_for(const shared_view& view, const std::string& receiver) {
  const auto& desk = view.desk;
  const auto* cup = linked_cup(desk.link(), receiver);
  auto teams = view.followed_teams;
  if (cup)
    teams.insert(cup->teams().begin(), cup->teams().end());
  for (const auto& moved : desk.link().moved_teams())
    if (std::ranges::count(moved.divisions(), receiver) > 0)
      teams.insert(moved.team());
  const bool wants_all = !cup && view.linked.contains(receiver);
  const auto is_wanted = [&](const std::string& team) { return wants_all || teams.contains(team); };
  auto record = record_of_teams(desk, is_wanted);
  auto& registered = *record.mutable_registered();
  for (const auto& x : desk.registrations())
    if (!record.cup() && (is_wanted(x.team()) || view.people.is_linked(x.player()))) {
      auto& shared = *registered.add_registrations() = x;
      shared.clear_dispensation();
      shared.clear_age();
      shared.clear_rejected_before();
    }
  return record;
}

/// Leaves only the changed parts in `share`. Returns false if there are none.
bool keep_changes(const SharedRecord& before, DeskShare& share) {
  auto& record = *share.mutable_record();
  if (has_same_bytes(before, record))
    return false;
  if (!std::ranges::includes(record.matches(), before.matches(), {}, shared_number, shared_number))
    return true;
  share.clear_whole();
  const auto is_unchanged = [&before](const SharedRecord::Match& x) {
    const auto at = std::ranges::lower_bound(before.matches(), shared_number(x), {}, shared_number);
    return at != before.matches().end() && has_same_bytes(*at, x);
  };
  auto& matches = *record.mutable_matches();
  matches.erase(std::remove_if(matches.begin(), matches.end(), is_unchanged), matches.end());
  if (has_same_bytes(before.decided(), record.decided()))
    record.clear_decided();
  if (has_same_bytes(before.registered(), record.registered()))
    record.clear_registered();
  return true;
}

void merge_changes(const SharedRecord& changes, SharedRecord& record) {
  record.set_cup(changes.cup());
  *record.mutable_rules() = changes.rules();
  record.set_configured(changes.configured());
  record.set_separate_yellow_cards(changes.separate_yellow_cards());
  if (changes.has_decided())
    *record.mutable_decided() = changes.decided();
  if (changes.has_registered())
    *record.mutable_registered() = changes.registered();
  auto& all = *record.mutable_matches();
  for (const auto& match : changes.matches()) {
    const auto at = std::ranges::lower_bound(all, shared_number(match), {}, shared_number);
    if (at != all.end() && shared_number(*at) == shared_number(match)) {
      *at = match;
      continue;
    }
    const auto place = at - all.begin();
    *all.Add() = match;
    std::rotate(all.begin() + place, all.end() - 1, all.end());
  }
}

} // namespace

bool has_links(const DeskLink& link) {
  return !link.cups().empty() || !link.moved_teams().empty();
}

SharedRecord discipline_record(const MatchDeskState& desk) {
  return record_of_teams(desk, [](const std::string&) { return true; });
}

const EnteredCup* own_cup(const MatchDeskState& desk) {
  return linked_cup(desk.link(), desk.link().league());
}

const DeskRules* followed_rules(const MatchDeskState& desk) {
  const auto* cup = own_cup(desk);
  if (!cup)
    return nullptr;
  // Divisions with teams in the cup come first, and "en.2" comes before "en.10".
  const auto has_entrant = [cup](const SharedRecord::Match& x) {
    return std::ranges::any_of(cup->teams(), [&x](const std::string& team) {
      return x.fixture().home() == team || x.fixture().away() == team;
    });
  };
  const auto rank = [&has_entrant](const SharedRecord& x) {
    return std::tuple{std::ranges::none_of(x.matches(), has_entrant), x.league().size(),
                      std::string_view{x.league()}};
  };
  const SharedRecord* first = nullptr;
  for (const auto& x : desk.shared())
    if (!x.cup() && x.configured() && (!first || rank(x) < rank(*first)))
      first = &x;
  return first ? &first->rules() : nullptr;
}

void follow_people(const MatchDeskState& desk, decision<MatchDeskEvent>& result) {
  if (!desk.known() || desk.has_people())
    return;
  const auto rules = rules_of(desk);
  if (!rules.cards() && !rules.line_ups() && !rules.registration() && desk.suspensions().empty()
      && desk.carried().empty() && desk.link().moved_teams().empty())
    return;
  PeopleFollow follow;
  follow.set_league(desk.league());
  follow.set_season(desk.season());
  result.send(std::move(follow));
}

bool may_share(const MatchDeskState& desk) {
  return desk.has_link() || !desk.people().people().empty() || !desk.people().moves().empty();
}

bool may_change_shared_record(const MatchDeskEvent& event) {
  return event.has_told() || event.has_sheet() || event.has_suspended() || event.has_registered()
         || event.has_ruled() || event.has_linked() || event.has_shared()
         || event.has_people_linked() || event.has_carried();
}

void share_changes(const MatchDeskState& before, const MatchDeskState& after,
                   decision<MatchDeskEvent>& result) {
  const shared_view earlier{before};
  const shared_view present{after};
  const auto& was_linked = earlier.receivers;
  const auto& is_linked = present.receivers;
  auto receivers = was_linked;
  receivers.insert(is_linked.begin(), is_linked.end());
  for (const auto& key : receivers) {
    DeskShare share;
    share.set_league(key);
    share.set_season(after.season());
    share.set_whole(true);
    if (!is_linked.contains(key)) {
      share.mutable_record()->set_league(after.league());
    } else {
      *share.mutable_record() = record_for(present, key);
      if (was_linked.contains(key) && !keep_changes(record_for(earlier, key), share))
        continue;
    }
    result.send(std::move(share));
  }
}

void store_shared(const DeskShare& share, MatchDeskState& desk) {
  const auto& record = share.record();
  auto& all = *desk.mutable_shared();
  const auto known = std::ranges::find(all, record.league(), &SharedRecord::league);
  if (known != all.end() && !share.whole())
    return merge_changes(record, *known);
  if (known != all.end())
    all.erase(known);
  if (!record.has_rules())
    return;
  *all.Add() = record;
  std::ranges::sort(all, {}, &SharedRecord::league);
}

} // namespace touchline::actors
