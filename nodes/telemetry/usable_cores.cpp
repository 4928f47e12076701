#include "nodes/telemetry/usable_cores.hpp"

#include <algorithm>
#include <fstream>
#include <thread>

namespace touchline::nodes {

std::size_t usable_cores() {
  std::size_t cores = std::thread::hardware_concurrency();
  std::size_t quota = 0;
  std::size_t period = 0;
  // Without a limit, the quota is the word "max".
  if (std::ifstream in{"/sys/fs/cgroup/cpu.max"}; in >> quota >> period && period > 0)
    cores = std::min(cores, (quota + period - 1) / period);
  return std::max<std::size_t>(cores, 1);
}

} // namespace touchline::nodes
