#include "league/timetable/shared_grounds.hpp"
#include "league/timetable/wishes.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <utility>

#include "league/fixture_list.hpp"
#include "league/team_names.hpp"
#include "league/timetable/spoken_dates.hpp"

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

enum class key {
  league,
  teams,
  days,
  midweek,
  first,
  last,
  meetings,
  closed,
  not_at_home,
  at_home,
  away,
  match,
  in_turn,
  ground,
  return_match,
  in_a_row,
  breaks,
  played,
  listed,
};

struct key_name {
  std::string_view name;
  key meaning;
};

constexpr std::array key_names{
  key_name{"league", key::league},
  key_name{"division", key::league},
  key_name{"teams", key::teams},
  key_name{"team", key::teams},
  key_name{"clubs", key::teams},
  key_name{"club", key::teams},
  key_name{"days", key::days},
  key_name{"day", key::days},
  key_name{"midweek", key::midweek},
  key_name{"from", key::first},
  key_name{"start", key::first},
  key_name{"first day", key::first},
  key_name{"until", key::last},
  key_name{"end", key::last},
  key_name{"last day", key::last},
  key_name{"meetings", key::meetings},
  key_name{"meet", key::meetings},
  key_name{"closed", key::closed},
  key_name{"no matches", key::closed},
  key_name{"winter break", key::closed},
  key_name{"unavailable", key::closed},
  key_name{"christmas break", key::closed},
  key_name{"bank holidays", key::closed},
  key_name{"break", key::closed},
  key_name{"holiday", key::closed},
  key_name{"holidays", key::closed},
  key_name{"public holidays", key::closed},
  key_name{"not at home", key::not_at_home},
  key_name{"no home match", key::not_at_home},
  key_name{"at home", key::at_home},
  key_name{"away", key::away},
  key_name{"match", key::match},
  key_name{"fixed", key::match},
  key_name{"in turn", key::in_turn},
  key_name{"not both at home", key::in_turn},
  key_name{"ground", key::ground},
  key_name{"return match", key::return_match},
  key_name{"in a row", key::in_a_row},
  key_name{"running", key::in_a_row},
  key_name{"breaks", key::breaks},
  key_name{"played", key::played},
  key_name{"listed", key::listed},
};

struct entry {
  std::uint32_t line = 0;
  std::string text;
  key meaning = key::league;
  /// As `plain` makes it, but for names.
  std::string value;
  bool must = true;
  std::optional<std::uint32_t> weight;
};

std::string trimmed(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\r\n");
  const auto last = text.find_last_not_of(" \t\r\n");
  return first == std::string_view::npos ? std::string{}
                                         : std::string{text.substr(first, last - first + 1)};
}

std::vector<std::string> items(std::string_view text) {
  std::vector<std::string> found;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(",;"), text.size());
    if (auto item = trimmed(text.substr(0, end)); !item.empty())
      found.push_back(std::move(item));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return found;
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
  throw refusal{"\"" + std::string{text} + "\" has no number; write it like \"" + std::string{what}
                + "\""};
}

class wish_reader {
public:
  wish_reader(calendar_day today, std::vector<std::string> teams) : today_{today} {
    found_.teams = std::move(teams);
  }

  season_wishes read(std::string_view text, const known_grounds& grounds) {
    if (text.size() > most_wish_bytes)
      throw refusal{"the wishes are longer than " + std::to_string(most_wish_bytes) + " bytes"};
    constexpr auto mark = "\xef\xbb\xbf"sv;
    if (text.starts_with(mark))
      text.remove_prefix(mark.size());
    std::uint32_t number = 0;
    while (!text.empty()) {
      const auto end = std::min(text.find('\n'), text.size());
      if (++number > most_wish_lines)
        throw refusal{"there are more than " + std::to_string(most_wish_lines) + " lines"};
      in_line(number, [&] { read_line(number, text.substr(0, end)); });
      text.remove_prefix(std::min(end + 1, text.size()));
    }
    if (std::ranges::any_of(entries_, [](auto& one) { return one.meaning == key::teams; }))
      found_.teams.clear();
    each(&wish_reader::read_frame);
    if (found_.teams.size() < league::min_league_teams || found_.teams.size() > most_teams)
      throw refusal{"a league has 2 to " + std::to_string(most_teams)
                    + " teams, and the wishes name " + std::to_string(found_.teams.size())
                    + "; write them like \"teams: Ashby "
                      "Town, Barton Rovers\" or \"teams: 12\""};
    if (!first_)
      throw refusal{"the first day of the season is missing; write it like \"from: 5 September\""};
    found_.first = *first_;
    if (found_.days.empty())
      found_.days = {{std::chrono::Saturday, 15 * 60}};
    each(&wish_reader::read_season);
    // Other wishes name the grounds.
    each(&wish_reader::read_ground);
    add_known_grounds(grounds, found_);
    each(&wish_reader::check_ground);
    each(&wish_reader::read_wish);
    close_full_grounds(found_);
    add_usual_wishes();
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

  void each(void (wish_reader::*part_of_reading)(const entry&)) {
    for (const auto& one : entries_)
      in_line(one.line, [&] { (this->*part_of_reading)(one); });
  }

  // -- lines --------------------------------------------------------------------------------------

  void read_line(std::uint32_t number, std::string_view line) {
    // "Pitch #2" is a name.
    auto comment = line.find(" #");
    while (comment != std::string_view::npos
           && line.find_first_of("0123456789", comment) == comment + 2)
      comment = line.find(" #", comment + 1);
    auto text = trimmed(line.substr(0, comment));
    if (std::ranges::any_of(text, [](unsigned char x) { return x < ' ' && x != '\t'; }))
      throw refusal{"it has a control character; save the wishes as plain text"};
    if (text.starts_with("- ") || text.starts_with("* "))
      text = trimmed(std::string_view{text}.substr(2));
    if (text.empty() || text.starts_with('#'))
      return;
    entry made;
    made.line = number;
    made.text = text;
    const auto colon = text.find(':');
    if (colon != std::string::npos) {
      const auto name = plain(std::string_view{text}.substr(0, colon));
      const auto* known = std::find_if(key_names.begin(), key_names.end(),
                                       [&](const key_name& one) { return one.name == name; });
      if (known != key_names.end()) {
        made.meaning = known->meaning;
        made.value = trimmed(std::string_view{text}.substr(colon + 1));
        read_strength(made);
        entries_.push_back(std::move(made));
        return;
      }
    }
    for (const auto& phrase : items(text))
      read_phrase(made, phrase);
  }

  /// "twelve clubs, Saturdays at three, from 5 September, until 8 May".
  void read_phrase(entry made, const std::string& phrase) {
    const auto spoken = plain(phrase);
    made.value = phrase;
    if (spoken.starts_with("from ") || spoken.starts_with("until ")) {
      made.meaning = spoken.starts_with("from ") ? key::first : key::last;
      made.value = phrase.substr(phrase.find(' ') + 1);
    } else if (spoken.ends_with(" clubs") || spoken.ends_with(" teams")) {
      made.meaning = key::teams;
    } else if (read_playing_days(phrase)) {
      made.meaning = key::days;
    } else if (spoken.find("twice") != std::string::npos || spoken.ends_with(" times")
               || spoken.find("once") != std::string::npos) {
      made.meaning = key::meetings;
    } else {
      throw refusal{"\"" + phrase
                    + "\" is not understood; a wish begins with what it is about, as "
                      "in \"closed: Ashby Town on 10 October\""};
    }
    entries_.push_back(std::move(made));
  }

  /// "(must)", "(if possible)" or "(weight 5)" at the end.
  static void read_strength(entry& made) {
    constexpr std::uint32_t usual = 10;
    constexpr std::uint32_t heaviest = 1000;
    const auto open = made.value.rfind('(');
    if (open == std::string::npos || !made.value.ends_with(')'))
      return;
    const auto inside
      = plain(std::string_view{made.value}.substr(open + 1, made.value.size() - open - 2));
    if (inside == "must") {
      made.must = true;
    } else if (inside == "if possible") {
      made.must = false;
      made.weight = usual;
    } else if (inside.starts_with("weight")) {
      const auto weight = read_number(trimmed(std::string_view{inside}.substr("weight"sv.size())));
      if (!weight || *weight < 1 || *weight > heaviest)
        throw refusal{"a weight is a number from 1 to " + std::to_string(heaviest)
                      + ", as in \"(weight 5)\""};
      made.must = false;
      made.weight = weight;
    } else {
      return;
    }
    made.value = trimmed(std::string_view{made.value}.substr(0, open));
  }

  // -- the season ---------------------------------------------------------------------------------

  void read_frame(const entry& one) {
    if (one.meaning == key::league)
      found_.league = one.value;
    else if (one.meaning == key::teams)
      add_teams(one.value);
    else if (one.meaning == key::first)
      first_ = checked(read_days(one.value, today_)).front().first;
  }

  void add_teams(const std::string& value) {
    auto count = plain(value);
    for (const auto ending : {" clubs"sv, " teams"sv})
      if (count.ends_with(ending))
        count.resize(count.size() - ending.size());
    if (const auto number = read_number(count)) {
      if (*number > most_teams)
        throw refusal{"a league has at most " + std::to_string(most_teams) + " teams"};
      for (std::uint32_t team = 1; team <= *number; ++team)
        found_.teams.push_back("Team " + std::to_string(team));
      return;
    }
    for (const auto& name : items(value)) {
      const auto same = [&](const std::string& other) { return plain(other) == plain(name); };
      if (std::any_of(found_.teams.begin(), found_.teams.end(), same))
        throw refusal{"the team " + name + " is named twice"};
      found_.teams.push_back(name);
    }
  }

  void read_season(const entry& one) {
    if (one.meaning == key::days) {
      const auto days = checked(read_playing_days(one.value));
      if (!days_given_)
        found_.days.clear();
      days_given_ = true;
      found_.days.insert(found_.days.end(), days.begin(), days.end());
    } else if (one.meaning == key::midweek) {
      read_midweek(one);
    } else if (one.meaning == key::last) {
      found_.last = checked(read_days(one.value, found_.first)).back().last;
      if (*found_.last < found_.first)
        throw refusal{"the season ends on " + day_text(*found_.last) + ", before it begins on "
                      + day_text(found_.first)};
    } else if (one.meaning == key::meetings) {
      found_.meetings = number_within(plain(one.value), "meetings: 2");
      if (found_.meetings < 1 || found_.meetings > most_meetings)
        throw refusal{"teams meet 1 to " + std::to_string(most_meetings) + " times"};
    }
  }

  /// "Wednesday 18:30 in 7 April to 31 May".
  void read_midweek(const entry& one) {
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
    for (const auto& name : items(text))
      if (const auto team = team_named(name))
        found.push_back(*team);
      else
        return std::nullopt;
    return found.empty() ? std::nullopt : std::optional{found};
  }

  std::vector<team_number> some_teams(const std::string& text) const {
    if (auto found = teams_named(text))
      return *found;
    throw refusal{"\"" + text + "\" names no team of the league, or not clearly; there are "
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

  wish made_of(const entry& one, wish_kind kind) const {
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
    for (const auto between : {" from "sv, " until "sv, " before "sv, " after "sv})
      if (part(value, between,
               [&](auto& who, auto& days) { return fits(who, std::string{between} + days); }))
        return true;
    return part(value, " on ", fits) || part(value, " in ", fits) || part(value, " at ", fits);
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
    throw refusal{"\"" + time + "\" is no kick-off time; write it like 15:00"};
  }

  void read_ground(const entry& one) {
    if (one.meaning == key::ground)
      add_ground(made_of(one, wish_kind::ground), one.value);
  }

  void check_ground(const entry& one) {
    for (const auto& x : found_.wishes)
      if (x.kind == wish_kind::ground && x.line == one.line && x.teams.empty())
        throw refusal{"no team is known to play at " + x.ground + "; name its teams, as in \""
                      + x.ground + " = " + joined({found_.teams[0], found_.teams[1]}, 2) + "\""};
  }

  void read_wish(const entry& one) {
    switch (one.meaning) {
      case key::closed:
        return add_days(made_of(one, wish_kind::closed), one.value, true);
      case key::not_at_home:
        return add_days(made_of(one, wish_kind::not_at_home), one.value, false);
      case key::at_home:
        return add_days(made_of(one, wish_kind::at_home), one.value, false);
      case key::away:
        return add_days(made_of(one, wish_kind::away), one.value, false);
      case key::match:
        return add_match(made_of(one, wish_kind::match_on), one.value);
      case key::played:
        return add_match(made_of(one, wish_kind::played), one.value);
      case key::listed: {
        auto made = made_of(one, wish_kind::listed);
        made.must = false;
        made.weight = one.weight.value_or(usual_of_list);
        return add_match(std::move(made), one.value);
      }
      case key::in_turn: {
        auto made = made_of(one, wish_kind::in_turn);
        made.teams = some_teams(one.value);
        if (made.teams.size() < 2)
          throw refusal{"it takes two teams to be at home in turn"};
        return add(std::move(made));
      }
      case key::return_match:
        return add_number(made_of(one, wish_kind::return_match), one.value,
                          "return match: after 5 rounds");
      case key::in_a_row:
        return add_number(made_of(one, wish_kind::in_a_row), one.value, "in a row: 2");
      case key::breaks:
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
      const auto teams = ground ? std::nullopt : teams_named(subject);
      if (!ground && !teams)
        return false;
      if (ground) {
        // Whoever plays at home there cannot.
        made.kind = wish_kind::not_at_home;
        made.teams = teams_at(*ground);
      } else {
        made.teams = *teams;
      }
      made.days = checked(read_days(days, found_.first));
      return true;
    };
    if (part_days(value, of_somebody))
      return add(std::move(made));
    if (plain(value).find(" on ") != std::string::npos || !league_too)
      throw refusal{"\"" + value + "\" should name a team"
                    + (league_too ? " or a ground" : std::string{})
                    + " of the league and days, as in \"" + joined({found_.teams.front()}, 1)
                    + " on 10 October\""};
    made.days = checked(read_days(value, found_.first));
    add(std::move(made));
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
      made.days = checked(read_days(days, found_.first));
      return true;
    };
    if (part(value, " not ",
             [&](auto& match, auto& days) { return part_days(match + ' ' + days, with); })) {
      made.kind = wish_kind::match_not_on;
      return add(std::move(made));
    }
    if (part_days(value, with))
      return add(std::move(made));
    throw refusal{"\"" + value + "\" should name two teams of the league and a day, as in \""
                  + found_.teams[0] + " - " + found_.teams[1] + " on 26 December\""};
  }

  /// "Recreation Ground = Ashby Town, Barton Rovers (2 a day)", or "Moor Lane (3 pitches)".
  void add_ground(wish made, std::string value) {
    made.number = 1;
    if (const auto open = value.rfind('('); open != std::string::npos && value.ends_with(')')) {
      made.number = number_within(
        plain(std::string_view{value}.substr(open + 1, value.size() - open - 2)), "(2 a day)");
      made.has_pitches = plain(value.substr(open)).find("pitch") != std::string::npos;
      value = trimmed(std::string_view{value}.substr(0, open));
    }
    const auto equals = value.find('=');
    if (equals == 0 || value.empty() || made.number == 0)
      throw refusal{"a ground has a name, its teams and how many matches it takes in a day, as in "
                    "\"Recreation Ground = Ashby Town, Barton Rovers (1 a day)\""};
    made.ground = trimmed(std::string_view{value}.substr(0, equals));
    if (equals != std::string::npos)
      made.teams = some_teams(trimmed(std::string_view{value}.substr(equals + 1)));
    wish* same = nullptr;
    for (auto& other : found_.wishes) {
      const auto is_there = [&](team_number team) { return contains(other.teams, team); };
      if (plain(other.ground) == plain(made.ground)) {
        same = &other;
        std::erase_if(made.teams, is_there);
      } else if (const auto team = std::ranges::find_if(made.teams, is_there);
                 team != made.teams.end()) {
        throw refusal{found_.teams[*team] + " has the ground " + other.ground + " already"};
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
    made.weight = weight;
    made.number = number;
    add(std::move(made));
  }

  void add_usual_wishes() {
    const auto teams = static_cast<std::uint32_t>(found_.teams.size());
    const auto rounds = league::round_count(teams, 1);
    add_usual(wish_kind::in_a_row, "never more than 2 matches at home or away running", 2, 60);
    add_usual(wish_kind::return_match,
              "at least " + std::to_string(rounds / 2) + " rounds before the return match",
              rounds / 2, 5);
    // As many as a season has that repeats its first half (de Werra, see league/fixture_list.hpp).
    const auto few = std::max(teams * 3, 6U) * found_.meetings / 2 - 3;
    add_usual(wish_kind::breaks, "at most " + std::to_string(few) + " breaks together", few, 5);
  }

  /// What it is worth that a match stays where the list has it: more than most wishes.
  static constexpr std::uint32_t usual_of_list = 30;

  calendar_day today_;
  std::vector<entry> entries_;
  std::optional<calendar_day> first_;
  bool days_given_ = false;
  season_wishes found_;
};

} // namespace

tl::expected<season_wishes, std::string> read_wishes(std::string_view text, calendar_day today,
                                                     std::vector<std::string> teams,
                                                     const known_grounds& grounds) {
  try {
    return wish_reader{today, std::move(teams)}.read(text, grounds);
  } catch (const refusal& refused) {
    return tl::unexpected{refused.reason};
  }
}

} // namespace touchline::timetable
