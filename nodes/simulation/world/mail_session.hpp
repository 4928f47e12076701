// The server's side of an SMTP connection. It offers no TLS or login.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::simulated {

/// Recipients whose address begins with `prefix` get `reply`, such as "451 Try again later".
struct mail_refusal {
  std::string prefix;
  std::string reply;
  /// Each address is refused only the first time.
  bool is_once = false;
};

struct mail_server {
  uint16_t port = 0;
  /// The first that fits counts. Everybody else is accepted.
  std::vector<mail_refusal> refusals;
  std::set<std::string> refused_once;
};

class mail_session {
public:
  /// `server` outlives it.
  explicit mail_session(mail_server& server) : server_{server} {}

  uint16_t port() const { return server_.port; }

  static constexpr std::string_view greeting = "220 simulator\r\n";

  struct outcome {
    std::string reply;
    /// As they were sent, after a Return-Path header and a Delivered-To header for each recipient.
    std::vector<std::string> emails;
  };

  outcome take(std::string_view bytes);

private:
  std::string answer(std::string_view line);
  std::string answer_recipient(const std::string& address);

  mail_server& server_;
  std::string unread_;
  std::string email_;
  bool is_in_text_ = false;
};

} // namespace touchline::simulated
