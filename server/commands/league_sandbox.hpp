// The league's settings in a sandbox.
#pragma once

#include "nodes/command_line/sandbox/sandbox_extension.hpp"

namespace touchline::nodes {

/// Email is always on, so that the sandbox can list it.
class league_sandbox final : public sandbox::sandbox_extension {
public:
  void add_settings(const caf::settings& real, const sandbox::sandbox_addresses& addresses,
                    caf::settings& out) const override {
    caf::put(out, "mail.server", addresses.mail_host);
    caf::put(out, "mail.port", int64_t{addresses.mail_port});
    caf::put(out, "mail.tls", "none");
    caf::put(out, "mail.address", addresses.page);
    caf::put(out, "mail.from", "league@sandbox.invalid");
    sandbox::copy_settings(real,
                           {"mail.from", "mail.name", "mail.sender-domains", "mail.alerts",
                            "mail.limits", "hosting", "push", "touchline.league-rules",
                            "touchline.sponsors"},
                           out);
  }
};

} // namespace touchline::nodes
