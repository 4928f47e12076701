#include "actors/runtime/workflows/workflow_check.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/workflows.hpp"
#include "touchline/options.pb.h"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::actors {

void add_workflow_messages(entity_kind& kind) {
  for (const auto& info : catalogue_data::messages())
    if (!kind.can_handle(info.number)
        && std::ranges::count(info.receivers, kind.name, &message_receiver::kind) > 0)
      kind.handles.push_back(info.number);
}

uint32_t status_message_of(const workflow_definition& definition) {
  if (const auto* kind = installed_kinds().find(definition.kind))
    for (const auto number : kind->handles)
      if (catalogue_data::find(number)->reply_descriptor == definition.status->GetDescriptor())
        return number;
  return 0;
}

bool may_workflow_call(const entity_kind& kind, uint32_t number) {
  const auto& info = *catalogue_data::find(number);
  if (info.mode != message_mode::read || is_for_built_in(info) || kind.can_handle(number)
      || info.descriptor->options().GetExtension(catalogue).sender().empty())
    return true;
  const auto* context = catalogue_data::context_of_kind(kind.name);
  return info.is_sent_by(context ? context->name : kind.name);
}

std::optional<std::string> check_workflow(const entity_kind& kind) {
  const auto& definition = *kind.workflow;
  const auto& options = definition.options;
  const auto* status = definition.status->GetDescriptor();
  for (const auto number : kind.handles) {
    const auto& info = *catalogue_data::find(number);
    if (info.mode != message_mode::read)
      continue;
    if (number == definition.start || number == options.cancelled_by)
      return fmt::format(R"({} starts or cancels the workflow "{}", so its mode cannot be READ.)",
                         info.name, kind.name);
    if (info.reply_descriptor != status)
      return fmt::format(R"({} reads the workflow "{}", so its `reply` must be the status, {}.)",
                         info.name, kind.name, status->name());
  }
  if (status->field_count() > 0 && status_message_of(definition) == 0)
    return fmt::format(R"(Nothing returns the status of the workflow "{}". Add a READ message )"
                       "whose `reply` is {}, or use workflow<>.",
                       kind.name, status->name());
  if (options.cancelled_by == definition.start)
    return fmt::format(
      R"(The same message starts and cancels the workflow "{}". Change `cancelled_by`.)",
      kind.name);
  if (options.deadline.count() <= 0 || options.expire_after.count() < 0)
    return fmt::format(R"(The workflow "{}" needs a `deadline` above zero, and an `expire_after` )"
                       "that is not negative. Leave them out for none.",
                       kind.name);
  if (options.cancel_timeout.value_or(no_timeout).count() < 0)
    return fmt::format(R"(The workflow "{}" has a negative `cancel_timeout`. Use `no_timeout` to )"
                       "wait for ever.",
                       kind.name);
  return std::nullopt;
}

} // namespace touchline::actors
