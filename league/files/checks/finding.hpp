// What the check of a plan finds.
#pragma once

#include "league/files/interpretation.hpp"

#include <optional>
#include <string>

namespace touchline::league {

/// Rows or teams that one finding names. It counts the others.
inline constexpr std::size_t max_named_in_finding = 5;

/// Something doubtful in a plan. There is at most one of each code for a season.
struct finding {
  /// `dates-outside-season`: what `--accept` takes.
  std::string code{};
  phrase text{};
  /// Set if the stored data would almost surely be wrong.
  std::optional<open_question> question{};
};

} // namespace touchline::league
