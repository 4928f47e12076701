// Reads whose answers take too long for an actor's worker: `aside` in the catalogue. The entity
// decides whether there is anything to answer; then its partition hands the read to this.
#pragma once

#include "actors/runtime/fairness/share_key.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/error.hpp"

#include <caf/message.hpp>
#include <tl/expected.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

namespace touchline::actors {

/// Such reads of one tenant that wait in a partition, or in a gateway.
inline constexpr std::size_t max_side_reads = 256;

/// The Protobuf bytes of an answer's body, or why there is none.
using side_result = tl::expected<std::string, refusal>;

/// A read that its entity has let pass.
struct side_read {
  /// `(header, M)`.
  caf::message content;
  /// The way to the entities that know what the answer is made of.
  const router* routes = nullptr;
  /// To be called once, on any thread.
  std::function<void(side_result)> done;
  std::chrono::steady_clock::time_point arrived = std::chrono::steady_clock::now();
};

/// A read does not say who sent it, so all reads of a tenant's entities have one share.
inline share_key share_of_side_read(std::string_view address) {
  return {share_kind::visitors, policy().tenant_of(address)};
}

/// What one is told for which there is no room.
inline refusal too_many_side_reads() {
  return {OVERLOADED, "Too many long-running reads are in progress. Retry in a few seconds."};
}

/// Makes answers on a thread of its own.
class side_reads {
public:
  side_reads() = default;
  side_reads(const side_reads&) = delete;
  side_reads& operator=(const side_reads&) = delete;
  virtual ~side_reads() = default;

  /// Returns at once. Thread safe.
  virtual void take(side_read read) = 0;
};

} // namespace touchline::actors
