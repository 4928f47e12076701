// The commands and reads of a test. Each is sent again until it is answered.
//
// A refused command leaves no record, so a delayed copy of it could succeed later, after the test
// has been told that it failed. Copies of ended requests are therefore kept from the handlers.
#pragma once

#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/kit/determinism_check.hpp"
#include "nodes/simulation/kit/event_log.hpp"

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace touchline::simulated {

struct test_request {
  header head;
  outgoing_message message;
  std::optional<answer> outcome = {};
  std::string last_failure = "No node answered.";
  /// Once it is set, copies that have no record yet are refused with it.
  std::optional<refusal> withdrawn = {};
  /// Given by handlers, which may use the same codes as temporary failures of the cluster.
  std::set<std::pair<ErrorCode, std::string>> refusals = {};
  bool is_deferred = false;
};

class request_table {
public:
  request_table(simulated_cluster& cluster, event_log& log) : cluster_{cluster}, log_{log} {}

  /// Gives a request its id, and returns its number.
  uint64_t add(header head, outgoing_message message);

  /// Throws std::invalid_argument for a number that `add` has not returned.
  test_request& at(uint64_t number);

  void send_until_answered(test_request& x);
  void end(test_request& x, answer outcome);

  /// The answer to a copy that must not reach its handler.
  std::optional<refusal> obstacle(const std::string& id) const;

  /// Notes what a decision about the message `id` says about the requests.
  void note(const std::string& id, const decision_result& result);

  /// Whether all requests are answered, or wait for a later decision.
  bool is_idle() const;

  const std::vector<acknowledged_command>& acknowledged() const noexcept { return acknowledged_; }

private:
  void send_copy(test_request& x);
  void take_answer(test_request& x, const answer& given);
  bool awaits_decision(const test_request& x) const;

  simulated_cluster& cluster_;
  event_log& log_;
  std::deque<test_request> all_;
  /// Those without an outcome, by id.
  std::map<std::string, test_request*> open_;
  std::vector<acknowledged_command> acknowledged_;
};

} // namespace touchline::simulated
