// A league's settings and divisions: what is valid, and what follows from them for each division.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/divisions.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::actors {

/// Divisions of one league.
inline constexpr int max_divisions = 1'200;
/// The lowest tier. An undescribed division's tier is the number in its key.
inline constexpr uint32_t max_division_tier = 9'999;

/// Why a league with `present` divisions cannot take `added` more, if so.
std::optional<phrase> check_room_for_divisions(size_t present, size_t added);

/// The league of an entity's state. One that pyramid.create made is read as a ladder of divisions.
League league_of(const PyramidState& state, const std::string& pyramid);

/// The division with this key; null if the league does not list one.
const Division* find_division(const League& league, const std::string& key);

/// The same for many keys. The league must outlive it.
class division_finder {
public:
  explicit division_finder(const League& league);

  const Division* operator()(const std::string& key) const;

private:
  std::map<std::string_view, const Division*> by_key_;
};

/// Whether this is the division's key, or one that it had earlier.
bool has_key(const Division& division, const std::string& key);

/// Whether a division is or was listed under this key.
bool lists_key(const League& league, const std::string& key);

/// All keys for which that is true.
std::set<std::string> listed_keys(const League& league);

/// Whether a division still has the key that it had as a separate league.
bool is_joined(const League& league, const Division& division);

/// The separate leagues whose divisions have not been given new keys yet, in order.
std::vector<std::string> joined_pyramids(const League& league);

/// All leagues that have joined this one, including those whose divisions have new keys, in order.
std::vector<std::string> member_pyramids(const League& league);

/// What a division's seasons take from the league.
DivisionTerms terms_of(const League& league, const Division& division);

/// The same for all divisions, by key.
std::map<std::string, DivisionTerms> terms_by_key(const League& league);

/// Gives out keys for new divisions: PYRAMID.N, with numbers that no division has ever had
/// and no cup has.
class division_keys {
public:
  /// `known` is the league's own directory.
  division_keys(const League& league, const TeamDirectory& known);

  std::string next();

private:
  void skip(const std::string& key);

  std::string pyramid_;
  std::vector<std::string> cups_;
  uint64_t last_ = 0;
};

/// What is wrong with a league, if anything: a name, time zone or address; two divisions
/// with one key or name; a path that does not lead up, within an age group, to a listed
/// division.
std::optional<phrase> check_league(const League& league);

/// A division that pyramid.update has not described: one of an older release, or one that an import
/// or fixturelist.generate made.
struct undescribed_division {
  std::string league;
  /// Of its season.
  std::string name;
  SeasonRules rules;
};

/// The tier of such a division. This is the only place where a key stands for a tier.
uint32_t tier_in_key(const std::string& key);

/// Appends such divisions by tier. Consecutive tiers exchange as many teams as their rules say. A
/// missing name or time zone of the league is taken from the highest of them. Those whose rules say
/// that they are cups go to `cups`, and name the league only if it has no divisions.
void add_undescribed(League& league, std::vector<undescribed_division> divisions);

} // namespace touchline::actors
