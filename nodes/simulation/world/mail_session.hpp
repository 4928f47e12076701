// The server's side of an SMTP connection. It accepts every email, and offers no TLS or login.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace touchline::simulated {

class mail_session {
public:
  static constexpr std::string_view greeting = "220 simulator\r\n";

  struct outcome {
    std::string reply;
    /// As they were sent, after a Return-Path header and a Delivered-To header for each recipient.
    std::vector<std::string> emails;
  };

  outcome take(std::string_view bytes);

private:
  std::string_view answer(std::string_view line);

  std::string unread_;
  std::string email_;
  bool is_in_text_ = false;
};

} // namespace touchline::simulated
