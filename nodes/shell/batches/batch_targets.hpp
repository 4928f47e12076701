// Finds the targets of a command that takes a pattern.
#pragma once

#include "nodes/shell/command.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::shell {

/// Targets of one command. If more match, it changes nothing.
inline constexpr size_t max_batch_targets = 10'000;

/// An argument that is either one name, or a pattern with * and ?.
struct target_pattern {
  std::string text;
  bool is_pattern = false;

  bool fits(std::string_view name) const;
  /// The text that every fitting name begins with.
  std::string prefix() const;
};

/// Keys may contain * and ?, so a text that names an existing entity is not a pattern. With
/// `separator`, a name is an entity's address, that character and a number.
tl::expected<target_pattern, std::string> read_target(session& with, const std::string& text,
                                                      char separator = 0);

/// The targets that a command has found.
struct batch_targets {
  /// One row for each target, starting with its name. A search ends once there are too many.
  text_table table;
  /// Why some may be missing, as whole lines; empty if none are.
  std::string warning = {};
  /// Shown if nothing matches. Unlike a warning, it does not mark the result as incomplete.
  std::string hint = {};

  bool has_too_many() const noexcept { return table.rows.size() > max_batch_targets; }
};

/// The entities that fit, without gateways and the cluster map.
tl::expected<batch_targets, std::string> find_entities(session& with, const target_pattern& target,
                                                       bool is_active_only);

} // namespace touchline::shell
