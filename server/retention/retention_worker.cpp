#include "server/retention/retention_worker.hpp"

#include "actors/retention/retention.hpp"
#include "nodes/access/ask_entity.hpp"
#include "server/retention/deleted_referees.hpp"
#include "server/retention/retention_check.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds retention_look_interval{250};
constexpr int64_t retention_command_timeout_ms = 5'000;
constexpr int64_t first_retention_retry_ms = 1'000;
constexpr int64_t longest_retention_retry_ms = int64_t{60} * 60'000;

} // namespace

retention_worker::retention_worker(task_host host, const actors::clock& time)
  : host_{std::move(host)},
    time_{time},
    erased_{host_.system.metrics().counter_singleton(
      "touchline", "retention-erasures", "People who were erased after their retention period.",
      "1", true)},
    failures_{host_.system.metrics().counter_singleton(
      "touchline", "retention-failures",
      "Failed retention checks and releases of deleted accounts, which will be retried.", "1",
      true)},
    changes_{host_.runtime, std::string{actors::retention::kind}},
    client_{
      host_.system, host_.runtime.routes(), time_, {.deadline_ms = retention_command_timeout_ms}},
    thread_{retention_look_interval, [this] { look(); }} {}

void retention_worker::look() {
  if (!host_.runtime.routes().suspension().empty())
    return;
  const auto& routes = host_.runtime.routes();
  // A failed visit can have changed the entity itself, so a change does not end its backoff.
  for (const auto& address : changes_.take())
    if (auto& next = visits_[address]; next.backoff_ms == 0)
      next.due_ms = 0;
  std::erase_if(visits_, [&](auto& entry) { return !routes.here(routes.index_of(entry.first)); });
  for (auto at = visits_.begin(); at != visits_.end() && !thread_.is_ending();) {
    auto& [address, next] = *at;
    if (next.due_ms > time_.now_ms()) {
      ++at;
      continue;
    }
    const auto pyramid = address.substr(address.find('/') + 1);
    const auto due_ms = visit(pyramid);
    if (due_ms) {
      next = {*due_ms};
    } else if (!thread_.is_ending()) {
      next.backoff_ms
        = std::clamp(2 * next.backoff_ms, first_retention_retry_ms, longest_retention_retry_ms);
      next.due_ms = time_.now_ms() + next.backoff_ms;
      failures_->inc();
      spdlog::warn("the retention check of {} will be retried: {}", pyramid, due_ms.error().text);
    }
    at = due_ms == 0 ? visits_.erase(at) : std::next(at);
  }
}

tl::expected<int64_t, refusal> retention_worker::visit(const std::string& pyramid) {
  RetentionGet question;
  question.set_pyramid(pyramid);
  const auto league = ask_entity<Retention>(client_, std::move(question));
  if (!league)
    return tl::unexpected{league.error()};
  const auto is_due = league->months() > 0 && league->next_check_ms() <= time_.now_ms();
  if (!is_due && league->deleted_accounts().empty())
    return league->next_check_ms();
  const auto stop = [this] { return thread_.is_ending(); };
  const auto access = host_.connect(stop);
  if (!access)
    return tl::unexpected{access.error()};
  actors::client sender{(*access)->system(), (*access)->routes(), time_, (*access)->sending()};
  if (auto done = release_deleted_referees(**access, sender, pyramid, *league); !done)
    return tl::unexpected{std::move(done.error())};
  const auto erased
    = is_due ? check_retention(**access, time_, pyramid, league->months(), stop) : size_t{0};
  if (!erased)
    return tl::unexpected{erased.error()};
  erased_->inc(static_cast<int64_t>(*erased));
  if (*erased > 0)
    spdlog::info("erased {} people of {} after their retention period", *erased, pyramid);
  // The next look asks the entity again.
  return time_.now_ms();
}

} // namespace touchline::nodes
