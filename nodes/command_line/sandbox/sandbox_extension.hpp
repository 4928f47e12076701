// What an application adds to the configuration of a sandbox.
#pragma once

#include <caf/settings.hpp>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace touchline::sandbox {

struct sandbox_addresses {
  /// Such as "http://127.0.0.1:40123".
  std::string page;
  /// A mail server without TLS or login, whose emails are listed.
  std::string mail_host;
  uint16_t mail_port = 0;
};

/// An extension. By default, a sandbox has none of the application's own settings.
class sandbox_extension {
public:
  virtual ~sandbox_extension() = default;

  /// `real` is the operator's file, or empty. Copy no path, address or credential from it.
  virtual void add_settings(const caf::settings& /*real*/, const sandbox_addresses&,
                            caf::settings& /*out*/) const {}
};

/// Copies those of the values and sections that exist. A name is a path such as "front.limits".
void copy_settings(const caf::settings& from, std::initializer_list<std::string_view> names,
                   caf::settings& to);

} // namespace touchline::sandbox
