// Emails to a club about the matches in a MailLetter, and the weekly summary.
#pragma once

#include "server/mail/email_section.hpp"

#include <string>
#include <vector>

namespace touchline::mail {

/// Nothing if the match was changed back, or has been played since.
optional_section fixture_change_section(league_news& news, const AccountDetails& to,
                                        const LeagueMatch& change);

/// Whether a change gives its clubs a match that they did not have.
bool is_new_match(const LeagueMatch& change);

/// The matches in the dates of a daily check that have no result.
std::vector<LeagueMatch> matches_without_result(league_news& news, const std::string& pyramid,
                                                const MailLetter& check);

/// Nothing if the match has been moved or reported since the daily check. A report by the opponents
/// has its own email.
optional_section overdue_result_section(league_news& news, const AccountDetails& to,
                                        const LeagueMatch& match);

/// Last week's results, the table and this week's matches of each competition that concerns `to`.
std::vector<email_section> weekly_sections(league_news& news, const AccountDetails& to,
                                           const std::string& pyramid, const MailLetter& week);

} // namespace touchline::mail
