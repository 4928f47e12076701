// A cup that is planned for more teams than have entered. See
// docs/adr/0148-places-and-cancellations.md.
#pragma once

#include "actors/league/cups/cup_plan.hpp"
#include "messages/league/competitions/cups.hpp"

namespace touchline::actors {

/// The cup's teams, best seed first, without `remove_teams` and with `add_teams`. `listed` are all
/// that have ever entered. A team that is put back returns to its position among them.
google::protobuf::RepeatedPtrField<TeamRef> teams_after_update(
  const CupFormat& format, const google::protobuf::RepeatedPtrField<TeamRef>& listed,
  const CupUpdate& update);

/// The places that keep the first round at its size when `update` takes teams out of it.
uint32_t places_after_update(const CupFormat& format, const CupUpdate& update);

/// A complete format without free places, for the teams that have entered. It has fewer groups if
/// they would be too small, and no plate or third-place match if too few teams would play in them.
tl::expected<cup_plan, phrase> plan_without_free_places(
  CupFormat format, const google::protobuf::RepeatedPtrField<TeamRef>& teams);

} // namespace touchline::actors
