#include "nodes/application/application_name.hpp"

#include "messages/runtime/text.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>

namespace touchline::nodes {

std::optional<std::string> check_application_name(std::string_view found, std::string_view what) {
  const auto owner = found.empty() ? application_without_name : found;
  if (owner == program_name())
    return std::nullopt;
  return fmt::format(
    R"({0} belongs to the application "{1}", but this program is "{2}". Run "{1}" )"
    R"(instead, or check the path and the configuration.)",
    what, excerpt(owner), program_name());
}

} // namespace touchline::nodes
