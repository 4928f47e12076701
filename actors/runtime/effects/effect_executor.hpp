// Where attempts of effects run: on threads in a server, and in simulated time in the test kit. The
// dispatcher decides when they run.
#pragma once

#include "touchline/effect_client.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace touchline::actors {

/// The effects of this process's application.
std::span<const detail::effect_definition> installed_effects();

/// Sets them, before the first node starts. `install` in nodes/application/ calls this.
void install_effects(std::vector<detail::effect_definition> effects);

/// Null if no effect has this message number.
const detail::effect_definition* find_effect(uint32_t number);

/// The bytes of a reply, or a refusal.
using attempt_result = tl::expected<std::string, refusal>;

/// The refusal of an attempt's client once the attempt has been asked to stop.
refusal attempt_stopped();

/// Calls an effect's function, for which `client_of` returns `client`. An exception becomes a
/// refusal that leads to a retry.
attempt_result run_attempt(const detail::effect_definition::function& function,
                           const google::protobuf::Message& body, const effect_attempt& attempt,
                           entity_client* client);

/// One attempt to run.
struct effect_job {
  const detail::effect_definition* effect = nullptr;
  std::shared_ptr<const google::protobuf::Message> body;
  /// The executor adds `settings` and `services`.
  effect_attempt attempt;
  /// The source of `attempt.stop`.
  std::stop_source stop;
  /// To be called once, from any thread. It must not be called or kept after the runtime has ended.
  std::function<void(attempt_result)> done;
  /// The executor sets it.
  std::shared_ptr<entity_client> client = {};
};

/// Only the dispatcher's actor calls these functions, so they must not block.
class effect_executor {
public:
  virtual ~effect_executor() = default;

  /// Never gets more unfinished jobs of an effect than its `concurrency`.
  virtual void start(effect_job job) = 0;

  /// The clock of delays and timeouts, which never goes back.
  virtual int64_t now_ms() const = 0;

  /// Whether it only waits for the last results, and starts nothing.
  virtual bool is_stopping() const { return false; }

  /// Whether this node is set up for a standing effect. If not, it is never due.
  virtual bool offers(uint32_t /*number*/) const { return true; }

  /// Whether it skips idle time. `note_progress` then also tells when a standing effect is due.
  virtual bool skips_time() const { return false; }

  /// Whether calls must keep waiting for their rate, so that a simulation can come to rest.
  virtual bool holds_rates() const { return false; }

  /// An attempt has failed, and will be retried.
  virtual void note_failure(uint32_t /*number*/, const std::string& /*caller*/,
                            uint32_t /*attempts*/, const std::string& /*error*/) {}

  /// No call of the effect is failing on this node any more.
  virtual void note_recovery(uint32_t /*number*/) {}

  /// An entity that this node leads asks for this standing effect, or with null for none.
  virtual void note_standing(const std::string& /*caller*/,
                             const google::protobuf::Message* /*body*/) {}

  /// `is_busy`: a result is being recorded, or an attempt is about to start. `next_ms`: the next
  /// retry or timeout, by `now_ms`.
  virtual void note_progress(bool /*is_busy*/, std::optional<int64_t> /*next_ms*/) {}

  /// When a call that waits for its rate may get further, by `now_ms`.
  virtual void note_rate_wait(std::optional<int64_t> /*next_ms*/) {}
};

} // namespace touchline::actors
