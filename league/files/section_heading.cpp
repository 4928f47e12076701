#include "league/files/section_heading.hpp"

#include "league/file_text.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <vector>

namespace touchline::league {

namespace {

constexpr std::string_view words_for_rounds
  = " round week matchday matchweek gameweek spieltag runde journee jornada giornata speelronde "
    "ronde rodada kolejka kolo omgang ";
constexpr std::string_view words_for_competitions
  = " division div league liga kreisliga klasse kreisklasse staffel divisie premiership "
    "championship cup pokal trophy shield vase friendlies ";

bool is_word_of(std::string_view list, std::string_view word) {
  const auto key = slug(word, "");
  return !key.empty() && list.find(' ' + key + ' ') != std::string_view::npos;
}

// "3", "3." and "3rd", but not the beginning of "3.10.2026".
bool is_round_number(std::string_view word) {
  const auto digits = std::min(word.find_first_not_of("0123456789"), word.size());
  return digits > 0 && digits <= 2 && std::ranges::none_of(word.substr(digits), is_digit);
}

// read_written_day() passes over words that it does not know, and takes Marsh for March. "Smith 2,
// Jones 1" and "Marsh 2" are scorers.
bool is_written_as_day(std::string_view text) {
  constexpr std::string_view months
    = " jan january feb february mar march apr april may jun june jul july aug august sep sept "
      "september oct october nov november dec december ";
  const auto words = pieces_of(text, " :,()");
  const auto is_number = [](std::string_view x) { return is_digit(x.front()); };
  const auto has_whole_day = std::ranges::any_of(words, [&](std::string_view x) {
    return is_word_of(months, x) || (is_number(x) && pieces_of(x, "./-").size() > 1)
           || whole_number(x) > 1000;
  });
  return has_whole_day
         || (std::ranges::count_if(words, is_number) == 1 && !is_number(words.back()));
}

} // namespace

section_heading read_section_heading(std::string_view text, int first_year) {
  section_heading out;
  constexpr std::size_t longest = 200;
  if (text.size() > longest)
    return out;
  const auto words = pieces_of(text, " :,()");
  std::string rest{text};
  for (std::size_t i = 0; i < words.size() && out.round.empty(); ++i) {
    if (!is_word_of(words_for_rounds, words[i]))
      continue;
    // "1. Spieltag 5 September" has its number before it.
    const auto is_before = i == 1 && is_round_number(words[0]);
    if (!is_before && (i + 1 == words.size() || !is_round_number(words[i + 1])))
      continue;
    const auto first = words[is_before ? 0 : i];
    const auto last = words[is_before ? 1 : i + 1];
    out.round = std::string_view{first.data(), last.data() + last.size()};
    rest.erase(static_cast<std::size_t>(first.data() - text.data()), out.round.size());
  }
  out.is_competition
    = std::ranges::any_of(words, [](auto x) { return is_word_of(words_for_competitions, x); });
  // The number of "Division 1 September" is no day of the month.
  if (!out.is_competition && is_written_as_day(rest))
    out.day = read_written_day(rest, first_year);
  return out;
}

} // namespace touchline::league
