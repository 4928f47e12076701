// Finds open, failed or cancelled workflows, and adds their failing effects to their problems.
#pragma once

#include "messages/runtime/effects.hpp"
#include "nodes/application/open_workflows.hpp"
#include "touchline/view.hpp"

#include <algorithm>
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
  /// Empty for all open workflows.
  std::string stage = {};
  /// For the start of an open workflow, or the end of a failed or cancelled one. A workflow that is
  /// finishing meets neither condition.
  std::optional<int64_t> before_ms = {};
  std::optional<int64_t> after_ms = {};
  /// A pattern for the kind, the message or the receiver of a waiting step.
  std::string waiting_for = {};
  /// A part of the problem's text.
  std::string problem = {};

  bool has_more_than_stage() const {
    return address || before_ms || after_ms || !waiting_for.empty() || !problem.empty();
  }
  bool is_empty() const { return stage.empty() && !has_more_than_stage(); }
  /// Whether the stage is "failed" or "cancelled".
  bool wants_ended() const { return std::ranges::contains(nodes::failed_workflow_stages, stage); }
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

/// One page of the matching workflows whose address begins with `prefix`. With a filter, or a
/// `limit` that exceeds a view's page, it reads all that have the prefix.
tl::expected<found_workflows, refusal> find_workflows(view_reader& views, const std::string& prefix,
                                                      const std::string& after, size_t limit,
                                                      const call_source& calls,
                                                      const workflow_filter& filter);

} // namespace touchline::reports
