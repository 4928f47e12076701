// Between the catalogue's cup, with team keys, and that of league/cups/, with team numbers.
#pragma once

#include "league/cups/bracket.hpp"
#include "messages/league/competitions/cup_values.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// The parts of a season's state or fixture list that a bracket follows from. They must outlive it.
struct cup_parts {
  const google::protobuf::RepeatedPtrField<TeamRef>& teams;
  const SeasonRules& rules;
  const CupSetup& setup;
  const google::protobuf::RepeatedPtrField<Fixture>& fixtures;
};

/// The parts of a FixtureList or a FixtureManagerState.
template <class Season>
cup_parts parts_of_cup(const Season& season) {
  return {season.teams(), season.rules(), season.cup(), season.fixtures()};
}

/// A cup or a division's play-offs, worked out.
struct cup_model {
  /// The teams' keys, by their numbers.
  std::vector<std::string> keys;
  cups::cup_state state;
  /// The match number of each of `state.matches`.
  std::vector<uint32_t> numbers;
  cups::bracket bracket;

  /// `no_team` for an unknown key.
  cups::team team_of(std::string_view key) const;

  /// Empty for `no_team`.
  const std::string& key_of(cups::team team) const;
};

/// A cup that cup.create has accepted.
cup_model model_of_cup(const cup_parts& cup);

/// A division's promotion play-offs between `qualifiers`, best first. They have no rounds if there
/// are no qualifiers.
cup_model model_of_play_offs(std::vector<std::string> qualifiers,
                             const google::protobuf::RepeatedPtrField<Fixture>& fixtures);

/// The same from a fixture list, which shows the qualifiers in the first round's matches.
cup_model model_of_play_offs(const FixtureList& list);

/// The teams that enter in any of a format's rounds.
uint32_t entrants_in(const CupFormat& format);

/// The places of a format that none of its rounds' entrants has taken.
size_t free_places_of(const CupFormat& format);

/// A format's rounds as they are given, before `cups::plan_rounds`. Unknown teams are left out.
cups::cup_format to_cup_format(const CupFormat& format, const cup_model& teams);

cups::tie_rules to_tie_rules(const TieRules& rules);

cups::match_result to_match_result(const Score& score);

/// The tie that a match belongs to. Null for a group match or an unknown number.
const cups::cup_tie* tie_of_match(const cup_model& model, uint32_t number);

/// What would be wrong with a match's tie if the match had this score.
cups::tie_problem problem_with_result(const cup_model& model, const Fixture& match,
                                      const Score& score);

/// Whether a match was cancelled because the bracket changed. It returns if the bracket needs it
/// again.
bool is_superseded(const Fixture& match);

/// Whether a match has a result that was entered, rather than a walkover that follows from a
/// withdrawal.
bool has_own_result(const Fixture& match);

} // namespace touchline::actors
