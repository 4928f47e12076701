#include "nodes/front/queries/application_routes.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/front/queries/route_call.hpp"

#include <fmt/format.h>

namespace touchline::front {

namespace {

named_schema parse_schema(const route_schema& declared) {
  if (declared.definition.empty())
    return {declared.name};
  return {declared.name, nlohmann::json::parse(declared.definition)};
}

/// The result refers to the texts of `declared`.
std::optional<route_description> describe_route(
  const touchline::detail::route_definition& declared) {
  const auto& options = declared.options;
  if (options.description.empty())
    return outside_api;
  const auto& api = options.api;
  route_description out{
    .summary = options.description,
    .request = parse_schema(api.request),
    .other_request_type
    = api.other_request_type.empty() ? options.request_type : api.other_request_type,
    .status = std::to_string(api.status),
    .content_type = options.content_type.substr(0, options.content_type.find(';')),
    .response = parse_schema(api.response),
    .messages = api.messages};
  for (const auto& [name, text] : options.parameters) {
    const bool is_in_path = declared.path.find('{' + name + '}') != std::string::npos;
    out.parameters.push_back({name.c_str(), is_in_path ? "path" : "query", text});
  }
  for (const auto& [name, text] : options.headers)
    out.parameters.push_back({name.c_str(), "header", text});
  out.parameters.insert(out.parameters.end(), api.parameters.begin(), api.parameters.end());
  return out;
}

} // namespace

std::optional<std::string> find_route_clash(const route_list& routes,
                                            const touchline::detail::route_definition& added) {
  const auto& name = added.options.name;
  bool is_name_taken = catalogue_data::find(name) != nullptr;
  for (const auto& other : routes.all) {
    if (other.method == added.method && other.pattern.match(added.path))
      return fmt::format(
        R"(The route "{0} {1}" is hidden by "{0} {2}". Give it another path, or register it first if both are yours.)",
        added.method, added.path, other.path);
    // Pages may share a name, because OpenAPI does not list them.
    is_name_taken
      |= other.operation == name && (other.description || !added.options.description.empty());
  }
  if (is_name_taken)
    return fmt::format(R"(The route "{} {}" is named {}, like another operation. Rename it.)",
                       added.method, added.path, name);
  return std::nullopt;
}

std::optional<std::string> add_application_routes(route_list& routes, gateway& services,
                                                  gateway_hooks& hooks) {
  for (const auto& declared : nodes::installed_application().routes) {
    const auto& options = declared->options;
    auto* queue = options.queue.empty() ? nullptr : services.pools.find_queue(options.queue);
    custom_route added{
      declared->method,
      declared->path,
      options.name,
      options.allow,
      std::bind_front(call_route, std::ref(services), std::ref(hooks), std::cref(*declared), queue),
      describe_route(*declared)};
    if (!hooks.adopt_route(added))
      continue;
    if (auto clash = find_route_clash(routes, *declared))
      return clash;
    if (!options.queue.empty() && !queue)
      return fmt::format(R"(The route "{} {}" names the queue "{}", which does not exist.)",
                         added.method, added.path, options.queue);
    routes.add(std::move(added));
  }
  return std::nullopt;
}

} // namespace touchline::front
