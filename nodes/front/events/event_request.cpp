#include "nodes/front/events/event_request.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>
#include <map>

namespace touchline::front {

namespace {

tl::unexpected<problem> wrong_events(phrase detail, std::string field) {
  return tl::unexpected{wrong(INVALID_ARGUMENT, std::move(detail), std::move(field))};
}

tl::expected<void, problem> take_names(std::string_view value, nodes::event_filter& out) {
  while (!value.empty()) {
    auto name = value.substr(0, value.find(','));
    value.remove_prefix(std::min(name.size() + 1, value.size()));
    const auto* info = catalogue_data::find(name);
    if (!info)
      return wrong_events("Unknown message " + excerpt(name)
                            + ". See /openapi.json for the list of messages.",
                          "message");
    if (out.names.size() >= max_event_names)
      return wrong_events(
        "A filter can name at most " + std::to_string(max_event_names) + " messages.", "message");
    out.names.insert(info->name);
  }
  return {};
}

tl::expected<void, problem> take_truth(const std::string& name, const std::string& value,
                                       bool& out) {
  if (value != "true" && value != "false")
    return wrong_events("The parameter " + name + " must be true or false.", name);
  out = value == "true";
  return {};
}

/// For one of the application's parameters.
tl::expected<void, problem> take_filter(const std::string& name, const std::string& value,
                                        std::string_view others, nodes::event_filter& out) {
  const auto known = installed_gateway_extension().event_parameters();
  const auto at = std::ranges::find(known, name, &event_parameter::name);
  if (at == known.end()) {
    auto detail = "Unknown parameter " + excerpt(name) + ". The parameters are ";
    for (const auto& x : known)
      detail.append(x.name).append(", ");
    return wrong_events(detail.append(others), excerpt(name));
  }
  if (at->by == event_parameter::selects::mention) {
    if (auto why = check_key("The " + name, value))
      return wrong_events(*why, name);
    out.mentions.insert(value);
    return {};
  }
  if (!policy().has_live_events(kind_of(value)))
    return wrong_events('"' + excerpt(kind_of(value))
                          + "\" is not a kind of entity with live events. Use KIND or KIND/KEY.",
                        name);
  out.entity = value;
  return {};
}

} // namespace

tl::expected<void, problem> add_to_filter(const std::string& name, const std::string& value,
                                          nodes::event_filter& out) {
  return name == "message" ? take_names(value, out) : take_filter(name, value, "message.", out);
}

tl::expected<event_request, problem> read_event_request(const http_request& request) {
  event_request out;
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return wrong_events("The URL's query string cannot be decoded.", {});
  // Of a filter that is given twice, the last value counts.
  std::map<std::string, std::string> filters;
  for (auto& [name, value] : *parameters) {
    tl::expected<void, problem> taken;
    if (name == "message")
      taken = take_names(value, out.filter);
    else if (name == "eventsource")
      taken = take_truth(name, value, out.is_event_source);
    else
      filters[name] = value;
    if (!taken)
      return tl::unexpected{taken.error()};
  }
  for (auto& [name, value] : filters)
    if (auto taken = take_filter(name, value, "message and eventsource.", out.filter); !taken)
      return tl::unexpected{taken.error()};
  if (auto id = request.header("last-event-id"); !id.empty()) {
    out.from = event_cursor::parse(id);
    if (!out.from)
      return wrong_events(
        "Last-Event-ID is not a valid event ID. Omit it to receive only new events.",
        "Last-Event-ID");
  }
  return out;
}

} // namespace touchline::front
