// Loads and restores, as subscribers learn of them.
#pragma once

#include "messages/runtime/loading.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <string_view>

namespace touchline::actors {

/// The kind "replacements" of the context "operations". Address: replacements/FEED. It has one
/// record for each load of a tenant. A restore of the cluster writes its records directly.
struct replacements {
  static constexpr std::string_view kind = "replacements";
  using state = Replacement;
  using event = Replacement;
  using messages = message_list<TenantReplaced>;

  static decided<event> decide(const state&, const TenantReplaced&, const header&);
  static void apply(state&, const event&);
};

/// The empty tenant stands for the whole cluster.
std::string replacements_address(std::string_view tenant);

/// Reverses `replacements_address`.
std::string tenant_of_replacements(std::string_view address);

} // namespace touchline::actors
