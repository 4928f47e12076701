// A client for what is said in a season: ids that follow from the season and the content of a
// message, so that what was recorded is recognised; parsed answers of reads; and waiting that ends
// when the league system does.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/message_type.hpp"
#include "nodes/access/league_access.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// The id of a command: `scope/NAME/HASH`. The same message in the same scope, such as a season,
/// has the same id in every run.
std::string command_id(const std::string& scope, uint32_t number,
                       const google::protobuf::Message& message);

/// Sends commands and reads to a league system. Belongs to one thread. The first refusal ends what
/// is being sent: later calls of `send` do nothing until `finish` has told it.
class season_client {
public:
  explicit season_client(nodes::league_access& access, const actors::client_options& options = {});

  /// Records say from now on that this one sent what follows.
  void speak_for(origin who) { client_.speak_for(std::move(who)); }

  /// Sends a command; its refusal is kept for `finish`.
  template <class Message>
  void send(const std::string& scope, Message message, std::function<void()> accepted = {}) {
    post(scope, std::move(message), [this, accepted = std::move(accepted)](const answer& x) {
      if (!x.ok())
        fail({x.code, x.text});
      else if (accepted)
        accepted();
    });
  }

  /// Sends a command and gives its answer to `done`, whatever it is.
  template <class Message>
  void post(const std::string& scope, Message message, actors::answer_callback done) {
    if (!failed_)
      failed_ = access_.failure();
    if (failed_)
      return;
    auto body = std::make_shared<const Message>(std::move(message));
    client_.post(command_id(scope, number_of<Message>, *body), number_of<Message>, body,
                 std::move(done));
  }

  /// Sends a read and parses its answer.
  template <class Reply, class Message>
  tl::expected<Reply, refusal> read(Message message) {
    answer reply;
    client_.post("read/" + std::to_string(++reads_), std::move(message),
                 [&reply](const answer& x) { reply = x; });
    if (auto done = finish(); !done)
      return tl::unexpected{done.error()};
    return parse_reply<Reply>(reply);
  }

  /// Sends several reads at once. The replies are in their order.
  template <class Reply, class Message>
  tl::expected<std::vector<Reply>, refusal> read_all(std::vector<Message> messages) {
    std::vector<Reply> replies(messages.size());
    for (size_t i = 0; i < messages.size(); ++i)
      client_.post("read/" + std::to_string(++reads_), std::move(messages[i]),
                   [this, &reply = replies[i]](const answer& x) {
                     if (auto parsed = parse_reply<Reply>(x))
                       reply = std::move(*parsed);
                     else
                       fail(parsed.error());
                   });
    return finish().map([&replies] { return std::move(replies); });
  }

  /// Sends a read about a division or cup, and about one of its seasons if the read has a season.
  template <class Reply, class Message>
  tl::expected<Reply, refusal> read_about(const std::string& league,
                                          const std::string& season = {}) {
    Message message;
    message.set_league(league);
    if constexpr (requires { message.season(); })
      message.set_season(season);
    return read<Reply>(std::move(message));
  }

  /// Keeps a refusal for `finish`, unless there is one already.
  void fail(refusal why);

  /// Whether something was refused, or the league system failed.
  bool failed() const noexcept { return failed_.has_value(); }

  /// Waits until everything that was sent is answered. The first refusal, or why it cannot go on,
  /// if any; what was sent is forgotten then.
  tl::expected<void, refusal> finish();

  /// Waits until every message of every flow has come to rest, after `finish`.
  tl::expected<void, refusal> settle();

  /// The same, but the store need not have the records yet.
  tl::expected<void, refusal> settle_messages();

  /// Waits until everything that was sent is answered, or something was refused.
  void wait();

private:
  tl::unexpected<refusal> why_unsettled() const;

  nodes::league_access& access_;
  actors::client client_;
  std::optional<refusal> failed_;
  uint64_t reads_ = 0;
};

} // namespace touchline::server
