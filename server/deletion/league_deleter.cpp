#include "server/deletion/league_deleter.hpp"

#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/access/ask_entity.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/erasure/node_purge.hpp"
#include "nodes/records/stored_state.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds deletion_look_interval{500};
constexpr int64_t deletion_command_timeout_ms = 5'000;

tl::expected<League, refusal> league_described(actors::client& client, const std::string& pyramid) {
  PyramidDescribe question;
  question.set_pyramid(pyramid);
  return ask_entity<League>(client, std::move(question));
}

/// The league's key, and those of the leagues that say they have joined it. None if it has joined
/// another league itself, whose divisions would go with it.
tl::expected<std::vector<std::string>, refusal> keys_to_delete(actors::client& client,
                                                               const std::string& pyramid) {
  const auto league = league_described(client, pyramid);
  if (!league)
    return tl::unexpected{league.error()};
  if (!league->joined_to().empty())
    return {};
  std::vector<std::string> keys{pyramid};
  for (auto& key : actors::member_pyramids(*league)) {
    const auto member = league_described(client, key);
    if (!member)
      return tl::unexpected{member.error()};
    if (member->joined_to() == pyramid && key != pyramid)
      keys.push_back(std::move(key));
  }
  return keys;
}

tl::expected<LeagueDeletion, refusal> end_grace_period(actors::client& client,
                                                       const std::string& pyramid) {
  const auto keys = keys_to_delete(client, pyramid);
  if (!keys)
    return tl::unexpected{keys.error()};
  if (keys->empty()) {
    spdlog::warn("cancelling the deletion of {}, because it has joined another league", pyramid);
    DeletionCancel cancel;
    cancel.set_pyramid(pyramid);
    return ask_entity<LeagueDeletion>(client, std::move(cancel));
  }
  DeletionAdvance advance;
  advance.set_pyramid(pyramid);
  advance.set_completed(GRACE_PERIOD);
  advance.mutable_keys()->Add(keys->begin(), keys->end());
  return ask_entity<LeagueDeletion>(client, std::move(advance));
}

} // namespace

league_deleter::league_deleter(task_host host)
  : host_{std::move(host)},
    time_{host_.runtime.time()},
    deleted_{host_.system.metrics().counter_singleton(
      "touchline", "leagues-deleted", "Leagues that were deleted after their grace period.", "1",
      true)},
    retries_{host_.system,
             host_.jobs,
             {.name = "deletion",
              .failures = host_.system.metrics().counter_singleton(
                "touchline", "league-deletion-failures",
                "Failed attempts to delete a league, which will be retried.", "1", true)}},
    client_{
      host_.system, host_.runtime.routes(), time_, {.deadline_ms = deletion_command_timeout_ms}},
    thread_{deletion_look_interval, [this] { look(); }} {}

bool league_deleter::is_here(const std::string& address) const {
  const auto& routes = host_.runtime.routes();
  return static_cast<bool>(routes.here(routes.index_of(address)));
}

/// Visits only the leagues whose deletion was ever requested.
void league_deleter::look() {
  if (!host_.runtime.routes().suspension().empty())
    return;
  std::erase_if(known_, [this](const auto& x) { return !is_here(x.first); });
  retries_.clear_if([this](const auto& address) { return !address.empty() && !is_here(address); });
  if (!retries_.may_try())
    return;
  const auto addresses
    = addresses_with(host_.runtime.store(), std::string{actors::league_deletion::kind} + '/');
  if (!addresses) {
    retries_.fail({}, "listing the requests for deletion", addresses.error());
    return;
  }
  retries_.clear_if([&addresses](const auto& x) { return std::ranges::count(*addresses, x) == 0; });
  for (const auto& address : *addresses) {
    if (!is_here(address) || !retries_.may_try(address))
      continue;
    const auto pyramid = address.substr(address.find('/') + 1);
    const auto done = look_at(address, pyramid);
    if (thread_.is_ending())
      return;
    retries_.record(address, "the deletion of " + pyramid, done);
  }
}

tl::expected<void, refusal> league_deleter::look_at(const std::string& address,
                                                    const std::string& pyramid) {
  auto& known = known_[address];
  const auto position = host_.runtime.store().last_position(address).value_or(0);
  if (position != known.position) {
    DeletionGet question;
    question.set_pyramid(pyramid);
    auto request = ask_entity<LeagueDeletion>(client_, std::move(question));
    if (!request && request.error().code != NOT_FOUND)
      return tl::unexpected{std::move(request.error())};
    known = {position, request.value_or(LeagueDeletion{})};
  }
  const auto now = time_.read();
  if (actors::is_deletion_misdated(known.request, now.latest_ms())) {
    spdlog::warn("a wrong clock dated the deletion of {}, so its grace period starts again",
                 pyramid);
    known = {};
    return end_grace_period(client_, pyramid).map([](const auto&) {});
  }
  const auto is_due = known.request.stage() == GRACE_PERIOD
                        ? now.earliest_ms() >= known.request.due_ms()
                        : known.request.stage() != NO_DELETION;
  if (!is_due)
    return {};
  // The store can lag behind the entity, so the entity is asked again afterwards.
  return carry_out(pyramid, std::exchange(known, {}).request);
}

tl::expected<void, refusal> league_deleter::carry_out(const std::string& pyramid,
                                                      LeagueDeletion request) {
  // Checked first, so that the request can still be cancelled.
  if (!host_.runtime.routes().uses_archive())
    return tl::unexpected{needs_finished_upgrade("deletion")};
  const auto access = host_.connect([this] { return thread_.is_ending(); });
  if (!access)
    return tl::unexpected{access.error()};
  spdlog::info("deleting the league {}", pyramid);
  while (request.stage() != NO_DELETION) {
    DeletionAdvance advance;
    advance.set_pyramid(pyramid);
    advance.set_completed(request.stage());
    auto next = request.stage() == GRACE_PERIOD
                  ? end_grace_period(client_, pyramid)
                  : do_stage(request, **access).and_then([&] {
                      return ask_entity<LeagueDeletion>(client_, advance);
                    });
    if (!next)
      return tl::unexpected{std::move(next.error())};
    if (request.stage() == ERASING_DATA) {
      deleted_->inc();
      spdlog::info("the deletion of the league {} is complete", pyramid);
    }
    request = std::move(*next);
  }
  return {};
}

tl::expected<void, refusal> league_deleter::do_stage(const LeagueDeletion& request,
                                                     league_access& access) {
  for (const auto& key : request.keys()) {
    const auto done = request.stage() == CLOSING_KEYS ? close_tenant(access, key)
                                                      : erase_closed_tenant(access, key, [this] {
                                                          return thread_.is_ending();
                                                        }).map([](size_t) {});
    if (!done)
      return done;
  }
  // The nodes then remove the league from their logs and free pages too.
  if (request.stage() == ERASING_DATA)
    return order_purge(access).map([](uint64_t) {});
  return {};
}

} // namespace touchline::nodes
