// A cup as cup.get shows it.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/cup_schedule.hpp"
#include "messages/league/competitions/cups.hpp"

namespace touchline::actors {

/// Everything but the cup's key, name and season.
Cup view_of_cup(const cup_parts& cup, const cup_model& model);

/// The whole cup of a FixtureList or a FixtureManagerState, given its model.
template <class Season>
Cup whole_cup(const Season& season, const cup_model& model) {
  auto out = view_of_cup(parts_of_cup(season), model);
  out.set_league(season.league());
  out.set_league_name(season.league_name());
  out.set_season(season.season());
  return out;
}

/// The same for a caller that has no model yet.
template <class Season>
Cup whole_cup(const Season& season) {
  return whole_cup(season, model_of_cup(parts_of_cup(season)));
}

/// The pairs of teams that should be kept apart, but can meet too early.
std::vector<CupMeeting> meetings_not_kept_apart(const cup_parts& cup, const cup_model& model);

/// The cup's teams without those that cup.update has taken out.
google::protobuf::RepeatedPtrField<TeamRef> entered_teams(const cup_parts& cup);

/// The tables of the latest group stage that has been drawn.
CupTablesUpdate group_tables(const cup_parts& cup, const cup_model& model);

} // namespace touchline::actors
