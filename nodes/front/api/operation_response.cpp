#include "nodes/front/api/operation_response.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/http/problem.hpp"
#include "text/percent_encoding.hpp"

#include <google/protobuf/text_format.h>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::front {

namespace {

using google::protobuf::Message;

constexpr unsigned created = 201;
constexpr unsigned accepted = 202;

/// Of the type that the catalogue names; null for none.
std::unique_ptr<Message> body_of_answer(const message_info& info, const answer& reply) {
  const auto* type = info.reply_descriptor;
  if (!type)
    return nullptr;
  std::unique_ptr<Message> out{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New()};
  return out->ParseFromString(reply.body) ? std::move(out) : nullptr;
}

/// A scalar field as a part of a path; empty if the message has none with this name.
std::string path_text(const Message* from, const std::string& name) {
  using google::protobuf::FieldDescriptor;
  const auto* field = from ? from->GetDescriptor()->FindFieldByName(name) : nullptr;
  if (!field || field->is_repeated() || field->type() == FieldDescriptor::TYPE_BYTES
      || field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE)
    return {};
  if (field->type() == FieldDescriptor::TYPE_STRING)
    return from->GetReflection()->GetString(*from, field);
  std::string out;
  google::protobuf::TextFormat::PrintFieldValueToString(*from, field, -1, &out);
  return out;
}

/// Whether a message or its answer names what a parameter stands for.
bool says(const message_info& info, const std::string& name) {
  return info.descriptor->FindFieldByName(name)
         || (info.reply_descriptor && info.reply_descriptor->FindFieldByName(name));
}

bool has_parameter(const route& x, std::string_view name) {
  return std::ranges::any_of(x.segments,
                             [&](const std::string& part) { return parameter_of(part) == name; });
}

/// The path with its parameters filled from the answer and the message; empty when one is missing.
std::string filled(const route& x, const Message* body, const Message& message) {
  std::string out;
  for (auto& part : x.segments) {
    auto name = std::string{parameter_of(part)};
    auto value = path_text(body, name);
    if (value.empty())
      value = path_text(&message, name);
    if (!name.empty() && value.empty())
      return {};
    out += '/' + (name.empty() ? part : percent_encoded(value));
  }
  return out;
}

} // namespace

std::string answer_json(const Message& body) {
  auto text = plain_json(body);
  if (body.GetDescriptor() != AccountDetails::descriptor())
    return text;
  auto account = nlohmann::ordered_json::parse(text);
  for (int i = 0; i < body.GetDescriptor()->field_count(); ++i)
    if (const auto& field = *body.GetDescriptor()->field(i); !policy().uses_field(field))
      account.erase(field.name());
  return account.dump();
}

const route* find_made(const route& x, const route_table& routes) {
  if (x.method != "POST")
    return nullptr;
  for (auto& other : routes.routes()) {
    auto last = parameter_of(other.segments.back());
    if (other.method == "GET" && !last.empty() && !has_parameter(x, last)
        && says(*x.info, std::string{last})
        && other.info->receivers.front().context == x.info->receivers.front().context)
      return &other;
  }
  return nullptr;
}

std::string flow_url(const std::string& id) {
  return "/v1/flows/" + percent_encoded(id);
}

http_response read_response(const packed_text& text, const http_request& request,
                            bool is_for_everybody) {
  auto out = text.response(request);
  out.set("Cache-Control", is_for_everybody ? "public, no-cache" : "private, no-cache");
  out.set("Vary", "Accept, Accept-Encoding, Authorization");
  return out;
}

tl::expected<std::string, problem> text_of_read(const answered_operation& x) {
  auto body = body_of_answer(*x.what.info, x.reply);
  if (is_query(*x.what.info) && !body)
    return tl::unexpected{wrong(HANDLER_FAILED, "The reply of the query " + x.what.info->name
                                                  + " has text that is not valid UTF-8.")};
  if (is_query(*x.what.info) && !x.shown)
    return direct_json(*body);
  if (!x.shown)
    return body ? answer_json(*body) : "{}";
  if (!body)
    return tl::unexpected{problem_of({DAMAGED, "The server could not decode the entity's reply."})};
  return x.shown->text(*body, x.stamp_ms);
}

http_response response_of(const answered_operation& x, const route_table& routes,
                          const std::vector<std::string>& warnings) {
  const auto& info = *x.what.info;
  auto body = body_of_answer(info, x.reply);
  http_response out;
  out.set("Idempotency-Key", x.reply.id);
  out.set("Cache-Control", "no-store");
  if (x.reply.repeated)
    out.set("Idempotency-Replayed", "true");
  nlohmann::json said{{"id", x.reply.id}};
  if (!warnings.empty()) {
    said["warnings"] = warnings;
    std::string line;
    for (const auto& warning : warnings)
      line += (line.empty() ? "" : " ") + warning;
    out.set("Touchline-Warning", line);
  }
  if (info.mode == message_mode::asynchronous) {
    out.status = accepted;
    out.set("Location", flow_url(x.reply.id));
    said["flow"] = flow_url(x.reply.id);
    if (body)
      said.update(nlohmann::json::parse(answer_json(*body)));
    out.body = said.dump();
  } else {
    if (const auto* made = find_made(x.what, routes)) {
      out.status = created;
      out.set("Location", filled(*made, body.get(), x.message));
    }
    out.body = body ? answer_json(*body) : said.dump();
  }
  out.set("Content-Type", "application/json");
  return out;
}

} // namespace touchline::front
