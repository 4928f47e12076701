#include "nodes/access/compaction.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/telemetry/resident_memory.hpp"
#include "server/shared/terminal/progress.hpp"
#include "server/simulation/commands/season_commands.hpp"
#include "server/simulation/pyramid_player.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/command_line/standard_output.hpp"

#include <algorithm>
#include <cstdio>
#include <iomanip>
#include <iostream>
#include <sstream>

namespace touchline::server {

namespace {

/// How fast it went, for people.
std::string speed(uint32_t seasons, uint32_t matches, int64_t elapsed_ms) {
  auto seconds = static_cast<double>(std::max<int64_t>(elapsed_ms, 1)) / 1000;
  std::ostringstream out;
  out << std::fixed << "Matches played in this run      " << matches
      << "\nSeasons per second              " << std::setprecision(2) << seasons / seconds
      << "\nResident memory                 " << std::setprecision(0) << nodes::resident_mib()
      << " MiB\n";
  return out.str();
}

} // namespace

int simulate_pyramid(const season_options& options, const pyramid_configuration& config,
                     const simulation& what) {
  if (auto wrong = check_seasons(config, what.seasons))
    return nodes::fail(*wrong);
  if (auto model = pyramid_model::make(config, what.seed); !model)
    return nodes::fail(model.error());
  auto began_ms = actors::system_clock().steady_ms();
  auto bulk = options;
  bulk.config.writes_in_bulk = true;
  auto access = nodes::open_access(bulk);
  if (!access)
    return nodes::fail(access.error().text);
  progress display{stderr};
  auto played = play_pyramid(**access, config, what, options.pace, display);
  if (!played)
    return nodes::fail(played.error().text);
  std::cerr << (*access)->summary()
            << speed(what.seasons, played->played_now,
                     actors::system_clock().steady_ms() - began_ms);
  std::cerr << nodes::compact_after_bulk_writes(**access);
  return nodes::print_result(format_seasons(played->seasons, options.format));
}

} // namespace touchline::server
