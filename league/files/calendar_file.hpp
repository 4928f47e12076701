#pragma once

// Matches in a calendar that a league or a club publishes: iCalendar, RFC 5545.

#include "league/files/text_table.hpp"

#include <string_view>

namespace touchline::league {

bool is_calendar(std::string_view text) noexcept;

/// A row for each event whose title is two teams, with or without a score. An event that is
/// cancelled is a match that was called off.
/// @param text as read_text() gives it
text_table read_calendar(std::string_view text);

} // namespace touchline::league
