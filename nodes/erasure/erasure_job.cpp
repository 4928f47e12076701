#include "nodes/erasure/erasure_job.hpp"

#include "actors/runtime/entities/record_parts.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/erasure/erasure_steps.hpp"
#include "touchline/entity_access.hpp"

#include <google/protobuf/empty.pb.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace touchline::nodes {

namespace {

actors::client erasure_client(league_access& access) {
  return {access.system(), access.routes(), actors::system_clock(), access.sending()};
}

template <class Message>
tl::expected<void, refusal> send_erasure_command(actors::client& client, Message message) {
  return client.ask(std::move(message)).map([](const auto&) {});
}

tl::expected<void, refusal> advance_erasures(actors::client& client,
                                             std::span<const Erasure> erasures,
                                             ErasureStage stage) {
  for (const auto& erasure : erasures) {
    ErasureAdvance advance;
    advance.set_id(erasure.subject().id());
    advance.set_stage(stage);
    if (auto done = send_erasure_command(client, std::move(advance)); !done)
      return tl::unexpected{std::move(done.error())};
  }
  return {};
}

tl::expected<void, refusal> rewrite_records(league_access& access, actors::client& client,
                                            std::span<const Erasure> erasures,
                                            const std::function<bool()>& stop,
                                            const storage::store* leaders_store) {
  const auto redact = [&](EntityRedact request) {
    const auto& routes = access.routes();
    request.set_loader(actors::loader_key(routes.index_of(request.address()), routes.partitions()));
    return send_erasure_command(client, std::move(request));
  };
  const auto catch_up = [&access] {
    // Another tenant's flows may be stuck, so a timeout is no reason to give up.
    access.settle(erasure_settle_ms);
    // A leader answers a listing only when its store has all that it has committed.
    return access.store().addresses({}, {}, 1).map([](const auto&) {});
  };
  const erasure_site site{leaders_store ? *leaders_store : access.store(), catch_up, redact,
                          [&](const auto& x) { return delete_entities(access, x, stop); }, stop};
  return run_erasure_steps(site, {erasures.begin(), erasures.end()}).and_then([&] {
    return advance_erasures(client, erasures, ERASURE_REWRITTEN);
  });
}

/// The same for callers that finish the same erasures, so that they share one purge.
std::string purge_reason(const Erasures& queue, std::span<const Erasure> erasures) {
  std::set<std::string> ids;
  for (const auto& erasure : erasures)
    ids.insert(erasure.subject().id());
  auto reason = std::to_string(queue.completed());
  for (const auto& id : ids)
    reason.append(" ").append(id);
  return reason;
}

} // namespace

std::optional<refusal> check_classified() {
  static const auto unclassified = actors::unclassified_stored_fields();
  if (unclassified.empty())
    return std::nullopt;
  return refusal{UNSUPPORTED, "Nobody can be erased, because the field " + *unclassified.begin()
                                + " has no `personal` option. Add one in its .proto file."};
}

tl::expected<void, refusal> order_erasure(league_access& access, const Erasure& erasure) {
  if (auto refused = check_classified())
    return tl::unexpected{std::move(*refused)};
  ErasureOrder order;
  *order.mutable_erasure() = erasure;
  auto client = erasure_client(access);
  return send_erasure_command(client, std::move(order));
}

tl::expected<Erasures, refusal> pending_erasures(league_access& access) {
  auto client = erasure_client(access);
  return client.ask(ErasureList{});
}

/// A tenant that cannot be rewritten does not hold up the others.
tl::expected<purge_report, refusal> finish_erasures(league_access& access,
                                                    const std::function<bool()>& stop,
                                                    const storage::store* leaders_store) {
  const auto queue = pending_erasures(access);
  if (!queue)
    return tl::unexpected{queue.error()};
  if (auto refused = queue->pending().empty() ? std::nullopt : check_classified())
    return tl::unexpected{std::move(*refused)};
  std::map<std::string, std::vector<Erasure>> ordered;
  std::vector<Erasure> rewritten;
  for (const auto& erasure : queue->pending())
    (erasure.stage() == ERASURE_ORDERED ? ordered[erasure.tenant()] : rewritten).push_back(erasure);
  auto client = erasure_client(access);
  std::optional<refusal> failure;
  for (const auto& [tenant, erasures] : ordered) {
    for (std::span left{erasures}; !left.empty();) {
      const auto part = left.first(std::min(left.size(), max_people_per_pass));
      left = left.subspan(part.size());
      if (auto done = rewrite_records(access, client, part, stop, leaders_store); !done)
        failure = std::move(done.error());
      else
        rewritten.insert(rewritten.end(), part.begin(), part.end());
    }
  }
  auto purged = rewritten.empty() ? purge_report{}
                                  : purge_nodes(access, stop, purge_reason(*queue, rewritten));
  if (!purged)
    return purged;
  if (auto done = advance_erasures(client, rewritten, ERASURE_COMPLETE); !done)
    return tl::unexpected{std::move(done.error())};
  if (failure)
    return tl::unexpected{std::move(*failure)};
  return purged;
}

} // namespace touchline::nodes
