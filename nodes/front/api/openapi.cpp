#include "nodes/front/api/openapi.hpp"

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/query_options.pb.h"
#include "messages/runtime/second_factor.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/api/message_schemas.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "text/json_schema.hpp"
#include "text/program_name.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::front {

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json warnings_schema() {
  auto out = list_of(text());
  out["description"]
    = "Warnings about numeric fields that were missing from the request and were treated as 0.";
  return out;
}

json phrase_schema() {
  auto out = object_of(
    {{"code", text("Identifies this particular error, and does not change between versions.")},
     {"pattern", text("The English sentence, with a {placeholder} for each parameter.")},
     {"parameters",
      {{"type", "object"},
       {"additionalProperties", true},
       {"description", "Values by name: texts, numbers, other phrases, or lists of them."}}}});
  out["description"] = "The parts of `detail`, for showing it in another language.";
  return out;
}

json problem_schema() {
  auto out = object_of({{"type", text()},
                        {"title", text()},
                        {"status", number()},
                        {"detail", text()},
                        {"code", text()},
                        {"field", text()},
                        {"phrase", phrase_schema()}},
                       {"field", "phrase"});
  out["description"] = "An error, in the format of RFC 9457.";
  return out;
}

json accepted_schema() {
  return object_of({{"id", text()},
                    {"flow", text("The URL at which to check the command's progress.")},
                    {"warnings", warnings_schema()}},
                   {"warnings"});
}

json token_schema() {
  return object_of({{"account", text()},
                    {"token", text("The token. Send it as `Authorization: Bearer TOKEN`.")},
                    {"token_type", text()},
                    {"id", text("The token's ID, which is needed to revoke it.")},
                    {"expires_ms", number()}});
}

/// The responses of catalogue routes that are not Protobuf messages.
json common_schemas() {
  return {{"Problem", problem_schema()},
          {"Accepted", accepted_schema()},
          {"Committed",
           object_of({{"id", text("The ID of the command.")}, {"warnings", warnings_schema()}},
                     {"warnings"})},
          {"Holder", object_of({{"account", text()}})},
          {"Token", token_schema()}};
}

} // namespace

} // namespace json_schema

namespace {

using json_schema::reference;
using nlohmann::json;

// -- messages of the catalogue --------------------------------------------------------------------

json content(json schema, const char* type = "application/json") {
  return {{type, {{"schema", std::move(schema)}}}};
}

/// The fields that the path gives.
std::set<std::string> path_fields(const route& x) {
  std::set<std::string> out;
  for (auto& part : x.segments)
    if (auto name = parameter_of(part); !name.empty())
      out.emplace(name);
  return out;
}

/// For a route that combines entities and can be answered from replicas.
json replica_parameter() {
  return {{"name", "Touchline-Consistency"},
          {"in", "header"},
          {"required", false},
          {"description", "With `replica`, a visitor is also answered while partitions have no "
                          "leader. Such a response has the header Touchline-Stale."},
          {"schema", {{"type", "string"}, {"enum", json::array({"leader", "replica"})}}}};
}

json parameters_of(const route& x, schema_set& schemas) {
  json out = json::array();
  auto in_path = path_fields(x);
  const auto& type = *x.info->descriptor;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    auto is_path = in_path.contains(std::string{field.name()});
    if (is_path || (x.method == "GET" && may_be_parameter(field)))
      out.push_back({{"name", field.name()},
                     {"in", is_path ? "path" : "query"},
                     {"required", is_path},
                     {"description", text_of_field(field)},
                     {"schema", schemas.of_field(field)}});
  }
  auto add_header = [&out](const char* name, const char* description) {
    out.push_back({{"name", name},
                   {"in", "header"},
                   {"required", false},
                   {"description", description},
                   {"schema", {{"type", "string"}}}});
  };
  const bool is_credential = !credential_fields(x.info->number).empty();
  if (!x.has_body())
    add_header("If-None-Match",
               "An ETag from an earlier response. The status is 304 if it still matches.");
  if (is_query(*x.info)) {
    if (type.options().GetExtension(reads_replicas))
      out.push_back(replica_parameter());
  } else if (x.info->mode == message_mode::read) {
    add_header("Touchline-Consistency",
               "Who answers: the leader (the default), a leader that a majority has just "
               "confirmed, or any replica.");
    out.back()["schema"]["enum"] = {"leader", "linearizable", "replica"};
    add_header("Touchline-Min-Position",
               "With `replica`: the Touchline-Position of an earlier response about the same "
               "entity. The answer is never from before it.");
  } else if (!is_credential) {
    add_header(
      "If-Match",
      "An ETag from an earlier response. The status is 412 if the resource has changed since.");
  }
  if (x.info->mode != message_mode::read && !is_credential)
    out.push_back(
      {{"name", "Idempotency-Key"},
       {"in", "header"},
       {"required", false},
       {"description",
        "The ID of the command. A command that is retried with the same ID takes effect only once. "
        "If you omit it, the server generates one and returns it."},
       {"schema", {{"type", "string"}, {"minLength", 1}, {"maxLength", 128}}}});
  return out;
}

json body_schema(const route& x, schema_set& schemas) {
  // The released bodies of queries also list the fields of their paths.
  if (is_query(*x.info))
    return schemas.of_message(*x.info->descriptor);
  auto fields = credential_fields(x.info->number);
  if (fields.empty())
    return schemas.of_fields(*x.info->descriptor, path_fields(x));
  json properties = json::object();
  json required = json::array();
  for (auto& field : fields) {
    properties[field.name] = {{"type", field.type}, {"description", field.description}};
    if (field.required)
      required.push_back(field.name);
  }
  return {{"type", "object"},
          {"properties", std::move(properties)},
          {"required", std::move(required)},
          {"additionalProperties", false}};
}

/// Headers of a response that programs go on with.
json headers(const std::vector<std::pair<const char*, const char*>>& described) {
  json out = json::object();
  for (auto& [name, description] : described)
    out[name] = {{"description", description}, {"schema", {{"type", "string"}}}};
  return out;
}

json refused() {
  return {{"description", "The request failed. The body gives the reason."},
          {"content", content(reference("Problem"), "application/problem+json")}};
}

json security(bool needs_token) {
  return needs_token ? json::array({{{"token", json::array()}}}) : json::array();
}

json not_modified() {
  return {{"description", "Not modified: the ETag in If-None-Match still matches."}};
}

/// What is there in the place of the catalogue's answer, or beside it.
json answer_schema(const message_info& info, schema_set& schemas) {
  // A token comes as text, not as the grant that it stands for.
  if (info.number == number_of<TokenIssue>)
    return reference("Token");
  if (info.number == number_of<AccountAddFactor>) {
    auto codes = json_schema::list_of(json_schema::text());
    codes["description"] = "Single-use codes for signing in without the app. They are shown once.";
    return json_schema::object_of({{"account", json_schema::text("The account's user name.")},
                                   {"recovery_codes", std::move(codes)}});
  }
  if (!credential_fields(info.number).empty())
    return reference("Holder");
  const auto* type = info.reply_descriptor;
  if (!type)
    return reference("Committed");
  if (info.number != number_of<AccountCreate> && info.number != number_of<AccountInvite>)
    return schemas.of_message(*type);
  auto out = schemas.of_fields(*type, {});
  out["properties"]["invitation_code"]
    = {{"type", "string"},
       {"description", "The code with which the account's holder activates the account."}};
  return out;
}

json read_responses(const message_info& info, schema_set& schemas) {
  json read{
    {"description", "The current state."},
    {"headers",
     headers(
       {{"ETag", "Send this as If-None-Match to make a conditional request."},
        {"Touchline-Position", "The position of the last record that the response reflects."},
        {"Touchline-Stale", "Present if a replica without a leader has answered: the seconds since "
                            "it was last known to be up to date."}})},
    {"content", content(answer_schema(info, schemas))}};
  if (is_query(info)) {
    auto& sent = read["headers"];
    sent.erase("Touchline-Position");
    if (!info.descriptor->options().GetExtension(reads_replicas))
      sent.erase("Touchline-Stale");
    sent.update(
      headers({{"Touchline-Incomplete",
                "true if the response lacks the rows of an entity that is damaged or blocked."}}));
  }
  return {{"200", std::move(read)}, {"304", not_modified()}, {"default", refused()}};
}

json command_responses(const route& x, const route_table& routes, schema_set& schemas) {
  json done{{"description", "The command has been committed."},
            {"content", content(answer_schema(*x.info, schemas))}};
  if (!credential_fields(x.info->number).empty())
    return {{"200", std::move(done)}, {"default", refused()}};
  done["headers"] = headers(
    {{"Idempotency-Key", "The key from the request, or the one that the server generated."},
     {"Touchline-Position", "The position that the command's entity has reached."},
     {"Idempotency-Replayed", "true if the command had already taken effect."},
     {"Touchline-Warning",
      "Warnings about numeric fields that were missing from the request and were treated as 0."}});
  const auto* status = "200";
  if (x.info->mode == message_mode::asynchronous) {
    status = "202";
    done["description"] = "The command has been committed. Check its progress at the flow's URL.";
    auto schema = reference("Accepted");
    if (x.info->reply_descriptor) {
      schema = schemas.of_fields(*x.info->reply_descriptor, {});
      for (const auto* name : {"id", "flow"})
        schema["properties"][name]
          = {{"type", "string"}, {"description", runtime_text_of_name(name)}};
      schema["properties"]["warnings"] = json_schema::warnings_schema();
      schema["required"] = {"id", "flow"};
    }
    done["content"] = content(std::move(schema));
    done["headers"].update(headers({{"Location", "The URL of the flow."}}));
  } else if (find_made(x, routes)) {
    status = "201";
    done["headers"].update(headers({{"Location", "The URL of the new resource."}}));
  }
  return {{status, std::move(done)}, {"default", refused()}};
}

json operation_of(const route& x, const route_table& routes, schema_set& schemas) {
  const auto& info = *x.info;
  json out{{"operationId", info.name},
           {"summary", info.description},
           {"tags", json::array({info.receivers.front().context})},
           {"parameters", parameters_of(x, schemas)},
           {"responses", info.mode == message_mode::read ? read_responses(info, schemas)
                                                         : command_responses(x, routes, schemas)}};
  out["x-allow"] = json::array();
  for (auto& who : info.allowed)
    out["x-allow"].push_back({{"role", Role_Name(who.role)}, {"about", About_Name(who.about)}});
  // A DELETE has a body only for fields that are not in the path.
  if (x.has_body()
      && (x.method != "DELETE"
          || std::cmp_less(path_fields(x).size(), info.descriptor->field_count())))
    out["requestBody"] = {{"required", !credential_fields(info.number).empty()},
                          {"content", content(body_schema(x, schemas))}};
  out["security"] = security(!is_sign_in(*info.descriptor));
  return out;
}

// -- hand-written routes --------------------------------------------------------------------------

json operation_of(const custom_route& x) {
  const auto& about = *x.description;
  json parameters = json::array();
  for (auto& parameter : about.parameters)
    parameters.push_back({{"name", parameter.name},
                          {"in", parameter.in},
                          {"required", std::string_view{parameter.in} == "path"},
                          {"description", parameter.description},
                          {"schema", {{"type", parameter.type}}}});
  if (x.reads_replicas)
    parameters.push_back(replica_parameter());
  auto schema = about.response.name.empty() ? json_schema::text() : reference(about.response.name);
  json answer{{"description", about.summary},
              {"content", content(std::move(schema), about.content_type.c_str())}};
  json responses{{about.status, std::move(answer)}, {"default", refused()}};
  if (std::ranges::any_of(about.parameters, [](const route_parameter& y) {
        return std::string_view{y.name} == if_none_match.name;
      })) {
    responses[about.status]["headers"]
      = headers({{"ETag", "Send this as If-None-Match to make a conditional request."}});
    responses["304"] = not_modified();
  }
  json out{
    {"operationId", x.operation},        {"summary", about.summary},
    {"tags", json::array({"front"})},    {"parameters", std::move(parameters)},
    {"responses", std::move(responses)}, {"security", security(x.allowed != permission::anyone)}};
  if (!about.request.name.empty())
    out["requestBody"]["content"] = content(reference(about.request.name));
  if (!about.other_request_type.empty())
    out["requestBody"]["content"][about.other_request_type]["schema"] = json_schema::text();
  return out;
}

json hand_written_schemas(const route_list& custom) {
  auto out = json_schema::common_schemas();
  for (auto& x : custom.all)
    if (x.description)
      for (const auto* body : {&x.description->request, &x.description->response})
        if (!body->definition.is_null())
          out[body->name] = body->definition;
  describe_properties(out);
  return out;
}

std::string lower(std::string text) {
  std::ranges::transform(text, text.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  });
  return text;
}

} // namespace

json openapi_document(const route_table& routes, const route_list& custom,
                      const std::string& version) {
  auto schemas = hand_written_schemas(custom);
  schema_set collected{schemas};
  json paths = json::object();
  // These come first, because they refer to messages by their short names.
  for (auto& x : custom.all) {
    if (!x.description)
      continue;
    paths[x.path][lower(x.method)] = operation_of(x);
    for (const auto* type : x.description->messages)
      collected.of_message(*type);
  }
  for (auto& x : routes.routes())
    paths[x.path][lower(x.method)] = operation_of(x, routes, collected);
  json tags = json::array();
  for (auto& context : catalogue_data::contexts())
    tags.push_back({{"name", context.name}, {"description", context.description}});
  json out{{"openapi", "3.1.0"},
           {"info", {{"title", program_name()}, {"version", version}}},
           {"servers", json::array({{{"url", "/"}}})},
           {"tags", std::move(tags)},
           {"paths", std::move(paths)},
           {"components",
            {{"schemas", std::move(schemas)},
             {"securitySchemes", {{"token", {{"type", "http"}, {"scheme", "bearer"}}}}}}}};
  installed_gateway_extension().complete_document(out);
  return out;
}

} // namespace touchline::front
