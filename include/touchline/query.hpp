// Queries: reads that a function answers in the gateway. See docs/developer/views.md.
#pragma once

#include "touchline/http_problem.hpp"
#include "touchline/view.hpp"

#include <stop_token>

namespace touchline {

/// Defined in touchline/entity_access.hpp and touchline/signing.hpp.
class entity_access;
class signing_key;

/// What a query's function returns.
template <class Message>
using query_result = tl::expected<reply_of<Message>, refusal>;

/// What a query's function can consult. It is valid during that call.
class query_context {
public:
  query_context() = default;
  query_context(const query_context&) = delete;
  query_context& operator=(const query_context&) = delete;
  virtual ~query_context() = default;

  virtual view_reader& views() = 0;

  /// Sends a read to its entity and waits for the reply. The caller's permission has been checked
  /// for the query only, not for this read.
  template <class Message>
  query_result<Message> ask(const Message& read) {
    reply_of<Message> reply;
    if (auto done = ask_entity(number_of<Message>, read, reply); !done)
      return tl::unexpected{std::move(done.error())};
    return reply;
  }

  /// Who sent the query.
  virtual origin caller() const = 0;

  /// The node's time, in milliseconds since 1970.
  virtual int64_t now_ms() const = 0;

  /// Set at the pool's `timeout`. From then on, `ask` and the views refuse, and the result is
  /// discarded. Nothing else interrupts the function, so check this in long loops.
  virtual std::stop_token stop() const { return {}; }

  /// Return this to refuse with a field, a status or a delay, which only HTTP clients see.
  virtual tl::unexpected<refusal> reject(const http_problem& why) {
    return tl::unexpected{refusal{why.code, why.detail}};
  }

  /// Reads stored state, and lets a route send commands. **No permission is checked.** Null in the
  /// test kit.
  virtual entity_access* entities() { return nullptr; }

  /// The key that all nodes share, for texts that come back later. Null in the test kit.
  virtual const signing_key* key() const { return nullptr; }

protected:
  virtual tl::expected<void, refusal> ask_entity(uint32_t number,
                                                 const google::protobuf::Message& read,
                                                 google::protobuf::Message& reply)
    = 0;
};

namespace detail {

/// A query, with its reply as bytes.
struct query_definition {
  uint32_t number = 0;
  query_pool pool;
  /// Empty for a list.
  std::function<tl::expected<std::string, refusal>(const google::protobuf::Message&,
                                                   query_context&)>
    run;
  /// For a list, the name of its view.
  std::string listed_view = {};
};

template <class Message>
struct query_adapter {
  template <class Function>
  static std::shared_ptr<const query_definition> query(Function function, const query_pool& pool) {
    static_assert(
      std::is_invocable_r_v<query_result<Message>, const Function&, const Message&, query_context&>,
      "A query must be a function, or a lambda that is not mutable, of the form: "
      "query_result<Message>(const Message&, query_context&)");
    return std::make_shared<const query_definition>(query_definition{
      number_of<Message>, pool,
      [run = std::move(function)](const google::protobuf::Message& body, query_context& current) {
        return query_result<Message>{run(static_cast<const Message&>(body), current)}.map(
          stable_bytes);
      }});
  }

  static std::shared_ptr<const query_definition> list(std::string_view name,
                                                      const query_pool& pool) {
    return std::make_shared<const query_definition>(
      query_definition{number_of<Message>, pool, {}, std::string{name}});
  }
};

} // namespace detail

} // namespace touchline
