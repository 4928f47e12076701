// A cup as cup.get shows it.
#pragma once

#include "actors/cups/cup_model.hpp"
#include "actors/cups/cup_schedule.hpp"
#include "messages/cups.hpp"

namespace touchline::actors {

/// Everything but the cup's key, name and season.
Cup view_of_cup(const cup_parts& cup, const cup_model& model);

/// The whole cup of a fixture list.
Cup view_of_cup(const FixtureList& list);

/// The cup's teams without those that cup.update has taken out.
google::protobuf::RepeatedPtrField<TeamRef> entered_teams(const cup_parts& cup);

/// The tables of the latest group stage that has been drawn.
CupTablesUpdate group_tables(const cup_parts& cup, const cup_model& model);

} // namespace touchline::actors
