// The commands and reads that a partition has accepted and not yet answered. It limits their number
// and sends their answers. An answer can be delayed after the commit for two reasons: the entity
// has deferred it, or the command's messages have not reached their receivers yet.
#pragma once

#include "actors/runtime/entities/deferred_callers.hpp"
#include "actors/runtime/options.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/partitions/pending_outcome.hpp"

namespace touchline::actors {

/// How long the answer to a command from a gateway waits for the entities that the command tells.
inline constexpr int64_t max_held_answer_ms = 1'000;

/// Every command that is `accept`ed must end in `answer_now`, directly or through `release`.
class open_commands {
public:
  open_commands(const runtime_options& options, const outbox& messages, runtime_metrics& metrics)
    : options_{options},
      outbox_{messages},
      metrics_{metrics} {}

  /// Why the partition is too busy for the message with this number, if it is.
  std::optional<refusal> check_room(uint32_t number, size_t active_entities) const;

  void accept();
  size_t size() const noexcept { return size_; }

  void answer_now(outside_caller& from, answer reply);

  /// Answers a message from outside. A message from an entity is simply not acknowledged, so its
  /// sender delivers it again.
  void refuse(waiting_message& message, const refusal& why);

  /// Counts an answer to the message with this number in the metrics.
  void count(uint32_t number, const answer& reply);

  /// Sends or delays the answers of an outcome that has been released.
  void release(pending_outcome& entry);

  /// Keeps a caller until the entity gives the answer that it has deferred.
  void defer(const std::string& address, const std::string& id, outside_caller from);

  /// Sends the answers that were held until the entity's messages of this flow were acknowledged.
  void release_held(const std::string& address, const std::string& flow);

  /// Counts one tick, and answers the callers that have waited too long.
  void tick();

  /// The partition has failed. Held answers are committed, so they are sent unchanged.
  void refuse_all(const refusal& why);

private:
  struct held_answer {
    outside_caller from;
    answer reply;
  };

  void answer_or_hold(const std::string& address, outside_caller from, answer reply);
  uint64_t tick_after(int64_t delay_ms) const;

  const runtime_options& options_;
  const outbox& outbox_;
  runtime_metrics& metrics_;
  size_t size_ = 0;
  uint64_t ticks_ = 0;
  deferred_callers<outside_caller> deferred_;
  deferred_callers<held_answer> held_;
};

} // namespace touchline::actors
