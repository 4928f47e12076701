// The three-way merge of a match, field by field. Every import and every undo uses it.
#pragma once

#include "league/files/season_match.hpp"
#include "messages/league/values.hpp"

namespace touchline::server {

/// Which version wins where both have changed a field.
enum class merge_winner : uint8_t { stored, wanted };

/// `stored` with the changes from `base` to `wanted`. The fields are the date, the time, the ground
/// with its pitch, the round, the reason and the outcome.
Fixture merge_match(const Fixture& base, const Fixture& wanted, Fixture stored,
                    merge_winner winner);

/// Whether two matches have the same score, or else the same state.
bool has_same_outcome(const Fixture& a, const Fixture& b);

/// Whether two matches have the same date, time, ground and pitch.
bool has_same_slot(const Fixture& a, const Fixture& b);

/// Copies the score and the state, with their cause.
void copy_outcome(const Fixture& from, Fixture& to);

/// When and where a file has a match.
MatchSlot to_match_slot(const league::match_slot& slot);

/// `slot` with the parts that `stated` has. Another ground brings its own pitch, or none.
MatchSlot with_stated(MatchSlot slot, const MatchSlot& stated);

/// A match's slot, with the date that it had if it is postponed.
MatchSlot last_slot(const Fixture& match);

/// Where the fixture list had a match before it was rearranged.
MatchSlot listed_slot(const Fixture& match);

} // namespace touchline::server
