#include "server/shared/settings/mail_settings.hpp"

#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/configuration/secret_text.hpp"
#include "nodes/configuration/settings_file.hpp"
#include "nodes/configuration/settings_section.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <utility>

namespace touchline::server {

namespace {

void read_encryption(nodes::settings_section& from, mail_settings& out) {
  constexpr std::array known{std::pair{"starttls", mail_encryption::starttls},
                             std::pair{"tls", mail_encryption::tls},
                             std::pair{"none", mail_encryption::none}};
  const auto text = from.text_or("tls", "starttls");
  const auto* at = std::ranges::find_if(known, [&text](auto& x) { return text == x.first; });
  if (at == known.end())
    from.refuse("tls", R"(must be "starttls", "tls" (implicit TLS, as on port 465) or "none")");
  else
    out.encryption = at->second;
}

/// http:// or https:// and a host, without what would go astray when a path is put behind it.
bool is_address_of_front(const std::string& text) {
  const auto begin = text.find("://");
  if (!text.starts_with("https://") && !text.starts_with("http://"))
    return false;
  const auto rest = text.substr(begin + 3);
  return !rest.empty() && rest.front() != '/' && rest.back() != '/'
         && std::ranges::none_of(rest, [](char c) {
              return c <= ' ' || c > '~'
                     || std::string_view{"@?#\"<>"}.find(c) != std::string::npos;
            });
}

void read_sender(nodes::settings_section& from, mail_settings& out) {
  out.from = tidy_mail_address(from.text("from"));
  if (auto wrong = check_mail_address(out.from); wrong && !from.refused("from"))
    from.refuse("from", "must be the sender's email address, such as league@example.org");
  out.name = from.text_or("name", out.name);
  if (check_name("", out.name))
    from.refuse("name", "must be the sender's name, with at most 100 characters");
  for (const auto& domain : from.texts_or("sender-domains", {})) {
    const auto address = tidy_mail_address("league@" + domain);
    if (check_mail_address(address))
      from.refuse("sender-domains", "must be a list of domains, such as [\"example.org\"]");
    out.sender_domains.push_back(address.substr(address.find('@') + 1));
  }
  out.address = from.text("address");
  while (out.address.ends_with('/'))
    out.address.pop_back();
  if (!is_address_of_front(out.address) && !from.refused("address"))
    from.refuse("address", "must be the server's public URL, such as "
                           "\"https://league.example.org\". It is used for links in emails");
}

void read_user(nodes::settings_section& from, mail_settings& out) {
  out.user = from.text_or("user", "");
  from.optional_path("password-file", out.password_file);
  if (out.user.empty() != out.password_file.empty())
    from.refuse(out.user.empty() ? "user" : "password-file",
                "is missing. SMTP authentication needs both user and password-file");
  else if (!out.password_file.empty() && !read_mail_password(out.password_file))
    from.refuse("password-file", "is " + out.password_file.string()
                                   + ", which cannot be read or has an empty first line. The file "
                                     "must contain only the password");
  if (!out.user.empty() && out.encryption == mail_encryption::none
      && !nodes::is_loopback(out.server))
    from.refuse(
      "tls", "is \"none\", so the password would be sent unencrypted. Use \"starttls\" or \"tls\"");
}

void read_alerts(nodes::settings_section& parent, mail_settings& out) {
  constexpr int64_t hour_ms = 3'600'000;
  auto from = parent.optional_section("alerts");
  if (!parent.has("alerts"))
    return;
  auto& alerts = out.alerts.emplace();
  alerts.to = tidy_mail_address(from.text("to"));
  if (check_mail_address(alerts.to) && !from.refused("to"))
    from.refuse("to", "must be one email address, such as operator@example.org");
  from.optional_time("delay", 100, hour_ms, alerts.delay_ms);
  from.optional_time("remind-every", 1'000, hour_ms * 24 * 30, alerts.reminder_ms);
  from.refuse_others();
}

} // namespace

std::optional<mail_settings> read_mail(nodes::settings_file& file) {
  if (!file.settings().contains("mail"))
    return std::nullopt;
  auto from = nodes::settings_section::of_file(file, "mail");
  mail_settings out;
  out.server = from.text("server");
  if (!nodes::is_host(out.server) && !from.refused("server"))
    from.refuse("server", "must be the mail server's host name or IP address, without a port");
  read_encryption(from, out);
  if (out.encryption == mail_encryption::tls)
    out.port = 465;
  from.optional_number("port", 1, 65'535, out.port);
  from.optional_path("ca", out.ca);
  if (std::error_code why; !out.ca.empty() && !std::filesystem::exists(out.ca, why))
    from.refuse("ca",
                "is " + out.ca.string()
                  + (why ? ", which cannot be read: " + why.message() : ", which does not exist"));
  read_sender(from, out);
  read_user(from, out);
  read_alerts(from, out);
  auto limits = from.optional_section("limits");
  limits.optional_time("timeout", 1'000, 300'000, out.timeout_ms);
  limits.optional_number("letters-per-minute", 1, 60'000, out.letters_per_minute);
  limits.refuse_others();
  from.refuse_others();
  return out;
}

std::optional<std::string> read_mail_password(const std::filesystem::path& file) {
  constexpr std::streamsize max_password_file_bytes = 65'536;
  std::ifstream in{file, std::ios::binary};
  std::string out(max_password_file_bytes, '\0');
  out.resize(static_cast<size_t>(in.read(out.data(), max_password_file_bytes).gcount()));
  // A password in an older encoding is sent as it is.
  out = nodes::decode_secret(out).value_or(out);
  out.resize(std::min(out.size(), out.find_first_of("\r\n")));
  return out.empty() ? std::nullopt : std::optional{out};
}

} // namespace touchline::server
