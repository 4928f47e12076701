// Who waits for a forecast, and whose turn it is. Knows no thread and no clock.
#pragma once

#include "actors/runtime/fairness/fair_queue.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace touchline::server {

/// A league's questions that wait for one node, of the plain kind and as many of the others. One
/// more is refused.
inline constexpr std::size_t max_waiting_forecasts = 64;

/// The plain forecast of a season is what everybody sees first, so that it has a line of its own:
/// however many ask "what if", it waits for one of them. `Caller` is how to answer.
template <class Caller>
class forecast_queue {
public:
  /// Everybody who asked the same.
  struct turn {
    std::string question;
    std::vector<Caller> callers;
    /// When the last of them came, as `arrivals` counts.
    std::uint64_t newest = 0;
  };

  /// False when the line is full; `caller` is left alone then.
  bool add(std::string question, bool is_plain, Caller& caller,
           const actors::share_key& share = {}) {
    auto& line = is_plain ? plain_ : others_;
    auto* at = line.find(share, [&question](const turn& x) { return x.question == question; });
    if (!at) {
      if (!line.has_room(share, max_waiting_forecasts))
        return false;
      at = &line.push(share, {std::move(question), {}, 0});
    }
    at->callers.push_back(std::move(caller));
    at->newest = ++arrivals_;
    return true;
  }

  /// Takes out the next question of one line, and the next time that of the other. Not when it is
  /// empty.
  turn next() {
    was_plain_ = !plain_.empty() && (others_.empty() || !was_plain_);
    return (was_plain_ ? plain_ : others_).pop();
  }

  /// Different questions.
  std::size_t size() const noexcept { return plain_.size() + others_.size(); }

  /// Callers so far.
  std::uint64_t arrivals() const noexcept { return arrivals_; }

private:
  actors::fair_queue<turn> plain_;
  actors::fair_queue<turn> others_;
  bool was_plain_ = false;
  std::uint64_t arrivals_ = 0;
};

} // namespace touchline::server
