#include "actors/contexts.hpp"

#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/pyramid.hpp"
#include "actors/identity/identity.hpp"
#include "actors/line_ups/line_ups.hpp"
#include "actors/mail_manager/mail_manager.hpp"
#include "actors/match_desk/match_desk.hpp"
#include "actors/operations/operations.hpp"
#include "touchline/detail/entity_adapter.hpp"
#include "actors/site/site.hpp"
#include "actors/sponsor_manager/sponsor_manager.hpp"
#include "actors/stats_manager/stats_manager.hpp"
#include "actors/team_manager/team.hpp"
#include "actors/team_manager/team_manager.hpp"
#include "actors/transfer_manager/transfer_manager.hpp"

namespace touchline::actors {

entity_kinds all_contexts() {
  return entity_kinds{
    {kind_of_context<team_manager>(), kind_of_context<team>(), kind_of_context<fixture_manager>(),
     kind_of_context<pyramid>(), kind_of_context<stats_manager>(),
     kind_of_context<sponsor_manager>(), kind_of_context<transfer_manager>(),
     kind_of_context<identity>(), kind_of_context<match_desk>(), kind_of_context<line_ups>(),
     kind_of_context<mail_manager>(), kind_of_context<audit_trail>(), kind_of_context<site>()}};
}

} // namespace touchline::actors
