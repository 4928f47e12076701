// The one command or read that a test is waiting for.
//
// A refused command leaves no record, so a delayed copy of it could succeed later, after the test
// has been told that it failed. Copies of earlier requests are therefore kept from the handlers.
#pragma once

#include "nodes/simulation/kit/determinism_check.hpp"

#include <optional>
#include <set>
#include <string>
#include <utility>

namespace touchline::simulated {

class current_request {
public:
  /// Ends the previous request.
  void begin(std::string id) {
    *this = {};
    id_ = std::move(id);
  }

  /// From now on, copies that have no record yet are refused with `why`.
  void withdraw(refusal why) { withdrawn_ = std::move(why); }

  /// The answer to a request that must not reach its handler.
  std::optional<refusal> obstacle(const std::string& id) const {
    return id == id_ ? withdrawn_ : refusal{CONFLICT, "This request has ended."};
  }

  /// Notes what a decision about the message `id` says about this request.
  void note(const std::string& id, const decision_result& result) {
    const auto add = [this](const refusal& x) { refusals_.emplace(x.code, x.text); };
    if (!result) {
      if (id == id_)
        add(result.error());
      return;
    }
    if (id == id_ && result->refused)
      add(*result->refused);
    is_deferred_ = is_deferred_ || (id == id_ && result->deferred);
    for (const auto& late : result->late_answers)
      if (late.command == id_)
        add(late.outcome);
  }

  /// Whether an answer is the outcome, and not a temporary failure of the cluster. Handlers may use
  /// the same codes as those.
  bool is_final(const answer& x) const {
    return (!is_retryable(x.code) && x.code != STORAGE_FAILED)
           || refusals_.contains({x.code, x.text});
  }

  bool is_deferred() const noexcept { return is_deferred_; }

private:
  std::string id_;
  std::optional<refusal> withdrawn_;
  std::set<std::pair<ErrorCode, std::string>> refusals_;
  bool is_deferred_ = false;
};

} // namespace touchline::simulated
