// A cup as cup.get shows it.
#pragma once

#include "actors/cups/cup_model.hpp"
#include "messages/cups.hpp"
#include "touchline/phrase.hpp"

namespace touchline::actors {

/// Everything but the cup's key, name and season.
Cup view_of_cup(const cup_parts& cup, const cup_model& model);

/// The whole cup of a fixture list.
Cup view_of_cup(const FixtureList& list);

/// The name that the league gave a round, from 0, or else its default name.
phrase name_of_round(const cup_parts& cup, const cup_model& model, size_t round);

/// The tables of the latest group stage that has been drawn.
CupTablesUpdate group_tables(const cup_parts& cup, const cup_model& model);

} // namespace touchline::actors
