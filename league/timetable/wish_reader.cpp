#include "league/timetable/shared_grounds.hpp"
#include "league/timetable/wishes.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <utility>

#include "league/files/file_text.hpp"
#include "league/names/team_names.hpp"
#include "league/rules/fixture_list.hpp"
#include "league/timetable/home_days.hpp"
#include "league/timetable/recurring_days.hpp"
#include "league/timetable/season_calendar.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "league/timetable/wish_lines.hpp"
#include "text/byte_order_mark.hpp"

namespace touchline::timetable {

namespace {

using namespace std::string_view_literals;

/// What is wrong with a line, thrown to `read_wishes`, which turns it into its error.
struct refusal {
  std::string reason;
};

template <class Value>
Value checked(tl::expected<Value, std::string> result) {
  if (!result)
    throw refusal{result.error()};
  return std::move(*result);
}

std::string joined(const std::vector<std::string>& names, std::size_t most) {
  std::string out;
  for (std::size_t at = 0; at < names.size() && at < most; ++at)
    out += (at == 0 ? "" : ", ") + names[at];
  return names.size() > most ? out + " and others" : out;
}

std::uint32_t number_within(std::string_view text, std::string_view what) {
  std::string word;
  for (const auto letter : std::string{text} + ' ')
    if (letter != ' ')
      word += letter;
    else if (const auto number = read_number(std::exchange(word, {})))
      return *number;
  throw refusal{"\"" + std::string{text} + "\" needs a number. Write it like \"" + std::string{what}
                + "\""};
}

class wish_reader {
public:
  wish_reader(calendar_day today, std::vector<std::string> teams, std::uint32_t meetings)
    : today_{today} {
    found_.meetings = meetings;
    found_.teams = std::move(teams);
  }

  season_wishes read(std::string_view text, const known_grounds& grounds) {
    if (text.size() > most_wish_bytes)
      throw refusal{"the rules are longer than " + std::to_string(most_wish_bytes) + " bytes"};
    if (text.starts_with(utf8_byte_order_mark))
      text.remove_prefix(utf8_byte_order_mark.size());
    std::uint32_t number = 0;
    while (!text.empty()) {
      const auto end = std::min(text.find('\n'), text.size());
      if (++number > most_wish_lines)
        throw refusal{"there are more than " + std::to_string(most_wish_lines) + " lines"};
      in_line(number, [&] {
        for (auto& one : checked(read_wish_line(number, text.substr(0, end))))
          entries_.push_back(std::move(one));
      });
      text.remove_prefix(std::min(end + 1, text.size()));
    }
    if (std::ranges::any_of(entries_, [](auto& one) { return one.meaning == wish_key::teams; }))
      found_.teams.clear();
    each(&wish_reader::read_frame);
    if (found_.teams.size() < league::min_league_teams || found_.teams.size() > most_teams)
      throw refusal{"a division needs 2 to " + std::to_string(most_teams)
                    + " teams, but the rules name " + std::to_string(found_.teams.size())
                    + ". List them like \"teams: Ashby Town, Barton Rovers\" or \"teams: 12\""};
    if (!first_)
      throw refusal{"the season's start date is missing. Write it like \"from: 5 September\""};
    found_.first = *first_;
    if (found_.days.empty())
      found_.days = {{std::chrono::Saturday, 15 * 60}};
    each(&wish_reader::read_season);
    // Other wishes name the grounds.
    each(&wish_reader::read_ground);
    add_known_grounds(grounds, found_);
    each(&wish_reader::check_ground);
    each(&wish_reader::read_wish);
    keep_from_closed_grounds(grounds, found_);
    close_full_grounds(found_);
    add_usual_wishes();
    give_rounds_their_days();
    keep_to_home_days(found_);
    return std::move(found_);
  }

private:
  void in_line(std::uint32_t number, const std::function<void()>& reading) const {
    try {
      reading();
    } catch (const refusal& refused) {
      throw refusal{"line " + std::to_string(number) + ": " + refused.reason};
    }
  }

  void each(void (wish_reader::*part_of_reading)(const wish_line&)) {
    for (const auto& one : entries_)
      try {
        in_line(one.line, [&] { (this->*part_of_reading)(one); });
      } catch (refusal& refused) {
        if (one.value.ends_with(')') && one.meaning != wish_key::ground)
          refused.reason += ". To add a comment, start it with #";
        throw;
      }
  }

  // -- the season ---------------------------------------------------------------------------------

  void read_frame(const wish_line& one) {
    if (one.meaning == wish_key::league)
      found_.league = one.value;
    else if (one.meaning == wish_key::teams)
      add_teams(one.value);
    else if (one.meaning == wish_key::first)
      first_ = checked(read_recurring_days(one.value, today_)).front().first;
  }

  void add_teams(const std::string& value) {
    auto count = plain(value);
    for (const auto ending : {" clubs"sv, " teams"sv})
      if (count.ends_with(ending))
        count.resize(count.size() - ending.size());
    if (const auto number = read_number(count)) {
      if (*number > most_teams)
        throw refusal{"a division can have at most " + std::to_string(most_teams) + " teams"};
      for (std::uint32_t team = 1; team <= *number; ++team)
        found_.teams.push_back("Team " + std::to_string(team));
      return;
    }
    for (const auto& name : listed_items(value)) {
      const auto same = [&](const std::string& other) { return plain(other) == plain(name); };
      if (std::any_of(found_.teams.begin(), found_.teams.end(), same))
        throw refusal{"the team " + name + " is listed twice"};
      found_.teams.push_back(name);
    }
  }

  void read_season(const wish_line& one) {
    if (one.meaning == wish_key::days) {
      const auto days = checked(read_playing_days(one.value));
      if (!days_given_)
        found_.days.clear();
      days_given_ = true;
      found_.days.insert(found_.days.end(), days.begin(), days.end());
    } else if (one.meaning == wish_key::midweek) {
      read_midweek(one);
    } else if (one.meaning == wish_key::last) {
      const auto spoken = plain(one.value);
      const auto is_end = spoken.starts_with("end of ") || spoken.starts_with("the end of ");
      found_.last = checked(read_recurring_days(is_end ? "until " + spoken : spoken, found_.first))
                      .back()
                      .last;
      if (*found_.last < found_.first)
        throw refusal{"the season ends on " + day_text(*found_.last) + ", before it starts on "
                      + day_text(found_.first)};
    } else if (one.meaning == wish_key::meetings) {
      found_.meetings
        = plain(one.value) == "home and away" ? 2 : number_within(plain(one.value), "meetings: 2");
      if (found_.meetings < 1 || found_.meetings > most_meetings)
        throw refusal{"teams can meet 1 to " + std::to_string(most_meetings) + " times"};
    }
  }

  /// "Wednesday 18:30 in 7 April to 31 May".
  void read_midweek(const wish_line& one) {
    const auto value = plain(one.value);
    const auto within = value.find(" in ");
    const auto days = checked(read_playing_days(value.substr(0, within)));
    found_.midweek.insert(found_.midweek.end(), days.begin(), days.end());
    if (within == std::string::npos)
      return;
    const auto allowed = checked(read_days(value.substr(within + 4), found_.first));
    found_.midweek_in.insert(found_.midweek_in.end(), allowed.begin(), allowed.end());
  }

  // -- wishes -------------------------------------------------------------------------------------

  std::optional<team_number> team_named(const std::string& name) const {
    std::vector<std::size_t> likely;
    for (std::size_t team = 0; team < found_.teams.size(); ++team) {
      if (plain(found_.teams[team]) == plain(name))
        return static_cast<team_number>(team);
      if (league::may_abbreviate(name, found_.teams[team]))
        likely.push_back(team);
    }
    return likely.size() == 1 ? std::optional{static_cast<team_number>(likely.front())}
                              : std::nullopt;
  }

  std::optional<std::vector<team_number>> teams_named(std::string text) const {
    // A name may have an "and" of its own.
    if (const auto one = team_named(text))
      return std::vector{*one};
    for (auto at = text.find(" and "); at != std::string::npos; at = text.find(" and ", at + 1))
      text.replace(at, " and "sv.size(), ", ");
    std::vector<team_number> found;
    for (const auto& name : listed_items(text))
      if (const auto team = team_named(name))
        found.push_back(*team);
      else
        return std::nullopt;
    return found.empty() ? std::nullopt : std::optional{found};
  }

  std::vector<team_number> some_teams(const std::string& text) const {
    if (auto found = teams_named(text))
      return *found;
    throw refusal{"\"" + text + "\" does not clearly match a team. The teams are "
                  + joined(found_.teams, 24)};
  }

  /// The ground of that name, as it was written first.
  std::optional<std::string> ground_named(const std::string& name) const {
    for (const auto& one : found_.wishes)
      if (one.kind == wish_kind::ground && plain(one.ground) == plain(name))
        return one.ground;
    return std::nullopt;
  }

  std::vector<team_number> teams_at(const std::string& ground) const {
    for (const auto& one : found_.wishes)
      if (one.kind == wish_kind::ground && one.ground == ground)
        return one.teams;
    return {};
  }

  /// All who are at home at "Ashby's ground".
  std::optional<std::vector<team_number>> at_ground_of(const std::string& text) const {
    const auto team = text.ends_with(" ground") || text.ends_with(" pitch")
                        ? team_named(text.substr(0, text.rfind('\'')))
                        : std::nullopt;
    if (!team || text.find('\'') == std::string::npos)
      return std::nullopt;
    if (const auto* ground = ground_of(found_, *team))
      return ground->teams;
    for (const auto& one : entries_)
      if (one.meaning == wish_key::in_turn && one.text.find(" share ") != std::string::npos)
        if (auto sharing = teams_named(one.value); sharing && contains(*sharing, *team))
          return sharing;
    return std::vector{*team};
  }

  wish made_of(const wish_line& one, wish_kind kind) const {
    wish made;
    made.kind = kind;
    made.line = one.line;
    made.text = one.text;
    made.must = one.must;
    made.weight = one.weight.value_or(1);
    return made;
  }

  /// Tries each place where `value` may be parted, for names have every word.
  static bool part(const std::string& value, std::string_view separator,
                   const std::function<bool(const std::string&, const std::string&)>& fits) {
    const auto spoken = plain(value);
    for (auto at = spoken.find(separator); at != std::string::npos;
         at = spoken.find(separator, at + 1))
      if (fits(spoken.substr(0, at), spoken.substr(at + separator.size())))
        return true;
    return false;
  }

  /// Parts who is meant from the days. Words such as "until" belong to the days.
  static bool part_days(const std::string& value,
                        const std::function<bool(const std::string&, const std::string&)>& fits) {
    for (const auto between : {" from "sv, " until "sv, " before "sv, " after "sv, " between "sv})
      if (part(value, between,
               [&](auto& who, auto& days) { return fits(who, std::string{between} + days); }))
        return true;
    return part(value, " on ", fits) || part(value, " in ", fits) || part(value, " at ", fits)
           || part(value, " during ", fits) || part(value, " over ", fits);
  }

  /// Takes "12:30", "at 3pm" or "at three" off the end.
  static std::optional<std::uint32_t> take_kick_off(std::string& days) {
    const auto at = days.rfind(" at ");
    const auto end = at != std::string::npos ? at : days.rfind(' ');
    if (end == std::string::npos)
      return std::nullopt;
    const auto time = days.substr(end + (end == at ? " at "sv.size() : 1));
    if (end != at && time.find(':') == std::string::npos && !time.ends_with("am")
        && !time.ends_with("pm"))
      return std::nullopt;
    days.resize(end);
    if (const auto minutes = read_time(time))
      return minutes;
    throw refusal{"\"" + time + "\" is not a valid kick-off time. Write it like 15:00"};
  }

  void read_ground(const wish_line& one) {
    if (one.meaning == wish_key::ground)
      add_ground(made_of(one, wish_kind::ground), one.value);
  }

  void check_ground(const wish_line& one) {
    for (const auto& x : found_.wishes)
      if (x.kind == wish_kind::ground && x.line == one.line && x.teams.empty())
        throw refusal{"no team is listed as playing at " + x.ground + ". List its teams, as in \""
                      + x.ground + " = " + joined({found_.teams[0], found_.teams[1]}, 2) + "\""};
  }

  void read_wish(const wish_line& one) {
    switch (one.meaning) {
      case wish_key::closed:
        return add_days(made_of(one, wish_kind::closed), one.value, true);
      case wish_key::not_at_home:
        return add_days(made_of(one, wish_kind::not_at_home), one.value, false);
      case wish_key::at_home:
        if (!add_home_day(one))
          add_days(made_of(one, wish_kind::at_home), one.value, false);
        return;
      case wish_key::home_day:
        if (!add_home_day(one))
          throw refusal{"\"" + one.value + "\" must name a team and one weekday, as in \""
                        + found_.teams[0] + " on Sunday 14:00\""};
        return;
      case wish_key::kick_off:
        return add_kick_off(one.value);
      case wish_key::derby:
        return add_derby(one);
      case wish_key::away:
        return add_days(made_of(one, wish_kind::away), one.value, false);
      case wish_key::match:
        return add_match(made_of(one, wish_kind::match_on), one.value);
      case wish_key::played:
        return add_match(made_of(one, wish_kind::played), one.value);
      case wish_key::listed: {
        auto made = made_of(one, wish_kind::listed);
        made.must = false;
        made.weight = one.weight.value_or(usual_of_list);
        return add_match(std::move(made), one.value);
      }
      case wish_key::in_turn:
      case wish_key::together: {
        const auto is_in_turn = one.meaning == wish_key::in_turn;
        auto made = made_of(one, is_in_turn ? wish_kind::in_turn : wish_kind::together);
        made.teams = some_teams(one.value);
        if (made.teams.size() < 2)
          throw refusal{std::string{"at least two teams are needed to play at home "}
                        + (is_in_turn ? "in turn" : "together")};
        return add(std::move(made));
      }
      case wish_key::return_match:
        return add_number(made_of(one, wish_kind::return_match), one.value,
                          "return match: after 5 rounds");
      case wish_key::in_a_row:
        return add_number(made_of(one, wish_kind::in_a_row), one.value, "in a row: 2");
      case wish_key::breaks:
        return add_number(made_of(one, wish_kind::breaks), one.value, "breaks: 20");
      default:
        return;
    }
  }

  void add(wish made) { found_.wishes.push_back(std::move(made)); }

  void add_number(wish made, const std::string& value, std::string_view example) {
    made.number = number_within(plain(value), example);
    add(std::move(made));
  }

  void add_days(wish made, const std::string& value, bool league_too) {
    const auto of_somebody = [&](const std::string& subject, const std::string& days) {
      const auto ground
        = league_too || made.kind == wish_kind::not_at_home ? ground_named(subject) : std::nullopt;
      const auto hosts = league_too ? at_ground_of(subject) : std::nullopt;
      const auto teams = ground || hosts ? std::nullopt : teams_named(subject);
      if (!ground && !hosts && !teams)
        return false;
      if (!teams) {
        // Whoever plays at home there cannot.
        made.kind = wish_kind::not_at_home;
        made.teams = ground ? teams_at(*ground) : *hosts;
      } else {
        made.teams = *teams;
      }
      take_days(made, days);
      return true;
    };
    if (part_days(value, of_somebody))
      return add(std::move(made));
    if (plain(value).find(" on ") != std::string::npos || !league_too)
      throw refusal{"\"" + value + "\" must name a team"
                    + (league_too ? " or a ground" : std::string{})
                    + " and one or more dates, as in \"" + joined({found_.teams.front()}, 1)
                    + " on 10 October\""};
    take_days(made, value);
    add(std::move(made));
  }

  /// For the wish that is added next. Rounds get their days when the calendar is known.
  void take_days(wish& made, const std::string& text) {
    const auto is_wanted = made.kind != wish_kind::closed && made.kind != wish_kind::not_at_home
                           && made.kind != wish_kind::match_not_on;
    if (const auto rounds = read_rounds(text); rounds && made.kind != wish_kind::closed
                                               && made.kind != wish_kind::played
                                               && made.kind != wish_kind::listed) {
      rounds_of_wish_[found_.wishes.size()] = *rounds;
      return;
    }
    const auto start
      = found_.first - (made.kind == wish_kind::match_on ? earliest_opening : std::chrono::days{});
    made.days = checked(read_recurring_days(text, start));
    if (is_wanted && made.days.size() > 1 && !read_days(text, start))
      throw refusal{
        "\"" + text
        + "\" covers several dates. Give a single date, or list the dates to avoid instead"};
  }

  void give_rounds_their_days() {
    if (rounds_of_wish_.empty())
      return;
    found_.names_rounds = true;
    auto slots = plan_calendar(found_);
    // The draft says what the calendar lacks.
    if (!slots)
      return;
    std::erase_if(*slots, [](const season_slot& slot) { return slot.spare; });
    for (const auto& [number, rounds] : rounds_of_wish_)
      for (const auto round : rounds) {
        auto& one = found_.wishes[number];
        if (std::cmp_greater(round, slots->size()))
          throw refusal{"line " + std::to_string(one.line) + ": the season has only "
                        + std::to_string(slots->size()) + " rounds"};
        const auto& slot
          = round < 0 ? slots->back() : (*slots)[static_cast<std::size_t>(round) - 1];
        const auto [first, last] = std::ranges::minmax(slot.times, {}, &playing_time::day);
        one.days.push_back({first.day, last.day});
      }
  }

  /// "Denholme on Sundays 14:00".
  bool add_home_day(const wish_line& one) {
    return part(one.value, " on ", [&](const std::string& who, const std::string& when) {
      const auto teams = teams_named(who);
      const auto days = read_playing_days(when);
      // "Saturday 10" could be a day of the month.
      const auto is_weekly
        = one.meaning == wish_key::home_day || when.substr(0, when.find(' ')).ends_with("days");
      if (!teams || !days || days->size() != 1 || !is_weekly)
        return false;
      const auto day = days->front();
      const auto is_beside = [&](const playing_day& x) {
        return is_at_weekend(x.weekday) == is_at_weekend(day.weekday);
      };
      if (std::ranges::none_of(found_.days, is_beside)
          && std::ranges::none_of(found_.midweek, is_beside))
        throw refusal{"the division has no rounds in that part of the week. Add a line such as "
                      "\"midweek: Wednesday 19:30\""};
      const auto has_time = when.find(' ') != std::string::npos;
      for (const auto team : *teams) {
        found_.home_days.push_back({team, day.weekday,
                                    has_time ? std::optional{day.kick_off} : std::nullopt,
                                    found_.wishes.size()});
        auto made = made_of(one, wish_kind::not_at_home);
        made.teams = {team};
        add(std::move(made));
      }
      return true;
    });
  }

  /// "14:00 from November to January", "Denholme 14:30".
  void add_kick_off(const std::string& value) {
    const auto spoken = plain(value);
    for (const auto word : league::pieces_of(spoken, " ")) {
      const auto time = league::whole_number(word) || !league::is_digit(word.front())
                          ? std::nullopt
                          : read_time(word);
      if (!time)
        continue;
      const auto at = static_cast<std::size_t>(word.data() - spoken.data());
      auto who = ' ' + spoken.substr(0, at);
      if (who.ends_with(" at "))
        who.resize(who.size() - "at "sv.size());
      auto& made = found_.kick_offs.emplace_back();
      made.kick_off = *time;
      if (!stripped(who).empty())
        made.hosts = some_teams(stripped(who));
      if (const auto days = stripped(spoken.substr(at + word.size())); !days.empty())
        made.days = checked(read_recurring_days(days, found_.first));
      return;
    }
    throw refusal{"\"" + value
                  + "\" needs a time. Write it like \"kick-off: 14:00 from November to "
                    "January\" or \"kick-off: "
                  + found_.teams[0] + " 14:00\""};
  }

  /// Where a derby must not be, it must not be at either ground.
  void add_derby(const wish_line& one) {
    add_match(made_of(one, wish_kind::match_on), one.value);
    auto other = found_.wishes.back();
    if (other.kind != wish_kind::match_not_on)
      return;
    std::swap(other.match.home, other.match.away);
    if (const auto rounds = rounds_of_wish_.find(found_.wishes.size() - 1);
        rounds != rounds_of_wish_.end())
      rounds_of_wish_.emplace(found_.wishes.size(), rounds->second);
    add(std::move(other));
  }

  bool read_pairing(wish& made, const std::string& text) const {
    for (const auto between : {" - "sv, " v "sv, " vs "sv, " vs. "sv, " against "sv})
      if (part(text, between, [&](const std::string& home, const std::string& away) {
            const auto one = team_named(home);
            const auto other = team_named(away);
            if (!one || !other || *one == *other)
              return false;
            made.match = {*one, *other};
            return true;
          }))
        return true;
    return false;
  }

  void add_match(wish made, const std::string& value) {
    const auto with = [&](const std::string& match, const std::string& when) {
      if (!read_pairing(made, match))
        return false;
      auto days = when;
      made.kick_off = take_kick_off(days);
      take_days(made, days);
      return true;
    };
    const auto kind = std::exchange(made.kind, wish_kind::match_not_on);
    if (part(value, " not ",
             [&](auto& match, auto& days) { return part_days(match + ' ' + days, with); }))
      return add(std::move(made));
    made.kind = kind;
    if (part_days(value, with))
      return add(std::move(made));
    throw refusal{"\"" + value + "\" must name two of the teams and a date, as in \""
                  + found_.teams[0] + " - " + found_.teams[1] + " on 26 December\""};
  }

  /// "Recreation Ground = Ashby Town, Barton Rovers (2 a day)", or "Moor Lane (3 pitches)".
  void add_ground(wish made, std::string value) {
    made.number = 1;
    if (const auto open = value.rfind('('); open != std::string::npos && value.ends_with(')')) {
      made.number = number_within(
        plain(std::string_view{value}.substr(open + 1, value.size() - open - 2)), "(2 a day)");
      made.has_pitches = plain(value.substr(open)).find("pitch") != std::string::npos;
      value = stripped(std::string_view{value}.substr(0, open));
    }
    const auto equals = value.find('=');
    if (equals == 0 || value.empty() || made.number == 0)
      throw refusal{"a ground needs a name, its teams and the number of matches it can host in a "
                    "day, as in \"Recreation Ground = Ashby Town, Barton Rovers (1 a day)\""};
    made.ground = stripped(std::string_view{value}.substr(0, equals));
    if (equals != std::string::npos)
      made.teams = some_teams(stripped(std::string_view{value}.substr(equals + 1)));
    wish* same = nullptr;
    for (auto& other : found_.wishes) {
      const auto is_there = [&](team_number team) { return contains(other.teams, team); };
      if (plain(other.ground) == plain(made.ground)) {
        same = &other;
        std::erase_if(made.teams, is_there);
      } else if (const auto team = std::ranges::find_if(made.teams, is_there);
                 team != made.teams.end()) {
        throw refusal{found_.teams[*team] + " already plays at " + other.ground};
      }
    }
    if (same == nullptr)
      return add(std::move(made));
    // A ground in two lines is one ground.
    same->teams.insert(same->teams.end(), made.teams.begin(), made.teams.end());
    same->number = std::max(same->number, made.number);
    same->has_pitches = same->has_pitches || made.has_pitches;
    // The stricter line counts.
    if (std::pair{made.must, made.weight} > std::pair{same->must, same->weight}) {
      same->must = made.must;
      same->weight = made.weight;
    }
    same->text += "; " + made.text;
  }

  // -- what is there from the start ---------------------------------------------------------------

  void add_usual(wish_kind kind, std::string text, std::uint32_t number, std::uint32_t weight) {
    const auto same = [&](const wish& one) { return one.kind == kind; };
    if (std::any_of(found_.wishes.begin(), found_.wishes.end(), same))
      return;
    wish made;
    made.kind = kind;
    made.text = std::move(text);
    made.must = false;
    made.is_usual = true;
    // They never justify moving a match of a list that is mended.
    const auto is_mended = std::ranges::count(found_.wishes, wish_kind::listed, &wish::kind) > 0;
    made.weight = is_mended ? 1 : weight;
    made.number = number;
    add(std::move(made));
  }

  void add_usual_wishes() {
    const auto teams = static_cast<std::uint32_t>(found_.teams.size());
    const auto rounds = league::round_count(teams, 1);
    add_usual(wish_kind::in_a_row, "at most 2 home or 2 away matches in a row", 2, 60);
    add_usual(wish_kind::return_match,
              "at least " + std::to_string(rounds / 2) + " rounds before the return match",
              rounds / 2, 5);
    // As many as a season has that repeats its first half (de Werra, see league/rules/fixture_list.hpp).
    const auto few = std::max(teams * 3, 6U) * found_.meetings / 2 - 3;
    add_usual(wish_kind::breaks,
              "at most " + std::to_string(few)
                + " breaks (consecutive home or away matches) in total",
              few, 5);
  }

  /// What it is worth that a match stays where the list has it: more than most wishes.
  static constexpr std::uint32_t usual_of_list = 30;

  calendar_day today_;
  std::vector<wish_line> entries_;
  std::map<std::size_t, std::vector<int>> rounds_of_wish_;
  std::optional<calendar_day> first_;
  bool days_given_ = false;
  season_wishes found_;
};

} // namespace

tl::expected<season_wishes, std::string> read_wishes(std::string_view text, calendar_day today,
                                                     std::vector<std::string> teams,
                                                     const known_grounds& grounds,
                                                     std::uint32_t meetings) {
  try {
    return wish_reader{today, std::move(teams), meetings}.read(text, grounds);
  } catch (const refusal& refused) {
    return tl::unexpected{refused.reason};
  }
}

} // namespace touchline::timetable
