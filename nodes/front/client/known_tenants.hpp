// The tenants that a gateway has seen to exist, so that an invented key gains no share.
#pragma once

#include "actors/runtime/fairness/share_key.hpp"
#include "actors/runtime/recent_table.hpp"

#include <mutex>
#include <string>

namespace touchline::front {

/// The least recently used one is forgotten until its rules are next read.
inline constexpr std::size_t max_known_tenants = 16'384;

/// Thread safe.
class known_tenants {
public:
  /// An entity of the tenant has answered from its records.
  void note(const std::string& tenant) {
    const std::lock_guard guard{mutex_};
    known_.put(tenant, true);
  }

  /// The share of a tenant's visitors. All unknown tenants have the same one.
  actors::share_key visitors_of(const std::string& tenant) {
    const std::lock_guard guard{mutex_};
    return {actors::share_kind::visitors, known_.find(tenant) ? tenant : std::string{}};
  }

private:
  std::mutex mutex_;
  actors::recent_table<bool> known_{max_known_tenants};
};

} // namespace touchline::front
