// Plans the undo of one import, for divisions and cups alike.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "server/imports/import_plan.hpp"

namespace touchline::server {

/// The fields that the import changed become what they were. Those that have changed again stay,
/// and are in the report. Refuses if a later change would be lost, or any command would be refused.
tl::expected<season_update, refusal> plan_undo(actors::FixtureManagerState season,
                                               const SeasonImport& import);

} // namespace touchline::server
