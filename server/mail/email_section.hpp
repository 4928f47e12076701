// The content of an email before it is translated, and what its writers need.
#pragma once

#include "messages/league/administration/mail.hpp"
#include "server/shared/email/league_news.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::mail {

/// A link with the text of its button. `path` starts with a slash.
struct email_link {
  phrase label;
  std::string path;
};

/// What an email says about one thing. Each part may be empty.
struct email_section {
  /// The heading, and the subject if the email has no other section.
  phrase title = {};
  std::vector<phrase> paragraphs = {};
  std::vector<phrase> lines = {};
  /// A paragraph below the list.
  phrase closing = {};
  email_link link = {};
  /// False for lines that have their own numbers.
  bool has_bullets = true;
};

/// Nothing if the reason for the email has gone.
using optional_section = std::optional<email_section>;

/// The match of an item as it is now. The references are into the cache of `league_news`.
struct current_match {
  const FixtureList& list;
  const Fixture& fixture;
  const Desk& desk;
  /// As `match_text` has it.
  phrase name;

  const std::string& name_of(const std::string& team) const;

  /// Null if no report is pending.
  const ReportedMatch* reports() const;
};

/// Nothing if the season or the match no longer exists.
std::optional<current_match> find_match(league_news& news, const league_news::season_key& season,
                                        uint32_t number);
std::optional<current_match> find_match(league_news& news, const MailItem& item);

/// "/league/L/S/PAGE".
std::string season_path(const league_news::season_key& season, const std::string& page);

/// The page on which the item's recipient deals with its match: the club's, the referee's or the
/// administrator's.
std::string match_path(const MailItem& item);

/// A club's page, opened on "match=3" or "show=transfers". Without a team, the account's own.
std::string club_path(const league_news::season_key& season, const std::string& team,
                      const std::string& query);

/// A link to a match about which nothing is left to do.
email_link view_match(std::string path);

} // namespace touchline::mail
