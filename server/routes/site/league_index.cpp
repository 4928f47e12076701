#include "server/routes/site/league_index.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/record.pb.h"
#include "server/history/known_seasons.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::front {

namespace {

bool changes_listed_season(const std::string& bytes) {
  actors::FixtureManagerEvent x;
  return !x.ParseFromString(bytes) || x.has_generated() || x.removed()
         || !x.league_renamed().empty() || x.division().has_configured();
}

bool changes_league_audience(const std::string& bytes) {
  actors::TeamManagerEvent x;
  return !x.ParseFromString(bytes) || x.has_configured();
}

/// The present and former keys of a league's divisions.
std::set<std::string> described_keys_of(const League& league) {
  std::set<std::string> out;
  for (const auto& division : league.divisions()) {
    out.insert(division.league());
    out.insert(division.former_keys().begin(), division.former_keys().end());
  }
  return out;
}

using seasons_by_key = std::map<std::string, const std::vector<std::string>*>;

/// Lists the competitions of a completely described league that have seasons.
league_listing listing_from(const League& league, seasons_by_key seasons,
                            const std::function<Published(const std::string&)>& choice_of) {
  league_listing out{league.settings().name(), {}};
  const auto add = [&](const std::string& key, const Division& as) {
    const auto found = seasons.extract(key);
    if (!found)
      return;
    std::vector<std::string> former;
    if (key == as.league())
      former.assign(as.former_keys().begin(), as.former_keys().end());
    nlohmann::json entry{
      {"league", key},         {"seasons", *found.mapped()},  {"name", as.name()},
      {"cup", as.cup()},       {"tier", as.tier()},           {"age_group", as.age_group()},
      {"former_keys", former}, {"pyramid", league.pyramid()}, {"pyramid_name", out.name}};
    if (const auto& zone = league.settings().time_zone(); !zone.empty())
      entry["time_zone"] = zone;
    const auto choice = choice_of(key);
    if (choice != NOT_CHOSEN)
      entry["published"] = Published_Name(choice);
    out.divisions.push_back({key, as.name(), found.mapped()->back(), as.cup(),
                             entry.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace),
                             choice});
    out.divisions.back().json.shrink_to_fit();
  };
  for (const auto& division : league.divisions()) {
    add(division.league(), division);
    for (const auto& former : division.former_keys())
      add(former, division);
  }
  for (const auto& cup : league.cups())
    add(cup.league(), cup);
  return out;
}

} // namespace

league_rights::league_rights(const Grant& who, bool has_public_reads) {
  constexpr std::string_view key_of_no_league = "?";
  for (std::size_t i = 0; i < audiences.size(); ++i) {
    Disclosure shown;
    shown.set_audience(static_cast<Audience>(i));
    audiences.at(i) = touchline::may_read(who, key_of_no_league, shown, has_public_reads);
  }
  is_in_every_league = is_insider(who, key_of_no_league);
  for (const auto rights = rights_of(who); const auto& x : rights.leagues())
    own.insert(x.pyramid());
}

league_index::league_index(model_keeper& keeper)
  : read_model{keeper, {"pyramid", "team-manager", "fixture-manager"}} {}

// -- changes --------------------------------------------------------------------------------------

std::string league_index::key_of(const std::string& address) const {
  return pyramid_of_address(address);
}

bool league_index::is_affected_by(std::string_view kind, const Record& record) const {
  if (kind == "pyramid")
    return !record.event().empty();
  return std::ranges::any_of(record.event(), kind == "team-manager" ? changes_league_audience
                                                                    : changes_listed_season);
}

bool league_index::update(const std::string& address) {
  const auto key = key_of(address);
  const auto kind = kind_of(address);
  invalidate_joined(key);
  auto& x = tenants_[key];
  keys_.of(x.audience).erase(key);
  bool is_read = false;
  if (kind == "pyramid")
    is_read = update_description(address, x);
  else if (kind == "team-manager")
    is_read = update_audience(address, x);
  else
    is_read = update_season(address, x);
  if (x.competitions.empty() && x.described.pyramid().empty() && !x.has_rules)
    tenants_.erase(key);
  else
    keys_.of(x.audience).insert(key);
  invalidate_joined(key);
  return is_read;
}

bool league_index::update_description(const std::string& address, tenant& out) {
  const auto is_stored = exists(address);
  actors::PyramidState state;
  if (!is_stored || !load(address, state))
    return false;
  out.described = *is_stored ? actors::league_of(state, key_of(address)) : League{};
  out.members = actors::member_pyramids(out.described);
  return true;
}

/// A league whose rules are damaged or deleted is private.
bool league_index::update_audience(const std::string& address, tenant& out) {
  const auto is_stored = exists(address);
  actors::TeamManagerState state;
  state.mutable_rules()->mutable_disclosure()->set_audience(OWN_ACCOUNTS);
  if (!is_stored || !load(address, state))
    return false;
  const auto audience = state.rules().disclosure().audience();
  out.audience = Audience_IsValid(audience) ? audience : OWN_ACCOUNTS;
  out.disclosure = state.rules().disclosure();
  out.has_rules = *is_stored;
  return true;
}

bool league_index::update_season(const std::string& address, tenant& out) {
  const auto is_stored = exists(address);
  if (!is_stored)
    return false;
  const auto is_live = *is_stored ? nodes::has_season(store(), address) : false;
  if (!is_live && !tolerates(is_live.error()))
    return false;
  const auto begin = address.find('/') + 1;
  const auto end = address.find('/', begin);
  const auto key = address.substr(begin, end - begin);
  const auto season = address.substr(end + 1);
  auto& [seasons, newest] = out.competitions[key];
  std::erase(seasons, season);
  if (is_live.value_or(false))
    seasons.insert(std::ranges::lower_bound(seasons, season), season);
  newest.reset();
  if (seasons.empty())
    out.competitions.erase(key);
  return true;
}

/// A league's listing depends on the leagues that it is joined with.
void league_index::invalidate_joined(const std::string& pyramid) {
  auto keys = members_of(pyramid);
  keys.push_back(pyramid);
  if (const auto& joined = find(pyramid).described.joined_to(); !joined.empty())
    keys.push_back(joined);
  for (const auto& key : keys) {
    if (const auto found = tenants_.find(key); found != tenants_.end())
      found->second.listing.reset();
    for (const auto& tell : observers_)
      tell(key);
  }
}

void league_index::clear() {
  tenants_.clear();
  keys_ = {};
  for (const auto& tell : observers_)
    tell({});
}

// -- queries --------------------------------------------------------------------------------------

const league_index::tenant& league_index::find(const std::string& pyramid) const {
  static const tenant none{};
  const auto found = tenants_.find(pyramid);
  return found == tenants_.end() ? none : found->second;
}

std::string league_index::joined_to(const std::string& pyramid) const {
  const auto& joined = find(pyramid).described.joined_to();
  return std::ranges::binary_search(find(joined).members, pyramid) ? joined : std::string{};
}

std::string league_index::next_key(const std::string& after, const league_rights& rights) const {
  auto out = next_stale(after).value_or("");
  const auto consider = [&](const std::set<std::string>& keys) {
    if (const auto next = keys.upper_bound(after);
        next != keys.end() && (out.empty() || *next < out))
      out = *next;
  };
  consider(rights.own);
  for (std::size_t i = 0; i < keys_.size(); ++i)
    if (rights.audiences.at(i))
      consider(keys_.at(i));
  return out;
}

std::optional<bool> league_index::has_public_league() {
  const auto& open = keys_.of(EVERYBODY);
  for (;;) {
    const auto key = open.empty() ? next_stale({}).value_or("") : *open.begin();
    if (key.empty())
      return false;
    if (!refresh(key))
      return std::nullopt;
    if (open.contains(key))
      return true;
  }
}

std::shared_ptr<const league_listing> league_index::listing_of(const std::string& pyramid) {
  if (!refresh(pyramid))
    return nullptr;
  auto related = members_of(pyramid);
  related.push_back(find(pyramid).described.joined_to());
  if (!std::ranges::all_of(related, [this](const auto& key) { return refresh(key); }))
    return nullptr;
  const auto found = tenants_.find(pyramid);
  if (found == tenants_.end())
    return std::make_shared<const league_listing>();
  auto& own = found->second;
  if (!own.listing)
    own.listing = make_listing(pyramid, own);
  return own.listing;
}

/// Null if it could not be read.
const league_index::heading* league_index::heading_of(const std::string& key, competition& x) {
  if (x.newest)
    return &*x.newest;
  actors::FixtureManagerState state;
  if (!has_time() || !load("fixture-manager/" + key + '/' + x.seasons.back(), state))
    return nullptr;
  return &x.newest.emplace(
    heading{state.league_name().empty() ? key : state.league_name(), state.rules().cup()});
}

/// A division belongs to the league that its tenant has joined if that league lists it. No league
/// lists its cups, so a cup goes where the divisions of its tenant have gone.
std::shared_ptr<const league_listing> league_index::make_listing(const std::string& pyramid,
                                                                 tenant& own) {
  const auto described = described_keys_of(own.described);
  const auto joined = joined_to(pyramid);
  const auto moved = described_keys_of(find(joined).described);
  std::vector<tenant*> sources{&own};
  for (const auto& key : own.members)
    if (joined_to(key) == pyramid)
      sources.push_back(&tenants_.at(key));
  seasons_by_key seasons;
  std::vector<actors::undescribed_division> undescribed;
  for (auto* source : sources) {
    const bool is_own = source == &own;
    for (auto& [key, x] : source->competitions) {
      if (is_own && moved.contains(key))
        continue;
      if (!described.contains(key)) {
        const auto* found = heading_of(key, x);
        if (!found)
          return nullptr;
        const bool belongs = is_own ? !found->is_cup || joined.empty() : found->is_cup;
        if (!belongs)
          continue;
        undescribed.push_back({key, found->name, {}});
        undescribed.back().rules.set_cup(found->is_cup);
      }
      seasons.emplace(key, &x.seasons);
    }
  }
  auto league = own.described;
  league.set_pyramid(pyramid);
  actors::add_undescribed(league, std::move(undescribed));
  std::map<const tenant*, Disclosure> choices;
  const auto choice_of = [this, &choices](const std::string& key) {
    const auto& owner = find(std::string{pyramid_of(key)});
    const auto [at, is_new] = choices.try_emplace(&owner);
    if (is_new)
      at->second = actors::with_shared_play_offs(owner.disclosure, owner.described);
    return choice_for(at->second, key);
  };
  return std::make_shared<const league_listing>(
    listing_from(league, std::move(seasons), choice_of));
}

} // namespace touchline::front
