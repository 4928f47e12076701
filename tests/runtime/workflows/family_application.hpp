// The application of family.proto. Each job follows a script, and notes what happens in its status.
#pragma once

#include "family_messages.hpp"
#include "touchline/testing.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace family {

/// Whether the application's bugs have been fixed.
bool& is_fixed();

/// A cluster whose effect acts or refuses once for each idempotency key. Seed 0 has no faults.
struct world : touchline::testing::simulation {
  explicit world(uint64_t seed = 0);
  world(const world&) = delete;

  /// Starts a job without waiting for its answer. Its children's keys are KEY.0, KEY.1 and so on.
  void begin(const std::string& script, const std::vector<std::string>& children = {},
             const std::string& key = "j");
  void nudge(const std::string& text, const std::string& key = "j");
  std::string log(const std::string& key = "j") { return status<Log>("job/" + key).text(); }
  /// Such as "running" or "paused".
  std::string stage(const std::string& key = "j");
  std::string problems();
  void forget_refusals() { refused_keys_.clear(); }

  /// What the effect has done, in order.
  std::string acts;
  /// Also counts those with a known key.
  std::map<std::string, int> attempts;
  /// The idempotency key of the latest attempt.
  std::string last_key;
  /// What it refuses, and what it tries again.
  std::set<std::string> refused, failing;

private:
  std::set<std::string> keys_, refused_keys_;
};

} // namespace family
