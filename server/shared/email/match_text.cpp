#include "server/shared/email/match_text.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_view.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <date/tz.h>

#include <algorithm>
#include <chrono>
#include <stdexcept>

namespace touchline::mail {

namespace {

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

phrase goals_text(uint32_t home, uint32_t away) {
  return phrase("email.goals", "{home}–{away}", {{"home", home}, {"away", away}});
}

/// The match's date, or why it is off.
phrase status_text(const Fixture& match) {
  auto off = match_off_text(match);
  return off.empty() ? day_text(match) : off;
}

phrase ground_line(const std::string& venue) {
  return phrase("email.ground", "Ground: {ground}", {{"ground", venue}});
}

phrase new_ground_line(const std::string& before, const std::string& venue) {
  return phrase("email.new-ground",
                "New ground: {has_ground, select, true {{ground}} other {the home team's "
                "ground}}{had_ground, select, true { (was {before})} other {}}",
                {{"has_ground", !venue.empty()},
                 {"ground", venue},
                 {"had_ground", !before.empty()},
                 {"before", before}});
}

/// Null if the zone is empty, or this machine does not know it.
const date::time_zone* find_zone(const std::string& name) {
  try {
    return name.empty() ? nullptr : date::locate_zone(name);
  } catch (const std::runtime_error&) {
    return nullptr;
  }
}

} // namespace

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

phrase moment_text(int64_t time_ms, const std::string& time_zone) {
  const date::sys_time<std::chrono::milliseconds> time{std::chrono::milliseconds{time_ms}};
  const auto* zone = find_zone(time_zone);
  const auto local = time + (zone ? zone->get_info(time).offset : std::chrono::seconds{0});
  Fixture when;
  when.set_date(date::format("%F", local));
  when.set_time(date::format("%R", local));
  return zone ? day_text(when) : phrase("email.in-utc", "{time} UTC", {{"time", day_text(when)}});
}

phrase slot_text(const Fixture& match, const std::string& venue) {
  if (venue.empty())
    return day_text(match);
  return phrase("email.date-and-ground", "{date}, {ground}",
                {{"date", day_text(match)}, {"ground", venue}});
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

phrase match_line(const phrase& match, const phrase& news) {
  return phrase("email.match-line", "{match}: {news}", {{"match", match}, {"news", news}});
}

phrase final_score_text(const Score& score) {
  auto goals = goals_text(score.home(), score.away());
  if (score.extra_time())
    goals = phrase("email.extra-time", "{goals} after extra time", {{"goals", goals}});
  const phrase_parameter is_home{"home", score.award() == TO_HOME};
  if (score.award() == TO_NOBODY && score.home() + score.away() == 0)
    return phrase("email.both-lose-without-goals", "a defeat for both teams");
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

bool has_same_pairing(const Fixture& a, const Fixture& b) {
  return std::minmax(a.home(), a.away()) == std::minmax(b.home(), b.away());
}

std::vector<phrase> slot_lines(league_news& news, const std::string& division,
                               const Fixture& match) {
  std::vector lines{phrase("email.when", "Date: {date}", {{"date", status_text(match)}})};
  if (const auto venue = news.venue(division, match); !venue.empty())
    lines.push_back(ground_line(venue));
  return lines;
}

std::vector<phrase> change_lines(league_news& news, const std::string& division,
                                 const Fixture& before, const Fixture& match) {
  return change_lines(before, news.venue(division, before), match, news.venue(division, match));
}

std::vector<phrase> change_lines(const Fixture& before, const std::string& old_venue,
                                 const Fixture& match, const std::string& venue) {
  const auto was = status_text(before);
  const auto is = status_text(match);
  const auto is_on = match_off_text(match).empty();
  const auto is_swapped = before.home() != match.home();
  const auto is_elsewhere = is_on && venue != old_venue;
  std::vector<phrase> lines;
  if (is_swapped)
    lines.emplace_back(phrase("email.swapped", "The home and away teams have been swapped."));
  if (was.text() != is.text()) {
    lines.push_back(phrase("email.now", "Now: {status}", {{"status", is}}));
    lines.push_back(phrase("email.was", "Was: {status}", {{"status", was}}));
  } else if (is_swapped) {
    lines.push_back(phrase("email.same-date", "The date has not changed: {date}", {{"date", is}}));
  } else if (is_elsewhere) {
    lines.push_back(phrase("email.ground-only",
                           "Only the ground has changed. The date is still {date}.",
                           {{"date", is}}));
  }
  if (is_elsewhere)
    lines.push_back(new_ground_line(old_venue, venue));
  else if (is_on && !lines.empty() && !venue.empty())
    lines.push_back(ground_line(venue));
  return lines;
}

void add_reason(const phrase& reason, std::vector<phrase>& lines) {
  if (!reason.empty())
    lines.push_back(phrase("email.reason", "Reason: {reason}", {{"reason", reason}}));
}

} // namespace touchline::mail
