// A hand-written route: one that is not a message of the catalogue.
#pragma once

#include "nodes/front/api/route_table.hpp"
#include "touchline/route.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

struct exchange;

using touchline::permission;
using touchline::route_parameter;

/// Declares that a route answers with an ETag, and with 304.
inline constexpr route_parameter if_none_match{
  "If-None-Match", "header",
  "An ETag from an earlier response. The status is 304 if it still matches."};

/// The schema of a JSON body, by its name in the OpenAPI document.
struct named_schema {
  /// Empty if there is no JSON body.
  std::string name = {};
  /// Null for a schema that is defined elsewhere.
  nlohmann::json definition = {};
};

/// What the OpenAPI document says about a route.
struct route_description {
  std::string summary;
  std::vector<route_parameter> parameters = {};
  named_schema request = {};
  /// A media type that is accepted besides JSON.
  std::string other_request_type = {};
  std::string status = "200";
  std::string content_type = "application/json";
  named_schema response = {};
  /// The Protobuf messages that the schemas refer to.
  std::vector<const google::protobuf::Descriptor*> messages = {};
};

/// In place of a description, for pages, pictures and probes, which are not part of the API.
inline constexpr std::nullopt_t outside_api = std::nullopt;

/// Responds to an exchange once, now or later. Must not block.
using route_handler = std::function<void(const std::shared_ptr<exchange>&)>;

/// The only declaration of a hand-written route.
struct custom_route {
  custom_route(std::string http_method, std::string path_text, std::string name, permission callers,
               route_handler handler, std::optional<route_description> documented);

  /// "GET" answers HEAD too.
  std::string method;
  /// "/v1/flows/{id}".
  std::string path;
  path_pattern pattern;
  /// The name in the OpenAPI document, in metrics and in the log.
  std::string operation;
  permission allowed;
  route_handler handle;
  std::optional<route_description> description;
  /// Only a route for anyone can be exempt from the rate limit.
  bool is_rate_limited = true;
  /// Whether it can be answered from replicas. If not, leaders answer a request that allows them.
  bool reads_replicas = false;
  /// Whether visitors who ask the same may share a response; see shared_reads.hpp. It must not be
  /// a stream, or depend on the visitor's IP address.
  bool is_shared = false;
  /// A body limit above the usual one, for accounts that belong to no tenant; 0 for none.
  size_t upload_bytes = 0;
  /// Runs before the permission is checked; may be empty.
  std::function<void(exchange&)> prepare = {};
};

/// The hand-written routes of a gateway.
struct route_list {
  std::vector<custom_route> all;

  /// Adds a route, or replaces the one with the same method and path. The result is valid until the
  /// next call.
  custom_route& add(custom_route added);

  /// An error message if one of them would hide the route of a message.
  std::optional<std::string> find_conflict(const route_table& messages) const;
};

} // namespace touchline::front
