// Writes the text of an email when it is sent, with names, dates and codes as they are then.
// Nothing of it is stored.
#pragma once

#include "messages/league/administration/mail.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/mail/email_section.hpp"
#include "server/mail/league_news.hpp"
#include "server/mail/letter.hpp"
#include "server/settings/mail_settings.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::mail {

/// Writes emails; all that it is given outlives it.
class letter_writer {
public:
  letter_writer(league_news& news, const nodes::identity_key& key,
                const nodes::mail_settings& settings)
    : news_{news},
      key_{key},
      settings_{settings} {}

  /// Nothing if the reason for the email has gone or its recipient does not want it, and an error
  /// if the league does not answer. `pyramid` is the key of the email's queue.
  tl::expected<std::optional<letter>, std::string> write(const std::string& pyramid,
                                                         const MailLetter& what, int64_t now_ms);

  /// The matches in the dates of a daily check that have no result.
  tl::expected<std::vector<LeagueMatch>, std::string> missing_results(const std::string& pyramid,
                                                                      const MailLetter& check);

private:
  std::optional<letter> compose(const std::string& pyramid, const MailLetter& what, int64_t now_ms);
  std::vector<email_section> sections_of(const std::string& pyramid, const MailLetter& what,
                                         const AccountDetails& to, int64_t now_ms);
  optional_section password_section(const MailLetter& what, const AccountDetails& to,
                                    int64_t now_ms) const;
  letter begin(const std::string& pyramid, const MailLetter& what, const AccountDetails& to,
               int64_t now_ms);

  league_news& news_;
  const nodes::identity_key& key_;
  const nodes::mail_settings& settings_;
};

} // namespace touchline::mail
