// What a request for live events asks for.
#pragma once

#include "nodes/access/league_event.hpp"
#include "nodes/front/events/event_cursor.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <optional>
#include <string>

namespace touchline::front {

/// Names of messages in one filter at most.
inline constexpr size_t max_event_names = 32;

struct event_request {
  nodes::event_filter filter;
  /// Nothing for from now on.
  std::optional<event_cursor> from;
  /// What asks is EventSource of a browser: it takes events without names for messages, and does
  /// not come again after a refusal.
  bool is_event_source = false;
};

/// Adds `message`, or one of gateway_extension::event_parameters, to a filter.
tl::expected<void, problem> add_to_filter(const std::string& name, const std::string& value,
                                          nodes::event_filter& out);

/// Reads the parameters `message` (several with commas between them) and `eventsource`, those of
/// gateway_extension::event_parameters, and the header Last-Event-ID. The problem names the one
/// that is wrong.
tl::expected<event_request, problem> read_event_request(const http_request& request);

} // namespace touchline::front
