// One action on many targets: a preview, a confirmation, the action and a count.
#pragma once

#include "nodes/shell/batches/batch_run.hpp"
#include "nodes/shell/batches/batch_targets.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::shell {

/// Targets that a preview lists, and failures that a result lists as text.
inline constexpr size_t max_listed_targets = 10;

/// What a command does to its targets, and how it says so.
struct batch_action {
  /// "dead-letters retry".
  std::string command;
  /// "Retry" and "Retried".
  std::string verb;
  std::string past;
  /// "dead letter" and "dead letters".
  std::string noun;
  std::string plural;
  std::function<void(batch_run&)> act;
  /// See `batch_run`.
  bool skips_missing = false;
  /// Whole lines that follow the count if any target succeeded.
  std::string advice = {};
  /// Sentences that precede the question.
  std::string warning = {};
};

/// Adds --dry-run and --yes to a command's options.
std::vector<option> with_batch_options(std::vector<option> options = {});

/// A command with its arguments and options, as the audit log shows it.
std::string audited_command_line(std::string command, const invocation& how);

/// Whether a command needs a batch, instead of its form for a single target.
bool wants_batch(const invocation& how, const target_pattern& target);

/// Acts on exactly these targets. If any of them fails or is not reached, it prints the result and
/// returns an error.
tl::expected<report, std::string> run_batch(session& with, const invocation& how,
                                            const batch_targets& targets,
                                            const batch_action& action);

} // namespace touchline::shell
