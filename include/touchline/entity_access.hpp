// Reaches an application's entities from a query or a route. See docs/reference/library.md.
#pragma once

#include "touchline/header.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline {

namespace storage {
class store;
} // namespace storage

namespace detail {

template <class Reply>
tl::expected<Reply, refusal> reply_from_bytes(const std::string& bytes) {
  Reply reply;
  if (!reply.ParseFromString(bytes))
    return tl::unexpected{
      refusal{DAMAGED, "The reply is not a valid " + reply.GetTypeName() + '.'}};
  return reply;
}

} // namespace detail

/// How an `entity_client` sends.
struct send_options {
  /// The sender that records name. Its permissions are not checked. Set it if a caller chooses the
  /// command's id, so that one account cannot get the reply to another's command.
  origin by = {};
  /// How long a message is retried, for example during a failover. By default, the request timeout
  /// of this process.
  std::optional<std::chrono::milliseconds> timeout = {};
};

/// Sends commands and reads to entities. It belongs to one thread.
class entity_client {
public:
  entity_client() = default;
  entity_client(const entity_client&) = delete;
  entity_client& operator=(const entity_client&) = delete;
  virtual ~entity_client() = default;

  /// Sends a message and waits for its reply. A command takes effect once per `id`, and an empty
  /// `id` is replaced by a random one. After DEADLINE_EXCEEDED the outcome is unknown.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask(Message message, std::string id = {}) {
    return round_trip(std::move(id), number_of<Message>,
                      std::make_shared<const Message>(std::move(message)))
      .and_then(detail::reply_from_bytes<reply_of<Message>>);
  }

  /// For the runtime: `ask` with a serialised reply.
  virtual tl::expected<std::string, refusal> round_trip(
    std::string id, uint32_t number, std::shared_ptr<const google::protobuf::Message> body)
    = 0;
};

/// Reads what entities have committed, without loading them. Nothing is filtered for a caller. It
/// is thread-safe, cheap to copy, and valid as long as the `entity_access` that it came from.
class stored_entities {
public:
  /// For the runtime.
  // NOLINTNEXTLINE(google-explicit-constructor): it is a view of the store.
  stored_entities(const storage::store& from) noexcept : store_{&from} {}

  /// An entity's state: its snapshot with the later records applied.
  template <class State>
  tl::expected<State, refusal> state(const std::string& address) const {
    return state_bytes(address).and_then(
      [&address](const std::string& bytes) -> tl::expected<State, refusal> {
        if (State parsed; parsed.ParseFromString(bytes))
          return parsed;
        return tl::unexpected{refusal{DAMAGED, "The state of " + address + " cannot be read."}};
      });
  }

  /// The same, serialised.
  tl::expected<std::string, refusal> state_bytes(const std::string& address) const;

  /// The number of an entity's last record; 0 if it has none.
  tl::expected<uint64_t, refusal> last_position(const std::string& address) const;

  /// The addresses that begin with `prefix`, in order. Its cost grows with their number.
  tl::expected<std::vector<std::string>, refusal> addresses(const std::string& prefix) const;

  /// One page of them: at most `limit` that are greater than `after`.
  tl::expected<std::vector<std::string>, refusal> addresses(const std::string& prefix,
                                                            const std::string& after,
                                                            size_t limit) const;

  /// The addresses of one tenant's entities, in order.
  tl::expected<std::vector<std::string>, refusal> addresses_of_tenant(
    const std::string& tenant) const;

  /// For the runtime.
  const storage::store& store() const noexcept { return *store_; }

private:
  const storage::store* store_;
};

/// The entities of a running application. It is thread-safe, and its functions may block.
class entity_access {
public:
  entity_access() = default;
  entity_access(const entity_access&) = delete;
  entity_access& operator=(const entity_access&) = delete;
  virtual ~entity_access() = default;

  /// A client that must not outlive this object.
  std::unique_ptr<entity_client> client(const send_options& options = {}) {
    return make_client(options);
  }

  /// A single server stores a command shortly after it has acknowledged it. To see everything that
  /// was acknowledged, call one of the `wait_for` functions first.
  virtual stored_entities stored() const = 0;

  /// Waits until `stored` has all that one entity has acknowledged. After a refusal, it may have
  /// older data.
  [[nodiscard]] virtual tl::expected<void, refusal> wait_for(const std::string& address) = 0;

  /// The same for all entities of a kind, such as "account", or for those under a pattern, such
  /// as "seat/hall-*".
  [[nodiscard]] virtual tl::expected<void, refusal> wait_for_kind(const std::string& kind) = 0;

  /// The same for all entities, at a cost that does not depend on their number.
  [[nodiscard]] virtual tl::expected<void, refusal> wait_for_all() = 0;

  /// The application's revision that the cluster uses. It rises when an upgrade is finished.
  virtual tl::expected<uint32_t, refusal> revision() = 0;

protected:
  virtual std::unique_ptr<entity_client> make_client(const send_options& options) = 0;
};

} // namespace touchline
