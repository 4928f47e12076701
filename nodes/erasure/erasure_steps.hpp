// The order in which people are removed from a tenant, in a running cluster or in a closed store.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// If the people are still being written after this many rounds, the erasure fails.
inline constexpr int max_rewrite_rounds = 20;

/// Where the steps are carried out.
struct erasure_site {
  const storage::store& store;
  /// Makes committed records readable in `store`.
  std::function<storage::result<void>()> catch_up;
  std::function<tl::expected<void, refusal>(const EntityRedact& request)> redact;
  std::function<tl::expected<void, refusal>(const std::vector<std::string>& addresses)> remove;
  /// May be empty.
  std::function<bool()> stop;
};

/// For erasures of one tenant. Safe to repeat after a crash at any point, and to run twice at once.
tl::expected<void, refusal> run_erasure_steps(const erasure_site& site,
                                              std::vector<Erasure> erasures);

} // namespace touchline::nodes
