// What the courier and the payment service have been asked, for both tests.
#pragma once

#include "parcels_messages.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace parcels {

/// Actions have names such as "book p1/hare", "release p1/hare" and "refund p1".
class ledger {
public:
  static constexpr size_t max_courier_requests_a_second = 5;

  static std::string action_of(const CourierRequest& x) {
    return (x.release() ? "release " : "book ") + x.parcel() + '/' + x.courier();
  }

  /// Counts a request towards the courier's limit, whether or not it succeeds.
  void note_courier_request(int64_t now_ms) { courier_times_ms_.push_back(now_ms); }

  /// A service acts once for each idempotency key.
  void act(const std::string& action, const std::string& key) {
    keys_[action].insert(key);
    actions_[key].insert(action);
  }

  bool has(const std::string& action) const { return keys_.contains(action); }

  /// The actions whose names begin with `prefix`.
  std::set<std::string> actions(const std::string& prefix) const {
    std::set<std::string> found;
    for (const auto& [action, keys] : keys_)
      if (action.starts_with(prefix))
        found.insert(action);
    return found;
  }

  /// Actions that were repeated or suppressed, and requests beyond the limit.
  std::vector<std::string> problems() const {
    std::vector<std::string> found;
    for (const auto& [action, keys] : keys_)
      if (keys.size() > 1)
        found.push_back('"' + action + "\" happened more than once.");
    for (const auto& [key, actions] : actions_)
      if (actions.size() > 1)
        found.push_back('"' + *actions.begin() + "\" has the key of another action.");
    for (auto i = max_courier_requests_a_second; i < courier_times_ms_.size(); ++i)
      if (const auto ms
          = courier_times_ms_[i] - courier_times_ms_[i - max_courier_requests_a_second];
          ms < 1'000)
        found.push_back("The courier got six requests in " + std::to_string(ms) + " ms.");
    return found;
  }

private:
  std::map<std::string, std::set<std::string>> keys_;
  std::map<std::string, std::set<std::string>> actions_;
  std::vector<int64_t> courier_times_ms_;
};

} // namespace parcels
