// The field `version` of `wire_hello` and `wire_welcome`. The released handshake has no field for
// the application, so its name follows the version after a space: "1.4.2 bank". The name is left
// out for the application that releases before 0.3.0 assume.
#pragma once

#include <string>
#include <string_view>

namespace touchline::cluster {

/// What a peer's field `version` says.
struct wire_version {
  std::string version;
  std::string application;
};

/// The field that this process sends.
std::string own_wire_version();

/// Splits a peer's field.
wire_version parse_wire_version(std::string_view field);

} // namespace touchline::cluster
