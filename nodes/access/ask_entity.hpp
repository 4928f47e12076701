// Sends a message under a new ID and waits for its reply.
#pragma once

#include "actors/runtime/client.hpp"
#include "nodes/security/password.hpp"

#include <utility>

namespace touchline::nodes {

template <class Reply, class Message>
tl::expected<Reply, refusal> ask_entity(actors::client& client, Message message) {
  constexpr size_t id_bytes = 16;
  const auto reply = client.ask(random_hex(id_bytes), std::move(message));
  if (!reply.ok())
    return refuse(reply.code, reply.text);
  Reply out;
  out.ParseFromString(reply.body);
  return out;
}

} // namespace touchline::nodes
