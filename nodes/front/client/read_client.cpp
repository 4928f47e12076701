#include "nodes/front/client/read_client.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/front/http/common_phrases.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <future>
#include <utility>

namespace touchline::front {

namespace {

caf::telemetry::int_counter* read_counter(caf::actor_system& system, consistency level,
                                          std::string_view source) {
  return system.metrics()
    .counter_family("touchline", "front-reads", {"level", "source"},
                    "Reads of entities, by consistency level and by who answered.", "1", true)
    ->get_or_add({{"level", name_of(level)}, {"source", source}});
}

read_result unavailable_read(phrase why) {
  return {{{}, UNAVAILABLE, std::move(why), {}}};
}

} // namespace

read_client::read_client(nodes::league_access& access, guarded_client& leaders,
                         replica_client* replicas)
  : access_{access},
    leaders_{leaders},
    replicas_{replicas},
    by_local_replica_{read_counter(access.system(), consistency::replica, "local-replica")},
    by_remote_replica_{read_counter(access.system(), consistency::replica, "remote-replica")},
    by_stale_replica_{read_counter(access.system(), consistency::replica, "stale-replica")} {
  for (const auto level : {consistency::leader, consistency::linearizable, consistency::replica})
    by_leader_.at(static_cast<size_t>(level)) = read_counter(access.system(), level, "leader");
}

void read_client::ask(const message_info& info, shared_message body, const read_requirement& wanted,
                      callback done, std::string traceparent) {
  const auto x = std::make_shared<const pending_read>(
    pending_read{info, std::move(body), wanted, std::move(done), std::move(traceparent)});
  // Accounts hold rights, which are never read from a replica.
  if (wanted.level != consistency::replica || !replicas_ || is_for_built_in(info))
    return ask_leader(x);
  const auto address = catalogue_data::first_address_of(info, *x->body);
  if (!address)
    return ask_leader(x);
  if (!info.aside)
    return ask_replica(x, *address);
  if (replicas_->is_lost(access_.routes().index_of(*address)))
    return x->done(unavailable_read(records_unavailable()));
  ask_leader(x);
}

read_result read_client::wait_for(const message_info& info, shared_message body,
                                  consistency level) {
  const auto result = std::make_shared<std::promise<read_result>>();
  auto out = result->get_future();
  ask(info, std::move(body), {level}, [result](const read_result& x) { result->set_value(x); });
  constexpr std::chrono::milliseconds step{50};
  while (out.wait_for(step) != std::future_status::ready)
    if (const auto why = access_.failure())
      return unavailable_read(why->text);
  return out.get();
}

void read_client::ask_replica(const shared_read& x, const std::string& address) {
  cluster::ReplicaRead question;
  question.set_address(address);
  question.set_message(x->info.number);
  question.set_body(x->body->SerializeAsString());
  question.set_min_position(x->wanted.min_position);
  const auto take = [this, x](const replica_client::outcome& found) {
    if (!found)
      return found.error() == replica_failure::ask_leader
               ? ask_leader(x)
               : x->done(unavailable_read(records_unavailable()));
    read_result out{
      {{}, static_cast<ErrorCode>(found->code()), found->text(), found->body(), found->position()},
      0,
      found->stale_ms(),
      found->changed_ms()};
    take_phrase_from_body(out.reply);
    auto* source = found->node() == replicas_->node() ? by_local_replica_ : by_remote_replica_;
    (out.stale_ms > 0 ? by_stale_replica_ : source)->inc();
    finish(*x, out);
  };
  replicas_->ask(access_.routes().index_of(address), std::move(question), take);
}

void read_client::ask_leader(const shared_read& x) {
  by_leader_.at(static_cast<size_t>(x->wanted.level))->inc();
  leaders_.ask(
    "front/" + x->info.name, x->info, x->body,
    [x](const answer& reply, int64_t retry_after_ms) {
      finish(*x, {reply, retry_after_ms, 0, actors::system_clock().now_ms()});
    },
    x->traceparent, {}, x->wanted.level == consistency::linearizable);
}

void read_client::finish(const pending_read& x, const read_result& result) {
  const auto& reply = result.reply;
  // Of the refusals, only this one says something about the entity's state.
  if ((reply.ok() || reply.code == NOT_FOUND) && reply.position < x.wanted.min_position)
    return x.done(unavailable_read(
      "The entity is at position " + std::to_string(reply.position) + " and has not reached "
      + std::to_string(x.wanted.min_position)
      + ". Retry, and check that Touchline-Min-Position is a position of the same entity."));
  if (result.changed_ms > x.wanted.changed_until_ms)
    return x.done(unavailable_read(records_unavailable()));
  x.done(result);
}

} // namespace touchline::front
