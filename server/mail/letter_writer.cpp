#include "server/mail/letter_writer.hpp"

#include "actors/calendar.hpp"
#include "actors/cups/cup_view.hpp"
#include "actors/league_accounts/account_mail.hpp"
#include "messages/match_rules.hpp"
#include "nodes/security/authentication.hpp"
#include "server/mail/header_text.hpp"
#include "server/mail/league_sender.hpp"
#include "server/mail/subscription_key.hpp"
#include "server/seasons/table_format.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::mail {

namespace {

/// "Saturday 12 December 2026, 15:00", or as much of it as is known.
phrase day_text(const Fixture& match) {
  const auto day = actors::parse_date(match.date());
  if (!day)
    return phrase("email.no-date", "date to be confirmed");
  const std::chrono::weekday weekday{std::chrono::sys_days{*day}};
  auto date = phrase(
    "email.date",
    "{weekday, select, 1 {Monday} 2 {Tuesday} 3 {Wednesday} 4 {Thursday} 5 {Friday} 6 {Saturday} "
    "other {Sunday}} {day} {month, select, 1 {January} 2 {February} 3 {March} 4 {April} 5 {May} 6 "
    "{June} 7 {July} 8 {August} 9 {September} 10 {October} 11 {November} other {December}} {year}",
    {{"weekday", weekday.iso_encoding()},
     {"day", static_cast<unsigned>(day->day())},
     {"month", static_cast<unsigned>(day->month())},
     {"year", static_cast<int>(day->year())}});
  if (match.time().empty())
    return date;
  return phrase("email.date-and-time", "{date}, {time}", {{"date", date}, {"time", match.time()}});
}

/// "Semi-finals, second leg". Empty for a match of a round that the cup no longer has.
phrase round_text(const FixtureList& list, const actors::cup_model& cup, const Fixture& match) {
  const auto& rounds = cup.state.format.rounds;
  if (match.stage() > rounds.size())
    return {};
  auto name = actors::name_of_round(actors::parts_of_cup(list), cup, match.stage() - 1);
  const auto format = rounds[match.stage() - 1].rules.format;
  if (match.tie() > 0 && format == cups::tie_format::two_legs)
    return phrase("email.cup-leg", "{round}, {leg, select, 1 {first leg} other {second leg}}",
                  {{"round", name}, {"leg", match.leg()}});
  if (match.tie() > 0 && match.leg() > 1)
    return phrase("email.cup-replay", "{round}, replay", {{"round", name}});
  return name;
}

/// Whether a cup has just added this match, after a draw or a result.
bool is_new_in_cup(const Fixture& match) {
  return match.stage() > 0 && match.revision() == 0 && !is_void(match);
}

phrase match_text(league_news& news, const FixtureList& list, const Fixture& match) {
  if (match.stage() > 0) {
    const auto round = round_text(list, news.bracket(list), match);
    return phrase("email.cup-match",
                  "{home} v {away} ({cup}{has_round, select, true {, {round}} other {}})",
                  {{"home", team_name_in(list.teams(), match.home())},
                   {"away", team_name_in(list.teams(), match.away())},
                   {"cup", list.league_name()},
                   {"has_round", !round.empty()},
                   {"round", round}});
  }
  return phrase("email.match", "{home} v {away}{decider, select, true { (decider)} other {}}",
                {{"home", team_name_in(list.teams(), match.home())},
                 {"away", team_name_in(list.teams(), match.away())},
                 {"decider", match.decider()}});
}

/// A line of a list: "Ash v Birch: postponed (frozen pitch)".
phrase match_line(const phrase& match, const phrase& news, const std::string& reason = {}) {
  return phrase(
    "email.match-line", "{match}: {news}{has_reason, select, true { ({reason})} other {}}",
    {{"match", match}, {"news", news}, {"has_reason", !reason.empty()}, {"reason", reason}});
}

phrase slot_text(const Fixture& match, const std::string& venue) {
  if (venue.empty())
    return day_text(match);
  return phrase("email.date-and-ground", "{date}, {ground}",
                {{"date", day_text(match)}, {"ground", venue}});
}

/// Why a match without a result is off. Empty if it is still to be played.
phrase match_off_text(const Fixture& match) {
  if (actors::is_superseded(match) && is_void(match))
    return phrase("email.cup-cancelled",
                  "cancelled, because the draw or an earlier result has changed");
  if (match.state() == POSTPONED)
    return phrase("email.postponed", "postponed, with no new date yet");
  if (match.state() == ABANDONED)
    return phrase("email.abandoned", "abandoned, and will be replayed");
  if (match.state() == REMOVED)
    return phrase("email.removed", "removed from the fixtures");
  return is_void(match) ? phrase("email.void", "void, and will not be played") : phrase{};
}

/// What has become of a match that is not played as it was planned.
phrase change_text(const Fixture& match, const std::string& venue) {
  if (is_new_in_cup(match))
    return slot_text(match, venue);
  if (auto off = match_off_text(match); !off.empty())
    return off;
  return phrase("email.rearranged",
                "{reversed, select, true {home and away reversed, } other {}}{dated, select, true "
                "{now on } other {}}{when}",
                {{"reversed", match.reversed()},
                 {"dated", !match.date().empty()},
                 {"when", slot_text(match, venue)}});
}

phrase goals_text(uint32_t home, uint32_t away) {
  return phrase("email.goals", "{home}–{away}", {{"home", home}, {"away", away}});
}

phrase final_score_text(const Score& score) {
  auto goals = goals_text(score.home(), score.away());
  if (score.extra_time())
    goals = phrase("email.extra-time", "{goals} after extra time", {{"goals", goals}});
  const phrase_parameter is_home{"home", score.award() == TO_HOME};
  if (score.award() == TO_NOBODY)
    return phrase("email.both-lose", "{goals} (a defeat for both teams)", {{"goals", goals}});
  if (score.award() != BY_GOALS && score.home() + score.away() == 0)
    return phrase("email.walkover", "{home, select, true {home walkover} other {away walkover}}",
                  {is_home});
  if (score.award() != BY_GOALS)
    return phrase("email.awarded",
                  "{goals} (awarded to the {home, select, true {home} other {away}} team)",
                  {{"goals", goals}, is_home});
  if (!has_shoot_out(score))
    return goals;
  return phrase(
    "email.penalties", "{goals} ({penalties} on penalties)",
    {{"goals", goals}, {"penalties", goals_text(score.shootout_home(), score.shootout_away())}});
}

/// A match's result, or why it has none. Empty if it is still to be played.
phrase result_text(const Fixture& match, const SeasonRules& rules) {
  if (!match.has_score())
    return match_off_text(match);
  auto score = final_score_text(match.score());
  if (is_struck(rules, match))
    return phrase("email.not-counted", "{score} (does not count)", {{"score", score}});
  if (match.state() == ABANDONED)
    return phrase("email.abandoned-score", "{score} (abandoned)", {{"score", score}});
  return score;
}

std::vector<std::string> table_lines(const LeagueTable& table, const email_language& language) {
  std::vector<std::string> out;
  for (auto& row : table.rows())
    out.push_back(
      language.text_of(phrase("email.table-row",
                              "{position}. {team}, {points, plural, one {# point} other {# "
                              "points}} from {played, plural, one {# match} other {# matches}}",
                              {{"position", nodes::place_text(table, row)},
                               {"team", row.name()},
                               {"points", row.points()},
                               {"played", row.played()}})));
  return out;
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
  const auto& language = language_tagged(to.language());
  out.language = language.tag;
  out.translation_note = language.translation_note();
  out.parts.push_back(
    {language.text_of(phrase("email.greeting", "Hello {name},", {{"name", to.name()}}))});
  out.why = language.text_of(
    phrase("email.footer",
           "{league} sent you this email because this is the address of your account, {account}.",
           {{"league", out.from_name}, {"account", to.account()}}));
  if (!actors::can_unsubscribe(what.kind()))
    return out;
  out.why += ' '
             + language.text_of(phrase("email.unsubscribe-link", "Unsubscribe from {emails}:",
                                       {{"emails", words_of(what.kind())}}));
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
  const auto& language = language_tagged(out.language);
  switch (what.kind()) {
    case INVITATIONS:
    case LOST_PASSWORDS:
      return write_code(std::move(out), what, **to, now_ms);
    case MOVED_MATCHES:
      return write_moved(std::move(out), what, language);
    case MISSING_RESULTS:
      return write_missing(std::move(out), what, language);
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
  const auto& language = language_tagged(out.language);
  const phrase_parameter account{"account", to.account()};
  if (what.kind() == INVITATIONS) {
    // A later one has a letter of its own.
    if (to.invitation() != what.invitation())
      return std::nullopt;
    out.subject = language.text_of(
      phrase("email.invitation-subject", "Your account at {league}", {{"league", out.from_name}}));
    out.parts.push_back(
      {language.text_of(phrase("email.invitation",
                               "An account has been created for you. Your user name is {account}. "
                               "Open this link to choose a password and sign in:",
                               {account})),
       {},
       link});
    out.parts.push_back({language.text_of(
      phrase("email.invitation-note", "The link works only once. Do not share it with anyone."))});
    return out;
  }
  if (now_ms >= what.made_ms() + actors::lost_password_ms)
    return std::nullopt;
  out.subject = language.text_of(
    phrase("email.password-subject", "Reset the password for {account}", {account}));
  out.parts.push_back(
    {language.text_of(phrase("email.password",
                             "Someone asked to reset the password for your account, {account}. "
                             "Open this link within an hour to choose a new password:",
                             {account})),
     {},
     link});
  out.parts.push_back({language.text_of(phrase(
    "email.password-note",
    "If you did not ask for this, you can ignore this email. Your password will not change."))});
  return out;
}

letter_writer::written letter_writer::write_moved(letter out, const MailLetter& what,
                                                  const email_language& language) {
  std::vector<phrase> matches;
  letter_part changes;
  bool are_all_new = true;
  for (auto& x : what.matches()) {
    const auto list = news_.fixtures(season_of(x));
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list)
      continue;
    const auto venue = news_.venue(x.league(), x.fixture());
    if (!venue)
      return tl::unexpected{venue.error()};
    are_all_new = are_all_new && is_new_in_cup(x.fixture());
    matches.push_back(match_text(news_, **list, x.fixture()));
    changes.lines.push_back(language.text_of(
      match_line(matches.back(), change_text(x.fixture(), *venue), x.fixture().reason())));
    changes.link = page_of(season_of(x), "fixtures");
  }
  if (matches.empty())
    return std::nullopt;
  const phrase_parameter count{"count", matches.size()};
  if (are_all_new) {
    out.subject = language.text_of(
      phrase("email.cup-matches-subject",
             "{count, plural, one {New cup match: {match}} other {# new cup matches}}",
             {count, {"match", matches.front()}}));
    changes.text = language.text_of(phrase(
      "email.cup-matches",
      "You have {count, plural, one {a new cup match} other {# new cup matches}}:", {count}));
    out.parts.push_back(std::move(changes));
    return out;
  }
  out.subject = language.text_of(
    phrase("email.changes-subject",
           "{count, plural, one {Fixture change: {match}} other {# fixture changes}}",
           {count, {"match", matches.front()}}));
  changes.text = language.text_of(phrase("email.changes",
                                         "The league has changed {count, plural, one {one of your "
                                         "matches} other {some of your matches}}:",
                                         {count}));
  out.parts.push_back(std::move(changes));
  return out;
}

letter_writer::written letter_writer::write_missing(letter out, const MailLetter& what,
                                                    const email_language& language) {
  std::vector<phrase> matches;
  letter_part open;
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
    matches.push_back(match_text(news_, **list, *now));
    open.lines.push_back(language.text_of(match_line(matches.back(), day_text(*now))));
    open.link = page_of(season_of(x), "fixtures");
  }
  if (matches.empty())
    return std::nullopt;
  const phrase_parameter count{"count", matches.size()};
  out.subject = language.text_of(
    phrase("email.missing-subject",
           "{count, plural, one {Result needed: {match}} other {# results needed}}",
           {count, {"match", matches.front()}}));
  open.text = language.text_of(phrase("email.missing",
                                      "The league does not have {count, plural, one {the result of "
                                      "this match} other {the results of these matches}} yet:",
                                      {count}));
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
  const auto& language = language_tagged(out.language);
  bool has_news = false;
  for (auto& season : *seasons) {
    const auto list = news_.fixtures(season);
    if (!list)
      return tl::unexpected{list.error()};
    if (!*list || !plays_here(to, **list))
      continue;
    const phrase_parameter division{"division", (*list)->league_name()};
    letter_part played;
    letter_part next{language.text_of(phrase("email.this-week", "This week's matches:"))};
    for (const auto* x : by_date(**list)) {
      const auto& date = listed_date(*x);
      if (date < what.from() || date >= what.to())
        continue;
      const auto outcome = result_text(*x, (*list)->rules());
      auto& lines = date < today ? played.lines : next.lines;
      const auto venue = news_.venue(season.first, *x);
      if (!venue)
        return tl::unexpected{venue.error()};
      if (!outcome.empty() || date >= today)
        lines.push_back(language.text_of(match_line(
          match_text(news_, **list, *x), outcome.empty() ? slot_text(*x, *venue) : outcome)));
    }
    if (played.lines.empty() && next.lines.empty())
      continue;
    has_news = true;
    played.text = language.text_of(
      played.lines.empty()
        ? phrase("email.no-results", "There were no results in {division} last week.", {division})
        : phrase("email.last-week", "Last week's results in {division}:", {division}));
    const auto is_cup = (*list)->rules().cup();
    if (is_cup)
      played.link = page_of(season, "fixtures");
    out.parts.push_back(std::move(played));
    const auto table = is_cup ? asked<LeagueTable>{} : news_.table(season);
    if (!table)
      return tl::unexpected{table.error()};
    if (*table)
      out.parts.push_back({language.text_of(phrase("email.table", "Table:")),
                           table_lines(**table, language), page_of(season, "table")});
    if (!next.lines.empty())
      out.parts.push_back(std::move(next));
  }
  if (!has_news)
    return std::nullopt;
  out.subject = language.text_of(
    phrase("email.weekly-subject", "Weekly summary from {league}", {{"league", out.from_name}}));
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
