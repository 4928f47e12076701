#include "actors/runtime/entities/command_check.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/time/timer_flow.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/loading.hpp"
#include "messages/runtime/text.hpp"
#include "messages/runtime/trace_context.hpp"

#include <algorithm>
#include <string>
#include <string_view>

namespace touchline::actors {

namespace {

/// Whether a command id is one that the runtime makes.
bool is_reserved(std::string_view id) {
  return id.starts_with(deadline_prefix) || id.starts_with(retry_prefix)
         || id.starts_with(runtime_id_prefix);
}

bool has_control_characters(std::string_view text) {
  return std::ranges::any_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x20; });
}

} // namespace

std::optional<refusal> check_address(const std::string& to, const entity_kinds& kinds) {
  auto kind = kind_of(to);
  if (to.size() > max_address_bytes || kind.size() + 1 >= to.size() || has_control_characters(to))
    return refusal{INVALID_ARGUMENT,
                   "An address must have the form kind/key, such as identity/jane, with at most "
                   "200 bytes and no control characters."};
  if (kinds.find(kind))
    return std::nullopt;
  auto contexts = catalogue_data::contexts();
  if (std::ranges::find(contexts, kind, &context_info::name) != contexts.end())
    return refusal{UNSUPPORTED,
                   "The context " + std::string{kind} + " is not available in this version."};
  return refusal{NOT_FOUND, "There is no entity type called \"" + std::string{kind} + "\"."};
}

std::optional<refusal> check_command(const entity_kinds& kinds, const header& head, uint32_t number,
                                     const google::protobuf::Message& body) {
  if (auto wrong = check_address(head.to, kinds))
    return wrong;
  const auto& kind = *kinds.find(kind_of(head.to));
  const auto& info = *catalogue_data::find(number);
  // Nodes send for their operators as if from outside.
  if (head.dead_letter.empty() && !info.is_sent_by("outside") && !info.is_sent_by("operations"))
    return refusal{UNSUPPORTED, info.name + " is an internal message that only "
                                  + info.senders.front() + " can send."};
  if (!kind.can_handle(number))
    return refusal{UNSUPPORTED, info.name + " is not supported by " + kind.name + "."};
  // A worker computes the answer from other entities, whose leaders are not confirmed.
  if (head.is_linearizable && info.aside)
    return refusal{UNSUPPORTED, info.name
                                  + " is computed in the background, so it cannot be linearizable. "
                                    "Send it with the default consistency."};
  if (info.mode != message_mode::read && (head.id.empty() || head.id.size() > max_command_id_bytes))
    return refusal{INVALID_ARGUMENT, "A command needs an id of 1 to "
                                       + std::to_string(max_command_id_bytes) + " bytes."};
  if (std::ranges::any_of(head.id, [](unsigned char x) { return x < ' ' || x == 0x7f; }))
    return refusal{INVALID_ARGUMENT, "A command id cannot contain control characters."};
  if (head.dead_letter.empty() && is_reserved(head.id))
    return refusal{
      INVALID_ARGUMENT,
      "Command ids that begin with deadline/, retry/ or entity# are reserved. Choose another id."};
  if (!head.traceparent.empty() && !is_traceparent(head.traceparent))
    return refusal{INVALID_ARGUMENT, "The traceparent is not valid. It must have the form "
                                     "00-TRACE-SPAN-FLAGS, with 32, 16 and 2 hex digits."};
  return check_content(number, body);
}

std::optional<refusal> check_content(uint32_t number, const google::protobuf::Message& body) {
  // A load carries records and snapshots, which have a limit of their own.
  if (auto bytes = body.ByteSizeLong();
      bytes > max_message_bytes && number != number_of<TenantLoad>)
    return refusal{
      TOO_LARGE, phrase("runtime.request-too-large",
                        "The request is too large: it has {bytes} bytes, and the limit is {limit}.",
                        {{"bytes", bytes}, {"limit", max_message_bytes}})};
  if (auto wrong = check_text_fields(body))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

namespace {

/// The body of the refusal. Its code is the released CONFLICT, which other refusals have too.
constexpr std::string_view foreign_id_mark = "foreign-command-id";

/// Version 0.2 has only this ending to tell the refusal by, as a node and as a front.
constexpr std::string_view of_another = "\" was used by another account for a command of its own.";

} // namespace

std::optional<refusal> check_suspension(const router& routes, uint32_t number) {
  auto why = routes.suspension();
  if (why.empty())
    return std::nullopt;
  const auto& info = *catalogue_data::find(number);
  if (info.mode == message_mode::read || is_for_built_in(info))
    return std::nullopt;
  return refusal{UNAVAILABLE, std::move(why)};
}

answer id_of_another_account(const std::string& id, uint64_t position) {
  return {{},
          CONFLICT,
          "The command id \"" + id + std::string{of_another},
          std::string{foreign_id_mark},
          position};
}

bool is_id_of_another_account(const answer& reply) {
  return reply.code == CONFLICT
         && (reply.body == foreign_id_mark || reply.text.ends_with(of_another));
}

} // namespace touchline::actors
