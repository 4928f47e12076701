#pragma once

// Time zones as files name them.

#include <string>
#include <string_view>

namespace touchline::league {

/// The IANA name of a zone that is written as `Europe/Berlin`, `UTC`, `W. Europe Standard Time`,
/// `/mozilla.org/20050126_1/Europe/Berlin` or `(UTC+01:00) Amsterdam, Berlin`. Every name of UTC
/// gives `UTC`. Empty if the zone is unknown.
std::string iana_time_zone(std::string_view written);

} // namespace touchline::league
