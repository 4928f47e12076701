// What is particular to cups in the history: their sentences, and the commands that undo entries.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/administration/undo.hpp"
#include "server/history/history_entry.hpp"

namespace touchline::server {

/// The sentence for a fact whose kind `is_cup_change`, without a full stop.
phrase cup_sentence(const history_fact& fact);

/// Offers the undo of a draw, or of a change to a round, if the cup would accept it now.
void offer_cup_undo(const actors::FixtureManagerState& cup, const history_fact& fact,
                    history_entry& entry);

/// Offers a season.restore if the cup would accept it now. One that cancels later matches gets
/// `confirm`, and a question that lists them.
void offer_cup_restore(const actors::FixtureManagerState& cup, const SeasonRestore& command,
                       history_entry& entry);

} // namespace touchline::server
