#include "server/mail/letter_writer.hpp"

#include "actors/calendar.hpp"
#include "actors/league_accounts/account_mail.hpp"
#include "messages/match_rules.hpp"
#include "nodes/security/authentication.hpp"
#include "server/mail/header_text.hpp"
#include "server/mail/league_sender.hpp"
#include "server/mail/subscription_key.hpp"
#include "server/seasons/table_format.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace touchline::mail {

namespace {

constexpr std::array weekdays{"Sunday",   "Monday", "Tuesday", "Wednesday",
                              "Thursday", "Friday", "Saturday"};
constexpr std::array months{"January", "February", "March",     "April",   "May",      "June",
                            "July",    "August",   "September", "October", "November", "December"};

/// "Saturday 12 December 2026, 15:00"; what is there of it.
std::string day_text(const Fixture& match) {
  const auto day = actors::parse_date(match.date());
  if (!day)
    return "without a date";
  const std::chrono::weekday weekday{std::chrono::sys_days{*day}};
  auto out = std::string{weekdays.at(weekday.c_encoding())} + ' '
             + std::to_string(static_cast<unsigned>(day->day())) + ' '
             + months.at(static_cast<unsigned>(day->month()) - 1) + ' '
             + std::to_string(static_cast<int>(day->year()));
  return match.time().empty() ? out : out + ", " + match.time();
}

std::string match_text(const FixtureList& list, const Fixture& match) {
  return team_name_in(list.teams(), match.home()) + " – " + team_name_in(list.teams(), match.away())
         + (match.decider() ? " (decider)" : "");
}

std::string in_brackets(const std::string& reason) {
  return reason.empty() ? reason : " (" + reason + ')';
}

std::string slot_text(const Fixture& match, const std::string& venue) {
  return venue.empty() ? day_text(match) : day_text(match) + ", " + venue;
}

/// What has become of a match that is not played as it was planned.
std::string change_text(const Fixture& match, const std::string& venue) {
  switch (match.state()) {
    case POSTPONED:
      return "postponed, without a new date yet";
    case ABANDONED:
      return "broken off, and to be replayed";
    case VOID:
    case REMOVED:
      return "not played";
    default:
      return (match.reversed() ? "home and away reversed, now " : "now ") + slot_text(match, venue);
  }
}

std::vector<std::string> table_lines(const LeagueTable& table) {
  std::vector<std::string> out;
  for (auto& row : table.rows())
    out.push_back(nodes::place_text(table, row) + ". " + row.name() + ", "
                  + std::to_string(row.points()) + (row.points() == 1 ? " point" : " points")
                  + " from " + std::to_string(row.played())
                  + (row.played() == 1 ? " match" : " matches"));
  return out;
}

/// One match by its name, several by their number.
std::string subject_about(const std::vector<std::string>& matches, const std::string& one,
                          const std::string& several) {
  return matches.size() == 1 ? one + matches.front() : std::to_string(matches.size()) + several;
}

bool plays_here(const AccountDetails& who, const FixtureList& list) {
  return who.role() != TEAM_OWNER || std::ranges::any_of(list.teams(), [&who](const TeamRef& x) {
           return std::ranges::find(who.teams(), x.team()) != who.teams().end();
         });
}

/// A postponed match is listed under the date on which it was to be played.
const std::string& listed_date(const Fixture& match) {
  return match.date().empty() ? match.postponed_from() : match.date();
}

/// By day and time: a match that was moved keeps its number.
std::vector<const Fixture*> by_date(const FixtureList& list) {
  std::vector<const Fixture*> out;
  for (auto& x : list.fixtures())
    out.push_back(&x);
  std::ranges::stable_sort(out, {}, [](const Fixture* x) { return listed_date(*x) + x->time(); });
  return out;
}

league_news::season_key season_of(const LeagueMatch& x) {
  return {x.league(), x.season()};
}

} // namespace

std::string letter_writer::page_of(const league_news::season_key& season, const char* page) const {
  return settings_.address + "/#/league/" + season.first + '/' + season.second + '/' + page;
}

letter letter_writer::begin(const std::string& pyramid, const LeagueSettings& league,
                            const MailLetter& what, const AccountDetails& to, int64_t now_ms) {
  letter out;
  set_sender(out, league, settings_);
  out.to_name = to.name();
  out.to_address = to.mail();
  // Whoever sends it again gives it the same one.
  out.id = pyramid + '.' + std::to_string(what.letter()) + '.' + std::to_string(what.made_ms())
           + settings_.from.substr(settings_.from.rfind('@'));
  out.date = date_text(now_ms, news_.time_zone_of(pyramid));
  out.parts.push_back({"Hello " + to.name() + ','});
  out.why = "You get this from " + out.from_name + " because the account " + to.account()
            + " has this address.";
  if (!actors::can_unsubscribe(what.kind()))
    return out;
  out.why += " Unsubscribe from emails about " + words_of(what.kind()) + ':';
  out.turn_off
    = settings_.address + subscription_path + subscription_key(key_, {to.account(), what.kind()});
  return out;
}

letter_writer::written letter_writer::write(const std::string& pyramid, const MailLetter& what,
                                            int64_t now_ms) {
  auto to = news_.account(what.account());
  if (!to)
    return tl::unexpected{to.error()};
  if (!*to || (*to)->mail().empty() || (*to)->suspended()
      || (actors::can_unsubscribe(what.kind())
          && std::ranges::find((*to)->without_mail(), static_cast<int>(what.kind()))
               != (*to)->without_mail().end()))
    return std::nullopt;
  const auto league = news_.league(pyramid);
  if (!league)
    return tl::unexpected{league.error()};
  auto out = begin(pyramid, league->settings(), what, **to, now_ms);
  switch (what.kind()) {
    case INVITATIONS:
    case LOST_PASSWORDS:
      return write_code(std::move(out), what, **to, now_ms);
    case MOVED_MATCHES:
      return write_moved(std::move(out), what);
    case MISSING_RESULTS:
      return write_missing(std::move(out), what);
    case WEEKLY_SHEET:
      return write_week(std::move(out), what, **to, pyramid);
    default:
      return std::nullopt;
  }
}

letter_writer::written letter_writer::write_code(letter out, const MailLetter& what,
                                                 const AccountDetails& to, int64_t now_ms) {
  const auto link = settings_.address + "/#/invitation/"
                    + nodes::invitation_code(key_, {to.account(), what.invitation()});
  if (what.kind() == INVITATIONS) {
    // A later one has a letter of its own.
    if (to.invitation() != what.invitation())
      return std::nullopt;
    out.subject = "Your account at " + out.from_name;
    out.parts.push_back(
      {"There is an account for you, " + to.account() + ". Here you choose a password and begin:",
       {},
       link});
    out.parts.push_back({"The link is good for one use. Give it to nobody else."});
    return out;
  }
  if (now_ms >= what.made_ms() + actors::lost_password_ms)
    return std::nullopt;
  out.subject = "Another password for " + to.account();
  out.parts.push_back({"Somebody asked for another password for your account " + to.account()
                         + ". Here you choose one, within an hour:",
                       {},
                       link});
  out.parts.push_back({"If it was not you, do nothing: your password stays as it is."});
  return out;
}

letter_writer::written letter_writer::write_moved(letter out, const MailLetter& what) {
  std::vector<std::string> matches;
  letter_part changes{"The league has changed matches of yours:"};
  for (auto& x : what.matches()) {
    const auto list = news_.fixtures(season_of(x));
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list)
      continue;
    const auto venue = news_.venue(x.league(), x.fixture());
    if (!venue)
      return tl::unexpected{venue.error()};
    matches.push_back(match_text(**list, x.fixture()));
    changes.lines.push_back(matches.back() + ": " + change_text(x.fixture(), *venue)
                            + in_brackets(x.fixture().reason()));
    changes.link = page_of(season_of(x), "fixtures");
  }
  if (matches.empty())
    return std::nullopt;
  out.subject = subject_about(matches, "Changed: ", " matches have changed");
  out.parts.push_back(std::move(changes));
  return out;
}

letter_writer::written letter_writer::write_missing(letter out, const MailLetter& what) {
  std::vector<std::string> matches;
  letter_part open{"The league does not know yet how these ended:"};
  for (auto& x : what.matches()) {
    const auto list = news_.fixtures(season_of(x));
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list)
      continue;
    // It may have been reported, or moved, meanwhile.
    const auto& all = (*list)->fixtures();
    const auto now = std::ranges::find(all, x.fixture().number(), &Fixture::number);
    if (now == all.end() || !is_scheduled(*now) || now->date() != x.fixture().date())
      continue;
    matches.push_back(match_text(**list, *now));
    open.lines.push_back(matches.back() + ", " + day_text(*now));
    open.link = page_of(season_of(x), "fixtures");
  }
  if (matches.empty())
    return std::nullopt;
  out.subject = subject_about(matches, "How did it end? ", " results are missing");
  out.parts.push_back(std::move(open));
  return out;
}

letter_writer::written letter_writer::write_week(letter out, const MailLetter& what,
                                                 const AccountDetails& to,
                                                 const std::string& pyramid) {
  const auto end = actors::parse_date(what.to());
  const auto seasons = news_.seasons_of(pyramid);
  if (!seasons)
    return tl::unexpected{seasons.error()};
  if (!end)
    return std::nullopt;
  const auto today = actors::to_text(
    std::chrono::year_month_day{std::chrono::sys_days{*end} - std::chrono::days{7}});
  bool has_news = false;
  for (auto& season : *seasons) {
    const auto list = news_.fixtures(season);
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list || !plays_here(to, **list))
      continue;
    letter_part played{(*list)->league_name() + ", the last week:"};
    letter_part next{"The next matches:"};
    for (const auto* x : by_date(**list)) {
      const auto& date = listed_date(*x);
      if (date < what.from() || date >= what.to())
        continue;
      const auto outcome = outcome_text(*x, (*list)->rules(), ":");
      auto& lines = date < today ? played.lines : next.lines;
      const auto venue = news_.venue(season.first, *x);
      if (!venue)
        return tl::unexpected{venue.error()};
      if (!outcome.empty())
        lines.push_back(match_text(**list, *x) + ' ' + outcome);
      else if (date >= today)
        lines.push_back(match_text(**list, *x) + ", " + slot_text(*x, *venue));
    }
    if (played.lines.empty() && next.lines.empty())
      continue;
    has_news = true;
    if (played.lines.empty())
      played.text = (*list)->league_name() + " did not play last week.";
    out.parts.push_back(std::move(played));
    const auto table = news_.table(season);
    if (!table)
      return tl::unexpected{table.error()};
    if (*table)
      out.parts.push_back({"The table:", table_lines(**table), page_of(season, "table")});
    if (!next.lines.empty())
      out.parts.push_back(std::move(next));
  }
  if (!has_news)
    return std::nullopt;
  out.subject = "The week at " + out.from_name;
  return out;
}

tl::expected<std::vector<LeagueMatch>, std::string> letter_writer::missing_results(
  const std::string& pyramid, const MailLetter& look) {
  const auto seasons = news_.seasons_of(pyramid);
  if (!seasons)
    return tl::unexpected{seasons.error()};
  std::vector<LeagueMatch> out;
  for (auto& season : *seasons) {
    const auto list = news_.fixtures(season);
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list)
      continue;
    for (auto& x : (*list)->fixtures())
      if (is_scheduled(x) && (!(*list)->complete() || x.decider()) && x.date() >= look.from()
          && x.date() < look.to()) {
        auto& match = out.emplace_back();
        match.set_league(season.first);
        match.set_season(season.second);
        *match.mutable_fixture() = x;
      }
  }
  return out;
}

} // namespace touchline::mail
