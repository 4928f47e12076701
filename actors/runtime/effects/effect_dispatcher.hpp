// The actor that runs the effects of the entities that its node leads. It stores nothing: pending
// effects are in their callers' records, and pauses in effect_control.
#pragma once

#include "actors/runtime/effects/effect_queue.hpp"
#include "actors/runtime/effects/rate_coordinator.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <map>
#include <memory>

namespace touchline::actors {

/// How old a dispatcher's knowledge of the pauses may be, and how long it waits for newer.
inline constexpr int64_t pause_check_ms = 1'000;

/// Operators' questions in progress on one node. One more is refused with OVERLOADED.
inline constexpr size_t max_effects_questions = 16;

/// Effects whose rates one node coordinates. A request for one more is refused with TOO_LARGE.
inline constexpr size_t max_coordinated_rates = 4'096;

class effect_dispatcher : public caf::event_based_actor {
public:
  effect_dispatcher(caf::actor_config& config, std::shared_ptr<const entity_environment> node);

  caf::behavior make_behavior() override;
  void on_exit() override;
  resume_result resume(caf::execution_unit* unit, size_t max_messages) override;

  const char* name() const override { return "touchline.effects"; }

private:
  struct survey;

  void take_changes(const effects_committed& report);
  void change_executor(const std::shared_ptr<effect_executor>& executor);
  void tick();
  /// Starts what can start. Every message ends with it.
  void advance();
  /// Sends an extra tick if `due_ms`, by the executor's clock, is before the next regular one.
  void tick_at(int64_t due_ms);
  /// Whether `pauses_` can be relied on. Asks for newer ones when it is time.
  bool check_pauses();
  void take_permit_request(const effects_question& question, caf::response_promise promise);

  void take_question(const effects_question& question, caf::response_promise promise);
  EffectsReport answer_for_partition(const effects_question& question,
                                     const std::vector<uint32_t>& effects);
  void begin_survey(const std::shared_ptr<survey>& job);

  effect_surroundings around_;
  message_sender sender_;
  std::map<uint32_t, effect_queue> queues_;
  std::map<uint32_t, rate_coordinator> rates_;
  /// The actors that have reported calls, with their indexes.
  std::map<caf::actor_addr, uint32_t> partitions_;
  PausedEffects pauses_;
  /// When the last question about the pauses ended, by the steady clock.
  std::optional<int64_t> checked_ms_;
  bool knows_pauses_ = false;
  bool is_checking_ = false;
  bool is_control_down_ = false;
  bool is_ticking_ = false;
  /// When the next extra tick comes, by the steady clock.
  int64_t extra_tick_ms_ = 0;
  size_t calls_in_turn_ = 0;
  size_t surveys_ = 0;
};

} // namespace touchline::actors
