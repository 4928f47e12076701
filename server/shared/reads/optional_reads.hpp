// A series of reads, any of which may find nothing.
#pragma once

#include "server/shared/reads/season_client.hpp"

#include <optional>

namespace touchline::server {

/// Belongs to one thread. After the first failure, later reads give empty answers.
class optional_reads {
public:
  explicit optional_reads(nodes::league_access& access) : access_{access}, client_{access} {}

  /// Answers the read with a number of the catalogue. Blocks.
  using source = std::function<answer(uint32_t, std::shared_ptr<const google::protobuf::Message>)>;

  /// Reads from `from` instead of the leaders.
  optional_reads(nodes::league_access& access, source from)
    : access_{access},
      client_{access},
      source_{std::move(from)} {}

  /// An empty answer if the subject does not exist, if the caller may not see it, or if the cluster
  /// does not take the message until its upgrade is finished.
  template <class Reply, class Message>
  Reply read(Message question) {
    if (failure_)
      return {};
    auto reply = source_ ? parse_reply<Reply>(source_(
                   number_of<Message>, std::make_shared<const Message>(std::move(question))))
                         : client_.read<Reply>(std::move(question));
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

  nodes::league_access& access() const noexcept { return access_; }

  /// The first read that failed for another reason.
  const std::optional<refusal>& failure() const noexcept { return failure_; }

private:
  nodes::league_access& access_;
  season_client client_;
  source source_;
  std::optional<refusal> failure_;
};

} // namespace touchline::server
