// Finds open workflows, and adds their failing effects to their problems.
#pragma once

#include "messages/runtime/effects.hpp"
#include "nodes/application/open_workflows.hpp"
#include "touchline/view.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::reports {

/// A workflow must meet every condition that is set.
struct workflow_filter {
  std::function<bool(std::string_view)> address = {};
  std::string stage = {};
  /// A workflow whose function has ended has no start time, and meets neither condition.
  std::optional<int64_t> began_before_ms = {};
  std::optional<int64_t> began_after_ms = {};
  /// A pattern for the kind, the message or the receiver of a waiting step.
  std::string waiting_for = {};

  bool is_empty() const {
    return !address && stage.empty() && !began_before_ms && !began_after_ms && waiting_for.empty();
  }
};

/// Reads a page of pending calls, or says why it cannot. Without one, effects are left out.
using call_source = std::function<tl::expected<EffectsReport, std::string>(const EffectsList&)>;

struct found_workflows {
  std::vector<nodes::OpenWorkflow> rows = {};
  /// The matches on all pages.
  uint64_t total = 0;
  /// The `after` of the next page with the same filter; empty on the last one.
  std::string next = {};
  /// Damaged or blocked workflows are missing.
  bool is_incomplete = false;
  /// Why failing effects may be missing; empty if none are.
  std::string effects_error = {};
};

/// One page of the matching workflows whose address begins with `prefix`. With a filter, it reads
/// all that have the prefix, and `limit` may exceed a view's page.
tl::expected<found_workflows, refusal> find_workflows(view_reader& views, const std::string& prefix,
                                                      const std::string& after, size_t limit,
                                                      const call_source& calls,
                                                      const workflow_filter& filter);

} // namespace touchline::reports
