#include "actors/runtime/runtime.hpp"

#include "actors/runtime/effects/effect_dispatcher.hpp"
#include "actors/runtime/local_messages.hpp"

#include <caf/actor_system.hpp>

#include <thread>

namespace touchline::actors {

std::unique_ptr<runtime> runtime::start(caf::actor_system& system, runtime_setup setup,
                                        replicated_storage storage) {
  std::unique_ptr<runtime> result{new runtime{system, setup, *storage.store}};
  result->host(std::move(setup), std::move(storage));
  return result;
}

runtime::runtime(caf::actor_system& system, runtime_setup setup, storage::store& store)
  : system_{system},
    store_{store},
    kinds_{std::move(setup.kinds)},
    time_{*setup.time},
    routes_{std::make_unique<router>(setup.options.partitions)},
    metrics_{std::make_unique<runtime_metrics>(system, setup.options.partitions)} {}

void runtime::host(runtime_setup setup, replicated_storage storage) {
  auto entities = std::make_shared<entity_environment>();
  entities->store = storage.store;
  entities->kinds = &kinds_;
  entities->time = setup.time;
  entities->routes = routes_.get();
  entities->metrics = metrics_.get();
  entities->options = setup.options;
  entities->node = std::move(setup.node);
  entities->spans = setup.spans;
  entities->guard = std::move(setup.guard);
  entities->before_decision = std::move(setup.before_decision);
  running_ = entities->running;
  partition_environment environment{std::move(entities), storage.log, routes_.get(), metrics_.get(),
                                    nullptr};
  environment.failures = failures_;
  environment.aside = setup.aside;
  environment.background = std::move(setup.background);
  environment.effects = effects_
    = system_.spawn<effect_dispatcher, caf::lazy_init>(environment.entities);
  runs_effects_ = environment.runs_effects;
  watch(effects_, "effect dispatcher", failure_);
  supervisor_ = system_.spawn<supervisor_actor>(std::move(environment), failure_,
                                                std::move(storage.step_down));
  watch(supervisor_, "partition supervisor", failure_);
}

void runtime::lead(uint32_t index, uint64_t epoch) {
  caf::anon_send(supervisor_, lead_partition{index, epoch});
}

void runtime::follow(uint32_t index, refusal why) {
  caf::anon_send(supervisor_, follow_partition{index, std::move(why)});
}

void runtime::run_effects(std::shared_ptr<effect_executor> executor) {
  const auto is_running = executor != nullptr;
  caf::anon_send(effects_, executor_changed{std::move(executor)});
  runs_effects_->store(is_running);
}

void runtime::begin_end() {
  caf::anon_send_exit(effects_, caf::exit_reason::user_shutdown);
  caf::anon_send_exit(supervisor_, caf::exit_reason::user_shutdown);
}

runtime::~runtime() {
  {
    caf::scoped_actor self{system_};
    begin_end();
    self->wait_for(supervisor_);
  }
  // Partitions and entities that were told to end may still be in the middle of a message.
  while (running_->load() > 0)
    std::this_thread::sleep_for(std::chrono::microseconds{100});
}

bool runtime::settle(int64_t timeout_ms, int64_t begun_until_ms, bool waits_for_store) {
  caf::scoped_actor self{system_};
  auto deadline = time_.steady_ms() + timeout_ms;
  uint64_t handled_before = 0;
  bool idle_before = false;
  while (time_.steady_ms() < deadline && !failure()) {
    bool idle = true;
    uint64_t handled = 0;
    for (uint32_t i = 0; i < routes_->partitions(); ++i) {
      auto partition = routes_->at(i);
      idle = idle && partition;
      if (!partition)
        continue;
      self
        ->request(partition, std::chrono::seconds{1},
                  activity_query{begun_until_ms, waits_for_store})
        .receive(
          [&](const activity& x) {
            idle = idle && x.idle;
            handled += x.handled;
          },
          [&](const caf::error&) { idle = false; });
    }
    if (idle && idle_before && handled == handled_before)
      return true;
    idle_before = idle;
    handled_before = handled;
    if (!idle)
      std::this_thread::sleep_for(std::chrono::microseconds{500});
  }
  return false;
}

uint64_t runtime::active_entities() {
  return static_cast<uint64_t>(metrics_->active_entities->value());
}

void runtime::begin_passivation() {
  for (uint32_t i = 0; i < routes_->partitions(); ++i)
    if (auto partition = routes_->here(i))
      caf::anon_send(partition, actors::passivate_all{});
}

void runtime::passivate_all() {
  begin_passivation();
  settle(10'000);
  store_.trim();
}

answer runtime::drop_dead_letter(const std::string& id) {
  // A partition that starts, or starts again, is there within its back-off.
  constexpr int64_t patience_ms = 10'000;
  answer result{id, UNAVAILABLE, "The partition of " + id + " is being restarted.", {}, 0, false};
  auto address = id.substr(0, id.rfind('@'));
  auto partition = routes_->find(address);
  for (auto deadline = time_.steady_ms() + patience_ms;
       !partition && time_.steady_ms() < deadline;) {
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    partition = routes_->find(address);
  }
  if (!partition)
    return result;
  caf::scoped_actor self{system_};
  self->request(partition, std::chrono::seconds{30}, drop_request{id})
    .receive([&result](const answer& x) { result = x; },
             [&result](const caf::error&) {
               result.text = "Dropping " + result.id
                             + " was not confirmed. Check whether the dead letter still exists.";
             });
  return result;
}

void runtime::fail_entity(const std::string& address) {
  if (auto partition = routes_->find(address))
    caf::anon_send(partition, fail_request{address});
}

void runtime::fail_partition(uint32_t index) {
  if (auto partition = routes_->at(index))
    caf::anon_send(partition, fail_request{});
}

std::optional<refusal> runtime::failure() const {
  return failure_->get();
}

} // namespace touchline::actors
