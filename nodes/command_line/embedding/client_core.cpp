#include "nodes/command_line/embedding/client_core.hpp"

#include "actors/runtime/client.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "touchline/entity.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <thread>
#include <utility>

namespace touchline::detail {

std::optional<refusal> check_client_limits(std::chrono::milliseconds timeout,
                                           size_t max_in_flight) {
  if (timeout.count() <= 0 || timeout > std::chrono::hours{24})
    return refusal{INVALID_ARGUMENT, "The client's timeout must be between 1 ms and 24 hours."};
  if (max_in_flight == 0 || max_in_flight > highest_max_in_flight)
    return refusal{INVALID_ARGUMENT, "The client's max_in_flight must be between 1 and "
                                       + std::to_string(highest_max_in_flight) + '.'};
  return std::nullopt;
}

refusal unreadable_reply(uint32_t number) {
  const auto& info = *catalogue_data::find(number);
  return {DAMAGED, info.name + " was accepted, but its reply is not a valid " + info.reply
                     + ". Check that the entity answers with the type in the message's `reply`."};
}

client_core::client_core(std::chrono::milliseconds timeout, size_t max_in_flight,
                         std::unique_ptr<nodes::league_session> session)
  : limits_{.under_way = max_in_flight, .request_ms = timeout.count(), .flow_ms = timeout.count()},
    session_{std::move(session)},
    callbacks_{callback_thread_.add_queue("callbacks", max_in_flight)} {
  callback_thread_.start_first_thread();
  if (session_)
    attach(session_->access().system(), session_->access().routes(), actors::system_clock(),
           nodes::query_relay_of(session_->access()));
}

void client_core::close() {
  detach();
  callback_thread_.close();
}

void client_core::attach(caf::actor_system& system, const actors::router& routes,
                         const actors::clock& time, const caf::actor& query_relay) {
  const std::lock_guard guard{mutex_};
  sender_ = std::make_unique<front::async_client>(system, routes, time, limits_);
  queries_ = std::make_unique<nodes::query_client>(query_relay, limits_.request_ms);
}

void client_core::detach(std::chrono::milliseconds grace) {
  std::unique_lock guard{mutex_};
  const auto sender = std::exchange(sender_, nullptr);
  const auto queries = std::exchange(queries_, nullptr);
  guard.unlock();
  const auto until = std::chrono::steady_clock::now() + grace;
  while (sender && sender->under_way() + queries->in_flight() > 0
         && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
}

tl::expected<void, refusal> client_core::submit(const google::protobuf::Message& message,
                                                client_request request) {
  if (auto unknown = actors::check_in_catalogue(request.number, message))
    return tl::unexpected{std::move(*unknown)};
  const auto* info = catalogue_data::find(request.number);
  if (auto wrong = session_ ? session_->check(*info, message) : nodes::check_not_internal(*info))
    return tl::unexpected{std::move(*wrong)};
  constexpr size_t id_bytes = 16;
  auto id = request.id.empty() ? random_hex(id_bytes) : std::exchange(request.id, {});
  std::shared_ptr<google::protobuf::Message> copy{message.New()};
  copy->CopyFrom(message);
  const bool is_linearizable = request.level == read_consistency::linearizable;
  // Shared, so that the callback's captures are not copied and are released on its own thread.
  auto done
    = [this, pending = std::make_shared<client_request>(std::move(request))](const answer& reply) {
        if (!pending->is_callback)
          return complete(*pending, reply);
        // The queue has room for every request in flight.
        callbacks_.post([this, pending, reply] { complete(std::exchange(*pending, {}), reply); });
      };
  const std::lock_guard guard{mutex_};
  if (!sender_)
    return refuse(UNAVAILABLE, "The message was not sent, because the client is closing or its "
                               "node is not running.");
  if (in_flight_ >= limits_.under_way)
    return refuse(OVERLOADED, "The client already has " + std::to_string(limits_.under_way)
                                + " requests in flight. Wait for a reply, or raise max_in_flight.");
  ++in_flight_;
  if (is_query(*info)) {
    queries_->ask(*info, message, is_linearizable, std::move(done));
    return {};
  }
  // For a connection, the node replaces the origin with that of the credentials.
  sender_->ask(std::move(id), *info, std::move(copy), std::move(done), {},
               {{}, session_ ? ROLE_UNSPECIFIED : OPERATOR, std::string{cluster::program_origin}},
               is_linearizable);
  return {};
}

void client_core::complete(const client_request& request, const answer& reply) {
  // First, so that the callback can send the next request.
  --in_flight_;
  if (reply.ok() && !reply.text.empty())
    if (const auto& info = *catalogue_data::find(request.number); is_query(info))
      spdlog::warn("{}: {}", info.name, reply.text);
  try {
    if (reply.ok())
      request.done(std::string_view{reply.body});
    else
      request.done(refuse(reply.code, reply.text));
  } catch (const std::exception& thrown) {
    spdlog::error("a client's callback threw an exception: {}", thrown.what());
  } catch (...) {
    spdlog::error("a client's callback threw an exception");
  }
}

} // namespace touchline::detail
