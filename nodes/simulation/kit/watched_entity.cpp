#include "nodes/simulation/kit/watched_entity.hpp"

#include "actors/runtime/entities/handler_mistakes.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/cron_schedules.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/operations.hpp"

#include <fmt/format.h>

#include <memory>
#include <utility>

namespace touchline::simulated {

namespace {

class watched_entity final : public actors::entity {
public:
  watched_entity(const actors::entity_kind& kind, entity_watchers& watchers)
    : kind_{kind},
      watchers_{watchers},
      live_{kind.create()} {}

  decision_result decide(const header& head, uint32_t number,
                         const google::protobuf::Message& body) override {
    // Nodes send these all the time. They would fill the trace and use up the aimed crashes.
    if ((number == number_of<PausedEffectsGet>) || (number == number_of<CronUpdate>)
        || (number == number_of<EffectRateClaim>) || (number == number_of<EffectRateUpdate>)) {
      events_.clear();
      return live_->decide(head, number, body);
    }
    if (head.from_outside() && watchers_.requests)
      if (auto obstacle = watchers_.requests->obstacle(head.id))
        return tl::unexpected{std::move(*obstacle)};
    const std::shared_ptr<google::protobuf::Message> copy{body.New()};
    copy->CopyFrom(body);
    return watch(head, number, catalogue_data::find(number)->name,
                 show_message(number, body) + (head.from_outside() ? "" : " from " + head.from),
                 [head, number, copy](entity& x) { return x.decide(head, number, *copy); });
  }

  decision_result fire(const header& head, const timer_fired& timer) override {
    return watch(head, number_of<DeadlinePassed>, "timer_fired", "timer \"" + timer.name + '"',
                 [head, timer](entity& x) { return x.fire(head, timer); });
  }

  decision_result take_reply(const header& head, const actors::call_result& result) override {
    const auto subject = "the reply to " + catalogue_data::find(result.number)->name;
    return watch(head, number_of<EntityReply>, subject,
                 subject + ", " + show_outcome(result.number, result.outcome, result.reply),
                 [head, result](entity& x) { return x.take_reply(head, result); });
  }

  std::optional<standing_effect> wanted_effect(const std::string& key) const override {
    auto wanted = live_->wanted_effect(key);
    if (const auto mistake = actors::find_standing_mistake(wanted))
      watchers_.determinism.add_finding(*mistake);
    return wanted;
  }

  std::string replay_problem(const std::string& address) const override {
    return live_->replay_problem(address);
  }

  void apply_decided() override {
    watchers_.determinism.apply(kind_, *live_, std::exchange(events_, {}));
  }

  bool apply(std::string_view event) override { return live_->apply(event); }
  int64_t deadline_ms() const override { return live_->deadline_ms(); }
  const google::protobuf::Message& state_message() const override { return live_->state_message(); }

  std::unique_ptr<google::protobuf::Message> event_message(std::string_view event) const override {
    return live_->event_message(event);
  }

  std::string save() const override { return live_->save(); }
  bool load(std::string_view bytes) override { return live_->load(bytes); }

private:
  decision_result watch(const header& head, uint32_t number, const std::string& subject,
                        const std::string& input, const decide_call& call) {
    const auto log = [&](const std::string& outcome) {
      if (watchers_.log)
        watchers_.log->add(fmt::format("{} gets {}: {}", head.to, input, outcome));
    };
    if (watchers_.on_decision)
      watchers_.on_decision(head.to);
    decision_result result;
    try {
      result = watchers_.determinism.decide(kind_, *live_, head, number, subject, call);
    } catch (const std::exception& failure) {
      log(fmt::format("throws ({})", failure.what()));
      throw;
    }
    log(result ? show_decision(*live_, *result)
               : "refuses with " + show_outcome(number, result.error(), {}));
    if (watchers_.requests)
      watchers_.requests->note(head.message_id(), result);
    if (result)
      for (const auto& mistake : {actors::find_answer_mistake(head, number, *result),
                                  actors::find_lost_message(number, *result)})
        if (mistake)
          watchers_.determinism.add_finding(*mistake);
    events_ = result ? result->events : std::vector<std::string>{};
    return result;
  }

  const actors::entity_kind& kind_;
  entity_watchers& watchers_;
  std::unique_ptr<entity> live_;
  /// Of the last decision.
  std::vector<std::string> events_;
};

} // namespace

actors::entity_kinds watched_kinds(entity_watchers& watchers) {
  std::vector<actors::entity_kind> kinds;
  for (const auto& kind : actors::installed_kinds().all())
    kinds.emplace_back(kind).create
      = [&kind, &watchers] { return std::make_unique<watched_entity>(kind, watchers); };
  return actors::entity_kinds{std::move(kinds)};
}

} // namespace touchline::simulated
