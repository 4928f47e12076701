// Checks a cup's format as it is sent, and completes it.
#pragma once

#include "league/cups/cup_format.hpp"
#include "messages/league/competitions/cup_values.hpp"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <optional>

namespace touchline::actors {

/// The most dates of one round: a group of 64 teams that meet four times.
inline constexpr int max_round_dates = 256;
inline constexpr int max_tournament_pitches = 64;
/// The longest match, changeover or rest of a tournament, in minutes.
inline constexpr uint32_t max_tournament_minutes = 240;

struct cup_plan {
  /// With all of its rounds, each with its ties, rules and entrants.
  CupFormat format;
  /// The same, by the teams' places in the list that was given.
  cups::cup_format rounds;
};

/// Completes a format for the teams that enter, best seed first, or says what is wrong with it.
tl::expected<cup_plan, phrase> plan_cup(CupFormat format,
                                        const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// A complete format for other teams. The first `fixed` rounds keep their size. The others are
/// planned again, and take the settings of the rounds that were as far from the final.
tl::expected<cup_plan, phrase> replan_cup(const CupFormat& before, size_t fixed,
                                          const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// Fills in a missing `keep_apart_until` from the format that this one replaces, or with the
/// default. A cup that kept teams apart before the field existed stays without it.
CupFormat with_usual_separation(CupFormat format, const CupFormat& before);

/// What a cup cannot have among a season's rules, if anything.
std::optional<phrase> check_cup_rules(const SeasonRules& rules);

} // namespace touchline::actors
