#include "actors/league/mail_manager/match_emails.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/mail_manager/alerts.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::actors {

namespace {

using event = MailManagerEvent;
using days = std::chrono::sys_days;

std::string text_of(days day) {
  return to_text(std::chrono::year_month_day{day});
}

/// The last Monday later than `after` and not later than `until`, if there is one.
std::optional<days> monday_between(days after, days until) {
  const auto monday = until - (std::chrono::weekday{until} - std::chrono::Monday);
  return monday > after ? std::optional{monday} : std::nullopt;
}

bool plays(const Subscriber& who, const Fixture& match) {
  return who.role() == TEAM_OWNER && std::ranges::any_of(who.teams(), [&match](auto& team) {
           return team == match.home() || team == match.away();
         });
}

} // namespace

int64_t next_day_after(int64_t time_ms, int64_t previous_ms) {
  return ((time_ms - day_begins_ms) / mail_day_ms + 1) * mail_day_ms + day_begins_ms
         + previous_ms % 1'000;
}

void write_about_missing(const MailManagerState& now, const MailReport& report,
                         letter_maker& letters) {
  for (auto& who : now.subscribers()) {
    if (!wants_mail(who, MISSING_RESULTS))
      continue;
    auto letter = letter_about(MISSING_RESULTS, who.account());
    for (auto& match : report.missing())
      if (plays(who, match.fixture()) && letter.matches_size() < max_letter_matches)
        *letter.add_matches() = match;
    if (!letter.matches().empty())
      letters.add(std::move(letter));
  }
}

decided<event> mail_manager::decide(const state& now, const InfoFixtureChanged& message,
                                    const header& head) {
  decision<event> result;
  // A result that was taken back moves nothing, and a season that is removed says so to each team.
  const auto is_cancelled = is_superseded(message.fixture());
  if (message.away().empty() || (message.result_withdrawn() && !is_cancelled)
      || message.fixture().has_score())
    return result;
  LeagueMatch match;
  match.set_league(message.league());
  match.set_season(message.season());
  *match.mutable_fixture() = message.fixture();
  match.mutable_fixture()->set_home(message.home());
  match.mutable_fixture()->set_away(message.away());
  if (message.has_before())
    *match.mutable_before() = message.before();
  letter_maker letters{now, head, result};
  for (auto& who : now.subscribers()) {
    if (!plays(who, match.fixture()) || !wants_mail(who, MOVED_MATCHES))
      continue;
    auto letter = letter_about(MOVED_MATCHES, who.account());
    *letter.add_matches() = match;
    letters.gather(std::move(letter));
  }
  return result;
}

decided<event> mail_manager::decide(const state&, const InfoTimeZoneSet& message, const header&) {
  event fact;
  fact.set_time_zone(message.time_zone());
  return decision<event>{}.record(std::move(fact));
}

decided<event> mail_manager::decide(const state& now, const deadline_passed& message,
                                    const header& head) {
  decision<event> result;
  letter_maker letters{now, head, result};
  release_scheduled(now, message.deadline_ms, head, letters, result);
  if (message.deadline_ms < now.next_day_ms())
    return result;
  const auto reached_ms = std::max(head.plausible_ms(), message.deadline_ms);
  event fact;
  fact.set_next_day_ms(next_day_after(reached_ms, now.next_day_ms()));
  result.record(std::move(fact));
  if (now.taken_ms() == 0 || reached_ms - now.taken_ms() > silence_ms)
    return result;
  const auto last = local_day(now.next_day_ms() - mail_day_ms, now.time_zone());
  const auto today = local_day(reached_ms, now.time_zone());
  auto look = letter_about(MISSING_RESULTS, {});
  look.set_from(text_of(last));
  look.set_to(text_of(today));
  letters.add(std::move(look));
  if (auto monday = monday_between(last, today))
    for (auto& who : now.subscribers())
      if (wants_mail(who, WEEKLY_SHEET)) {
        auto sheet = letter_about(WEEKLY_SHEET, who.account());
        sheet.set_from(text_of(*monday - std::chrono::days{7}));
        sheet.set_to(text_of(*monday + std::chrono::days{7}));
        letters.add(std::move(sheet));
      }
  return result;
}

} // namespace touchline::actors
