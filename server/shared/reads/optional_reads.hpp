// A series of reads, any of which may find nothing.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/message_type.hpp"
#include "touchline/entity_access.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::server {

/// The body of an answer, or its refusal.
template <class Reply>
tl::expected<Reply, refusal> parse_reply(const answer& reply) {
  if (!reply.ok())
    return tl::unexpected{refusal{reply.code, reply.text}};
  return touchline::detail::reply_from_bytes<Reply>(reply.body);
}

/// A client for the server's own reads and previews.
inline std::unique_ptr<entity_client> league_client(entity_access& access) {
  constexpr std::chrono::seconds timeout{30};
  return access.client({{.account = {}, .from = std::string{command_line_origin}}, timeout});
}

/// Belongs to one thread. After the first failure, later reads give empty answers.
class optional_reads {
public:
  explicit optional_reads(entity_access& access)
    : access_{access},
      client_{league_client(access)} {}

  /// Answers the read with a number of the catalogue. Blocks.
  using source = std::function<answer(uint32_t, std::shared_ptr<const google::protobuf::Message>)>;

  /// Reads from `from` instead of the leaders.
  optional_reads(entity_access& access, source from) : access_{access}, source_{std::move(from)} {}

  /// An empty answer if the subject does not exist, if the caller may not see it, or if the cluster
  /// does not take the message until its upgrade is finished.
  template <class Reply, class Message>
  Reply read(Message question) {
    if (failure_)
      return {};
    auto reply = source_ ? parse_reply<Reply>(source_(
                   number_of<Message>, std::make_shared<const Message>(std::move(question))))
                         : client_->ask(std::move(question));
    if (reply)
      return std::move(*reply);
    if (const auto code = reply.error().code;
        code != NOT_FOUND && code != FORBIDDEN && code != UNSUPPORTED)
      failure_ = reply.error();
    return {};
  }

  /// Reads about a league.
  template <class Reply, class Message>
  Reply of_league(const std::string& pyramid, Message question = {}) {
    question.set_pyramid(pyramid);
    return read<Reply>(std::move(question));
  }

  /// Reads about a season of a division.
  template <class Reply, class Message>
  Reply of_season(const std::string& division, const std::string& season) {
    Message question;
    question.set_league(division);
    question.set_season(season);
    return read<Reply>(std::move(question));
  }

  entity_access& access() const noexcept { return access_; }

  /// The first read that failed for another reason.
  const std::optional<refusal>& failure() const noexcept { return failure_; }

private:
  entity_access& access_;
  /// Null if there is a source.
  std::unique_ptr<entity_client> client_;
  source source_;
  std::optional<refusal> failure_;
};

} // namespace touchline::server
