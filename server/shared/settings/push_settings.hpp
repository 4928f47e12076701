// The section `push`: match alerts.
#pragma once

#include "nodes/configuration/settings_section.hpp"
#include "nodes/front/webhooks/webhook_url.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::server {

struct push_settings {
  bool enabled = true;
  /// Push services besides those of the common browsers.
  front::allowed_hosts hosts;
  /// How a push service can reach the operator. Empty for the site's address.
  std::string contact;

  /// Nothing unless the server may call this endpoint.
  std::optional<front::webhook_url> allowed_url(std::string_view endpoint) const;
};

push_settings read_push(nodes::settings_file& file);

} // namespace touchline::server
