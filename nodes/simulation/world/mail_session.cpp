#include "nodes/simulation/world/mail_session.hpp"

#include <utility>

namespace touchline::simulated {

namespace {

constexpr const char* smtp_ok = "250 OK\r\n";

std::string envelope_address(std::string_view command) {
  const auto rest = command.substr(command.find('<') + 1);
  return std::string{rest.substr(0, rest.find('>'))};
}

} // namespace

mail_session::outcome mail_session::take(std::string_view bytes) {
  outcome out;
  std::string_view left = unread_.append(bytes);
  for (auto end = left.find("\r\n"); end != std::string_view::npos; end = left.find("\r\n")) {
    const auto line = left.substr(0, end);
    left.remove_prefix(end + 2);
    if (!is_in_text_) {
      out.reply += answer(line);
    } else if (line != ".") {
      email_.append(line.substr(line.starts_with('.') ? 1 : 0)).append("\r\n");
    } else {
      is_in_text_ = false;
      out.emails.push_back(std::exchange(email_, {}));
      out.reply += smtp_ok;
    }
  }
  unread_ = std::string{left};
  return out;
}

std::string mail_session::answer_recipient(const std::string& address) {
  for (const auto& x : server_.refusals)
    if (address.starts_with(x.prefix)
        && (!x.is_once || server_.refused_once.insert(address).second))
      return x.reply + "\r\n";
  email_ += "Delivered-To: " + address + "\r\n";
  return smtp_ok;
}

std::string mail_session::answer(std::string_view line) {
  if (line.starts_with("MAIL FROM:"))
    email_ = "Return-Path: " + envelope_address(line) + "\r\n";
  else if (line.starts_with("RCPT TO:"))
    return answer_recipient(envelope_address(line));
  else if (line.starts_with("EHLO"))
    return "250-simulator\r\n250-8BITMIME\r\n250 SMTPUTF8\r\n";
  else if (line == "QUIT")
    return "221 Bye\r\n";
  is_in_text_ = line == "DATA";
  return is_in_text_ ? "354 Go ahead\r\n" : smtp_ok;
}

} // namespace touchline::simulated
