#include "nodes/application/installed_views.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installation.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <fmt/format.h>

namespace touchline::nodes {

namespace {

std::optional<std::string> check_view_source(const detail::view_source& source) {
  const auto name = source.of.name;
  if (auto wrong = check_key("The name of a view", name))
    return wrong->text();
  const auto* kind = actors::installed_kinds().find(source.kind);
  if (!kind)
    return fmt::format(R"(The view {} reads entities of the kind "{}", but there is no such )"
                       "entity type. Register it, or correct the kind.",
                       name, source.kind);
  if (find_view(name, source.kind) != &source)
    return fmt::format(R"(The view {} has two functions for the kind "{}". Combine them.)", name,
                       source.kind);
  if (const auto& first = *find_view(name);
      first.row != source.row || first.of.group_of != source.of.group_of
      || first.of.revision != source.of.revision || first.of.is_lazy != source.of.is_lazy)
    return fmt::format("Two different views are called {}. Rename one.", name);
  if (source.rows_of_records)
    return std::nullopt;
  const auto entity = kind->create();
  const auto* state = entity->state_message().GetDescriptor();
  const auto* usual = kind->workflow ? kind->workflow->status->GetDescriptor() : state;
  if (const auto* taken = source.state->GetDescriptor(); taken != state && taken != usual)
    return fmt::format(R"(The function of the view {} takes a {}. For the kind "{}" it must take )"
                       "a {}.",
                       name, taken->full_name(), source.kind, usual->full_name());
  if (const auto* event = entity->event_message("")->GetDescriptor();
      source.changed_by.type && source.changed_by.type != event)
    return fmt::format(R"(`changed_by` of the view {} takes a {}. For the kind "{}" it must take )"
                       "a {}.",
                       name, source.changed_by.type->full_name(), source.kind, event->full_name());
  return std::nullopt;
}

} // namespace

const detail::view_source* find_view(std::string_view name, std::string_view kind) {
  for (const auto& source : installed().parts.views)
    if (source->of.name == name && (kind.empty() || source->kind == kind))
      return source.get();
  return nullptr;
}

std::optional<std::string> check_views() {
  for (const auto& source : installed().parts.views)
    if (auto wrong = check_view_source(*source))
      return wrong;
  return std::nullopt;
}

} // namespace touchline::nodes
