#include "nodes/application/route_check.hpp"

#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/text.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <regex>

namespace touchline::nodes {

namespace {

/// What follows "The route X", or nothing.
std::optional<std::string> route_mistake(const detail::route_definition& route) {
  static const std::regex path_format{R"(/|(/([\w.~-]+|\{[a-z][a-z0-9_]*\})){1,16})"};
  static const std::regex type_format{R"([a-z]+/[a-z0-9.+-]+(;[ -~]+)?)"};
  const auto& options = route.options;
  if (route.method != "GET" && route.method != "POST" && route.method != "DELETE")
    return "must begin with GET, POST or DELETE.";
  if (!std::regex_match(route.path, path_format))
    return "has an invalid path. Write it as /shops/{shop}/orders.csv, with at most 16 parts, each "
           "of them either text or a whole {parameter}.";
  if (!route.run)
    return "has no function. Pass one to .route(...).";
  if (check_key("The name", options.name))
    return "needs a `name` of 1 to 64 lower-case letters, digits, hyphens and points.";
  if (!std::regex_match(options.content_type, type_format))
    return "needs a `content_type` such as text/csv.";
  if (const auto& type = options.request_type;
      !type.empty()
      && (route.method != "POST" || !std::regex_match(type, type_format)
          || type.find(';') != std::string::npos))
    return "has an invalid `request_type`. Use one such as text/csv, without a charset, and only "
           "with POST.";
  for (const auto* schema : {&options.api.request, &options.api.response})
    if (!schema->definition.empty()
        && (schema->name.empty() || !nlohmann::json::accept(schema->definition)))
      return "has a schema that lacks a name or is not valid JSON.";
  const auto names = placeholders_of(route.path).value_or(std::vector<std::string>{});
  for (const auto& name : names) {
    if (std::ranges::count(names, name) > 1)
      return fmt::format("has {{{}}} twice. Rename one.", name);
    if (!options.description.empty() && !options.parameters.contains(name)
        && std::ranges::count(options.api.parameters, name, &route_parameter::name) == 0)
      return fmt::format("does not describe {{{}}}. Add it to `parameters`.", name);
  }
  return std::nullopt;
}

} // namespace

std::optional<std::string> check_route(const detail::route_definition& route) {
  if (const auto wrong = route_mistake(route))
    return fmt::format(R"(The route "{} {}" {})", route.method, route.path, *wrong);
  return std::nullopt;
}

} // namespace touchline::nodes
