#include "actors/match_desk/desk_links.hpp"

#include "actors/match_desk/desk_reports.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

namespace touchline::actors {

namespace {

bool has_same_bytes(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

const EnteredCup* linked_cup(const DeskLink& link, const std::string& key) {
  const auto at = std::ranges::find(link.cups(), key, &EnteredCup::league);
  return at == link.cups().end() ? nullptr : &*at;
}

/// Divisions have no teams in common, so they are not linked to each other.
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

/// A corrected score changes nothing here, so it is not sent on.
Fixture shared_fixture(const Fixture& match) {
  Fixture out;
  out.set_number(match.number());
  out.set_home(match.home());
  out.set_away(match.away());
  out.set_date(match.date());
  out.set_time(match.time());
  out.set_state(match.state());
  if (match.has_score())
    out.mutable_score();
  return out;
}

/// A cup gets only what concerns its teams. A division gets all of a cup, because teams can move
/// into it during the season.
SharedRecord record_for(const MatchDeskState& desk, const std::string& receiver) {
  const auto* cup = linked_cup(desk.link(), receiver);
  std::set<std::string_view> teams;
  if (cup)
    teams.insert(cup->teams().begin(), cup->teams().end());
  const auto is_wanted = [&](const std::string& team) { return !cup || teams.contains(team); };
  SharedRecord record;
  record.set_league(desk.league());
  record.set_cup(own_cup(desk) != nullptr);
  *record.mutable_rules() = rules_of(desk);
  // Age limits and dispensations belong to one competition.
  record.mutable_rules()->clear_age_limits();
  record.set_configured(desk.has_rules());
  for (const auto& match : desk.matches()) {
    if (!is_wanted(match.fixture().home()) && !is_wanted(match.fixture().away()))
      continue;
    auto& shared = *record.add_matches();
    *shared.mutable_fixture() = shared_fixture(match.fixture());
    for (const auto& card : match.sheet().cards())
      if (is_wanted(card.team()))
        *shared.add_cards() = card;
  }
  auto& decided = *record.mutable_decided();
  for (const auto& x : desk.suspensions())
    if (is_wanted(x.team()))
      *decided.add_suspensions() = x;
  auto& registered = *record.mutable_registered();
  for (const auto& x : desk.registrations())
    if (!record.cup() && is_wanted(x.team())) {
      auto& shared = *registered.add_registrations() = x;
      shared.clear_dispensation();
      shared.clear_age();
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

const EnteredCup* own_cup(const MatchDeskState& desk) {
  return linked_cup(desk.link(), desk.link().league());
}

const DeskRules* followed_rules(const MatchDeskState& desk) {
  if (!own_cup(desk))
    return nullptr;
  // Divisions with teams in the cup come first, and "en.2" comes before "en.10".
  const auto rank = [](const SharedRecord& x) {
    return std::tuple{x.matches().empty(), x.league().size(), std::string_view{x.league()}};
  };
  const SharedRecord* first = nullptr;
  for (const auto& x : desk.shared())
    if (!x.cup() && x.configured() && (!first || rank(x) < rank(*first)))
      first = &x;
  return first ? &first->rules() : nullptr;
}

std::vector<Registration> registrations_for(const MatchDeskState& desk, const std::string& team) {
  std::vector<Registration> all;
  for (const auto& x : desk.registrations())
    if (x.team() == team)
      all.push_back(x);
  for (const auto& record : desk.shared())
    for (const auto& x : record.registered().registrations()) {
      if (x.team() != team)
        continue;
      const auto own = std::ranges::find(all, x.player(), &Registration::player);
      if (own == all.end())
        all.push_back(x);
      else if (own->state() == WANTED && x.state() == REGISTERED)
        *own = x;
    }
  return all;
}

bool may_change_shared_record(const MatchDeskEvent& event) {
  return event.has_told() || event.has_sheet() || event.has_suspended() || event.has_registered()
         || event.has_ruled() || event.has_linked() || event.has_shared();
}

void share_changes(const MatchDeskState& before, const MatchDeskState& after,
                   decision<MatchDeskEvent>& result) {
  const auto was_linked = linked_keys(before);
  const auto is_linked = linked_keys(after);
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
      *share.mutable_record() = record_for(after, key);
      if (was_linked.contains(key) && !keep_changes(record_for(before, key), share))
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
