// From what is known about a league to the input of its rollover plan.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "touchline/entity.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

struct rollover_division {
  Division division;
  /// Else its season's own rules say who goes up and down, and a team that has no division to go to
  /// leaves the league.
  bool is_described = false;
  /// Without teams when it did not play the season: it then starts with its registered teams.
  DivisionOutcome outcome;
};

/// Everything that a plan depends on.
struct rollover_input {
  /// The divisions that `league` lists need not be all of `divisions`.
  League league;
  std::vector<rollover_division> divisions;
  /// Only directories, clubs and the outcomes of shared play-offs are read. All may be missing.
  LeagueFacts facts;
  RolloverRequest request;
};

/// Whether a division played the season that is over.
bool has_played(const rollover_division& division);

/// The outcome of the shared play-off with this key. Empty if it has not been created.
const DivisionOutcome& shared_play_off_in(const rollover_input& input, const std::string& cup);

/// The division whose rules and dates one of them takes: itself, or if it did not play the season,
/// the lowest that did, of its own age group if possible.
const rollover_division& model_for(const rollover_input& input, size_t division);

/// A season of a division.
struct season_address {
  std::string league;
  std::string season;
};

/// Refuses a league that starts each season by itself.
std::optional<refusal> check_not_automatic(const League& league);

/// The outcomes that a rollover of `season` needs and that `facts` lack. Call it again with them
/// until it returns none: a division without that season may play one under another key.
std::vector<season_address> missing_outcomes(const League& league, const std::string& season,
                                             const LeagueFacts& facts);

/// The input for all of a league's divisions. Refuses a league that rolls over automatically, and
/// one that lists a division of a league that has not joined it.
tl::expected<rollover_input, refusal> input_for_league(const League& league,
                                                       const LeagueFacts& facts,
                                                       RolloverRequest request);

/// The outcomes that season.next still needs: of the divisions that it names, or of the whole
/// league if one of them is described.
std::vector<season_address> missing_outcomes(const League& league, const SeasonNext& message,
                                             const LeagueFacts& facts);

/// The input for season.next. Refuses missing seasons, and unknown teams in `leave` and `stay`.
tl::expected<rollover_input, refusal> input_for_next(const League& league, const LeagueFacts& facts,
                                                     const SeasonNext& message);

/// The dates and seed of season.next, as rollover.confirm has them.
RolloverConfirm confirmation_of(const SeasonNext& message);

} // namespace touchline::actors
