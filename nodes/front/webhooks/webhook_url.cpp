#include "nodes/front/webhooks/webhook_url.hpp"

#include "nodes/configuration/cluster_configuration.hpp"

#include <algorithm>
#include <utility>

namespace touchline::front {

namespace {

constexpr std::string_view https_prefix = "https://";
constexpr std::string_view http_prefix = "http://";

bool is_target_character(char x) {
  constexpr std::string_view others = "-._~!$&'()*+,;=:@/?%[]";
  return (x >= 'a' && x <= 'z') || (x >= 'A' && x <= 'Z') || (x >= '0' && x <= '9')
         || others.find(x) != std::string_view::npos;
}

} // namespace

std::string webhook_url::origin() const {
  return std::string{is_https ? https_prefix : http_prefix} + to_string(where);
}

std::optional<webhook_url> parse_webhook_url(std::string_view text) {
  webhook_url out;
  out.is_https = text.starts_with(https_prefix);
  if (text.size() > max_webhook_url_bytes || (!out.is_https && !text.starts_with(http_prefix)))
    return std::nullopt;
  text.remove_prefix((out.is_https ? https_prefix : http_prefix).size());
  std::string authority{text.substr(0, text.find_first_of("/?"))};
  text.remove_prefix(authority.size());
  for (auto& x : authority)
    if (x >= 'A' && x <= 'Z')
      x = static_cast<char>(x - 'A' + 'a');
  if (authority.ends_with(']') || authority.find(':') == std::string::npos)
    authority += out.is_https ? ":443" : ":80";
  auto where = nodes::parse_host_port(authority);
  if (!where || !std::ranges::all_of(text, is_target_character))
    return std::nullopt;
  out.where = std::move(*where);
  out.target = text.starts_with('/') ? std::string{text} : '/' + std::string{text};
  return out;
}

bool allowed_hosts::add(const std::string& entry) {
  const bool has_scheme = entry.starts_with(https_prefix) || entry.starts_with(http_prefix);
  auto origin = parse_webhook_url(has_scheme ? entry : std::string{https_prefix} + entry);
  if (!origin || origin->target != "/")
    return false;
  entries_.push_back(entry);
  origins_.push_back(std::move(*origin));
  return true;
}

bool allowed_hosts::allows(const webhook_url& url) const {
  return std::ranges::any_of(origins_, [&url](const webhook_url& x) {
    return x.where == url.where && (x.is_https == url.is_https || nodes::is_loopback(x.where.host));
  });
}

} // namespace touchline::front
