#include "nodes/telemetry/program_version.hpp"

#include "nodes/application/installed_application.hpp"

namespace touchline::nodes {

std::string program_version() {
  return installed_application().version;
}

} // namespace touchline::nodes
