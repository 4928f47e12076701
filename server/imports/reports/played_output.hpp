// What `season replay` prints.
#pragma once

#include "nodes/configuration/output_format.hpp"
#include "server/imports/season_player.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Divisions as `format_tables` gives them, and then cups. In JSON, several are in "seasons".
std::string format_played(const std::vector<played_season>& seasons, nodes::output_format format);

} // namespace touchline::server
