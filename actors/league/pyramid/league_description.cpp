#include "actors/league/pyramid/league_description.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/pyramid_plan.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <charconv>
#include <set>

namespace touchline::actors {

namespace {

/// The N of "PYRAMID.N"; 0 for a key without one, or with one that is too large.
uint32_t number_in_key(std::string_view key) {
  const auto digits = key.substr(std::min(pyramid_of(key).size() + 1, key.size()));
  uint32_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number;
}

void add_ladder(const PyramidCreate& created, League& league) {
  for (int i = 0; i < created.tiers_size(); ++i) {
    const auto& tier = created.tiers(i);
    auto& division = *league.add_divisions();
    division.set_league(tier.league());
    division.set_name(tier.name());
    division.set_tier(static_cast<uint32_t>(i) + 1);
    if (going_up(created, i) == 0)
      continue;
    auto& path = *division.mutable_promotion();
    path.set_league(created.tiers(i - 1).league());
    path.set_up(tier.promoted());
    path.set_play_offs(tier.play_offs());
    path.set_down(going_up(created, i));
  }
}

std::optional<phrase> check_league_settings(const LeagueSettings& settings) {
  if (auto wrong = check_time_zone(settings.time_zone()))
    return wrong;
  constexpr field_name sender_name{"league.sender-name", "The sender's name"};
  if (!settings.sender_name().empty())
    if (auto wrong = check_name(sender_name, settings.sender_name()))
      return wrong;
  return settings.sender_address().empty() ? std::nullopt
                                           : check_mail_address(settings.sender_address());
}

std::optional<phrase> check_division_values(const Division& division) {
  constexpr field_name age_group{"league.age-group", "The age group"};
  if (auto wrong = check_name(field_names::division_name, division.name()))
    return wrong;
  auto wrong = check_key(field_names::division_key, division.league());
  if (!wrong && !division.age_group().empty())
    wrong = check_name(age_group, division.age_group());
  if (wrong)
    return league_phrases::in_division(division.name(), *wrong);
  if (division.tier() < 1 || division.tier() > max_division_tier)
    return phrase("league.invalid-tier", "The tier of {division} must be between 1 and {limit}.",
                  {{"division", division.name()}, {"limit", max_division_tier}});
  return std::nullopt;
}

DivisionTerms terms_without_relegation(const League& league, const Division& division) {
  DivisionTerms terms;
  terms.set_described(true);
  terms.set_name(division.name());
  terms.set_time_zone(league.settings().time_zone());
  terms.set_promoted(division.promotion().up());
  terms.set_play_offs(division.promotion().play_offs());
  terms.set_youth(is_youth_age_group(division.age_group()));
  return terms;
}

/// Every path leads to a smaller tier, so there can be no cycle.
std::optional<phrase> check_promotion_path(const Division& division, const Division* upper) {
  const auto& path = division.promotion();
  if (!upper)
    return phrase("league.promotion-to-unknown",
                  "Promotion from {division} leads to \"{key}\", which is not one of the league's "
                  "divisions. Choose a division above it.",
                  {{"division", division.name()}, {"key", excerpt(path.league())}});
  if (upper->tier() >= division.tier())
    return phrase(
      "league.promotion-not-upwards",
      "Promotion from {division} must lead to a higher tier, and {upper} is not above it.",
      {{"division", division.name()}, {"upper", upper->name()}});
  if (upper->age_group() != division.age_group())
    return phrase("league.promotion-across-ages",
                  "{division} and {upper} are in different age groups, so teams cannot be promoted "
                  "between them.",
                  {{"division", division.name()}, {"upper", upper->name()}});
  if (!is_play_off_size(path.play_offs()))
    return league_phrases::invalid_play_offs(division.name(), path.play_offs());
  if (path.up() > league::max_teams || path.down() > league::max_teams)
    return phrase(
      "league.too-many-moves", "At most {limit} teams can move between {division} and {upper}.",
      {{"limit", league::max_teams}, {"division", division.name()}, {"upper", upper->name()}});
  return std::nullopt;
}

} // namespace

std::optional<phrase> check_room_for_divisions(size_t present, size_t added) {
  if (added == 0 || present + added <= max_divisions)
    return std::nullopt;
  return phrase("league.too-many-divisions",
                "A league can have at most {limit} divisions. This one has {present}, and this "
                "would add {added}. Put the new divisions in another league.",
                {{"limit", max_divisions}, {"present", present}, {"added", added}});
}

League league_of(const PyramidState& state, const std::string& pyramid) {
  auto league = state.league();
  league.set_pyramid(pyramid);
  if (!state.has_created())
    return league;
  league.set_automatic_rollover(true);
  if (!league.has_settings()) {
    league.mutable_settings()->set_name(state.created().name());
    league.mutable_settings()->set_uses_wages(true);
    league.mutable_settings()->set_uses_transfers(true);
  }
  league.clear_divisions();
  add_ladder(state.created(), league);
  return league;
}

const Division* find_division(const League& league, const std::string& key) {
  const auto at = std::ranges::find(league.divisions(), key, &Division::league);
  return at == league.divisions().end() ? nullptr : &*at;
}

division_finder::division_finder(const League& league) {
  for (const auto& x : league.divisions())
    by_key_.emplace(x.league(), &x);
}

const Division* division_finder::operator()(const std::string& key) const {
  const auto at = by_key_.find(key);
  return at == by_key_.end() ? nullptr : at->second;
}

bool has_key(const Division& division, const std::string& key) {
  return division.league() == key || std::ranges::count(division.former_keys(), key) > 0;
}

bool lists_key(const League& league, const std::string& key) {
  return std::ranges::any_of(league.divisions(),
                             [&key](const Division& x) { return has_key(x, key); });
}

std::set<std::string> listed_keys(const League& league) {
  std::set<std::string> keys;
  for (const auto& x : league.divisions()) {
    keys.insert(x.league());
    keys.insert(x.former_keys().begin(), x.former_keys().end());
  }
  return keys;
}

bool is_joined(const League& league, const Division& division) {
  return pyramid_of(division.league()) != league.pyramid();
}

std::vector<std::string> joined_pyramids(const League& league) {
  std::set<std::string> all;
  for (const auto& division : league.divisions())
    if (is_joined(league, division))
      all.emplace(pyramid_of(division.league()));
  return {all.begin(), all.end()};
}

std::vector<std::string> member_pyramids(const League& league) {
  std::set<std::string> all;
  for (const auto& division : league.divisions()) {
    all.emplace(pyramid_of(division.league()));
    for (const auto& key : division.former_keys())
      all.emplace(pyramid_of(key));
  }
  all.erase(league.pyramid());
  return {all.begin(), all.end()};
}

DivisionTerms terms_of(const League& league, const Division& division) {
  auto terms = terms_without_relegation(league, division);
  for (const auto& lower : league.divisions())
    if (lower.promotion().league() == division.league())
      terms.set_relegated(terms.relegated() + lower.promotion().down());
  return terms;
}

std::map<std::string, DivisionTerms> terms_by_key(const League& league) {
  std::map<std::string, DivisionTerms> all;
  for (const auto& x : league.divisions())
    all.emplace(x.league(), terms_without_relegation(league, x));
  for (const auto& x : league.divisions())
    if (const auto upper = all.find(x.promotion().league()); upper != all.end())
      upper->second.set_relegated(upper->second.relegated() + x.promotion().down());
  return all;
}

division_keys::division_keys(const League& league, const TeamDirectory& known)
  : pyramid_{league.pyramid()},
    cups_{known.cups().begin(), known.cups().end()} {
  for (const auto& x : league.divisions()) {
    skip(x.league());
    if (const auto& cup = x.promotion().shared_cup(); !cup.empty())
      cups_.push_back(cup);
  }
  for (const auto& x : known.divisions())
    skip(x.league());
  for (const auto& x : known.teams())
    if (!x.guest())
      skip(x.league());
}

std::string division_keys::next() {
  for (;;)
    if (auto key = pyramid_ + '.' + std::to_string(++last_); std::ranges::count(cups_, key) == 0)
      return key;
}

void division_keys::skip(const std::string& key) {
  if (pyramid_of(key) == pyramid_)
    last_ = std::max<uint64_t>(last_, number_in_key(key));
}

std::optional<phrase> check_league(const League& league) {
  // An old league that lists no divisions is named after its highest one.
  if (!league.settings().name().empty() || !league.divisions().empty())
    if (auto wrong = check_name(field_names::league_name, league.settings().name()))
      return wrong;
  if (auto wrong = check_league_settings(league.settings()))
    return wrong;
  std::set<std::string> keys;
  std::set<std::pair<std::string, std::string>> names;
  for (const auto& x : league.divisions())
    keys.insert(x.former_keys().begin(), x.former_keys().end());
  for (const auto& x : league.divisions()) {
    if (auto wrong = check_division_values(x))
      return wrong;
    if (!keys.insert(x.league()).second)
      return phrase("league.division-key-twice",
                    "{division} has the same key as another division. List each division once.",
                    {{"division", x.name()}});
    if (!names.emplace(x.age_group(), x.name()).second)
      return phrase("league.division-name-twice",
                    "Two divisions are called {division}. Give them different names.",
                    {{"division", x.name()}});
  }
  const division_finder find{league};
  for (const auto& x : league.divisions())
    if (auto wrong
        = x.has_promotion() ? check_promotion_path(x, find(x.promotion().league())) : std::nullopt)
      return wrong;
  return std::nullopt;
}

uint32_t tier_in_key(const std::string& key) {
  return std::max(number_in_key(key), 1U);
}

void add_undescribed(League& league, std::vector<undescribed_division> divisions) {
  std::ranges::stable_sort(divisions, {}, [](const auto& x) { return tier_in_key(x.league); });
  std::ranges::stable_partition(divisions, [](const auto& x) { return !x.rules.cup(); });
  const undescribed_division* upper = nullptr;
  for (const auto& x : divisions) {
    auto& division = x.rules.cup() ? *league.add_cups() : *league.add_divisions();
    division.set_league(x.league);
    division.set_name(x.name);
    division.set_cup(x.rules.cup());
    if (division.cup())
      continue;
    division.set_tier(tier_in_key(x.league));
    if (upper && tier_in_key(upper->league) + 1 == division.tier()
        && (x.rules.promoted() > 0 || x.rules.play_offs() > 0 || upper->rules.relegated() > 0)) {
      auto& path = *division.mutable_promotion();
      path.set_league(upper->league);
      path.set_up(x.rules.promoted() * parallel_tables(x.rules));
      path.set_play_offs(x.rules.play_offs());
      path.set_down(upper->rules.relegated() * parallel_tables(upper->rules));
    }
    upper = &x;
  }
  if (divisions.empty() || (divisions.front().rules.cup() && !league.divisions().empty()))
    return;
  auto& settings = *league.mutable_settings();
  if (settings.name().empty())
    settings.set_name(divisions.front().name);
  if (settings.time_zone().empty())
    settings.set_time_zone(divisions.front().rules.time_zone());
}

} // namespace touchline::actors
