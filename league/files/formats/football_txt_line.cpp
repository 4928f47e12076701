#include "league/files/formats/football_txt_line.hpp"

#include "league/files/dates/written_day.hpp"
#include "league/files/file_text.hpp"
#include "league/files/tables/section_heading.hpp"
#include "league/files/tables/written_score.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>

namespace touchline::league {

namespace {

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

// "20.00", "20:00 UTC+2", or "21:00 (20:00 UTC+1)" with the time at the ground too.
std::string_view take_txt_time(std::string_view& line) {
  const auto whole = line;
  const auto word = line.substr(0, line.find(' '));
  auto length = std::size_t{0};
  if (word.size() >= std::string_view{"9:30"}.size()
      && word.size() <= std::string_view{"19:30"}.size() && word != line && is_digit(word.front())
      && is_digit(word.back()) && word.find_first_of(".:h") != std::string_view::npos
      && read_written_time(word)) {
    line = trimmed(line.substr(word.size()));
    length = line.starts_with("UTC") || line.starts_with("GMT")
               ? std::min(whole.find(' ', whole.size() - line.size()), whole.size())
               : word.size();
    line = trimmed(whole.substr(length));
  }
  if (const auto end = line.find(')'); line.starts_with('(') && end != std::string_view::npos)
    line = trimmed(line.substr(end + 1));
  return whole.substr(0, length);
}

// Takes the text from `begin` off the end of a line.
std::string_view take_from(std::string_view& line, std::size_t begin) {
  const auto end = line.substr(std::min(begin, line.size()));
  line = trimmed(line.substr(0, begin));
  return trimmed(end);
}

// "A - B  0-4  @ Ground" or "@ Ground   A - B  0-4".
std::string_view take_txt_ground(std::string_view& line) {
  auto ground = take_from(line, line.find(" @ "));
  if (const auto end = line.find("  "); line.starts_with("@ ") && end != std::string_view::npos) {
    ground = line.substr(0, end);
    line = trimmed(line.substr(end));
  }
  return ground.empty() ? ground : trimmed(ground.substr(1));
}

// Scorers, or "(aet, 4-2 pen)", after the away team.
std::string_view take_txt_ending(std::string_view& line) {
  const auto minute = line.find('\'', std::min(find_score(line), line.size()));
  if (const auto scorers = line.rfind(" (", minute);
      minute != std::string_view::npos && scorers != std::string_view::npos
      && scorers > find_score(line) && has_minute(line.substr(scorers)))
    take_from(line, scorers);
  const auto begin = line.rfind(" (");
  if (begin == std::string_view::npos || !line.ends_with(')'))
    return {};
  const auto read = read_score_ending(line.substr(begin));
  return read && (read->extra_time || read->shoot_out) ? take_from(line, begin) : "";
}

void take_txt_teams(std::string_view line, txt_match& into) {
  const auto score = std::min(find_score(line), line.size());
  into.score = line.substr(score, score_length(line.substr(score)));
  const auto before = line.substr(0, score);
  const auto after = trimmed(line.substr(score + into.score.size()));
  const auto has_v = before.find(" v ") != std::string_view::npos;
  const auto between = before.find(has_v ? " v " : " - ");
  const auto is_pair = between != std::string_view::npos && (has_v || after.empty());
  into.home = trimmed(is_pair ? before.substr(0, between) : before);
  into.away = is_pair ? trimmed(before.substr(between + 3)) : after;
  into.is_plain = !has_v && into.score.empty();
  into.has_teams
    = !into.score.empty() || has_v || (is_pair && into.away.find(" - ") == std::string_view::npos);
}

} // namespace

txt_match split_txt_match(std::string_view line) {
  txt_match out;
  out.time = take_txt_time(line);
  if (constexpr std::string_view mark = "\u25aa"; line.starts_with(mark)) {
    out.round = line.substr(mark.size(), line.find(' ') - mark.size());
    line = trimmed(line.substr(mark.size() + out.round.size()));
  }
  if (const auto said = take_from(line, line.rfind('[')); !said.empty())
    if (const auto word = said.substr(1, said.find_first_of(" ;,]") - 1); read_match_state(word))
      out.state = word;
  out.ground = take_txt_ground(line);
  out.ending = take_txt_ending(line);
  take_txt_teams(line, out);
  if (out.score.empty())
    out.broken_score = broken_score(line, out.has_teams ? "-:\u2013" : "-\u2013");
  return out;
}

bool has_score_or_v(std::string_view line) {
  return line.find(" v ") != std::string_view::npos || find_score(line) != std::string_view::npos;
}

std::string_view leading_date(std::string_view line) {
  constexpr std::size_t longest = 1'000;
  static constexpr int last_day = 31;
  // An earlier year is more often that of a club: "1899 Hoffenheim".
  constexpr int earliest_match_year = 1950;
  if (line.size() > longest || !has_score_or_v(line))
    return {};
  const auto words = pieces_of(line, " ");
  // "Mar" is also Tuesday in Spanish.
  const std::size_t first = read_weekday(words[0]) != 0 && !line.starts_with("Mar") ? 1 : 0;
  if (words.size() < first + 4)
    return {};
  const auto is_month = [](std::string_view x) { return is_listed(words_for_months, x); };
  const auto is_day = [](std::string_view x) {
    return is_digit(x.front()) && x.size() <= 4 && x.find('-') == x.npos
           && number_in(x) <= last_day;
  };
  const auto word = words[first];
  const auto parts = pieces_of(word, "./-");
  auto end = first + 1;
  if ((is_month(word) && is_day(words[end])) || (is_day(word) && is_month(words[end])))
    end += whole_number(words[end + 1]) >= earliest_match_year ? 2U : 1U;
  else if (parts.size() < 2 || !is_digit(word.back())
           || !(is_month(parts[0]) || (parts.size() == 3 && is_digit(word.front()))))
    return {};
  // Two teams and a score must follow, which they do not for the club "April 25".
  return words.size() < end + 3 ? "" : text_between(std::span{words}.first(end));
}

bool has_minute(std::string_view text) {
  return std::ranges::adjacent_find(text, [](char a, char b) { return is_digit(a) && b == '\''; })
         != text.end();
}

} // namespace touchline::league
