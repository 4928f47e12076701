#include "nodes/command_line/sandbox/sandbox_settings.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/setup/settings_text.hpp"
#include "nodes/front/webhooks/webhook_url.hpp"

#include <caf/config_value.hpp>

namespace touchline::sandbox {

namespace {

/// Copies those of the values and sections that exist.
void copy_settings(const caf::settings& from, const std::vector<std::string_view>& names,
                   caf::settings& to) {
  for (const auto name : names)
    if (const std::string path{name}; const auto* value = caf::get_if(&from, path))
      caf::put(to, path, *value);
}

caf::settings used_settings(const caf::settings& real, const nodes::sandbox_additions& own) {
  auto out = own.values;
  copy_settings(real, own.copied, out);
  copy_settings(real,
                {"touchline.snapshot-every", "touchline.idle-timeout",
                 "touchline.max-active-entities", "touchline.archive", "touchline.limits",
                 "touchline.supervision", "front.public-reads", "front.token-memory",
                 "front.max-staleness", "front.limits", "front.events", "front.breaker",
                 "front.webhooks.hosts", "front.webhooks.timeout", "front.webhooks.first-retry",
                 "front.webhooks.attempts"},
                out);
  caf::put(out, "cluster.connection-timeout", connection_timeout_ms);
  return out;
}

/// These are variables, because a program of another release may not know them as settings.
std::map<std::string, std::string> node_variables() {
  // The time since the backup would otherwise count as an outage, and hold up deletions.
  std::map<std::string, std::string> out{{nodes::variable_of_setting("clock-trust-delay"), "0s"}};
  // The real values are addresses, paths and credentials.
  for (const auto& x : nodes::installed_application().settings)
    if (!x.options.default_value)
      out[nodes::variable_of_setting(x.name)] = "sandbox";
  return out;
}

std::vector<nodes::host_port> webhook_hosts_of(const caf::settings& real) {
  std::vector<nodes::host_port> out;
  for (const auto& entry : caf::get_or(real, "front.webhooks.hosts", std::vector<std::string>{})) {
    const auto has_scheme = entry.find("://") != std::string::npos;
    if (const auto url = front::parse_webhook_url(has_scheme ? entry : "https://" + entry))
      out.push_back(url->where);
  }
  return out;
}

} // namespace

tl::expected<sandbox_settings, std::string> read_sandbox_settings(
  const std::filesystem::path& file, const nodes::sandbox_addresses& addresses) {
  sandbox_settings out;
  caf::settings real;
  if (!file.empty()) {
    auto read = nodes::settings_file::read_without_environment(file);
    if (!read)
      return tl::unexpected{nodes::problem_in(file, read.error())};
    real = read->settings();
    out.backups = nodes::read_backup(*read);
    if (auto wrong = read->first_problem())
      return tl::unexpected{std::move(*wrong)};
  }
  const auto used
    = used_settings(real, nodes::extension<nodes::program_extension>().add_to_sandbox(addresses));
  out.text = nodes::other_settings(used, {}, {}, 0);
  out.environment = node_variables();
  out.webhook_hosts = webhook_hosts_of(real);
  return out;
}

} // namespace touchline::sandbox
