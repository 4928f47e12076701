// Who waits outside for the answers to commands that an entity has recorded and answers later.
// Knows no actor and no clock.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace touchline::actors {

/// `Caller` is how to reach one.
template <class Caller>
class deferred_callers {
public:
  /// A caller, and the id of the command whose answer it waits for.
  using waiting = std::pair<std::string, Caller>;

  /// Keeps a caller of the command `id` to `address`. After tick `until_tick` nobody waits any
  /// longer: a bound on what is kept, not a deadline.
  void keep(const std::string& address, const std::string& id, Caller caller, uint64_t until_tick) {
    callers_[{address, id}].push_back({std::move(caller), until_tick});
  }

  /// Takes out everybody who waits for this answer, in the order in which they came.
  std::vector<Caller> take(const std::string& address, const std::string& id) {
    std::vector<Caller> out;
    if (auto found = callers_.extract({address, id}))
      for (auto& x : found.mapped())
        out.push_back(std::move(x.caller));
    return out;
  }

  /// Takes out everybody who waits for an answer of this entity.
  std::vector<waiting> take_of(const std::string& address) {
    std::vector<waiting> out;
    for (auto at = callers_.lower_bound({address, {}});
         at != callers_.end() && at->first.first == address; at = callers_.erase(at))
      for (auto& x : at->second)
        out.emplace_back(at->first.second, std::move(x.caller));
    return out;
  }

  /// Takes out who has waited until this tick.
  std::vector<waiting> take_late(uint64_t tick) {
    std::vector<waiting> out;
    for (auto at = callers_.begin(); at != callers_.end();) {
      std::erase_if(at->second, [&](kept& x) {
        if (tick < x.until_tick)
          return false;
        out.emplace_back(at->first.second, std::move(x.caller));
        return true;
      });
      at = at->second.empty() ? callers_.erase(at) : std::next(at);
    }
    return out;
  }

  /// Takes out everybody.
  std::vector<waiting> take_all() {
    std::vector<waiting> out;
    for (auto& [key, callers] : std::exchange(callers_, {}))
      for (auto& x : callers)
        out.emplace_back(key.second, std::move(x.caller));
    return out;
  }

private:
  struct kept {
    Caller caller;
    uint64_t until_tick = 0;
  };

  /// By address and command id.
  std::map<std::pair<std::string, std::string>, std::vector<kept>> callers_;
};

} // namespace touchline::actors
