// Sends messages to a running cluster from a C++ program. See docs/developer/embedding.md.
#pragma once

#include "touchline/application.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <future>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace touchline {

/// The default limits of a client.
inline constexpr std::chrono::seconds default_client_timeout{30};
inline constexpr std::size_t default_max_in_flight = 1'024;

/// Where a cluster is, and who sends to it.
struct client_options {
  /// The configuration file of the cluster, or of a single server.
  std::filesystem::path config;
  /// A service token, or the token of an account. Without one, the client has the rights of its
  /// certificate, or an operator's if it can read a node's data directory.
  std::string token = {};
  /// How long `ask` retries, for example during a failover.
  std::chrono::milliseconds timeout = default_client_timeout;
  /// A client certificate and its private key, for a cluster with TLS. By default the client uses
  /// the operator's or the local node's, as the command line does.
  std::filesystem::path certificate = {};
  std::filesystem::path key = {};
  /// The most requests that may wait for a reply or for their callback. Another one is refused with
  /// OVERLOADED.
  std::size_t max_in_flight = default_max_in_flight;
};

/// How current the reply to a read must be. Commands are always linearizable.
enum class read_consistency : uint8_t {
  /// The leader answers alone. A leader that has just been cut off can return stale data.
  leader,
  /// The reply reflects every command that was answered before the read began. This costs a round
  /// trip to a majority of the replicas.
  linearizable,
};

/// The reply to a message, or its refusal.
template <class Message>
using client_result = tl::expected<reply_of<Message>, refusal>;

/// Receives the result of `client::ask_then`.
template <class Message>
using client_callback = std::function<void(client_result<Message>)>;

namespace detail {

class client_core;

struct client_request {
  uint32_t number = 0;
  std::string id;
  read_consistency level = read_consistency::leader;
  /// Whether `done` runs the program's own code, which must not hold up the actors.
  bool is_callback = false;
  std::function<void(const tl::expected<std::string_view, refusal>&)> done;
};

refusal unreadable_reply(uint32_t number);

template <class Message>
client_result<Message> parse_client_reply(const tl::expected<std::string_view, refusal>& body) {
  if (!body)
    return tl::unexpected{body.error()};
  reply_of<Message> reply;
  if (!reply.ParseFromArray(body->data(), static_cast<int>(body->size())))
    return tl::unexpected{unreadable_reply(number_of<Message>)};
  return reply;
}

} // namespace detail

/// Sends messages to a cluster. It is thread-safe. Requests that are in flight together can take
/// effect in any order.
class client {
public:
  /// Makes `app` the application of this process and connects. Make the first call before other
  /// threads use Touchline. Fails with UNAVAILABLE if no node answers, with CONFLICT if the nodes
  /// run another application, and with UNAUTHENTICATED if the token is not valid.
  static tl::expected<client, refusal> connect(const application& app,
                                               const client_options& options);

  client(client&&) noexcept;
  client& operator=(client&&) noexcept;

  /// Answers the requests in flight with UNAVAILABLE and waits for their callbacks, so a callback
  /// must not destroy its client.
  ~client();

  /// Sends a command or a read and waits for its reply. A command takes effect once per `id`: sent
  /// again, it gets the first reply. An empty `id` is replaced by a random one. After
  /// DEADLINE_EXCEEDED the outcome is unknown, so pass your own `id` if you want to try again.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask(const Message& message, std::string id = {}) {
    return ask_async(message, std::move(id)).get();
  }

  /// Sends a read with the given consistency. A linearizable read fails with UNSUPPORTED if it is
  /// declared `aside`, or if its leader runs a release before Touchline 0.3.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> read(const Message& message, read_consistency level) {
    return read_async(message, level).get();
  }

  /// Like `ask`, without waiting.
  template <class Message>
  std::future<client_result<Message>> ask_async(const Message& message, std::string id = {}) {
    return with_future(message, std::move(id), read_consistency::leader);
  }

  /// Like `read`, without waiting.
  template <class Message>
  std::future<client_result<Message>> read_async(const Message& message, read_consistency level) {
    return with_future(message, {}, level);
  }

  /// Like `ask`, with a callback. Either it returns a refusal and has sent nothing, or `done` is
  /// called exactly once. Callbacks run one at a time on the client's own thread, and may use the
  /// client.
  template <class Message>
  [[nodiscard]] tl::expected<void, refusal> ask_then(const Message& message,
                                                     client_callback<Message> done,
                                                     std::string id = {}) {
    return with_callback(message, std::move(id), read_consistency::leader, std::move(done));
  }

  /// Like `read`, with a callback as for `ask_then`.
  template <class Message>
  [[nodiscard]] tl::expected<void, refusal> read_then(const Message& message,
                                                      read_consistency level,
                                                      client_callback<Message> done) {
    return with_callback(message, {}, level, std::move(done));
  }

  /// The number of requests that count towards `max_in_flight`.
  std::size_t in_flight() const noexcept;

private:
  friend class node;

  explicit client(std::shared_ptr<detail::client_core> core);

  template <class Message>
  std::future<client_result<Message>> with_future(const Message& message, std::string id,
                                                  read_consistency level) {
    const auto promise = std::make_shared<std::promise<client_result<Message>>>();
    auto result = promise->get_future();
    const auto fulfil = [promise](const tl::expected<std::string_view, refusal>& body) {
      promise->set_value(detail::parse_client_reply<Message>(body));
    };
    if (auto sent = submit(message, {number_of<Message>, std::move(id), level, false, fulfil});
        !sent)
      fulfil(tl::unexpected{std::move(sent.error())});
    return result;
  }

  template <class Message>
  tl::expected<void, refusal> with_callback(const Message& message, std::string id,
                                            read_consistency level, client_callback<Message> done) {
    auto parse = [then = std::move(done)](const tl::expected<std::string_view, refusal>& body) {
      then(detail::parse_client_reply<Message>(body));
    };
    return submit(message, {number_of<Message>, std::move(id), level, true, std::move(parse)});
  }

  tl::expected<void, refusal> submit(const google::protobuf::Message& message,
                                     detail::client_request request);

  std::shared_ptr<detail::client_core> core_;
};

} // namespace touchline
