// The next season, made of the last one: of one league, or of several whose teams change places.
#include "actors/calendar.hpp"
#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/fixture_manager/season_end.hpp"
#include "actors/season_rules.hpp"
#include "league/season_label.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "messages/teams.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <numeric>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using outcomes = google::protobuf::RepeatedPtrField<SeasonOutcome>;
using keys = google::protobuf::RepeatedPtrField<std::string>;

bool contains(const keys& list, const std::string& key) {
  return std::ranges::find(list, key) != list.end();
}

// -- what one league brings -----------------------------------------------------------------------

/// First and last day that the fixture list had, wherever its matches were moved since. When most
/// of them had the same weekday, those on it: the next season keeps to it.
std::pair<std::string, std::string> days_of(const state& now) {
  std::set<std::string> all;
  std::array<std::set<std::string>, 7> by_weekday;
  std::array<int, 7> matches{};
  for (auto& x : now.fixtures()) {
    auto text = x.listed().empty() ? x.date() : x.listed().substr(0, x.listed().find('|'));
    auto day = parse_date(text);
    if (x.play_off() || x.state() == REMOVED || !day)
      continue;
    auto weekday = std::chrono::weekday{std::chrono::sys_days{*day}}.c_encoding();
    all.insert(text);
    by_weekday[weekday].insert(text);
    ++matches[weekday];
  }
  auto usual = static_cast<size_t>(std::ranges::max_element(matches) - matches.begin());
  if (2 * matches[usual] > std::accumulate(matches.begin(), matches.end(), 0))
    all = by_weekday[usual];
  return all.empty() ? std::pair<std::string, std::string>{}
                     : std::pair{*all.begin(), *all.rbegin()};
}

/// The rules without what was decided for one season.
SeasonRules lasting_rules(const state& now) {
  auto rules = now.rules();
  rules.clear_deductions();
  rules.clear_adjustments();
  rules.clear_expelled();
  rules.clear_withdrawn();
  rules.clear_mergers();
  rules.clear_deciders();
  rules.clear_ending();
  rules.clear_ending_reason();
  rules.clear_points_per_game();
  rules.clear_start_year();
  // Those of the new season are others, and it is not divided yet.
  rules.clear_groups();
  return rules;
}

/// The teams that have left the season in its course stay away, unless the message says otherwise.
SeasonOutcome outcome_for_next(const state& now) {
  const auto outcome = outcome_of(now);
  SeasonOutcome result;
  result.set_league(now.league());
  result.set_league_name(now.league_name());
  for (auto& x : now.teams()) {
    auto merged = std::ranges::find(now.rules().mergers(), x.team(), &Merger::duplicate)
                  != now.rules().mergers().end();
    if (merged)
      continue;
    auto& team = *result.add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
    if (is_expelled(now.rules(), x.team()))
      result.add_left(x.team());
  }
  *result.mutable_promoted() = outcome.promoted();
  *result.mutable_relegated() = outcome.relegated();
  *result.mutable_rules() = lasting_rules(now);
  std::tie(*result.mutable_start(), *result.mutable_end()) = days_of(now);
  return result;
}

/// Why no season can follow this one, if so.
std::optional<refusal> check_over(const state& now, const std::string& league,
                                  const std::string& season) {
  if (now.fixtures_size() == 0)
    return refusal{NOT_FOUND, "The league " + excerpt(league) + " has no season " + season + "."};
  if (!now.rules().pyramid().empty())
    return refusal{CONFLICT, "The pyramid " + now.rules().pyramid()
                               + " makes its next season by itself, when all of its leagues are "
                                 "over."};
  if (!now.next_season().empty())
    return refusal{ALREADY_EXISTS, "The league " + now.league_name() + " plays the season "
                                     + now.next_season() + " already."};
  if (!now.completed())
    return refusal{CONFLICT, "The season " + now.season() + " of " + now.league_name()
                               + " is not over: it waits for "
                               + std::to_string(now.needed() - now.results())
                               + " results. season.close ends it as it stands."};
  return std::nullopt;
}

// -- the seasons of all of them -------------------------------------------------------------------

/// The same weekday a year later.
std::string year_after(const std::string& date) {
  auto day = parse_date(date);
  if (!day)
    return {};
  constexpr std::chrono::days year{364};
  constexpr std::chrono::days week{7};
  constexpr std::chrono::days half_a_week{4};
  const std::chrono::sys_days from{*day};
  std::chrono::year_month_day same{day->year() + std::chrono::years{1}, day->month(), day->day()};
  // 29 February has no next year's.
  if (!same.ok())
    same = same.year() / same.month() / std::chrono::last;
  auto next = from + year;
  if (std::chrono::sys_days{same} - next >= half_a_week)
    next += week;
  return static_cast<int>(std::chrono::year_month_day{next}.year()) > max_year ? std::string{}
                                                                               : to_text(next);
}

tl::expected<std::string, refusal> key_of_next(const SeasonNext& message) {
  if (!message.next_season().empty()) {
    if (message.next_season() == message.season())
      return refuse(INVALID_ARGUMENT, "The next season needs a key of its own.");
    return message.next_season();
  }
  auto label = league::parse_season_label(message.season());
  if (!label)
    return refuse(INVALID_ARGUMENT, "Nobody can tell what comes after the season \""
                                      + excerpt(message.season())
                                      + "\"; say it, as in next_season=2027-28.");
  auto spans_years = label->text.find('-') != std::string::npos;
  auto first = label->start_year + 1;
  return league::label_of_years(first, spans_years ? first + 1 : first).text;
}

/// A team that does not stay in its league. Leagues are counted from 0.
struct move {
  TeamRef team;
  size_t from = 0;
  /// Nothing when it plays in none of them any more.
  std::optional<size_t> to;
};

struct next_seasons {
  std::vector<FixtureListGenerate> lists;
  std::vector<move> moves;
};

/// Where a team of league `from` plays next; nothing when it leaves all of them.
std::optional<size_t> next_league(const SeasonNext& message, const outcomes& all, size_t from,
                                  const std::string& team) {
  const auto& own = all[static_cast<int>(from)];
  if (contains(message.stay(), team))
    return from;
  if (contains(message.leave(), team) || contains(own.left(), team))
    return std::nullopt;
  if (contains(own.promoted(), team))
    return from > 0 ? std::optional{from - 1} : std::nullopt;
  if (contains(own.relegated(), team))
    return from + 1 < static_cast<size_t>(all.size()) ? std::optional{from + 1} : std::nullopt;
  return from;
}

std::optional<std::string> check_named(const SeasonNext& message, const outcomes& all) {
  std::set<std::string> known;
  for (auto& league : all)
    for (auto& x : league.teams())
      known.insert(x.team());
  for (const auto* list : {&message.leave(), &message.stay()})
    for (auto& team : *list)
      if (!known.contains(team))
        return "No team \"" + excerpt(team) + "\" plays in these leagues.";
  return std::nullopt;
}

/// Checked as the new seasons will check them, so that all of them begin, or none.
tl::expected<next_seasons, refusal> seasons_after(const SeasonNext& message, const outcomes& all,
                                                  const header& head) {
  if (auto wrong = check_named(message, all))
    return refuse(NOT_FOUND, *wrong);
  auto key = key_of_next(message);
  if (!key)
    return tl::unexpected{key.error()};
  next_seasons result;
  for (auto& league : all) {
    auto& list = result.lists.emplace_back();
    list.set_league(league.league());
    list.set_season(*key);
    list.set_league_name(league.league_name());
    list.set_start(message.start().empty() ? year_after(league.start()) : message.start());
    list.set_end(message.end().empty() ? year_after(league.end()) : message.end());
    *list.mutable_rules() = league.rules();
    if (auto day = parse_date(list.start())) {
      list.mutable_rules()->set_start_year(static_cast<int>(day->year()));
      list.set_seed(message.seed() != 0 ? message.seed()
                                        : static_cast<uint64_t>(static_cast<int>(day->year())));
    }
  }
  for (size_t i = 0; i < result.lists.size(); ++i)
    for (auto& x : all[static_cast<int>(i)].teams()) {
      auto next = next_league(message, all, i, x.team());
      if (next)
        *result.lists[*next].add_teams() = x;
      if (next != i)
        result.moves.push_back({x, i, next});
    }
  for (auto& x : message.join())
    *result.lists.back().add_teams() = x;
  for (auto& list : result.lists)
    if (auto possible = fixture_manager::decide(state{}, list, head); !possible)
      return refuse(possible.error().code, list.league_name() + ": " + possible.error().text);
  return result;
}

std::string text_of(const next_seasons& made) {
  std::string result = "The season " + made.lists.front().season() + " has begun:";
  for (auto& x : made.lists)
    result += (&x == &made.lists.front() ? " " : ", ") + x.league_name() + " with "
              + std::to_string(x.teams_size()) + " teams";
  result += '.';
  std::string gone;
  for (auto& x : made.moves)
    if (!x.to)
      gone += (gone.empty() ? "" : ", ") + x.team.name();
  return gone.empty() ? result : result + " Not in it any more: " + gone + '.';
}

/// TeamRelegate or TeamPromote.
template <class Message>
Message message_of(const move& x, const outcomes& all, const std::string& season) {
  Message result;
  result.set_league(all[static_cast<int>(x.from)].league());
  result.set_season(season);
  result.set_team(x.team.team());
  if (x.to)
    result.set_to_league(all[static_cast<int>(*x.to)].league());
  result.set_may_be_unknown(true);
  return result;
}

/// Sends everything that begins the new seasons.
Changes begin(const next_seasons& made, const outcomes& all, const std::string& season,
              decision<event>& result) {
  for (auto& x : made.moves)
    if (!x.to || *x.to > x.from)
      result.send(message_of<TeamRelegate>(x, all, season));
    else
      result.send(message_of<TeamPromote>(x, all, season));
  for (auto& x : made.lists)
    result.send(x);
  Changes reply;
  reply.set_changed(static_cast<uint32_t>(made.lists.size()));
  reply.set_text(text_of(made));
  return reply;
}

SeasonFollowed answer_to(const SeasonFollow& message) {
  SeasonFollowed result;
  result.set_league(message.request().league());
  result.set_season(message.request().season());
  result.set_command(message.command());
  return result;
}

decided<event> answer_refusal(const SeasonFollow& message, const refusal& why) {
  auto reply = answer_to(message);
  reply.set_code(static_cast<uint32_t>(why.code));
  reply.set_text(why.text);
  return decision<event>{}.send(std::move(reply));
}

/// Asks the next league below who changes places.
SeasonFollow question_to(const std::string& league, SeasonFollow question) {
  question.set_league(league);
  return question;
}

event succeeded_by(const std::string& season) {
  event fact;
  fact.set_succeeded(season);
  return fact;
}

/// The next season has moved the teams: nobody is relegated again when the money is paid.
void record_relegation(const state& now, decision<event>& result) {
  if (now.closed())
    return;
  event down;
  *down.mutable_relegated()->mutable_teams() = outcome_of(now).relegated();
  down.mutable_relegated()->set_as_of(now.corrections());
  result.record(std::move(down));
  event closed;
  closed.set_closed(true);
  result.record(std::move(closed));
}

std::optional<std::string> check_lower(const SeasonNext& message) {
  std::set<std::string> named{message.league()};
  for (auto& x : message.lower()) {
    if (auto wrong = check_key("The league's key", x))
      return wrong;
    if (pyramid_of(x) != pyramid_of(message.league()))
      return "Teams change places within a pyramid: " + x + " belongs to another one than "
             + message.league() + ".";
    if (!named.insert(x).second)
      return "The league " + x + " is named twice.";
  }
  return std::nullopt;
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const SeasonNext& message,
                                       const header& head) {
  if (auto wrong = check_over(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_lower(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  SeasonFollow question;
  *question.add_above() = outcome_for_next(now);
  if (!message.lower().empty()) {
    question.set_season(message.season());
    question.set_command(head.id);
    *question.mutable_request() = message;
    return std::move(result.send(question_to(message.lower(0), std::move(question))).defer());
  }
  auto made = seasons_after(message, question.above(), head);
  if (!made)
    return tl::unexpected{made.error()};
  result.answer_with(begin(*made, question.above(), message.season(), result));
  record_relegation(now, result);
  return std::move(result.record(succeeded_by(made->lists.front().season())));
}

decided<event> fixture_manager::decide(const state& now, const SeasonFollow& message,
                                       const header& head) {
  if (auto wrong = check_over(now, message.league(), message.season()))
    return answer_refusal(message, *wrong);
  decision<event> result;
  auto question = message;
  *question.add_above() = outcome_for_next(now);
  if (auto next = question.above_size() - 1; next < message.request().lower_size())
    return std::move(result.send(question_to(message.request().lower(next), std::move(question))));
  auto made = seasons_after(message.request(), question.above(), head);
  if (!made)
    return answer_refusal(message, made.error());
  auto reply = answer_to(message);
  *reply.mutable_changes() = begin(*made, question.above(), message.season(), result);
  reply.set_next_season(made->lists.front().season());
  result.send(std::move(reply));
  record_relegation(now, result);
  return std::move(result.record(succeeded_by(made->lists.front().season())));
}

decided<event> fixture_manager::decide(const state& now, const SeasonFollowed& message,
                                       const header&) {
  decision<event> result;
  if (message.code() != OK)
    return std::move(result.refuse_later(message.command(), static_cast<ErrorCode>(message.code()),
                                         message.text()));
  result.answer_later(message.command(), message.changes());
  record_relegation(now, result);
  return std::move(result.record(succeeded_by(message.next_season())));
}

decided<event> fixture_manager::decide(const state& now, const SeasonSettle& message,
                                       const header&) {
  SeasonSettled reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  reply.set_pyramid(message.pyramid());
  reply.set_correction(now.corrections());
  reply.set_open(!now.completed());
  decision<event> result;
  result.send(std::move(reply));
  if (!now.completed() || now.settled())
    return result;
  event fact;
  fact.set_settled(true);
  return std::move(result.record(std::move(fact)));
}

decided<event> fixture_manager::decide(const state& now, const InfoSeasonSucceeded& message,
                                       const header&) {
  decision<event> result;
  // An earlier season may be recorded later.
  auto is_earlier = !message.next_season().empty() && message.next_season() < message.season();
  if (now.fixtures_size() == 0 || is_earlier || now.next_season() == message.next_season())
    return result;
  return std::move(result.record(succeeded_by(message.next_season())));
}

} // namespace touchline::actors
