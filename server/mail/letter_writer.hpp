// Writes the text of an email when it is sent, with names, dates and codes as they are then.
// Nothing of it is stored.
#pragma once

#include "messages/league/administration/mail.hpp"
#include "server/mail/email_section.hpp"
#include "server/mail/security_notice.hpp"
#include "server/shared/email/league_news.hpp"
#include "server/shared/email/letter.hpp"
#include "server/shared/settings/mail_settings.hpp"
#include "touchline/signing.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::mail {

/// Reads the change that a security notice is about.
using security_reader
  = std::function<tl::expected<security_change, std::string>(const MailLetter& notice)>;

/// Writes emails; all that it is given outlives it.
class letter_writer {
public:
  letter_writer(league_news& news, const signing_key& key, const server::mail_settings& settings,
                security_reader read_change)
    : news_{news},
      key_{key},
      settings_{settings},
      read_change_{std::move(read_change)} {}

  /// Nothing if the reason for the email has gone or its recipient does not want it, and an error
  /// if the league does not answer. `pyramid` is the key of the email's queue.
  tl::expected<std::optional<letter>, std::string> write(const std::string& pyramid,
                                                         const MailLetter& what, int64_t now_ms);

  /// The matches in the dates of a daily check that have no result.
  tl::expected<std::vector<LeagueMatch>, std::string> missing_results(const std::string& pyramid,
                                                                      const MailLetter& check);

private:
  std::optional<letter> compose(const std::string& pyramid, const MailLetter& what, int64_t now_ms);
  tl::expected<std::optional<letter>, std::string> compose_security_notice(
    const std::string& pyramid, const MailLetter& what, int64_t now_ms);
  letter assemble(const std::string& pyramid, const MailLetter& what, const AccountDetails& to,
                  const std::vector<email_section>& sections, int64_t now_ms);
  std::vector<email_section> sections_of(const std::string& pyramid, const MailLetter& what,
                                         const AccountDetails& to, int64_t now_ms);
  optional_section password_section(const MailLetter& what, const AccountDetails& to,
                                    int64_t now_ms) const;
  letter begin(const std::string& pyramid, const MailLetter& what, const AccountDetails& to,
               int64_t now_ms);

  league_news& news_;
  const signing_key& key_;
  const server::mail_settings& settings_;
  security_reader read_change_;
};

} // namespace touchline::mail
