#include "nodes/front/operations/gateway_actor.hpp"

#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/redact.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/peers/peer_messages.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/cluster/reads/view_messages.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/events/event_hub.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/queries/query_dispatch.hpp"
#include "nodes/views/view_slots.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <map>
#include <memory>
#include <utility>

namespace touchline::front {

namespace {

/// A temporary refusal fails the whole reply, which makes the node try another gateway.
cluster::Reply refusal_for_node(const refusal& why) {
  const bool is_temporary = why.code == UNAVAILABLE || why.code == OVERLOADED;
  auto out = is_temporary ? cluster::failed(why) : cluster::Reply{};
  out.mutable_gateway()->set_code(static_cast<uint32_t>(why.code));
  out.mutable_gateway()->set_text(why.text.text());
  return out;
}

/// False if the sender is newer, and this version would ignore part of what it asks for.
bool understands_request(const cluster::GatewayRequest& x) {
  if (x.has_slot_read())
    return x.slot_read().build() == nodes::view_build();
  if (x.has_view())
    return nodes::find_view(x.view().name()) != nullptr
           && (x.is_operator() || !cluster::is_view_for_operators(x.view().name()));
  const auto* info = catalogue_data::find(x.query().message());
  if (!info || !is_query(*info))
    return false;
  const std::unique_ptr<google::protobuf::Message> body{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(info->descriptor)->New()};
  // That is refused as invalid when it is dispatched.
  if (!body->ParseFromString(x.query().body()))
    return true;
  const auto size = body->ByteSizeLong();
  body->DiscardUnknownFields();
  return body->ByteSizeLong() == size;
}

std::string row_without_secrets(const google::protobuf::Message& type, const std::string& bytes) {
  const std::unique_ptr<google::protobuf::Message> row{type.New()};
  return row->ParseFromString(bytes) ? redacted(*row).message->SerializeAsString() : std::string{};
}

/// Blocks.
cluster::Reply read_view_for_node(view_reader& views, const cluster::ViewRead& x) {
  const auto range = cluster::range_of(x);
  cluster::Reply reply;
  auto& out = *reply.mutable_gateway()->mutable_rows();
  if (x.counts()) {
    const auto count = views.count_rows(x.name(), range);
    if (!count)
      return refusal_for_node(count.error());
    out.set_count(*count);
  } else {
    auto page = views.read_rows(x.name(), range);
    if (!page)
      return refusal_for_node(page.error());
    out = cluster::rows_of(std::move(*page));
    const auto& type = *nodes::find_view(x.name())->row;
    for (auto& row : *out.mutable_row())
      row.set_value(row_without_secrets(type, row.value()));
  }
  out.set_is_incomplete(views.is_incomplete());
  return reply;
}

void describe_clients(const gateway& services, const event_hub& events,
                      cluster::GatewayState& out) {
  const auto server = services.server();
  auto& connections = *out.mutable_connections();
  connections.set_open(server.open);
  connections.set_limit(services.config.server.limits.connections);
  connections.set_accepted(server.accepted);
  connections.set_refused(server.turned_away);
  connections.set_timed_out(server.timed_out);
  const auto live = events.statistics();
  auto& streams = *out.mutable_event_streams();
  streams.set_open(live.open);
  streams.set_events(live.events);
  streams.set_too_slow(live.too_slow);
  streams.set_refused(live.turned_away);
}

/// Returns the number of jobs that wait in all queues.
uint64_t describe_queues(const gateway& services, cluster::GatewayState& out) {
  uint64_t waiting = 0;
  const auto fill = [&waiting](auto& entry, const queue_status& queue) {
    entry.set_name(queue.name);
    entry.set_waiting(queue.waiting);
    entry.set_refused(queue.refused);
    waiting += queue.waiting;
  };
  for (const auto& pool : services.pools.status())
    for (const auto& queue : pool.queues)
      fill(*out.add_workers(), queue);
  for (const auto& pool : services.pools.query_status())
    for (const auto& queue : pool.queues) {
      auto& entry = *out.add_query_pools();
      fill(entry, queue);
      entry.set_running(queue.running);
    }
  out.set_messages_in_flight(services.reads->under_way()
                             + (services.commands ? services.commands->under_way() : 0));
  return waiting;
}

void describe_views(const gateway& services, cluster::GatewayState& out) {
  for (const auto& x : services.views.status()) {
    auto& entry = *out.add_views();
    entry.set_name(x.name);
    entry.set_stage(x.stage);
    entry.set_rows(x.rows);
    entry.set_entities(x.entities);
    entry.set_pending(x.pending);
    entry.set_unreadable(x.unreadable);
    entry.set_percent_held(x.percent_held);
    entry.mutable_problems()->Add(x.problems.begin(), x.problems.end());
  }
}

} // namespace

gateway_actor::gateway_actor(gateway& services, gateway_hooks& hooks, const event_hub& events)
  : services_{services},
    hooks_{hooks},
    events_{events},
    last_request_ms_{services.time.steady_ms()} {}

void gateway_actor::start(std::string url) {
  const auto& around = services_.around;
  if (!around.link)
    return;
  url_ = std::move(url);
  auto& system = around.node ? *around.node : services_.access.system();
  // Detached, because it takes the gateway's locks, for which the event loop must not wait.
  actor_
    = system.spawn<caf::detached>([this](caf::event_based_actor* self) { return behaviour(self); });
  around.link->set(actor_);
}

void gateway_actor::stop() {
  if (!actor_)
    return;
  services_.around.link->set(nullptr);
  const caf::scoped_actor self{actor_->home_system()};
  self->send_exit(actor_, caf::exit_reason::user_shutdown);
  self->wait_for(actor_);
  actor_ = nullptr;
}

void gateway_actor::note_request() {
  requests_.fetch_add(1, std::memory_order_relaxed);
  last_request_ms_.store(services_.time.steady_ms(), std::memory_order_relaxed);
}

/// A promise belongs to its actor's thread, so jobs send their replies back by number.
caf::behavior gateway_actor::behaviour(caf::event_based_actor* self) {
  const auto open = std::make_shared<std::map<uint64_t, caf::response_promise>>();
  self->set_exit_handler([self, open](const caf::exit_msg& exit) {
    for (auto& [id, promise] : std::exchange(*open, {}))
      promise.deliver(refusal_for_node({UNAVAILABLE, server_stopping()}));
    self->quit(exit.reason);
  });
  return {[this, self, open](const cluster::peer_request& x) -> caf::result<cluster::Reply> {
            if (x.body.gateway().has_status())
              return status();
            const auto id = ++last_id_;
            auto promise = self->make_response_promise();
            open->emplace(id, promise);
            serve(x.body.gateway(), [id, to = caf::actor{self}](cluster::Reply reply) {
              caf::anon_send(to, id, std::move(reply));
            });
            return promise;
          },
          [open](uint64_t id, cluster::Reply& reply) {
            if (auto found = open->extract(id))
              found.mapped().deliver(std::move(reply));
          }};
}

void gateway_actor::serve(const cluster::GatewayRequest& x, const reply_callback& then) {
  note_request();
  const auto& around = services_.around;
  if (services_.is_draining)
    return then(refusal_for_node({UNAVAILABLE, server_stopping()}));
  if (around.is_held_back() || (around.is_stalled && around.is_stalled()))
    return then(refusal_for_node({UNAVAILABLE, records_unavailable()}));
  if (const auto limit = services_.config.server.limits.body_bytes; x.ByteSizeLong() > limit)
    return then(
      refusal_for_node({INVALID_ARGUMENT, "The query is larger than the gateway's limit of "
                                            + std::to_string(limit) + " bytes."}));
  if (!understands_request(x))
    return then(
      cluster::failed(UNSUPPORTED, "This gateway's version does not support the request."));
  if (x.has_query())
    return answer_query(x, then);
  const auto read = [&views = services_.views, x, then] {
    then(x.has_view() ? read_view_for_node(*views.reader(), x.view()) : views.serve(x.slot_read()));
  };
  if (auto& pools = services_.pools;
      !(x.has_view() ? pools.view_reads : pools.slot_reads).post(read))
    then(refusal_for_node({OVERLOADED, server_busy()}));
}

void gateway_actor::answer_query(const cluster::GatewayRequest& x, const reply_callback& then) {
  program_query asked{x.query().message(),
                      x.query().body(),
                      {},
                      x.is_operator(),
                      std::string{cluster::program_origin}};
  if (!asked.who.ParseFromString(x.grant()))
    return then(refusal_for_node({DAMAGED, "The caller's rights cannot be parsed."}));
  dispatch_program_query(
    services_, hooks_, std::move(asked), [then](const answer& reply, bool is_incomplete) {
      if (!reply.ok())
        return then(refusal_for_node({reply.code, reply.text}));
      cluster::Reply out;
      out.mutable_gateway()->set_body(reply.body);
      if (is_incomplete)
        out.mutable_gateway()->set_text("The reply may be incomplete, because some entities cannot "
                                        "be read. `views` in the shell lists them.");
      then(std::move(out));
    });
}

cluster::Reply gateway_actor::status() const {
  cluster::Reply reply;
  auto& out = *reply.mutable_gateway()->mutable_status();
  auto& state = *out.mutable_state();
  state.set_url(url_);
  describe_clients(services_, events_, state);
  describe_views(services_, state);
  auto& row = *out.mutable_actor();
  row.set_mailbox(static_cast<uint32_t>(describe_queues(services_, state)));
  row.set_node(services_.around.link->node());
  row.set_address(gateway_address(row.node()));
  row.set_kind(std::string{kind_of(row.address())});
  row.set_state(services_.is_draining ? "draining" : "running");
  row.set_handled(requests_);
  const int64_t last_ms = last_request_ms_;
  row.set_idle_ms(static_cast<uint64_t>(services_.time.steady_ms() - last_ms));
  return reply;
}

} // namespace touchline::front
