// The history entries about merging people, and about marking them as different.
#pragma once

#include "actors/league/people/people.hpp"
#include "server/history/change_stream.hpp"

#include <array>

namespace touchline::server {

/// Adds the entry for an event, if it is a decision. `before` is the state without that event.
void note_people_event(change_stream& stream, const actors::PeopleState& before,
                       const actors::PeopleEvent& event);

/// Whether a fact is one that `note_people_event` adds.
bool is_about_people(const history_fact& fact);

/// The ids of the two people whom such a fact names.
std::array<std::string, 2> ids_in(const history_fact& fact);

/// Offers the command that undoes such a fact. `state` is as it is now.
void offer_people_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                       const actors::PeopleState& state);

/// What such a fact changed.
phrase people_sentence(const history_fact& fact);

} // namespace touchline::server
