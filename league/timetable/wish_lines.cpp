#include "league/timetable/wish_lines.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "league/files/file_text.hpp"
#include "league/names/listed_words.hpp"
#include "league/timetable/spoken_dates.hpp"

namespace touchline::timetable {

namespace {

using namespace std::string_view_literals;

struct key_name {
  std::string_view name;
  wish_key meaning;
};

constexpr std::array key_names{
  key_name{"league", wish_key::league},
  key_name{"division", wish_key::league},
  key_name{"teams", wish_key::teams},
  key_name{"team", wish_key::teams},
  key_name{"clubs", wish_key::teams},
  key_name{"club", wish_key::teams},
  key_name{"days", wish_key::days},
  key_name{"day", wish_key::days},
  key_name{"midweek", wish_key::midweek},
  key_name{"kick-off", wish_key::kick_off},
  key_name{"kick off", wish_key::kick_off},
  key_name{"kickoff", wish_key::kick_off},
  key_name{"home day", wish_key::home_day},
  key_name{"season starts", wish_key::first},
  key_name{"season ends", wish_key::last},
  key_name{"from", wish_key::first},
  key_name{"start", wish_key::first},
  key_name{"first day", wish_key::first},
  key_name{"until", wish_key::last},
  key_name{"end", wish_key::last},
  key_name{"last day", wish_key::last},
  key_name{"meetings", wish_key::meetings},
  key_name{"meet", wish_key::meetings},
  key_name{"closed", wish_key::closed},
  key_name{"no matches", wish_key::closed},
  key_name{"no fixtures", wish_key::closed},
  key_name{"spare", wish_key::closed},
  key_name{"winter break", wish_key::closed},
  key_name{"unavailable", wish_key::closed},
  key_name{"christmas break", wish_key::closed},
  key_name{"bank holidays", wish_key::closed},
  key_name{"break", wish_key::closed},
  key_name{"holiday", wish_key::closed},
  key_name{"holidays", wish_key::closed},
  key_name{"public holidays", wish_key::closed},
  key_name{"not at home", wish_key::not_at_home},
  key_name{"no home match", wish_key::not_at_home},
  key_name{"at home", wish_key::at_home},
  key_name{"away", wish_key::away},
  key_name{"match", wish_key::match},
  key_name{"fixed", wish_key::match},
  key_name{"opening match", wish_key::match},
  key_name{"derby", wish_key::derby},
  key_name{"together", wish_key::together},
  key_name{"in turn", wish_key::in_turn},
  key_name{"not both at home", wish_key::in_turn},
  key_name{"ground", wish_key::ground},
  key_name{"return match", wish_key::return_match},
  key_name{"in a row", wish_key::in_a_row},
  key_name{"running", wish_key::in_a_row},
  key_name{"breaks", wish_key::breaks},
  key_name{"played", wish_key::played},
  key_name{"listed", wish_key::listed},
};

/// How a sentence begins that is about the league.
constexpr std::array sentence_beginnings{
  key_name{"no matches ", wish_key::closed},   key_name{"no fixtures ", wish_key::closed},
  key_name{"no games ", wish_key::closed},     key_name{"the season starts ", wish_key::first},
  key_name{"season starts ", wish_key::first}, key_name{"the season ends ", wish_key::last},
  key_name{"season ends ", wish_key::last},    key_name{"kick-off ", wish_key::kick_off}};

/// What stands between teams and their days; the first that fits counts.
constexpr std::array sentence_middles{key_name{" cannot play at home ", wish_key::not_at_home},
                                      key_name{" can't play at home ", wish_key::not_at_home},
                                      key_name{" cannot be at home ", wish_key::not_at_home},
                                      key_name{" not at home ", wish_key::not_at_home},
                                      key_name{" cannot play ", wish_key::closed},
                                      key_name{" can't play ", wish_key::closed},
                                      key_name{" unavailable ", wish_key::closed},
                                      key_name{" not available ", wish_key::closed},
                                      key_name{" closed ", wish_key::closed},
                                      key_name{" at home ", wish_key::at_home},
                                      key_name{" away ", wish_key::away}};

bool drop_ending(std::string& text, std::initializer_list<std::string_view> endings) {
  const auto* found = std::ranges::find_if(endings, [&](auto x) { return text.ends_with(x); });
  if (found != endings.end())
    text.resize(text.size() - found->size());
  return found != endings.end();
}

/// What "if possible" weighs.
constexpr std::uint32_t weight_if_possible = 10;

/// "(must)", "(if possible)" or "(weight 5)" at the end.
tl::expected<wish_line, std::string> with_strength(wish_line made) {
  constexpr std::uint32_t heaviest = 1000;
  const auto open = made.value.rfind('(');
  if (open == std::string::npos || !made.value.ends_with(')'))
    return made;
  const auto inside
    = plain(std::string_view{made.value}.substr(open + 1, made.value.size() - open - 2));
  if (inside == "if possible" || inside == "preferably") {
    made.weight = weight_if_possible;
  } else if (inside.starts_with("weight")) {
    made.weight = read_number(stripped(std::string_view{inside}.substr("weight"sv.size())));
    if (!made.weight || *made.weight < 1 || *made.weight > heaviest)
      return tl::unexpected{"a weight must be a number from 1 to " + std::to_string(heaviest)
                            + ", as in \"(weight 5)\""};
  } else if (inside != "must") {
    return made;
  }
  made.must = !made.weight;
  made.value = stripped(std::string_view{made.value}.substr(0, open));
  return made;
}

bool take_key(wish_line& made) {
  const auto colon = made.value.find(':');
  const auto* known
    = std::ranges::find(key_names, plain(made.value.substr(0, colon)), &key_name::name);
  if (colon == std::string::npos || known == key_names.end())
    return false;
  made.meaning = known->meaning;
  made.value = stripped(std::string_view{made.value}.substr(colon + 1));
  return true;
}

/// "Ashby and Barton share a ground", "Ashby and Barton share Moor Lane"; not "with Calder" or
/// "from January".
bool take_sharing(wish_line& made, const std::string& teams, const std::string& what) {
  const auto spoken = plain(what);
  const auto words = league::pieces_of(spoken, " ,");
  const auto is_one_of = [](std::string_view list) {
    return [list](std::string_view word) { return league::has_entry(list, word); };
  };
  const auto is_unnamed
    = std::ranges::all_of(words, is_one_of(" a one the same their ground pitch "));
  made.meaning = is_unnamed ? wish_key::in_turn : wish_key::ground;
  made.value = (is_unnamed ? "" : what + " = ") + teams;
  return is_unnamed
         || std::ranges::none_of(
           words, is_one_of(" a same their with and from until after before in on if but except "));
}

/// "twice", "teams meet three times"; not "at home once a month".
bool tells_meetings(const std::string& spoken) {
  const auto words = league::pieces_of(spoken, " ");
  const auto has = [&words](std::string_view list) {
    return std::ranges::any_of(words, [list](auto x) { return league::has_entry(list, x); });
  };
  return spoken == "home and away"
         || (has(" once twice times ") && std::ranges::all_of(words, [](std::string_view x) {
               return read_number(x)
                      || league::has_entry(
                        " times they teams clubs all everybody everyone who that "
                        "meet meets meeting play plays playing each other ",
                        x);
             }));
}

/// A wish as a club would say it. Words that this does not know stay with the team's name or the
/// days, where they are refused.
bool take_sentence(wish_line& made) {
  auto sentence = made.value;
  drop_ending(sentence, {"."});
  if (drop_ending(sentence, {", if possible", " if possible"})) {
    made.must = false;
    made.weight = weight_if_possible;
  }
  constexpr auto share = " share "sv;
  if (const auto at = sentence.find(share); at != std::string::npos)
    return take_sharing(made, sentence.substr(0, at), sentence.substr(at + share.size()));
  auto spoken = plain(sentence);
  constexpr auto apostrophe = "\xe2\x80\x99"sv;
  for (auto at = spoken.find(apostrophe); at != std::string::npos; at = spoken.find(apostrophe))
    spoken.replace(at, apostrophe.size(), "'");
  for (const auto& [words, meaning] : sentence_beginnings)
    if (spoken.starts_with(words)) {
      made.meaning = meaning;
      made.value = spoken.substr(words.size());
      return true;
    }
  for (const auto& [words, meaning] : sentence_middles)
    if (const auto at = spoken.find(words); at != std::string::npos) {
      auto who = spoken.substr(0, at);
      drop_ending(who, {" must be", " must play", " is", " are", " plays", " play"});
      made.meaning = meaning;
      made.value = who + spoken.substr(at + words.size() - 1);
      return true;
    }
  made.meaning = wish_key::match;
  made.value = spoken;
  return spoken.find(" v ") != std::string::npos || spoken.find(" vs ") != std::string::npos;
}

/// One of "twelve clubs, Saturdays at three, from 5 September, until 8 May".
tl::expected<wish_line, std::string> read_phrase(wish_line made, const std::string& phrase) {
  const auto spoken = plain(phrase);
  made.value = phrase;
  if (spoken.starts_with("from ") || spoken.starts_with("until ")) {
    made.meaning = spoken.starts_with("from ") ? wish_key::first : wish_key::last;
    made.value = phrase.substr(phrase.find(' ') + 1);
  } else if ((spoken.ends_with(" clubs") || spoken.ends_with(" teams"))
             && read_number(spoken.substr(0, spoken.rfind(' ')))) {
    made.meaning = wish_key::teams;
  } else if (read_playing_days(phrase)) {
    made.meaning = wish_key::days;
  } else if (tells_meetings(spoken)) {
    made.meaning = wish_key::meetings;
  } else {
    return tl::unexpected{"\"" + phrase
                          + "\" was not recognised. Start the rule with a keyword, as in \"closed: "
                            "Ashby Town on 10 October\""};
  }
  return made;
}

tl::expected<std::vector<wish_line>, std::string> read_phrases(const wish_line& begun) {
  std::vector<wish_line> found;
  for (const auto& phrase : listed_items(begun.text)) {
    auto made = read_phrase(begun, phrase);
    if (!made)
      return tl::unexpected{made.error()};
    found.push_back(std::move(*made));
  }
  return found;
}

} // namespace

std::string stripped(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\r\n");
  const auto last = text.find_last_not_of(" \t\r\n");
  return first == std::string_view::npos ? std::string{}
                                         : std::string{text.substr(first, last - first + 1)};
}

std::vector<std::string> listed_items(std::string_view text) {
  std::vector<std::string> found;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(",;"), text.size());
    if (auto item = stripped(text.substr(0, end)); !item.empty())
      found.push_back(std::move(item));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return found;
}

tl::expected<std::vector<wish_line>, std::string> read_wish_line(std::uint32_t number,
                                                                 std::string_view line) {
  // "Pitch #2" is a name.
  auto comment = line.find(" #");
  while (comment != std::string_view::npos
         && line.find_first_of("0123456789", comment) == comment + 2)
    comment = line.find(" #", comment + 1);
  auto text = stripped(line.substr(0, comment));
  if (std::ranges::any_of(text, [](unsigned char x) { return x < ' ' && x != '\t'; }))
    return tl::unexpected<std::string>{
      "the line contains a control character. Save the rules as plain text"};
  if (text.starts_with("- ") || text.starts_with("* "))
    text = stripped(std::string_view{text}.substr(2));
  if (text.empty() || text.starts_with('#'))
    return {};
  const wish_line begun{number, text, {}, text, true, {}};
  auto made = with_strength(begun);
  if (!made)
    return tl::unexpected{made.error()};
  if (take_key(*made))
    return std::vector{*made};
  auto phrases = read_phrases(begun);
  if (!phrases && take_sentence(*made))
    return std::vector{*made};
  return phrases;
}

} // namespace touchline::timetable
