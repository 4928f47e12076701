// Grants the permits of one effect for the whole cluster, on the node that leads the effect's
// rate_entity. No permit leaves it before a successor is certain to count it.
#pragma once

#include "actors/runtime/effects/effect_surroundings.hpp"
#include "actors/runtime/effects/permit_pool.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace touchline::actors {

/// The permits of a longer period are stored. For a shorter one, a new leader waits instead.
inline constexpr int64_t max_unstored_period_ms = 2'000;

bool is_valid_permit_request(const EffectPermitsRequest& x);

/// Belongs to the dispatcher's actor.
class rate_coordinator {
public:
  using reply_function = std::function<void(const tl::expected<EffectPermits, refusal>&)>;

  rate_coordinator(uint32_t effect, int64_t period_ms, const effect_surroundings& around);

  /// Answers a valid request that has arrived at a partition of this node.
  void take_request(const EffectPermitsRequest& request, uint32_t partition, reply_function reply);

  /// Follows changes of the leader, and stores how much time has passed.
  void advance();

  /// Stops granting permits until the next `advance`.
  void resign();

  bool is_writing() const noexcept { return term_ && term_->is_writing; }

  /// When `advance` has something to store, by the executor's clock.
  std::optional<int64_t> next_ms() const;

private:
  struct held_reply {
    EffectPermits permits;
    int64_t granted_ms = 0;
    reply_function reply;
  };

  /// The time for which this node grants permits. Its times follow the entity's clock.
  struct term {
    uint32_t partition = 0;
    caf::actor leader;
    /// False until `upgrade finish`.
    bool may_store = false;
    /// Nothing until the claim has succeeded.
    std::optional<permit_pool> pool;
    uint64_t epoch = 0;
    /// From the executor's clock to the entity's.
    int64_t offset_ms = 0;
    /// A successor waits for permits that expire by then.
    int64_t leased_until_ms = 0;
    /// When the last permit that relies on the lease expires.
    int64_t needed_until_ms = 0;
    /// Until then a successor would wait for something, so it must learn how much time has passed.
    int64_t stored_until_ms = 0;
    int64_t written_ms = 0;
    int64_t requested_ms = 0;
    /// The permits for the next write, by their expiry and key.
    std::map<int64_t, std::map<uint64_t, uint32_t>> unstored;
    /// Replies that wait for the next write, and for the current one.
    std::vector<held_reply> waiting;
    std::vector<held_reply> writing;
    bool is_writing = false;
  };

  int64_t now_ms() const { return around_.now_ms() + term_->offset_ms; }
  bool may_store() const;
  void check_term();
  void begin_term(uint32_t partition);
  void take_claim(const answer& x);
  bool stores_permits() const { return term_->may_store && period_ms_ > max_unstored_period_ms; }
  std::optional<int64_t> next_write_ms() const;
  void write();
  /// Sends a command to the entity, or before `upgrade finish` has the leadership confirmed.
  /// `done` is called only if that succeeds within the term.
  void commit(const outgoing_message& command, answer_callback done);
  uint64_t unique_number();

  const uint32_t effect_;
  const effect_surroundings& around_;
  /// The partition of the entity.
  const uint32_t home_;
  int64_t period_ms_;
  std::shared_ptr<term> term_;
  /// By the executor's clock: the earliest next claim, and until when permits from before `upgrade
  /// finish` may count.
  int64_t next_claim_ms_ = 0;
  int64_t unfinished_until_ms_ = 0;
  uint64_t numbers_ = 0;
};

} // namespace touchline::actors
