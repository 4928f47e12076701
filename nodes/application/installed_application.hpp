// The application that this process runs.
#pragma once

#include "touchline/application.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// Makes an application the one of this process: its name, catalogue, entity kinds, access policy
/// and revisions. Call it before any thread starts. Calling it again with the same name does
/// nothing. Returns the first mistake in the application, which then must not be run.
[[nodiscard]] std::optional<std::string> install(const application& app);

/// Empty before `install`.
const detail::application_parts& installed_application();

/// What the application passed to `extend<Extension>`. Without one it is a default-constructed
/// `Extension`, whose behaviour is therefore what every application gets.
template <class Extension>
const Extension& extension() {
  const auto& all = installed_application().extensions;
  if (auto at = all.find(typeid(Extension)); at != all.end())
    return *static_cast<const Extension*>(at->second.get());
  static const Extension standard{};
  return standard;
}

} // namespace touchline::nodes
