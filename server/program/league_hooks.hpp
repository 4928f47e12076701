// The league's part of a running gateway: its routes, link keys, and what each pyramid publishes.
#pragma once

#include "server/shared/gateway/gateway_fwd.hpp"

#include <memory>

namespace touchline::server {

/// Of the parameter `key`, in the OpenAPI document.
inline constexpr const char* link_key_description
  = "The key of a read-only link, as an alternative to a token";

/// Starts the features' services. `runtime` must outlive the result, and must close before it.
std::shared_ptr<front::gateway_hooks> start_league_hooks(front::gateway& runtime);

} // namespace touchline::server
