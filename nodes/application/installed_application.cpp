#include "nodes/application/installed_application.hpp"

#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/identity/email_index.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/identity/service_tokens.hpp"
#include "actors/runtime/operations/operations.hpp"
#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "actors/runtime/schedules/schedule_entity.hpp"
#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/application_check.hpp"
#include "nodes/application/built_in_views.hpp"
#include "nodes/application/installation.hpp"
#include "nodes/application/open_workflows.hpp"
#include "text/program_name.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// Adds what the application has left to the defaults.
void complete(detail::application_parts& app) {
  for (auto& own :
       {actors::kind_of_context<actors::identity>(), actors::kind_of_context<actors::email_index>(),
        actors::kind_of_context<actors::audit_trail>(),
        actors::kind_of_context<actors::erasure_ledger>(), actors::kind_of_context<actors::feed>(),
        actors::kind_of_context<actors::wanted_feeds>(),
        actors::kind_of_context<actors::subscription_list>(),
        actors::kind_of_context<actors::replacements>(),
        actors::kind_of_context<actors::effect_control>(), actors::schedule_kind(app.effects),
        actors::kind_of_context<actors::rate_entity>(),
        actors::kind_of_context<actors::service_tokens>(),
        actors::kind_of_context<actors::tenant_loader>(),
        actors::kind_of_context<actors::tenant_marker>()})
    if (std::ranges::find(app.kinds, own.name, &actors::entity_kind::name) == app.kinds.end())
      app.kinds.push_back(own);
  for (auto& kind : app.kinds)
    if (kind.has_timers)
      kind.handles.push_back(number_of<DeadlinePassed>);
  add_built_in_views(app);
  add_open_workflows(app);
  const auto number = &detail::application_revision::number;
  if (std::ranges::find(app.revisions, first_revision, number) == app.revisions.end())
    app.revisions.push_back({first_revision, "0.0.0", touchline_0_3});
  std::ranges::stable_sort(app.revisions, {}, number);
  if (app.version.empty())
    app.version = app.revisions.back().first_version;
  if (app.version == "0.0.0")
    app.version = "0.1.0";
}

catalogue_data::setup catalogue_setup(const detail::application_parts& app) {
  catalogue_data::setup around;
  for (const auto& kind : app.kinds)
    if (kind.can_handle(number_of<DeadlinePassed>))
      around.kinds_with_deadlines.push_back(kind.name);
  for (const auto& offered : policy().roles())
    around.roles.push_back(offered.role);
  around.key_part = [](std::string_view function, std::string_view value) {
    return policy().key_part(function, value).value_or(value);
  };
  return around;
}

} // namespace

const detail::application_parts& installed_application() {
  return installed().parts;
}

std::optional<std::string> install(const application& app) {
  auto& [parts, mistake] = installed();
  if (!parts.name.empty() && parts.name != app.parts().name)
    return "This process already runs the application " + parts.name + ", so it cannot run "
           + app.parts().name + ". Use a separate program for each.";
  if (!parts.name.empty())
    return mistake;
  parts = app.parts();
  complete(parts);
  set_program_name(parts.name);
  if (auto own = parts.extensions.find(typeid(access_policy)); own != parts.extensions.end())
    install_policy(std::static_pointer_cast<const access_policy>(own->second));
  install_revisions(parts.revisions);
  actors::install_program_version(parts.version);
  catalogue_data::install(parts.catalogue, catalogue_setup(parts));
  for (auto& kind : parts.kinds)
    if (kind.workflow)
      actors::add_workflow_messages(kind);
  actors::install_kinds(parts.kinds);
  actors::install_effects(parts.effects);
  actors::install_schedules(parts.schedules);
  return mistake = check_application(parts);
}

} // namespace touchline::nodes
