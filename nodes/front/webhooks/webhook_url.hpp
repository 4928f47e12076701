// The URLs of webhooks, and the operator's list of the hosts that they may call.
#pragma once

#include "nodes/configuration/host_port.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

inline constexpr size_t max_webhook_url_bytes = 2'048;

struct webhook_url {
  bool is_https = true;
  /// The host is in lower case.
  nodes::host_port where;
  /// The path and the query. It starts with a slash.
  std::string target;

  /// The scheme, host and port.
  std::string origin() const;

  /// Built from the parts, so that the HTTP client cannot find another host in it.
  std::string text() const { return origin() + target; }
};

/// Accepts only `http[s]://HOST[:PORT][/PATH][?QUERY]` in the characters of RFC 3986.
std::optional<webhook_url> parse_webhook_url(std::string_view text);

/// The hosts that webhooks may call. Names are compared exactly, and are not resolved.
class allowed_hosts {
public:
  /// Adds `HOST[:PORT]` for HTTPS, or `http://HOST[:PORT]` for plain HTTP. Without a port, only the
  /// scheme's default port is allowed. False if the entry has neither form.
  bool add(const std::string& entry);

  /// The entry of a loopback address allows both schemes on its port.
  bool allows(const webhook_url& url) const;

  /// As the operator wrote them.
  const std::vector<std::string>& entries() const noexcept { return entries_; }

private:
  std::vector<std::string> entries_;
  std::vector<webhook_url> origins_;
};

} // namespace touchline::front
