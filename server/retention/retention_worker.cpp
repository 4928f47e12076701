#include "server/retention/retention_worker.hpp"

#include "actors/league/retention/retention.hpp"
#include "nodes/access/ask_entity.hpp"
#include "server/retention/deleted_referees.hpp"
#include "server/retention/retention_check.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <spdlog/spdlog.h>

#include <chrono>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds retention_look_interval{250};
constexpr int64_t retention_command_timeout_ms = 5'000;
constexpr int64_t longest_retention_retry_ms = int64_t{60} * 60'000;

} // namespace

retention_worker::retention_worker(task_host host, const actors::clock& time)
  : host_{std::move(host)},
    time_{time},
    erased_{host_.system.metrics().counter_singleton(
      "touchline", "retention-erasures", "People who were erased after their retention period.",
      "1", true)},
    retries_{host_.system,
             host_.jobs,
             {.name = "retention",
              .longest_delay_ms = longest_retention_retry_ms,
              .failures = host_.system.metrics().counter_singleton(
                "touchline", "retention-failures",
                "Failed retention checks and releases of deleted accounts, which will be retried.",
                "1", true)}},
    changes_{host_.runtime, std::string{actors::retention::kind}},
    client_{
      host_.system, host_.runtime.routes(), time_, {.deadline_ms = retention_command_timeout_ms}},
    thread_{retention_look_interval, [this] { look(); }} {}

void retention_worker::look() {
  if (!host_.runtime.routes().suspension().empty())
    return;
  const auto& routes = host_.runtime.routes();
  for (const auto& address : changes_.take())
    visits_[address].is_stale = true;
  std::erase_if(visits_, [&routes](const auto& entry) {
    const auto& [address, next] = entry;
    return !routes.here(routes.index_of(address)) || (!next.is_stale && next.check_ms == 0);
  });
  retries_.clear_if([this](const auto& address) { return !visits_.contains(address); });
  for (auto& [address, next] : visits_) {
    if (!(next.is_stale || is_check_due(next.check_ms)) || !retries_.may_try(address))
      continue;
    const auto pyramid = address.substr(address.find('/') + 1);
    const auto visited = visit(pyramid);
    if (thread_.is_ending())
      return;
    retries_.record(address, "the retention check of " + pyramid, visited);
    next = visited.value_or(next_visit{});
  }
}

/// A clock that is behind would withdraw the notices that have been given, so the check waits.
bool retention_worker::is_check_due(int64_t check_ms) const {
  const auto time = time_.read();
  return time.doubt.behind_ms == 0
         && is_due_or_misdated(check_ms, time.now_ms, actors::retention_day_ms);
}

tl::expected<retention_worker::next_visit, refusal> retention_worker::visit(
  const std::string& pyramid) {
  RetentionGet question;
  question.set_pyramid(pyramid);
  const auto league = ask_entity<Retention>(client_, std::move(question));
  if (!league)
    return tl::unexpected{league.error()};
  const auto is_due = league->months() > 0 && is_check_due(league->next_check_ms());
  if (!is_due && league->deleted_accounts().empty())
    return next_visit{false, league->next_check_ms()};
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
  return next_visit{};
}

} // namespace touchline::nodes
