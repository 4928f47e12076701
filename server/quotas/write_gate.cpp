#include "server/quotas/write_gate.hpp"

#include "actors/league/league_hosting/league_hosting.hpp"
#include "actors/runtime/recent_table.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "server/quotas/quota_demand.hpp"
#include "server/shared/gateway/league_problems.hpp"
#include "text/percent_encoding.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <array>

namespace touchline::server {

namespace {

constexpr uint64_t quota_megabyte = 1'000'000;

/// Between measurements, each change is assumed to store this much besides its own body.
constexpr uint64_t assumed_change_bytes = 64'000;

/// People can always protect their accounts, take their data and have it erased.
bool is_always_accepted(const front::exchange& x) {
  if (const auto* update = dynamic_cast<const AccountUpdate*>(x.message.get()))
    return update->suspended();
  static constexpr auto all = std::to_array<std::string_view>(
    {"account.delete", "account.resetfactor", "account.setmail", "account.unlock",
     "deletion.cancel", "factor.confirm", "link.revoke", "person.erase", "person.hide",
     "pyramid.delete", "retention.extend", "subscriptions.acknowledge", "subscriptions.delete",
     "text.strike", "token.revoke", "webhooks.delete"});
  return std::ranges::count(all, x.operation) > 0;
}

/// False for changes that remove something or restrict access. An import checks for itself, because
/// its route also undoes imports.
bool needs_storage(const front::exchange& x) {
  static constexpr auto others = std::to_array<std::string_view>(
    {"account.invite", "account.update", "league.update", "person.merge", "retention.set",
     "season.import", "team.merge", "team.withdraw", "transfer.out"});
  return x.request.method != "DELETE" && std::ranges::count(others, x.operation) == 0;
}

bool is_counted(const front::exchange& x) {
  return x.message && may_use_quotas(*x.where.found->info);
}

std::string league_changed_by(const front::exchange& x) {
  auto query = x.request.query;
  auto key = x.path.field("pyramid");
  if (key.empty())
    key = tenant_of_account(x.holder->account());
  if (key.empty())
    key = take_parameter(query, "tenant");
  return std::string{pyramid_of(key)};
}

} // namespace

struct storage_estimate {
  uint64_t bytes = 0;
  int64_t measured_ms = 0;
};

struct write_gate::storage_estimates : actors::recent_table<storage_estimate> {
  storage_estimates() : recent_table{max_storage_estimates} {}
};

write_gate::write_gate(front::gateway& runtime, hosting_records& records)
  : runtime_{runtime},
    records_{records},
    checks_{
      runtime.pools.tenants.add_queue("quota-checks", max_waiting_quota_checks, max_quota_threads)},
    estimates_{std::make_unique<storage_estimates>()} {}

write_gate::~write_gate() = default;

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void write_gate::admit_command(const front::shared_exchange& x, std::function<void()> then) {
  if (records_.is_unused())
    return then();
  const auto address = catalogue_data::first_address_of(*x->where.found->info, *x->message);
  admit(x, address ? policy().tenant_of(*address) : std::string{}, std::move(then));
}

void write_gate::guard(front::custom_route& route) {
  if (route.method == "GET" || route.allowed != permission::signed_in)
    return;
  route.handle = [this, handle = route.handle](const front::shared_exchange& x) {
    const auto pyramid = league_changed_by(*x);
    // The route refuses them, and they must not learn the reason for a suspension.
    if (!is_insider(*x->holder, pyramid))
      return handle(x);
    admit(x, pyramid, [x, handle] { handle(x); });
  };
}

void write_gate::admit(const front::shared_exchange& x, const std::string& pyramid,
                       std::function<void()> then) {
  if (pyramid.empty() || x->holder->role() == OPERATOR || is_always_accepted(*x))
    return then();
  auto decide = [this, x, pyramid, then = std::move(then)](const hosting_records::result& terms) {
    if (!terms)
      return x->refuse(terms.error());
    if ((*terms)->has_suspension()) {
      ++suspended_;
      return x->refuse(
        problem_of(FORBIDDEN, no_changes_while_suspended((*terms)->suspension().reason())));
    }
    change wanted{x, actors::effective_quotas(**terms, records_.configured()), then};
    if (!needs_storage(*x) || surely_fits(pyramid, wanted))
      wanted.quotas.clear_storage_mb();
    wanted.quotas.clear_emails_per_day();
    if (wanted.quotas.storage_mb() == 0 && !(is_counted(*x) && actors::has_limits(wanted.quotas)))
      return then();
    enqueue(pyramid, std::move(wanted));
  };
  records_.find(pyramid, front::consistency::leader, std::move(decide));
}

bool write_gate::surely_fits(const std::string& pyramid, const change& wanted) {
  if (wanted.quotas.storage_mb() == 0)
    return true;
  const std::lock_guard lock{mutex_};
  auto* known = estimates_->find(pyramid);
  if (!known || runtime_.time.steady_ms() - known->measured_ms > storage_estimate_ms)
    return false;
  known->bytes += assumed_change_bytes + wanted.x->request.body.size();
  return known->bytes < wanted.quotas.storage_mb() * quota_megabyte;
}

void write_gate::enqueue(const std::string& pyramid, change wanted) {
  std::unique_lock lock{mutex_};
  const auto [entry, is_first] = waiting_.try_emplace(pyramid);
  if (entry->second.size() >= max_waiting_quota_checks) {
    lock.unlock();
    ++overloaded_;
    return wanted.x->refuse(problem_of(OVERLOADED, server_busy()));
  }
  entry->second.push_back(std::move(wanted));
  lock.unlock();
  if (is_first)
    check_next(pyramid);
}

void write_gate::check_next(const std::string& pyramid) {
  for (;;) {
    std::unique_lock lock{mutex_};
    auto& changes = waiting_.at(pyramid);
    if (changes.empty()) {
      waiting_.erase(pyramid);
      return;
    }
    const auto wanted = std::move(changes.front());
    changes.pop_front();
    lock.unlock();
    if (checks_.post([this, pyramid, wanted] { check(pyramid, wanted); }))
      return;
    ++overloaded_;
    wanted.x->refuse(problem_of(OVERLOADED, server_busy()));
  }
}

void write_gate::check(const std::string& pyramid, const change& wanted) {
  auto& x = *wanted.x;
  auto why = check_storage(pyramid, wanted.quotas);
  if (!why && is_counted(x)) {
    const auto league = read_inventory(*runtime_.views.reader(), pyramid);
    why = league ? check_demand(demand_of(*x.where.found->info, *x.message, *league), *league,
                                wanted.quotas)
                 : league.error();
    // The next check waits for this answer, so that two requests cannot both take the last place.
    x.reply = [this, pyramid, reply = std::move(x.reply)](front::http_response out) {
      check_next(pyramid);
      reply(std::move(out));
    };
  } else {
    check_next(pyramid);
  }
  if (!why)
    return wanted.then();
  const auto repeated = is_repeated(x);
  if (!repeated)
    return x.refuse(problem_of(repeated.error()));
  if (*repeated)
    return wanted.then();
  if (why->code == FORBIDDEN)
    ++over_quota_;
  x.refuse(problem_of(*why));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

/// A command that used the last of a quota gets its original answer when it is sent again.
tl::expected<bool, refusal> write_gate::is_repeated(const front::exchange& x) const {
  if (!x.message || x.request.header("idempotency-key").empty())
    return false;
  const auto id = front::command_id(x.request);
  const auto address = catalogue_data::first_address_of(*x.where.found->info, *x.message);
  if (!id || !address)
    return false;
  if (const auto written = runtime_.access.wait_for(*address); !written)
    return tl::unexpected{written.error()};
  const auto& store = runtime_.access.store();
  const auto position = store.find_command(*address, *id).value_or(std::nullopt);
  const auto bytes
    = position ? store.read_record(*address, *position).value_or(std::nullopt) : std::nullopt;
  Record record;
  return bytes && record.ParseFromString(*bytes)
         && record.cause().by().account() == x.holder->account();
}

std::optional<refusal> write_gate::check_storage(const std::string& pyramid,
                                                 const LeagueQuotas& quotas) {
  if (quotas.storage_mb() == 0)
    return std::nullopt;
  // Results can still be entered while some partition has no leader.
  const auto used = runtime_.access.partition_without_leader()
                      ? refuse(UNAVAILABLE, records_unavailable())
                      : read_storage_usage(*runtime_.views.reader(), pyramid);
  const auto bytes = used ? used->bytes() : 0;
  const std::lock_guard lock{mutex_};
  estimates_->put(pyramid, {bytes, runtime_.time.steady_ms()});
  if (bytes < quotas.storage_mb() * quota_megabyte)
    return std::nullopt;
  return refusal{FORBIDDEN, phrase("quota.storage",
                                   "The league has used its {limit} MB of storage, so nothing more "
                                   "can be added. Ask the server administrator for a higher quota.",
                                   {{"limit", quotas.storage_mb()}})};
}

std::optional<refusal> write_gate::check_not_suspended(const Grant& who,
                                                       const std::string& pyramid) {
  if (who.role() == OPERATOR)
    return std::nullopt;
  const auto terms = records_.wait_for(pyramid);
  if (!terms)
    return refusal{terms.error().code, terms.error().detail};
  if (!(*terms)->has_suspension())
    return std::nullopt;
  ++suspended_;
  return refusal{FORBIDDEN, is_insider(who, pyramid)
                              ? no_changes_while_suspended((*terms)->suspension().reason())
                              : suspended_league(who).detail};
}

std::optional<refusal> write_gate::check_room(const Grant& who, const std::string& pyramid,
                                              const quota_demand& demand) {
  if (who.role() == OPERATOR)
    return std::nullopt;
  const auto terms = records_.wait_for(pyramid);
  if (!terms)
    return refusal{terms.error().code, terms.error().detail};
  const auto quotas = actors::effective_quotas(**terms, records_.configured());
  if (!actors::has_limits(quotas))
    return std::nullopt;
  const auto league = read_inventory(*runtime_.views.reader(), pyramid);
  if (!league)
    return league.error();
  auto why = check_demand(demand, *league, quotas);
  if (!why)
    why = check_storage(pyramid, quotas);
  if (why)
    ++over_quota_;
  // An import can store far more than a command, so the next change measures again.
  const std::lock_guard lock{mutex_};
  estimates_->put(pyramid, {quotas.storage_mb() * quota_megabyte});
  return why;
}

void write_gate::show_metrics(caf::actor_system& system) const {
  nodes::show_total(system, "front-quota-refusals",
                    "Changes that were refused because a league had reached a quota.", over_quota_);
  nodes::show_total(system, "front-suspension-refusals",
                    "Changes that were refused because their league was suspended.", suspended_);
  nodes::show_total(system, "front-quota-checks-refused",
                    "Changes that were refused because too many were waiting for a quota check.",
                    overloaded_);
}

} // namespace touchline::server
