#include "nodes/front/operations/audited_requests.hpp"

#include "messages/runtime/operations.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "touchline/options.pb.h"
#include "touchline/signing.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

bool is_cluster_command(const exchange& x) {
  const auto* route = x.where.found;
  return route && !route->info->receivers.empty()
         && route->info->receivers.front().context == "operations";
}

/// Browsers send this header with every request that can change something.
bool is_from_browser(const exchange& x) {
  return !x.request.header("origin").empty();
}

/// The numbers and keys that name a command's target. An erasure does not reach the audit log, so
/// all other texts are left out.
std::string audited_fields(const google::protobuf::Message& message) {
  using google::protobuf::FieldDescriptor;
  const auto& values = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  if (!may_hold_secrets(*message.GetDescriptor()))
    values.ListFields(message, &fields);
  std::string out;
  for (const auto* field : fields) {
    if (field->is_repeated())
      continue;
    if (field->type() == FieldDescriptor::TYPE_UINT64)
      out += fmt::format(" {}={}", field->name(), values.GetUInt64(message, field));
    else if (field->type() == FieldDescriptor::TYPE_STRING
             && field->options().GetExtension(personal) == NOT_PERSONAL)
      out += fmt::format(" {}={}", field->name(), values.GetString(message, field));
  }
  return out;
}

cluster::Request audit_note_of(const exchange& x, const std::string& token, unsigned status) {
  constexpr unsigned first_error = 400;
  cluster::Request out;
  out.mutable_who()->set_token(token);
  out.mutable_who()->set_claimed(storable_text(x.sender().from));
  auto& note = *out.mutable_admin()->mutable_note();
  note.set_what(
    storable_text(x.request.method + ' ' + x.request.path
                  + (is_cluster_command(x) && x.message ? audited_fields(*x.message) : "")));
  note.set_result(status < first_error ? "ok" : "HTTP " + std::to_string(status));
  return out;
}

void log_unaudited_action(const cluster::Request& action, std::string_view account,
                          std::string_view why) {
  spdlog::error(R"(could not record "{}" by {} in the audit log: {})",
                excerpt(action.admin().note().what()), account, why);
}

/// For an action that has revoked its own token. Only a gateway beside a node may send this.
void send_audit_record(gateway& services, const cluster::Request& action,
                       const cluster::Authority& who, std::function<void()> then) {
  constexpr size_t id_bytes = 16;
  AuditRecord entry;
  entry.set_who(who.name());
  entry.set_role(who.role());
  entry.set_from(action.who().claimed());
  entry.set_what(action.admin().note().what());
  entry.set_result(action.admin().note().result());
  services.client.ask(
    "audit/" + random_hex(id_bytes), *catalogue_data::find(number_of<AuditRecord>),
    std::make_shared<const AuditRecord>(std::move(entry)),
    [action, name = who.name(), then = std::move(then)](const answer& reply, int64_t) {
      if (!reply.ok())
        log_unaudited_action(action, name, reply.text.text());
      then();
    });
}

void send_audit_note(gateway& services, const cluster::Request& action,
                     const cluster::Authority& who, const std::function<void()>& then) {
  const auto reply = nodes::ask_node(services.access, action);
  if (!reply && reply.error().code == UNAUTHENTICATED)
    return send_audit_record(services, action, who, then);
  if (!reply)
    log_unaudited_action(action, who.name(), reply.error().text.text());
  then();
}

} // namespace

void audit_operator_action(gateway& services, exchange& x, const std::string& token) {
  if (x.is_reading || x.request.method == "GET" || x.request.method == "HEAD"
      || !(is_from_browser(x) || is_cluster_command(x))
      || !cluster::authority_of(*x.holder).may_act())
    return;
  // The exchange owns this function, and so outlives it.
  x.reply = [&services, &x, token, reply = std::move(x.reply)](http_response response) {
    const auto action = audit_note_of(x, token, response.status);
    const auto who = cluster::authority_of(*x.holder);
    const std::function<void()> respond
      = [reply, waiting = std::make_shared<http_response>(std::move(response))] {
          reply(std::move(*waiting));
        };
    if (services.pools.audit_notes.post(
          [&services, action, who, respond] { send_audit_note(services, action, who, respond); }))
      return;
    log_unaudited_action(action, who.name(),
                         "too many entries are waiting, or the gateway is stopping");
    respond();
  };
}

} // namespace touchline::front
