// The option of `restore` that restores only one tenant (access_policy::tenant_of).
#pragma once

#include <string>
#include <string_view>

namespace touchline::nodes {

/// An extension. By default there is no such option.
struct tenant_option {
  /// What the option names, and its name without the hyphens: "shop".
  std::string name;
  std::string help;
  /// The tenant that a value of the option selects.
  std::string (*tenant_of)(std::string_view value) = nullptr;
};

} // namespace touchline::nodes
