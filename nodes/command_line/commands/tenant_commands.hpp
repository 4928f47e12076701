// The commands that move one tenant: download and load. They exist if tenant_rules has a name.
#pragma once

#include "nodes/command_line/command_line.hpp"
#include "nodes/tenants/tenant_check.hpp"
#include "nodes/tenants/tenant_webhooks.hpp"

#include <string_view>

namespace touchline::nodes {

void add_tenant_commands(CLI::App& app, arguments& args, chosen_command& chosen);

struct load_choices {
  file_source source = file_source::anybody;
  bool replace = false;
  /// Replaces without asking.
  bool is_confirmed = false;
  /// See load_request.
  tenant_webhooks webhooks = {};
};

/// Checks a tenant's file, asks for confirmation if it is to replace data, and loads it into what
/// the options name. Returns the exit status.
int load_tenant(const common_options& options, std::string_view bytes, const load_choices& choices);

} // namespace touchline::nodes
