#include "server/shared/settings/push_settings.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>

namespace touchline::server {

namespace {

/// Chrome, Chromium, Firefox, Safari and Edge. A leading dot stands for any subdomain.
constexpr auto browser_push_hosts = std::to_array<std::string_view>(
  {"fcm.googleapis.com", "jmt17.google.com", "updates.push.services.mozilla.com", ".push.apple.com",
   ".notify.windows.com"});

bool is_browser_push_service(const front::webhook_url& url) {
  constexpr int standard_port = 443;
  const auto& host = url.where.host;
  return url.is_https && url.where.port == standard_port
         && std::ranges::any_of(browser_push_hosts, [&host](std::string_view x) {
              return x.starts_with('.') ? host.ends_with(x) : host == x;
            });
}

} // namespace

std::optional<front::webhook_url> push_settings::allowed_url(std::string_view endpoint) const {
  const auto url = front::parse_webhook_url(endpoint);
  return url && (is_browser_push_service(*url) || hosts.allows(*url)) ? url : std::nullopt;
}

push_settings read_push(nodes::settings_file& file) {
  auto from = nodes::settings_section::of_file(file, "push");
  push_settings out;
  from.optional_flag("enabled", out.enabled);
  for (const auto& text : from.texts_or("hosts", {}))
    if (!out.hosts.add(text))
      from.refuse("hosts", "must list hosts, such as push.example.org or push.example.org:8443, "
                           "not \""
                             + excerpt(text) + '"');
  out.contact = from.text_or("contact", "");
  if (!out.contact.empty() && !out.contact.starts_with("mailto:")
      && !out.contact.starts_with("https://"))
    from.refuse("contact", "must start with mailto: or https://");
  from.refuse_others();
  return out;
}

} // namespace touchline::server
