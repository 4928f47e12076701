// The notice that people are due to be erased. It names nobody, because an email cannot be erased.
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>
#include <vector>

namespace touchline::mail {

optional_section retention_section(league_news& news, const MailItem& item) {
  std::vector<int64_t> dates;
  for (const auto& x : news.retention(item.league()).people())
    if (x.erase_ms() != 0 && !x.erasing())
      dates.push_back(x.erase_ms());
  if (dates.empty())
    return std::nullopt;
  const phrase_parameter count{"count", dates.size()};
  const auto first = moment_text(std::ranges::min(dates), news.time_zone_of(item.league()));
  const auto seasons = news.seasons_of(item.league());
  return email_section{
    phrase("email.retention-title",
           "{count, plural, one {# person is} other {# people are}} due to be erased", {count}),
    {phrase("email.retention",
            "Your league erases the personal data of people who have left. {count, plural, one {# "
            "person will be erased after} other {# people will be erased, the first after}} "
            "{date}. This cannot be undone.",
            {count, {"date", first}})},
    {},
    phrase("email.retention-note", "Check the list if you need to keep someone for longer."),
    {phrase("email.view-retention", "View list"),
     seasons.empty() ? "/#/due" : season_path(seasons.front(), "settings/retention")}};
}

} // namespace touchline::mail
