// From what is known about a league to the input of its rollover plan.
#pragma once

#include "actors/pyramid/rollover_plan.hpp"
#include "messages/seasons.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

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

/// The divisions that season.next names, from the highest down.
std::vector<std::string> divisions_named(const SeasonNext& message);

/// Whether season.next stands for the whole league, because it names a described division.
bool rolls_whole_league(const League& league, const SeasonNext& message);

/// The input for season.next. Refuses missing seasons, and unknown teams in `leave` and `stay`.
tl::expected<rollover_input, refusal> input_for_next(const League& league, const LeagueFacts& facts,
                                                     const SeasonNext& message);

/// The dates and seed of season.next, as rollover.confirm has them.
RolloverConfirm confirmation_of(const SeasonNext& message);

} // namespace touchline::actors
