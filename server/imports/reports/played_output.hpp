// What `season replay` prints.
#pragma once

#include "server/imports/season_player.hpp"
#include "text/output_format.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Divisions as `format_tables` gives them, and then cups. In JSON, several are in "seasons".
std::string format_played(const std::vector<played_season>& seasons, output_format format);

} // namespace touchline::server
