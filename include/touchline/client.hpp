// Sends messages to a running cluster from another C++ program.
#pragma once

#include "touchline/application.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>

namespace touchline {

/// Where a cluster is, and who sends to it.
struct client_options {
  /// The configuration file of the cluster, or of a single server.
  std::filesystem::path config;
  /// The token of the account to act as. Without one, the client has the rights of its certificate,
  /// or an operator's if it can read a node's data directory.
  std::string token = {};
  /// How long `ask` retries, for example during a failover.
  std::chrono::milliseconds timeout = std::chrono::seconds{30};
  /// A client certificate and its private key, for a cluster with TLS. By default the client uses
  /// the operator's or the local node's, as the command line does.
  std::filesystem::path certificate = {};
  std::filesystem::path key = {};
};

/// How current the reply to a read must be. Commands are always linearizable.
enum class read_consistency : uint8_t {
  /// The leader answers alone. A leader that has just been cut off can return stale data.
  leader,
  /// The reply reflects every command that was answered before the read began. This costs a round
  /// trip to a majority of the replicas.
  linearizable,
};

/// A connection to all nodes of a cluster. Only one thread at a time may use it.
class client {
public:
  /// Makes `app` the application of this process and connects. Make the first call before other
  /// threads use Touchline. Fails with UNAVAILABLE if no node answers, with CONFLICT if the nodes
  /// run another application, and with UNAUTHENTICATED if the token is not valid.
  static tl::expected<client, refusal> connect(const application& app,
                                               const client_options& options);

  client(client&&) noexcept;
  client& operator=(client&&) noexcept;
  ~client();

  /// Sends a command or a read and waits for its reply. A command takes effect once per `id`: sent
  /// again, it gets the first reply. An empty `id` is replaced by a random one. After
  /// DEADLINE_EXCEEDED the outcome is unknown, so pass your own `id` if you want to try again.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask(const Message& message, std::string id = {}) {
    return ask_with(message, std::move(id), read_consistency::leader);
  }

  /// Sends a read with the given consistency. A linearizable read fails with UNSUPPORTED if it is
  /// declared `aside`, or if its leader runs a release before Touchline 0.3.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> read(const Message& message, read_consistency level) {
    return ask_with(message, {}, level);
  }

private:
  struct implementation;

  explicit client(std::unique_ptr<implementation> connected);

  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask_with(const Message& message, std::string id,
                                                    read_consistency level) {
    reply_of<Message> reply;
    if (auto done = exchange(number_of<Message>, message, std::move(id), level, reply); !done)
      return tl::unexpected{std::move(done.error())};
    return reply;
  }

  tl::expected<void, refusal> exchange(uint32_t number, const google::protobuf::Message& message,
                                       std::string id, read_consistency level,
                                       google::protobuf::Message& reply);

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline
