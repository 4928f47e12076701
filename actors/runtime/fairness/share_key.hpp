// Whose work something is, for limits and queues that tenants share. See
// docs/adr/0114-fair-shares.md.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

namespace touchline::actors {

enum class share_kind : uint8_t {
  /// The server's own work.
  server,
  /// The accounts of a tenant, or those that have none.
  accounts,
  /// Visitors who ask about a tenant, or about none that is known.
  visitors,
  /// Sign-ins and other anonymous writes from one IP address.
  network
};

/// Names a share.
struct share_key {
  share_kind kind = share_kind::server;
  /// The tenant or the IP address; empty for none.
  std::string name = {};

  /// Whether anybody can use this share.
  bool is_anonymous() const noexcept {
    return kind == share_kind::visitors || kind == share_kind::network;
  }

  auto operator<=>(const share_key&) const = default;
};

} // namespace touchline::actors
