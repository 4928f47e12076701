// Who is there while the program plays its season, and stays behind it: the page of a terminal.
#pragma once

#include "messages/runtime/error.hpp"

#include <functional>
#include <memory>

#include <tl/expected.hpp>

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

/// What is there while a season is played, and stays behind it. Belongs to one thread.
class season_guest {
public:
  season_guest() = default;
  season_guest(const season_guest&) = delete;
  season_guest& operator=(const season_guest&) = delete;
  virtual ~season_guest() = default;

  /// True from when the program was told to end.
  virtual bool wants_end() = 0;

  /// Called behind the season. Returns when the program was told to end, or why it cannot go on.
  virtual tl::expected<void, refusal> stay() = 0;
};

/// Lets a guest in before the season begins; nullptr for none.
using season_guest_start = std::function<std::unique_ptr<season_guest>(nodes::league_access&)>;

} // namespace touchline::server
