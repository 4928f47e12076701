// When a match begins, for calendars and whoever is elsewhere. The league's own dates and times are
// local; decisions never need more.
#pragma once

#include "messages/league/values.pb.h"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace date {
class time_zone;
} // namespace date

namespace touchline::server {

/// Null if the name is empty, or this machine does not know the zone.
const date::time_zone* find_zone(std::string_view name);

/// The instant of a local date and time in a time zone, in milliseconds since 1970. Nothing when
/// the match has no time, or when the zone is empty or unknown to this machine. A time that the
/// clocks leave out or have twice in the night of their change is the first instant that fits.
std::optional<int64_t> kick_off_ms(const Fixture& match, std::string_view time_zone);

/// What is wrong with the time zones of a message that somebody wrote, if anything: this machine
/// does not know one of them.
std::optional<phrase> check_time_zones(const google::protobuf::Message& message);

} // namespace touchline::server
