#include "league/files/written_score.hpp"

#include "league/file_text.hpp"
#include "league/files/season_source.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace touchline::league {

namespace {

struct state_word {
  std::string_view word;
  match_status status;
  award awarded = award::by_goals;
};

using enum match_status;

// As name_words() leaves them, joined. That a match was played says nothing here.
constexpr std::array state_words
  = std::to_array<state_word>({{"postponed", postponed},
                               {"ppd", postponed},
                               {"off", postponed},
                               {"pst", postponed},
                               {"pp", postponed},
                               {"suspended", postponed},
                               {"rescheduled", postponed},
                               {"verlegt", postponed},
                               {"verschoben", postponed},
                               {"abgesagt", postponed},
                               {"reporte", postponed},
                               {"aplazado", postponed},
                               {"rinviata", postponed},
                               {"rinviato", postponed},
                               {"ausfall", postponed},
                               {"spielausfall", postponed},
                               {"ausgefallen", postponed},
                               {"uitgesteld", postponed},
                               {"afgelast", postponed},
                               {"adiado", postponed},
                               {"przelozony", postponed},
                               {"odlozeno", postponed},
                               {"uppskjuten", postponed},
                               {"udsat", postponed},
                               {"ertelendi", postponed},
                               {"cancelled", cancelled},
                               {"canceled", cancelled},
                               {"canc", cancelled},
                               {"cc", cancelled},
                               {"annule", cancelled},
                               {"cancelado", cancelled},
                               {"annullata", cancelled},
                               {"abgesetzt", cancelled},
                               {"absetzung", cancelled},
                               {"abandoned", abandoned},
                               {"abd", abandoned},
                               {"aa", abandoned},
                               {"abgebrochen", abandoned},
                               {"abbruch", abandoned},
                               {"interrompu", abandoned},
                               {"arrete", abandoned},
                               {"suspendido", abandoned},
                               {"sospesa", abandoned},
                               {"gestaakt", abandoned},
                               {"annulled", annulled},
                               {"void", annulled},
                               {"voided", annulled},
                               {"vv", annulled},
                               {"annulliert", annulled},
                               {"awarded", match_status::awarded},
                               {"awd", match_status::awarded},
                               {"wo", match_status::awarded},
                               {"walkover", match_status::awarded},
                               {"forfeit", match_status::awarded},
                               {"forfait", match_status::awarded},
                               {"wertung", match_status::awarded},
                               {"kampflos", match_status::awarded},
                               {"hw", match_status::awarded, award::home},
                               {"homewalkover", match_status::awarded, award::home},
                               {"aw", match_status::awarded, award::away},
                               {"awaywalkover", match_status::awarded, award::away},
                               {"nichtantrittgast", match_status::awarded, award::home},
                               {"nichtantrittheim", match_status::awarded, award::away},
                               {"awardedtothehosts", match_status::awarded, award::home},
                               {"awardedtothevisitors", match_status::awarded, award::away},
                               {"lostbyboth", match_status::awarded, award::nobody},
                               {"played", none},
                               {"uitgespeeld", none},
                               {"finished", none},
                               {"final", none},
                               {"result", none},
                               {"fulltime", none},
                               {"ft", none},
                               {"aet", none},
                               {"beendet", none},
                               {"gespielt", none},
                               {"complete", none},
                               {"completed", none}});

// Lists of joined words, each between spaces.
constexpr auto progress_words = std::to_array<std::pair<match_progress, std::string_view>>(
  {{match_progress::to_come,
    " scheduled fixture timed notstarted ns notplayed unplayed upcoming pending incomplete tbc tbd "
    "tba geplant angesetzt offen avenir programado pendiente dagiocare tespelen gepland agendado "},
   {match_progress::under_way,
    " live inplay inprogress playing paused halftime ht firsthalf secondhalf 1sthalf 2ndhalf 1h 2h "
    "lauft halbzeit encours enjuego envivo incorso "},
   {match_progress::decided, " homewin awaywin draw heimsieg auswartssieg unentschieden "}});

bool is_among(std::string_view list, std::string_view text) {
  std::string joined = " ";
  for (const auto& word : name_words(text))
    joined += word;
  return list.find(joined + ' ') != std::string_view::npos;
}

// Two numbers with a sign between them, and the word that follows.
struct pair_of_goals {
  score goals;
  bool is_in_brackets = false;
  bool is_extra_time = false;
  bool is_shoot_out = false;
};

// Takes goals, a dash, a colon or their like, and goals.
std::optional<score> take_pair(std::string_view& text) {
  constexpr std::array<std::string_view, 7> signs{"-",      ":",      "\u2013", "\u2014",
                                                  "\u2212", "\u2010", "\uff1a"};
  auto rest = text;
  const auto take = [&rest]() -> std::optional<int> {
    std::size_t digits = 0;
    int number = 0;
    while (digits < rest.size() && digits < 3 && is_digit(rest[digits]))
      number = number * 10 + (rest[digits++] - '0');
    rest.remove_prefix(digits);
    return digits == 0 || digits == 3 ? std::nullopt : std::optional{number};
  };
  const auto home = take();
  rest = trimmed(rest);
  const auto sign
    = std::find_if(signs.begin(), signs.end(), [&rest](auto x) { return rest.starts_with(x); });
  if (!home || sign == signs.end())
    return std::nullopt;
  rest = trimmed(rest.substr(sign->size()));
  const auto away = take();
  if (!away)
    return std::nullopt;
  text = rest;
  return score{*home, *away};
}

bool begins_with_any(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::any_of(words.begin(), words.end(), [&](auto word) {
    return text.size() >= word.size()
           && std::equal(word.begin(), word.end(), text.begin(),
                         [](char a, char b) { return a == (b >= 'A' && b <= 'Z' ? b + 32 : b); });
  });
}

// Everything but the scores: words, brackets, commas. Nothing when a word is unknown. One that says
// what became of the match, as in "3-0 w/o", goes to `state`.
std::optional<std::vector<pair_of_goals>> read_pairs(std::string_view text, written_score& state) {
  std::vector<pair_of_goals> pairs;
  auto in_brackets = false;
  while (!text.empty()) {
    if (const auto goals = take_pair(text)) {
      pairs.push_back({*goals, in_brackets, false, false});
      continue;
    }
    const auto c = text.front();
    if (c == '(' || c == '[')
      in_brackets = true;
    else if (c == ')' || c == ']')
      in_brackets = false;
    else if (std::string_view{" ,;.*"}.find(c) == std::string_view::npos) {
      const auto end = std::min(text.find_first_of(" ,;()[]"), text.size());
      const auto word = text.substr(0, end);
      if (pairs.empty())
        return std::nullopt;
      if (const auto phrase = read_match_state(text); phrase && phrase->status != none) {
        state = *phrase;
        break;
      }
      // "(home walkover) (a.e.t.)"
      if (const auto bracket = text.substr(0, text.find(')')); in_brackets && bracket != text)
        if (const auto said = read_match_state(bracket); said && said->status != none) {
          state = *said;
          text.remove_prefix(bracket.size());
          continue;
        }
      if (word == "p" || word == "p."
          || begins_with_any(word, {"pen", "i.e.", "n.e.", "elfm", "tab", "t.a.b", "pso"}))
        pairs.back().is_shoot_out = true;
      else if (begins_with_any(word, {"a.e.t", "aet", "n.v.", "nv", "a.p", "d.t.s", "dts", "et"}))
        pairs.back().is_extra_time = true;
      else if (word != "on" && !begins_with_any(word, {"ft", "ht", "full", "half", "hz"})) {
        const auto said = read_match_state(word);
        if (!said)
          return std::nullopt;
        state = *said;
      }
      text.remove_prefix(end);
      continue;
    }
    text.remove_prefix(1);
  }
  return pairs;
}

std::optional<written_score> score_of(const std::vector<pair_of_goals>& pairs) {
  written_score out;
  std::vector<score> rest;
  for (const auto& x : pairs) {
    if (x.is_shoot_out && !out.shoot_out)
      out.shoot_out = x.goals;
    else if (x.is_extra_time && !out.extra_time)
      out.extra_time = x.goals;
    else
      rest.push_back(x.goals);
  }
  constexpr std::size_t most = 3;
  if (pairs.empty() || rest.size() > most)
    return std::nullopt;
  if (!rest.empty())
    out.full_time = rest[0];
  if (rest.size() > 1)
    out.half_time = rest[1];
  // "1-1 a.e.t.", "5-4 pen." without what the 90 minutes ended with: it was level, as far as is
  // known.
  if (!out.full_time && out.extra_time)
    out.full_time = out.extra_time;
  return out;
}

} // namespace

std::optional<written_score> read_match_state(std::string_view word) {
  for (const auto& [progress, words] : progress_words)
    if (is_among(words, word)) {
      written_score said;
      said.progress = progress;
      return said;
    }
  std::string joined;
  for (const auto& x : name_words(word))
    joined += x;
  const auto known = std::find_if(state_words.begin(), state_words.end(),
                                  [&](const auto& x) { return x.word == joined; });
  if (known == state_words.end())
    return std::nullopt;
  written_score out;
  out.status = known->status;
  out.awarded = known->awarded;
  return out;
}

std::optional<written_score> read_written_score(std::string_view text) {
  text = trimmed(text);
  // What spreadsheets leave: the apostrophe that made it a text, or the seconds of a time.
  if (text.starts_with('\''))
    text.remove_prefix(1);
  if (std::ranges::count(text, ':') == 2 && text.ends_with(":00") && text.size() <= 8)
    text.remove_suffix(3);
  const auto has_sign = std::any_of(text.begin(), text.end(), [](char c) {
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
           || static_cast<unsigned char>(c) >= 0xC3;
  });
  const auto words = name_words(text);
  constexpr std::array<std::string_view, 6> against{"v", "vs", "x", "xx", "na", "null"};
  std::string joined;
  for (const auto& word : words)
    joined += word;
  if (!has_sign || words.empty()
      || std::find(against.begin(), against.end(), joined) != against.end())
    return written_score{};
  if (auto state = read_match_state(text))
    return state;
  if (std::ranges::none_of(text, is_digit))
    return read_state_phrase(text);
  written_score state;
  const auto pairs = read_pairs(text, state);
  auto out = pairs ? score_of(*pairs) : std::nullopt;
  if (out) {
    out->status = state.status;
    out->awarded = state.awarded;
    out->progress = state.progress;
  }
  return out;
}

std::optional<written_score> read_state_phrase(std::string_view text) {
  if (auto state = read_match_state(text))
    return state;
  auto words = name_words(text.substr(0, text.find_first_of("([,;", 1)));
  std::erase_if(words, [](const std::string& word) {
    return whole_number(word) || is_among(" match game fixture status was spiel partido ", word);
  });
  std::string rest;
  for (const auto& word : words)
    rest += word;
  if (auto state = read_match_state(rest))
    return state;
  // "Postponed from May" and "Live on TV" are remarks on a match that may have been played.
  constexpr std::size_t shortest = 4;
  if (words.size() < 2 || words[0].size() < shortest || is_among(" from vom von du del ", words[1]))
    return std::nullopt;
  const auto state = read_match_state(words[0]);
  return state && state->status != none ? state : std::nullopt;
}

bool is_provisional(const written_score& state, const score& goals) {
  return state.progress == match_progress::under_way
         || (goals == score{}
             && (state.progress == match_progress::to_come || state.status == postponed));
}

bool is_unsettled(std::string_view text) {
  return text.find_first_not_of("?- ") == std::string_view::npos
         || is_among(" tbc tba tbd nn tobeconfirmed tobearranged tobeannounced tobedecided "
                     "tobedetermined offen nochoffen adefinir pordefinir dadefinire ",
                     text);
}

bool is_no_team(std::string_view name) {
  const auto words = name_words(name);
  return is_unsettled(name)
         || is_among(" bye byeweek freeweek nogame nomatch spielfrei freilos exempt descansa "
                     "descanso riposa riposo vrij folga pauza ",
                     name)
         || (words.size() > 1 && is_among(" winner loser sieger verlierer ", words[0])
             && (words[1] == "of" || number_in(name)));
}

} // namespace touchline::league
