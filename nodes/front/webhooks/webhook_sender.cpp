#include "nodes/front/webhooks/webhook_sender.hpp"

#include "nodes/telemetry/shown_metrics.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::front {

namespace {

constexpr std::chrono::milliseconds webhook_poll_interval{50};

template <class Result>
bool has_finished(const std::future<Result>& job) {
  return job.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
}

} // namespace

webhook_sender::webhook_sender(gateway& services, gateway_hooks& hooks) : shared_{services, hooks} {
  if (services.config.webhooks.hosts.entries().empty())
    return;
  watch_.emplace(services.access, services.views);
  thread_.emplace(webhook_poll_interval, [this] { start_batches(); });
}

void webhook_sender::start_batches() {
  // Such a node may hold data that has been erased.
  if (!watch_ || shared_.base.around.is_held_back())
    return;
  auto& watch = *watch_;
  watch.refresh();
  const auto now_ms = shared_.base.time.steady_ms();
  auto due = watch.due(shared_.base.time.now_ms());
  size_t running = 0;
  std::map<std::string, size_t> running_by_feed;
  for (auto& [id, x] : batches_) {
    if (x.running.valid() && has_finished(x.running))
      x.rests_until_ms = now_ms + x.running.get();
    if (x.running.valid()) {
      ++running;
      ++running_by_feed[id.feed];
    }
  }
  std::erase_if(batches_, [this, &due](const auto& x) {
    if (x.second.running.valid() || std::ranges::binary_search(due, x.first))
      return false;
    shared_.retries.clear(retry_subject(x.first));
    return true;
  });
  std::erase_if(due, [this, now_ms](const webhook_id& id) {
    const auto& x = batches_[id];
    return x.running.valid() || x.rests_until_ms > now_ms
           || !shared_.retries.may_try(retry_subject(id));
  });
  std::ranges::stable_sort(due, {}, [this](const auto& id) { return batches_[id].rests_until_ms; });
  size_t waiting = 0;
  for (const auto& id : due) {
    auto& of_feed = running_by_feed[id.feed];
    if (running >= max_webhook_batches || of_feed >= max_feed_webhook_batches) {
      ++waiting;
      continue;
    }
    ++running;
    ++of_feed;
    batches_[id].running = std::async(
      std::launch::async, [this, &watch, id] { return send_webhook_batch(shared_, watch, id); });
  }
  running_ = running;
  waiting_ = waiting;
}

bool webhook_sender::start_test(std::function<void()> job, const actors::share_key& share) {
  const std::lock_guard guard{tests_mutex_};
  tests_.remove_if([](const auto& x) { return has_finished(x.second); });
  actors::share_counts running;
  for (const auto& x : tests_)
    running.add(x.first);
  if (shared_.is_closing || !running.has_room(share, max_webhook_tests))
    return false;
  tests_.emplace_back(share, std::async(std::launch::async, std::move(job)));
  return true;
}

void webhook_sender::show_metrics(caf::actor_system& system) const {
  nodes::show_total(system, "front-webhook-deliveries", "Calls of webhooks that succeeded.",
                    shared_.deliveries);
  nodes::show_total(system, "front-webhook-failures", "Calls of webhooks that failed.",
                    shared_.failures);
  nodes::show_gauge(system, "front-webhooks-sending", "Webhooks that this gateway is calling.",
                    running_);
  nodes::show_gauge(system, "front-webhooks-waiting",
                    "Webhooks that wait because this gateway is calling too many others.",
                    waiting_);
  if (watch_)
    watch_->show_metrics(system);
}

void webhook_sender::close() {
  shared_.is_closing = true;
  thread_.reset();
  batches_.clear();
  const std::lock_guard guard{tests_mutex_};
  tests_.clear();
}

} // namespace touchline::front
