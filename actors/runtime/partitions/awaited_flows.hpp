// Whoever waits for the end of its own flows must not wait for a moment at which nobody does
// anything: a cluster in use has none. So it asks about the flows that had begun by a time.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace touchline::actors {

/// Times that a partition remembers. Who asks about one that was forgotten asks once more.
inline constexpr std::size_t max_awaited_times = 16;

/// How far a partition had come when it last handled a message of such flows.
class awaited_flows {
public:
  struct progress {
    uint64_t handled = 0;
    /// What was handled until then has no higher ticket.
    uint64_t ticket = 0;
  };

  /// A message was handled whose flow began at `begun_ms`.
  void note(int64_t begun_ms, progress now) {
    for (auto& x : awaited_)
      if (begun_ms <= x.until_ms)
        x.last = now;
  }

  /// For a time that is new here, everything so far counts.
  progress last_of(int64_t until_ms, progress now) {
    if (auto at = std::ranges::find(awaited_, until_ms, &entry::until_ms); at != awaited_.end())
      return at->last;
    if (awaited_.size() == max_awaited_times)
      awaited_.erase(awaited_.begin());
    awaited_.push_back({until_ms, now});
    return now;
  }

private:
  struct entry {
    int64_t until_ms = 0;
    progress last;
  };

  std::vector<entry> awaited_;
};

} // namespace touchline::actors
