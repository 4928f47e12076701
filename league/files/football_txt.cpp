#include "league/files/football_txt.hpp"

#include "league/file_errors.hpp"
#include "league/file_text.hpp"
#include "league/files/written_day.hpp"
#include "league/files/written_score.hpp"
#include "league/listed_words.hpp"
#include "league/season_label.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

namespace touchline::league {

namespace {

// A comment begins with a hash, at the start or after a space.
std::string_view without_comment(std::string_view line) {
  for (std::size_t i = 0; i < line.size(); ++i)
    if (line[i] == '#' && (i == 0 || line[i - 1] == ' ' || line[i - 1] == '\t'))
      return line.substr(0, i);
  return line;
}

// The day of the week that a line begins with, Sunday 0; nothing if it begins with another word.
std::optional<unsigned> weekday_of(std::string_view line) {
  constexpr std::array<std::string_view, 7> names{"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
  for (std::size_t i = 0; i < names.size(); ++i)
    if (line.starts_with(names[i]) && line.size() > 3 && (line[3] == ' ' || line[3] == '.'))
      return static_cast<unsigned>(i);
  return std::nullopt;
}

std::optional<unsigned> weekday_of(const calendar_date& date) {
  using namespace std::chrono;
  return weekday{year{date.year} / date.month / date.day}.c_encoding();
}

// Where a score begins: goals, a hyphen, goals, after a space. A name such as "1. FSV Mainz 05" has
// no such part.
std::size_t find_score(std::string_view line) {
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (line[i - 1] != ' ' || !is_digit(line[i]))
      continue;
    auto at = i;
    while (at < line.size() && is_digit(line[at]))
      ++at;
    const auto home = at - i;
    if (at + 1 >= line.size() || line[at] != '-' || !is_digit(line[at + 1]))
      continue;
    const auto away_begin = ++at;
    while (at < line.size() && is_digit(line[at]))
      ++at;
    const auto ends = at == line.size() || line[at] == ' ' || line[at] == ',';
    if (home <= 2 && at - away_begin <= 2 && ends)
      return i;
  }
  return std::string_view::npos;
}

// How long the score is that a text begins with: pairs of goals, brackets with more of them, and
// the words for extra time and penalties.
std::size_t score_length(std::string_view text) {
  std::size_t end = 0;
  for (std::size_t i = 0; i < text.size();) {
    const auto word_end = std::min(text.find(' ', i), text.size());
    const auto word = text.substr(i, word_end - i);
    constexpr std::array<std::string_view, 6> words{"a.e.t", "aet", "pen", "awd", "abd", "a.p."};
    const auto is_goals = !word.empty() && (is_digit(word.front()) || word.front() == '(')
                          && word.find('-') != std::string_view::npos;
    const auto is_word
      = std::any_of(words.begin(), words.end(), [&](auto x) { return word.starts_with(x); });
    if (!word.empty() && !is_goals && !is_word)
      break;
    if (!word.empty())
      end = word_end;
    i = word_end + 1;
  }
  return end;
}

// A text that was copied from a terminal has its colours, and one that was padded ends in zeros.
std::string without_colours(std::string_view text) {
  text = text.substr(0, text.find_last_not_of(std::string_view{"\0\x1a", 2}) + 1);
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto end = text.substr(i, 2) == "\x1b[" ? text.find_first_not_of("0123456789;", i + 2)
                                                  : std::string_view::npos;
    if (end != std::string_view::npos && (text[end] == 'm' || text[end] == 'K'))
      i = end;
    else
      out += text[i];
  }
  return out;
}

// A word that was meant for a score, with one of these signs: "2-", "?-1", "2:1". Empty for none.
std::string_view broken_score(std::string_view text, std::string_view signs) {
  constexpr std::size_t longest = 5;
  while (!text.empty()) {
    const auto word = text.substr(0, text.find(' '));
    if (word.size() <= longest && std::ranges::any_of(word, is_digit)
        && word.find_first_of(signs) != std::string_view::npos
        && word.find_first_not_of("0123456789-:?xO\u2013") == std::string_view::npos)
      return word;
    text = trimmed(text.substr(word.size()));
  }
  return {};
}

class txt_reader {
public:
  // A tab keeps columns apart, as several spaces do.
  explicit txt_reader(std::string_view text)
    : text_{without_colours(text)},
      has_v_{text_.find(" v ") != std::string_view::npos} {
    std::replace(text_.begin(), text_.end(), '\t', ' ');
  }

  season_source read() {
    source_.format = "Football.TXT";
    for (std::string_view rest = text_; !rest.empty();) {
      ++line_;
      if (const auto line = without_comment(take_line(rest)); !is_match_report(line))
        read_line(trimmed(line));
    }
    return std::move(source_);
  }

private:
  // "Penalties: 1-0 Masny, 1-1 Bonhof," or a line-up, and the lines that are indented below it.
  bool is_match_report(std::string_view line) {
    const auto indent = line.find_first_not_of(' ');
    if (indent != std::string_view::npos && report_indent_ && indent > *report_indent_)
      return true;
    const auto colon = line.find(": ");
    const auto is_report = colon != std::string_view::npos && indent > 0
                           && line.find(',', colon) != std::string_view::npos
                           && std::ranges::none_of(line.substr(0, colon), is_digit)
                           && line.find(" v ") == std::string_view::npos;
    report_indent_ = is_report ? std::optional{indent} : std::nullopt;
    return is_report;
  }

  void read_line(std::string_view line) {
    if (std::ranges::any_of(line,
                            [](unsigned char c) { return c < ' ' && c != '\r' && c != '\f'; }))
      return leave_out(import_code::bad_name,
                       phrase("file.control-characters",
                              "{text} contains control characters. Retype the line.",
                              {{"text", in_quotes(line)}}));
    // "(37)" numbers a match. Other brackets hold scorers.
    if (const auto end = line.find(") "); line.starts_with('(') && end != std::string_view::npos
                                          && whole_number(line.substr(1, end - 1)))
      line = trimmed(line.substr(end + 1));
    if (line.empty() || line.front() == '(')
      return;
    if (line.front() == '=')
      return read_title(line);
    constexpr std::array<std::string_view, 3> marks{"\u25aa", "\u00bb", "\u2022"};
    for (const auto mark : marks)
      if (line.starts_with(mark)) {
        std::size_t level = 0;
        for (; line.starts_with(mark); ++level)
          line.remove_prefix(mark.size());
        return read_round(trimmed(line), level);
      }
    if (const auto rest = without_leading_date(line); !rest.empty() && read_match(rest))
      return;
    if (read_date(line) || read_match(line))
      return;
    // The older layout has rounds without a mark, at the beginning of a line.
    constexpr std::size_t longest_round = 40;
    if (line.size() <= longest_round && line.find_first_of(":|@[") == std::string_view::npos
        && is_round_name(line))
      read_round(line, 1);
  }

  static bool is_round_name(std::string_view line) {
    constexpr std::array<std::string_view, 12> words{
      "matchday", "round",    "final", "finals", "semifinals", "quarterfinals",
      "group",    "spieltag", "runde", "week",   "jornada",    "journee"};
    const auto read = name_words(line);
    return std::any_of(read.begin(), read.end(), [&](const auto& word) {
      return std::find(words.begin(), words.end(), word) != words.end();
    });
  }

  void read_title(std::string_view line) {
    const auto level = line.find_first_not_of('=');
    if (level == std::string_view::npos)
      return;
    auto title = line.substr(level);
    title = trimmed(title.substr(0, title.find_last_not_of("= ") + 1));
    if (level == 1 && source_.name.empty()) {
      source_.name = title;
      if (const auto label = split_league_name(title).second) {
        first_year_ = label->start_year;
        spans_years_ = label->text.size() > 4;
      }
    } else if (level > 1) {
      title_stage_ = title;
      stage_ = title;
    }
  }

  // "Matchday 1  |  Sun Nov 20" says when rounds are, not that one begins.
  // Two marks make a round of the stage that has one.
  void read_round(std::string_view name, std::size_t level) {
    if (name.find('|') != std::string_view::npos)
      return;
    round_ = is_valid_name(name) ? std::string{name} : std::string{};
    if (level == 1)
      above_ = round_;
    stage_ = level == 1 ? title_stage_ : above_;
  }

  // What follows the date of "Thu Jul 4 20:00  Peru 0-0 Chile". Empty for any other line.
  std::string_view without_leading_date(std::string_view line) {
    const auto words = pieces_of(line, " ");
    const std::size_t month = weekday_of(line) ? 1 : 0;
    if (words.size() < month + 4
        || (find_score(line) == std::string_view::npos
            && line.find(" v ") == std::string_view::npos))
      return {};
    const auto name = words[month].substr(0, words[month].find('/'));
    const auto last = month + (name == words[month] ? 1 : 0);
    if (!is_listed(" jan january feb february mar march apr april may jun june jul july aug august "
                   "sep sept september oct october nov november dec december ",
                   name)
        || (last > month && !whole_number(words[last]))
        || !read_date(text_between(std::span{words}.first(last + 1))))
      return {};
    return text_between(std::span{words}.subspan(last + 1));
  }

  // "Fri Aug 1 20:30 @ Arena" is about the one match that follows.
  bool read_date(std::string_view line) {
    const auto ground = line.find(" @ ");
    const auto has_ground = ground != std::string_view::npos && weekday_of(line);
    if (has_ground)
      next_ground_ = trimmed(line.substr(ground + 3, line.find(", Att", ground) - ground - 3));
    if (has_ground)
      line = trimmed(line.substr(0, ground));
    if (line.front() == '[' && line.back() == ']')
      line = trimmed(line.substr(1, line.size() - 2));
    constexpr std::size_t longest_date = 28;
    const auto weekday = weekday_of(line);
    if (line.size() > longest_date || line.empty() || (!weekday && line.size() > 11))
      return false;
    constexpr std::size_t shortest_day = 8; // "20.00" is a time
    if (is_digit(line.front()) && line.size() < shortest_day
        && line.find_first_of("-/ ") == std::string_view::npos)
      return false;
    const auto day = read_written_day(weekday ? line.substr(3) : line, start_year());
    const auto date = day ? day->certain() : std::nullopt;
    if (!date)
      return false;
    date_ = *date;
    next_time_ = day->time ? day->time->to_string() : std::string{};
    if (day->has_year)
      first_year_ = first_year_ == 0 ? date->year : first_year_;
    else
      settle_year(weekday);
    return true;
  }

  int start_year() const { return first_year_ != 0 ? first_year_ : 2000; }

  // A day without a year is in one of the season's, the one in which it has its weekday.
  void settle_year(std::optional<unsigned> weekday) {
    if (!spans_years_)
      date_.year = start_year();
    if (!weekday || weekday_of(date_) == weekday)
      return;
    for (const auto year : {start_year(), start_year() + 1}) {
      auto other = date_;
      other.year = year;
      if (weekday_of(other) == weekday) {
        date_ = other;
        return;
      }
    }
  }

  void leave_out(import_code code, phrase reason) {
    source_.left_out.push_back({code, "", source_.matches.size() + source_.left_out.size() + 1,
                                line_, place_phrase({.line = line_}), std::move(reason)});
  }

  // "20.00  A v B  4-2 (1-0)  @ Ground", "A  3-6  B", "A v B  [postponed]".
  bool read_match(std::string_view line) {
    named_match read;
    auto& match = read.match;
    take_time(line, match);
    // "21:00 (20:00 UTC+1)" has the time at the ground too.
    if (const auto end = line.find(')'); line.starts_with('(') && end != std::string_view::npos)
      line = trimmed(line.substr(end + 1));
    take_state(line, match);
    take_ground_before(line, match);
    if (const auto at = line.find(" @ "); at != std::string_view::npos) {
      const auto ground = trimmed(line.substr(at + 3));
      if (is_valid_name(ground))
        match.ground = ground;
      line = trimmed(line.substr(0, at));
    }
    const auto ending = take_ending(line);
    const auto has_teams = take_teams(line, read);
    if (ending.extra_time)
      match.extra_time = match.full_time;
    if (ending.shoot_out)
      match.shoot_out = ending.shoot_out;
    if (const auto word = broken_score(line, has_teams ? "-:\u2013" : "-\u2013");
        !word.empty() && !match.full_time && (has_teams || !is_round_name(line))) {
      leave_out(import_code::bad_score,
                phrase("file.text-bad-score", "{text} is not a valid score. Write it like 2-1.",
                       {{"text", in_quotes(word)}}));
      return true;
    }
    if (!has_teams)
      return false;
    for (const auto& name : {read.home, read.away})
      if (!is_valid_name(name)) {
        leave_out(import_code::bad_name, name_problem(in_quotes(name), name));
        return true;
      }
    match.date = date_;
    if (match.time.empty())
      match.time = std::exchange(next_time_, {});
    if (match.ground.empty() && is_valid_name(next_ground_))
      match.ground = std::exchange(next_ground_, {});
    match.round = round_;
    match.round_number = number_in(round_);
    match.stage = stage_;
    match.number = source_.matches.size() + source_.left_out.size() + 1;
    read.match.place = {.line = line_};
    source_.matches.push_back(std::move(read));
    return true;
  }

  // "@ Donaufeldplatz   SR Donaufeld - Floridsdorfer AC 0-4".
  static void take_ground_before(std::string_view& line, season_match& into) {
    const auto end = line.find("  ");
    if (!line.starts_with("@ ") || end == std::string_view::npos)
      return;
    if (const auto ground = trimmed(line.substr(2, end - 2)); is_valid_name(ground))
      into.ground = ground;
    line = trimmed(line.substr(end));
  }

  static void take_time(std::string_view& line, season_match& into) {
    const auto end = line.find(' ');
    if (end == std::string_view::npos || end < 4 || end > 5 || !is_digit(line.front()))
      return;
    const auto word = line.substr(0, end);
    if (word.find_first_of(".:h") == std::string_view::npos || !is_digit(word.back()))
      return;
    const auto time = read_written_time(word);
    if (!time)
      return;
    into.time = time->to_string();
    if (const auto zoned = read_written_time(line);
        zoned && trimmed(line.substr(end)).starts_with("UTC"))
      into.utc_offset = zoned->offset;
    line = trimmed(line.substr(end));
    if (line.starts_with("UTC") || line.starts_with("GMT"))
      line = trimmed(line.substr(std::min(line.find(' '), line.size())));
  }

  // "(aet, 4-2 pen)" behind the away team.
  static written_score take_ending(std::string_view& line) {
    const auto begin = line.rfind(" (");
    if (begin == std::string_view::npos || !line.ends_with(')'))
      return {};
    const auto ending = read_written_score("0-0" + std::string{line.substr(begin)});
    if (!ending || (!ending->extra_time && !ending->shoot_out))
      return {};
    line = trimmed(line.substr(0, begin));
    return *ending;
  }

  static void take_state(std::string_view& line, season_match& into) {
    const auto begin = line.rfind('[');
    if (begin == std::string_view::npos)
      return;
    const auto said = line.substr(begin + 1, line.find(']', begin) - begin - 1);
    const auto word = said.substr(0, said.find_first_of(" ;,"));
    if (const auto state = read_match_state(word))
      into.status = state->status;
    line = trimmed(line.substr(0, begin));
  }

  bool take_teams(std::string_view line, named_match& read) const {
    const auto score_begin = find_score(line);
    const auto against = line.find(" v ");
    const auto is_apart = against != std::string_view::npos;
    if (score_begin == std::string_view::npos) {
      const auto dash = is_apart ? against : line.find(" - ");
      if (dash == std::string_view::npos)
        return false;
      read.home = trimmed(line.substr(0, dash));
      read.away = trimmed(line.substr(dash + 3));
      return is_apart || (!has_v_ && read.away.find(" - ") == std::string::npos);
    }
    const auto length = score_length(line.substr(score_begin));
    const auto score = read_written_score(line.substr(score_begin, length));
    if (!score || !score->full_time)
      return false;
    read.match.full_time = score->full_time;
    read.match.half_time = score->half_time;
    read.match.extra_time = score->extra_time;
    read.match.shoot_out = score->shoot_out;
    if (const auto dash = line.substr(0, score_begin).find(" - ");
        !is_apart && dash != std::string_view::npos && score_begin + length == line.size()) {
      read.home = trimmed(line.substr(0, dash));
      read.away = trimmed(line.substr(dash + 3, score_begin - dash - 3));
    } else if (is_apart && against < score_begin) {
      read.home = trimmed(line.substr(0, against));
      read.away = trimmed(line.substr(against + 3, score_begin - against - 3));
    } else {
      read.home = trimmed(line.substr(0, score_begin));
      read.away = trimmed(line.substr(score_begin + length));
    }
    return true;
  }

  std::string text_;
  bool has_v_; // then hyphens are those of line-ups
  std::size_t line_ = 0;
  std::optional<std::size_t> report_indent_;
  int first_year_ = 0;
  bool spans_years_ = true;
  std::string round_;
  std::string above_; // the last name with one mark
  std::string title_stage_;
  std::string stage_;
  calendar_date date_;
  std::string next_time_;
  std::string next_ground_;
  season_source source_;
};

} // namespace

bool is_football_txt(std::string_view text) {
  auto has_title = false;
  std::size_t matches = 0;
  for (std::size_t i = 0; i < 400 && !text.empty(); ++i) {
    const auto plain = without_colours(take_line(text));
    const auto line = trimmed(plain);
    has_title = has_title || (line.size() > 2 && line.front() == '=');
    matches
      += line.find(" v ") != std::string_view::npos || find_score(line) != std::string_view::npos
           ? 1U
           : 0U;
  }
  return has_title && matches > 0;
}

season_source read_football_txt(std::string_view text) {
  return txt_reader{text}.read();
}

} // namespace touchline::league
