// The actor that runs the effects of the entities that its node leads. It stores nothing: pending
// effects are in their callers' records, and pauses in effect_control.
#pragma once

#include "actors/runtime/effects/effect_queue.hpp"
#include "actors/runtime/message_sender.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <map>
#include <memory>
#include <set>

namespace touchline::actors {

/// How old a dispatcher's knowledge of the pauses may be, and how long it waits for newer.
inline constexpr int64_t pause_check_ms = 1'000;

/// Operators' questions in progress on one node. One more is refused with OVERLOADED.
inline constexpr size_t max_effects_questions = 16;

class effect_dispatcher : public caf::event_based_actor {
public:
  effect_dispatcher(caf::actor_config& config, std::shared_ptr<const entity_environment> node);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.effects"; }

private:
  struct survey;

  void take_changes(const effects_committed& report);
  void tick();
  /// Starts what can start. Every message ends with it.
  void advance();
  /// Whether `pauses_` can be relied on. Asks for newer ones when it is time.
  bool check_pauses();
  void ask(std::string to, const outgoing_message& message, int64_t timeout_ms,
           answer_callback done);

  void take_question(const effects_question& question, caf::response_promise promise);
  EffectsReport answer_for_partition(const effects_question& question,
                                     const std::vector<uint32_t>& effects);
  void begin_survey(const std::shared_ptr<survey>& job);

  effect_surroundings around_;
  message_sender sender_;
  std::map<uint32_t, effect_queue> queues_;
  std::set<caf::actor_addr> partitions_;
  PausedEffects pauses_;
  /// When the last question about the pauses ended, by the steady clock.
  std::optional<int64_t> checked_ms_;
  bool knows_pauses_ = false;
  bool is_checking_ = false;
  bool is_control_down_ = false;
  bool is_ticking_ = false;
  size_t surveys_ = 0;
};

} // namespace touchline::actors
