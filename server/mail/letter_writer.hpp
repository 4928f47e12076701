// Writes the text of a letter when it is sent: names, dates and codes as they are then. Nothing of
// it is stored.
#pragma once

#include "messages/mail.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/mail/email_language.hpp"
#include "server/mail/league_news.hpp"
#include "server/mail/letter.hpp"
#include "server/settings/mail_settings.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::mail {

/// Writes letters; all that it is given outlives it.
class letter_writer {
public:
  letter_writer(league_news& news, const nodes::identity_key& key,
                const nodes::mail_settings& settings)
    : news_{news},
      key_{key},
      settings_{settings} {}

  /// Nothing when there is nothing to say any more, or nobody who wants to hear it; a sentence when
  /// the league does not answer.
  tl::expected<std::optional<letter>, std::string> write(const std::string& pyramid,
                                                         const MailLetter& what, int64_t now_ms);

  /// The matches of the days that a look at results is about which have none.
  tl::expected<std::vector<LeagueMatch>, std::string> missing_results(const std::string& pyramid,
                                                                      const MailLetter& look);

private:
  using written = tl::expected<std::optional<letter>, std::string>;

  letter begin(const std::string& pyramid, const LeagueSettings& league, const MailLetter& what,
               const AccountDetails& to, int64_t now_ms);
  written write_code(letter out, const MailLetter& what, const AccountDetails& to, int64_t now_ms);
  written write_moved(letter out, const MailLetter& what, const email_language& language);
  written write_missing(letter out, const MailLetter& what, const email_language& language);
  written write_week(letter out, const MailLetter& what, const AccountDetails& to,
                     const std::string& pyramid);
  std::string page_of(const league_news::season_key& season, const char* page) const;

  league_news& news_;
  const nodes::identity_key& key_;
  const nodes::mail_settings& settings_;
};

} // namespace touchline::mail
