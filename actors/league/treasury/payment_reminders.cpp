#include "actors/league/treasury/payment_reminders.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/treasury/money_checks.hpp"

#include <chrono>
#include <set>

namespace touchline::actors {

tl::expected<MailDemand, refusal> choose_debtors(const MoneyRemind& request, uint32_t pause_days,
                                                 const club_accounts& accounts,
                                                 const bookkeeper& books) {
  std::set<const ClubBalance*> named;
  for (const auto& team : request.teams()) {
    if (!accounts.find(team))
      return refuse(NOT_FOUND, no_club_account(team));
    named.insert(accounts.find(team));
  }
  // A clock that has jumped ahead must not make anything overdue.
  const auto today = local_day(books.head().plausible_ms(), books.time_zone());
  const auto date = to_text(std::chrono::year_month_day{today});
  std::set<std::string> owing;
  for (const auto& currency : currencies_of(books.records()))
    for (const auto& x : accounts.statements(currency, date))
      if ((request.only_overdue() ? x.club().overdue() : x.club().balance()) > 0)
        owing.insert(x.club().team());

  MailDemand demand;
  demand.set_pyramid(books.head().key());
  for (const auto& account : accounts.all()) {
    const auto last = parse_date(account.reminded());
    const bool is_recent
      = last
        && std::chrono::abs(today - std::chrono::sys_days{*last}) < std::chrono::days{pause_days};
    if (is_recent || !owing.contains(account.team())
        || (!named.empty() && !named.contains(&account)))
      continue;
    auto& debtor = *demand.add_debtors();
    debtor.add_teams(account.team());
    for (const auto& team : account.teams())
      if (team.team() != account.team())
        debtor.add_teams(team.team());
  }
  return demand;
}

void schedule_reminders(const MoneySettings& settings, const std::string& time_zone,
                        const header& head, decision<TreasuryEvent>& result) {
  constexpr const char* timer = "reminders";
  constexpr std::chrono::milliseconds morning = std::chrono::hours{9};
  const auto tomorrow = local_day(head.time_ms, time_zone) + std::chrono::days{1};
  if (settings.reminder_days() == 0)
    result.cancel_timer(timer);
  else
    result.start_timer(timer, start_of_day_ms(tomorrow, time_zone) + morning.count());
}

} // namespace touchline::actors
