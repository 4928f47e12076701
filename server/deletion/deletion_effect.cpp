#include "server/deletion/deletion_effect.hpp"

#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/sign_up/sign_up_register.hpp"
#include "messages/league/administration/sign_up.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "nodes/erasure/node_purge.hpp"
#include "server/deletion/unused_league.hpp"
#include "touchline/entity_access.hpp"

#include <spdlog/spdlog.h>

#include <utility>

namespace touchline::server {

namespace {

constexpr int64_t unused_league_settle_ms = 10'000;

tl::expected<League, refusal> league_described(entity_client& client, const std::string& pyramid) {
  PyramidDescribe question;
  question.set_pyramid(pyramid);
  return client.ask(std::move(question));
}

/// The league's key, and those of the leagues that say they have joined it. None if it has joined
/// another league itself, whose divisions would go with it.
tl::expected<std::vector<std::string>, refusal> keys_to_delete(entity_client& client,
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

tl::expected<LeagueDeletion, refusal> end_grace_period(entity_client& client,
                                                       const std::string& pyramid) {
  const auto keys = keys_to_delete(client, pyramid);
  if (!keys)
    return tl::unexpected{keys.error()};
  if (keys->empty()) {
    spdlog::warn("cancelling the deletion of {}, because it has joined another league", pyramid);
    DeletionCancel cancel;
    cancel.set_pyramid(pyramid);
    return client.ask(std::move(cancel)).map([](const auto&) { return LeagueDeletion{}; });
  }
  DeletionAdvance advance;
  advance.set_pyramid(pyramid);
  advance.set_completed(GRACE_PERIOD);
  advance.mutable_keys()->Add(keys->begin(), keys->end());
  return client.ask(std::move(advance));
}

tl::expected<void, refusal> do_stage(const LeagueDeletion& request, nodes::league_access& access,
                                     const std::function<bool()>& stop) {
  for (const auto& key : request.keys()) {
    const auto done = request.stage() == CLOSING_KEYS
                        ? nodes::close_tenant(access, key)
                        : nodes::erase_closed_tenant(access, key, stop).map([](size_t) {});
    if (!done)
      return done;
  }
  // The nodes then remove the league from their logs and free pages too.
  if (request.stage() == ERASING_DATA)
    return nodes::order_purge(access).map([](uint64_t) {});
  return {};
}

tl::expected<bool, refusal> is_used_or_suspended(const nodes::league_access& access,
                                                 entity_client& client,
                                                 const std::string& pyramid) {
  return is_league_suspended(client, pyramid).and_then([&](bool is_suspended) {
    return is_suspended ? true : is_league_used(access, client, pyramid);
  });
}

/// The team manager exists already, so a closed key does not stop its commands. It checks and
/// deletes itself in one step instead. NOT_FOUND means that an earlier attempt did that.
tl::expected<bool, refusal> abandon_team_manager(entity_client& client,
                                                 const std::string& pyramid) {
  LeagueAbandon abandon;
  abandon.set_pyramid(pyramid);
  const auto done = client.ask(abandon);
  if (done || done.error().code == NOT_FOUND)
    return true;
  if (done.error().code == CONFLICT)
    return false;
  return tl::unexpected{done.error()};
}

/// Closes the league's key and returns true if the league is certainly unused. Otherwise leaves the
/// key open. Safe to repeat after a failure.
tl::expected<bool, refusal> close_unused_league(nodes::league_access& access, entity_client& client,
                                                const std::string& pyramid) {
  if (const auto closed = nodes::close_tenant(access, pyramid); !closed)
    return tl::unexpected{closed.error()};
  // A closed key gets no new entities, so the answer is final once those under way are stored.
  const bool is_settled = access.settle(unused_league_settle_ms);
  auto is_unused = has_own_entities(access, client, pyramid).map(std::logical_not{});
  if (is_unused && *is_unused) {
    // A message of any league can be stuck for long. Keep this league rather than its key closed,
    // unless an earlier attempt has begun to delete it.
    if (!is_settled && access.stored().last_position("team-manager/" + pyramid).value_or(1) == 1)
      is_unused = false;
    else
      is_unused = abandon_team_manager(client, pyramid);
  }
  if (is_unused && !*is_unused)
    return nodes::reopen_tenant(access, pyramid).map([] { return false; });
  return is_unused;
}

/// Takes an expired league as far as ERASING_DATA, or ends its deletion because it has been used.
tl::expected<LeagueDeletion, refusal> advance_expiry(tl::expected<LeagueDeletion, refusal> request,
                                                     nodes::league_access& access,
                                                     entity_client& client,
                                                     const std::string& pyramid) {
  while (request && request->only_if_unused() && request->stage() != ERASING_DATA) {
    const auto is_used = request->stage() == GRACE_PERIOD
                           ? is_used_or_suspended(access, client, pyramid)
                           : close_unused_league(access, client, pyramid).map(std::logical_not{});
    if (!is_used)
      return tl::unexpected{is_used.error()};
    if (*is_used)
      spdlog::info("keeping the expired league {}, because it is suspended or may be in use",
                   pyramid);
    DeletionAdvance advance;
    advance.set_pyramid(pyramid);
    advance.set_completed(request->stage());
    advance.add_keys(pyramid);
    advance.set_keep(*is_used);
    request = client.ask(std::move(advance));
  }
  return request;
}

/// Makes room for other sign-ups. During an upgrade from 0.3.0, no league has signed up.
tl::expected<void, refusal> release_sign_ups(const LeagueDeletion& request, entity_client& client) {
  for (const auto& key : request.keys()) {
    SignUpRelease release;
    release.set_pyramid(key);
    const auto done = client.ask(std::move(release));
    if (!done && done.error().code != NOT_FOUND && done.error().code != UNSUPPORTED)
      return tl::unexpected{done.error()};
  }
  return {};
}

} // namespace

tl::expected<bool, refusal> run_deletion(const effect_host& host, const std::string& pyramid,
                                         const std::function<bool()>& stop) {
  const auto sender = host.client();
  auto& client = *sender;
  DeletionGet question;
  question.set_pyramid(pyramid);
  auto request = client.ask(std::move(question));
  if (!request)
    return tl::unexpected{std::move(request.error())};
  const auto now = host.time();
  if (actors::is_deletion_misdated(*request, now.latest_ms())) {
    spdlog::warn("a wrong clock dated the deletion of {}, so its grace period starts again",
                 pyramid);
    return end_grace_period(client, pyramid).map([](const auto&) { return false; });
  }
  if (!actors::is_deletion_due(*request, now.earliest_ms()))
    return false;
  // Checked first, so that the request can still be cancelled.
  if (!host.node().runtime.routes().uses_archive())
    return tl::unexpected{needs_finished_upgrade("deletion")};
  const auto access = host.node().connect(stop);
  if (!access)
    return tl::unexpected{access.error()};
  spdlog::info("deleting the league {}", pyramid);
  if (request->only_if_unused())
    request = advance_expiry(std::move(request), **access, client, pyramid);
  else if (request->stage() == GRACE_PERIOD)
    request = end_grace_period(client, pyramid);
  DeletionAdvance advance;
  advance.set_pyramid(pyramid);
  while (request && (request->stage() == CLOSING_KEYS || request->stage() == ERASING_DATA)) {
    if (const auto released = release_sign_ups(*request, client); !released)
      return tl::unexpected{released.error()};
    advance.set_completed(request->stage());
    request = do_stage(*request, **access, stop).and_then([&] { return client.ask(advance); });
  }
  return request.map([&advance](const auto&) { return advance.completed() == ERASING_DATA; });
}

} // namespace touchline::server
