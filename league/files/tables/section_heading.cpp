#include "league/files/tables/section_heading.hpp"

#include "league/files/file_text.hpp"
#include "league/files/seasons/stage_words.hpp"
#include "league/files/tables/column_profile.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <vector>

namespace touchline::league {

namespace {

using heading_words = std::span<const std::string_view>;

constexpr known_words words_for_leagues{"league_headings"};
constexpr known_words words_for_cups{"cup_headings"};
constexpr known_words words_around_names{"around_names"};
constexpr known_words words_for_no_matches{"no_matches"};

// "3", "3." and "3rd", but not the beginning of "3.10.2026".
bool is_small_number(std::string_view word) {
  const auto digits = std::min(word.find_first_not_of("0123456789"), word.size());
  return digits > 0 && digits <= 2 && std::ranges::none_of(word.substr(digits), is_digit);
}

// Two letters, as in "so" and "we", are more often another word.
bool is_weekday_word(std::string_view word) {
  return word.size() > 2 && read_weekday(word) != 0 && !is_listed(" man son sam segunda ", word);
}

bool is_round_word(std::string_view word) {
  const auto key = joined_name(word);
  return has_entry(stage_words::days, key) || has_entry(stage_words::rounds, key);
}

bool has_word_of(std::string_view list, heading_words words) {
  return std::ranges::any_of(words, [list](auto x) { return is_listed(list, x); });
}

heading_words round_among(heading_words words) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (!is_round_word(words[i]))
      continue;
    // "1. Spieltag 5 September" has its number before it.
    if (i == 1 && is_small_number(words[0]))
      return words.first(2);
    if (i + 1 < words.size() && is_small_number(words[i + 1]))
      return words.subspan(i, 2);
  }
  return {};
}

// "Division 1" of "Division 1 fixtures for 5 September".
heading_words competition_among(heading_words words) {
  const auto found = std::ranges::find_if(
    words, [](auto x) { return is_listed(words_for_leagues, x) || is_listed(words_for_cups, x); });
  if (found == words.end())
    return {};
  const auto is_of_name = [](std::string_view x) {
    return !is_digit(x.front()) && !name_words(x).empty() && !is_listed(words_around_names, x)
           && !is_listed(words_for_months, x) && !is_round_word(x);
  };
  auto first = found;
  while (first != words.begin()
         && (is_of_name(first[-1]) || (first == words.begin() + 1 && is_small_number(first[-1]))))
    --first;
  auto end = found + 1;
  if (end != words.end() && is_small_number(*end)
      && (end + 1 == words.end() || !is_listed(words_for_months, end[1])))
    ++end;
  while (end != words.end() && is_of_name(*end) && !is_weekday_word(*end))
    ++end;
  return {first, end};
}

bool is_day_in_digits(std::string_view word) {
  return is_digit(word.front())
         && (pieces_of(word, "/").size() > 1 || std::ranges::count(word, '.') > 1
             || pieces_of(word, "-").size() > 2 || whole_number(word) > 1000);
}

// read_written_day() passes over words that it does not know, and takes Marsh for March. "HT 1-1",
// "Smith 12, May 67" and "The dinner is on 3 May" head no matches.
bool is_written_as_day(std::string_view text) {
  const auto words = pieces_of(text, " :()");
  if (has_word_of(" v vs is was are will be moved goals scorers ht att attendance ", words))
    return false;
  static constexpr int last_day = 31;
  const auto is_day = [](auto x) { return is_small_number(x) && number_in(x) <= last_day; };
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    if ((is_day(words[i]) && !words[i].ends_with(','))
        || (is_listed(words_for_months, words[i]) && is_day(words[i + 1])))
      return true;
  return std::ranges::any_of(words, is_day_in_digits) || text.find("月") != std::string_view::npos
         || text.find("월") != std::string_view::npos;
}

// The words of several lists. A sheet may have thousands of titles, so the lookup is indexed.
class word_set {
public:
  explicit word_set(std::initializer_list<std::string_view> groups_of_names) {
    for (const auto names : groups_of_names)
      for (const auto name : pieces_of(names, " "))
        list_ += std::string_view{known_words{name}};
    for (const auto word : pieces_of(list_, " "))
      words_.emplace(word);
  }

  bool has(const std::string& word) const {
    // Chinese, Japanese and Korean entries may be part of a word.
    return words_.contains(word)
           || (word.find_first_of("\xe3\xe4\xe5\xe6\xe7\xe8\xe9\xea\xeb\xec\xed") != word.npos
               && stage_words::mentions({word}, list_));
  }

  bool has_any(const stage_words::word_list& words) const {
    return std::ranges::any_of(words, [this](auto& x) { return has(x); });
  }

private:
  std::string list_;
  std::set<std::string> words_;
};

struct title_words {
  static constexpr std::string_view of_rounds
    = "groups days rounds phases half_seasons replays legs finals knock_outs play_offs qualifiers "
      "promotion friendlies round_of_4 round_of_8 round_of_16 round_of_32 round_of_64 places "
      "bronze round_titles";
  static constexpr std::string_view of_lists = "sheet_lists standings english_months";
  static constexpr std::string_view of_any_title = "regular around_names in_titles";
  static constexpr std::string_view of_year = "terms half_seasons";
  static constexpr std::string_view of_competitions
    = "league_headings cup_headings competition_titles league_matches cups tournaments";

  word_set rounds{of_rounds};
  word_set lists{of_lists};
  word_set general{of_lists, of_any_title};
  word_set parts_of_year{of_year};
  word_set competitions{of_year, of_competitions};
  word_set remarks{"remarks"};
  word_set all{of_rounds, of_lists,        of_any_title,
               of_year,   of_competitions, "third conferences categories before_ages"};
};

const title_words& words_in_titles() {
  static const title_words words;
  return words;
}

bool is_word_of(const word_set& set, const std::string& word) {
  return word.size() == 1 || is_digit(word.front()) || set.has(word) || read_weekday(word) != 0;
}

// The words of a text, as they are written, that no title is known to have.
std::vector<std::string_view> unknown_words(std::string_view text) {
  auto words = pieces_of(text, " :,()");
  std::erase_if(words, [](std::string_view written) {
    // A sentence in Chinese or Japanese is one word.
    constexpr std::size_t longest = 30;
    return written.size() <= longest
           && std::ranges::all_of(stage_words::words_of(written), [](const std::string& x) {
                return is_word_of(words_in_titles().all, x)
                       || (is_digit(x.back()) && names_category(x));
              });
  });
  return words;
}

bool is_lower_case(char c) {
  return c >= 'a' && c <= 'z';
}

// Where the part of a title that begins at `from` ends: "Group A - Main Hall" has two.
std::size_t end_of_part(std::string_view text, std::size_t from = 0) {
  return std::min({text.find_first_of("(,;", from), text.find(": ", from), text.find(" - ", from),
                   text.find(" \u2013 ", from), text.size()});
}

bool is_remark(std::string_view text) {
  constexpr std::size_t most_unknown_words = 5;
  const auto words = stage_words::words_of(text);
  return words_in_titles().remarks.has_any(words) || unknown_words(text).size() > most_unknown_words
         || (!words.empty() && has_entry(known_words{"outcomes", "teams"}, words[0]))
         || std::ranges::any_of(std::array{"£", "€", "$", "?", "!"},
                                [text](auto* x) { return text.find(x) != std::string_view::npos; });
}

// "Cup match at Ash next month" names no cup. What follows a name may be a remark.
bool is_in_sentence(std::string_view name, std::string_view text) {
  const auto begin = static_cast<std::size_t>(name.begin() - text.begin());
  return is_remark(text.substr(0, end_of_part(text, begin)))
         || (!is_lower_case(text.front()) && std::ranges::count_if(unknown_words(name), [](auto x) {
                                               return is_lower_case(x.front());
                                             }) > 1);
}

// "Cup weekend - no games" explains a gap in the dates, and heads no matches.
bool announces_no_matches(std::string_view text) {
  const auto words = name_words(text);
  for (std::size_t i = 0; i < words.size(); ++i)
    if (has_entry(words_for_no_matches, words[i])
        || (i > 0 && has_entry(words_for_no_matches, words[i - 1] + words[i])))
      return true;
  return false;
}

void read_day(std::string_view text, int first_year, section_heading& into) {
  // "Fees due 30 September" heads no matches.
  if (const auto digit = text.find_first_of("0123456789");
      (digit == std::string_view::npos && !is_written_as_day(text))
      || (digit > 0 && is_remark(text.substr(0, digit))))
    return;
  // The number of "Day 2, 10 October" is not part of the date.
  if (const auto first = trimmed(text.substr(0, end_of_part(text)));
      !first.empty() && !is_digit(first.front()) && is_digit(first.back())
      && name_words(first).size() <= 2 && read_weekday(pieces_of(first, " ")[0]) == 0
      && !read_written_day(first, placeholder_year))
    text.remove_prefix(end_of_part(text));
  const auto words = pieces_of(text, " :,()-");
  const auto is_day = is_written_as_day(text);
  if (is_day || (!words.empty() && is_digit(words[0].front()) && !is_digit(words.back().front())))
    into.day = read_first_of_days(text, first_year);
  into.has_several_days = into.day.has_value();
  if (is_day && !into.day)
    into.day = read_written_day(text, first_year);
}

} // namespace

section_heading read_section_heading(std::string_view text, int first_year) {
  section_heading out;
  constexpr std::size_t longest = 200;
  if (text.size() > longest)
    return out;
  const auto words = pieces_of(text, " :,()");
  std::string rest{text};
  const auto take = [&](heading_words part) {
    const auto taken = text_between(part);
    if (!taken.empty())
      rest.replace(static_cast<std::size_t>(taken.begin() - text.begin()), taken.size(),
                   taken.size(), ' ');
    return std::string{taken};
  };
  auto competition = competition_among(words);
  if (!competition.empty()
      && (is_in_sentence(text_between(competition), text) || announces_no_matches(text)))
    competition = {};
  out.round = take(round_among(words));
  out.competition = take(competition);
  out.is_cup = has_word_of(words_for_cups, competition);
  read_day(rest, first_year, out);
  constexpr std::size_t most_words = 4;
  const auto others = pieces_of(rest, " :,()");
  out.is_of_other_day
    = !out.round.empty()
      || (others.size() <= most_words
          && (std::ranges::any_of(others, is_weekday_word)
              || has_word_of(" next last tomorrow today yesterday midweek ", others)));
  auto name = words;
  std::erase_if(name, [](auto x) { return is_listed(words_around_names, x); });
  if (!name.empty() && others.size() < most_words && !out.is_of_other_day && !out.day && !out.is_cup
      && names_category(text) && !split_pairing(text) && !is_in_sentence(text, text))
    out.category = text_between(name);
  return out;
}

bool is_round_title(std::string_view text) {
  if (std::ranges::none_of(text, is_digit) || round_among(pieces_of(text, " :,()")).empty())
    return false;
  const auto heading = read_section_heading(text, placeholder_year);
  return !heading.round.empty()
         && (heading.day || name_words(heading.round).size() == name_words(text).size());
}

bool is_round_name(std::string_view text, bool may_have_name) {
  constexpr std::size_t longest_word = 20;
  if (!words_in_titles().rounds.has_any(stage_words::words_of(text)))
    return false;
  const auto others = unknown_words(text);
  return !is_remark(text) && others.size() <= (may_have_name ? 2U : 0U)
         && std::ranges::all_of(others, [](std::string_view x) {
              return x.size() > 1 && x.size() <= longest_word && !is_lower_case(x[0])
                     && (x[1] < 'A' || x[1] > 'Z' || x.find_first_not_of("IVX") == x.npos);
            });
}

std::string round_name_in(std::string_view text) {
  if (!is_valid_name(text))
    return {};
  auto numbered = read_section_heading(text, 0).round;
  if (is_round_name(text, numbered.empty()))
    return std::string{text};
  // "Week 3: Ash fined" heads a round, but "Final: tickets from Ash" may not.
  const auto first = trimmed(text.substr(0, end_of_part(text)));
  if (is_round_name(first, false) && (!is_remark(text) || first == numbered))
    return std::string{first};
  return is_remark(text) ? std::string{} : numbered;
}

std::string competition_in(std::string_view title) {
  auto heading = read_section_heading(title, placeholder_year);
  if (!heading.competition.empty())
    return std::move(heading.competition);
  const auto first = trimmed(title.substr(0, end_of_part(title)));
  const auto has_more = heading.day || !heading.round.empty() || is_remark(title);
  return std::string{has_more && !first.empty() ? first : title};
}

title_sort sort_of_title(std::string_view text) {
  const auto first = text.substr(0, end_of_part(text));
  if (!is_valid_name(text) || is_remark(first) || announces_no_matches(text))
    return title_sort::remark;
  const auto heading = read_section_heading(text, placeholder_year);
  const auto words = stage_words::words_of(text);
  // "League 1" and "League One" are names, but "League table" is not.
  const auto has_name = !heading.competition.empty() && name_words(heading.competition).size() > 1;
  const auto& known = words_in_titles();
  const auto is_list
    = known.lists.has_any(words) && !known.rounds.has_any(words)
      && std::ranges::all_of(words, [&known](auto& x) { return is_word_of(known.general, x); });
  if (heading.day || !heading.round.empty() || is_list)
    return has_name || (first != text && sort_of_title(first) == title_sort::competition)
             ? title_sort::competition
             : title_sort::general;
  const auto is_round = !round_name_in(text).empty();
  if ((is_round ? known.parts_of_year : known.competitions).has_any(words)
      || !heading.category.empty())
    return title_sort::competition;
  return is_round ? title_sort::round : title_sort::unknown;
}

} // namespace touchline::league
