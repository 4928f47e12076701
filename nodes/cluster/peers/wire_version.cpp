#include "nodes/cluster/peers/wire_version.hpp"

#include "nodes/application/application_name.hpp"
#include "nodes/application/installed_application.hpp"

namespace touchline::cluster {

std::string own_wire_version() {
  const auto& app = nodes::installed_application();
  return app.name == nodes::application_without_name ? app.version : app.version + ' ' + app.name;
}

wire_version parse_wire_version(std::string_view field) {
  const auto space = field.find(' ');
  const auto name
    = space == std::string_view::npos ? nodes::application_without_name : field.substr(space + 1);
  return {std::string{field.substr(0, space)}, std::string{name}};
}

} // namespace touchline::cluster
