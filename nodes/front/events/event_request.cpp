#include "nodes/front/events/event_request.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/percent_encoding.hpp"

namespace touchline::front {

namespace {

tl::unexpected<problem> wrong_events(std::string detail, std::string field) {
  return tl::unexpected{wrong(INVALID_ARGUMENT, std::move(detail), std::move(field))};
}

tl::expected<void, problem> take_names(std::string_view value, nodes::event_filter& out) {
  while (!value.empty()) {
    auto name = value.substr(0, value.find(','));
    value.remove_prefix(std::min(name.size() + 1, value.size()));
    const auto* info = catalogue_data::find(name);
    if (!info)
      return wrong_events("There is no message " + excerpt(name) + ", see docs/catalogue.md.",
                          "message");
    if (out.names.size() >= max_event_names)
      return wrong_events(
        "A filter names at most " + std::to_string(max_event_names) + " messages.", "message");
    out.names.insert(info->name);
  }
  return {};
}

tl::expected<void, problem> take_truth(const std::string& name, const std::string& value,
                                       bool& out) {
  if (value != "true" && value != "false")
    return wrong_events("The parameter " + name + " is true or false.", name);
  out = value == "true";
  return {};
}

tl::expected<void, problem> take_key(const std::string& name, const std::string& value,
                                     std::string& out) {
  if (auto why = check_key("The " + name, value))
    return wrong_events(*why, name);
  out = value;
  return {};
}

} // namespace

tl::expected<event_request, problem> read_event_request(const http_request& request) {
  event_request out;
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return wrong_events("The query of the URL cannot be decoded.", {});
  for (auto& [name, value] : *parameters) {
    auto taken
      = name == "league"    ? take_key(name, value, out.filter.league)
        : name == "team"    ? take_key(name, value, out.filter.team)
        : name == "message" ? take_names(value, out.filter)
        : name == "eventsource"
          ? take_truth(name, value, out.is_event_source)
          : tl::expected<void, problem>{wrong_events("There is no parameter " + excerpt(name)
                                                       + " here; there are league, team, message "
                                                         "and eventsource.",
                                                     excerpt(name))};
    if (!taken)
      return tl::unexpected{taken.error()};
  }
  if (auto id = request.header("last-event-id"); !id.empty()) {
    out.from = event_cursor::parse(id);
    if (!out.from)
      return wrong_events("This is no id of an event; leave it out to begin now.", "Last-Event-ID");
  }
  return out;
}

} // namespace touchline::front
