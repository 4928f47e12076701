// Which server takes the mail of the leagues, and what it is told.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {
class settings_file;
} // namespace touchline::nodes

namespace touchline::server {

/// How the connection to a mail server is encrypted.
enum class mail_encryption {
  /// It begins in plain text and is encrypted before anything else is said, or given up.
  starttls,
  /// From its first byte.
  tls,
  none
};

/// The section `mail.alerts`.
struct alert_settings {
  /// The operator's address.
  std::string to;
  /// How long a problem must last before it is reported.
  int64_t delay_ms = 60'000;
  int64_t reminder_ms = 86'400'000;

  friend bool operator==(const alert_settings&, const alert_settings&) = default;
};

/// The section `mail` of a configuration.
struct mail_settings {
  std::string server;
  uint16_t port = 587;
  mail_encryption encryption = mail_encryption::starttls;
  /// Of who signed the server's certificate; empty for those whom the machine trusts.
  std::filesystem::path ca;
  /// Empty for a server that asks nobody who he is.
  std::string user;
  std::filesystem::path password_file;
  /// The address that letters come from, and the name beside it.
  std::string from;
  std::string name = "Touchline";
  /// Domains that have authorised this server, in lower case. A league may send from an address in
  /// one of them.
  std::vector<std::string> sender_domains;
  /// Where people reach a front: https://league.example.org, without a slash at its end.
  std::string address;
  /// How long a server may take for a letter.
  int64_t timeout_ms = 30'000;
  /// Letters that one node sends in a minute.
  uint32_t letters_per_minute = 120;
  /// Nothing if the operator is not emailed about the server's problems.
  std::optional<alert_settings> alerts = {};

  friend bool operator==(const mail_settings&, const mail_settings&) = default;
};

/// Reads the section `mail`; mistakes are kept by the file, also a password that cannot be read.
/// Nothing without a section: then no mail is sent, and nothing of it is offered.
std::optional<mail_settings> read_mail(nodes::settings_file& file);

/// The first line of the file with the password; nothing when there is none.
std::optional<std::string> read_mail_password(const std::filesystem::path& file);

} // namespace touchline::server
