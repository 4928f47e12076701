// Effects: functions that may do I/O, which entities and workflows call like another entity.
//
//   result_of_call<Charge> charge(const Charge&, const effect_attempt&);
//   app.effect<Charge>(charge, {.concurrency = 16});
//
// An effect runs after its caller's decision is committed, at least once, and on several threads.
// Exactly one result is recorded. It returns its reply, `refuse(...)` or `try_again(...)`. An
// exception, and a refusal whose code is retryable (touchline/errors.proto), lead to a retry.
#pragma once

#include "touchline/application.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <stdexcept>
#include <stop_token>
#include <string>
#include <utility>

namespace touchline {

/// One run of an effect.
struct effect_attempt {
  /// 32 hex digits that are the same for every attempt of a call, also after a failover or a
  /// restore. Pass it to the service that must not act twice. Empty for a standing effect.
  std::string idempotency_key;
  /// The address of the entity that called.
  std::string caller;
  /// Counts from 1, and starts again when the caller's partition gets another leader.
  uint32_t number = 1;
  /// The effect's `timeout`. Pass it on to whatever can block.
  std::chrono::milliseconds timeout{};
  /// Set at the timeout, when the result is no longer needed, and when the node stops.
  std::stop_token stop = {};
  /// For the runtime.
  std::shared_ptr<const std::map<std::string, std::string>> settings = {};
  std::shared_ptr<void> services = {};

  /// This node's value of a setting. Throws unless `application::setting` has declared it.
  const std::string& setting(const std::string& name) const {
    if (!settings || !settings->contains(name))
      throw std::out_of_range{"The setting " + name + " has no value. Declare it with .setting(\""
                              + name + "\")."};
    return settings->at(name);
  }
};

/// Ends an attempt without a result. Operators see the reason, so it must not hold a credential.
inline tl::unexpected<refusal> try_again(phrase reason) {
  return refuse(UNAVAILABLE, std::move(reason));
}

} // namespace touchline
