// The functions of touchline/route.hpp that read and write bodies as the gateway's own routes do.
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/queries/route_messages.hpp"
#include "touchline/route.hpp"

#include <nlohmann/json.hpp>

namespace touchline {

namespace {

front::http_request gateway_request_of(const route_request& request) {
  return {request.method, {}, request.query, request.headers, request.body, request.client_address};
}

std::vector<front::credential_field> as_string_fields(std::span<const body_field> fields) {
  std::vector<front::credential_field> out;
  for (const auto& x : fields)
    out.push_back({x.name, "string", x.is_required, x.description});
  return out;
}

} // namespace

route_response json_response(std::string json) {
  return {.body = std::move(json),
          .headers = {{"Content-Type", "application/json"}, {"Cache-Control", "no-store"}},
          .has_defaults = false};
}

route_response problem_response(const http_problem& why) {
  return front::to_route_response(front::response_of(why));
}

route_response tagged_response(const route_request& request, std::string body,
                               std::string content_type) {
  const front::packed_text text{std::move(body), std::move(content_type)};
  return front::to_route_response(text.response(gateway_request_of(request)));
}

std::string body_values::text(std::string_view name) const {
  const auto at = all.find(name);
  return at == all.end() ? std::string{} : at->second;
}

tl::expected<body_values, http_problem> read_body(const route_request& request,
                                                  std::span<const body_field> fields) {
  return front::read_credentials(as_string_fields(fields), gateway_request_of(request))
    .map([](const nlohmann::json& body) {
      body_values out;
      for (const auto& field : body.items())
        out.all.emplace(field.key(), field.value().get<std::string>());
      return out;
    });
}

tl::expected<void, http_problem> read_body(const route_request& request,
                                           google::protobuf::Message& out) {
  return front::read_fields({}, gateway_request_of(request), true, out);
}

std::string schema_of_body(std::span<const body_field> fields) {
  return front::credentials_schema(as_string_fields(fields)).dump();
}

} // namespace touchline
