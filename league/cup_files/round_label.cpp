#include "league/cup_files/round_label.hpp"

#include "league/listed_words.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace touchline::league {

namespace {

constexpr std::string_view label_groups
  = " group groups gruppe gruppen gruppenphase groupe grupo grupos girone pool poule grupa "
    "skupina ";
constexpr std::string_view label_days
  = " matchday md spieltag week gameweek matchweek journee jornada giornata ";
constexpr std::string_view label_rounds = " round runde ronde tour turno ronda ";
constexpr std::string_view label_phases = " stage phase fase ";
constexpr std::string_view label_replays = " replay replays wiederholung wiederholungsspiel ";
constexpr std::string_view label_legs
  = " leg legs hinspiel hinspiele ruckspiel ruckspiele aller retour ida vuelta andata ritorno ";
constexpr std::string_view label_ordinals = " first second third return 1st 2nd 3rd 1 2 ";
constexpr std::string_view label_play_offs
  = " play playoff playoffs decider barrage barrages entscheidungsspiel ";
constexpr std::string_view label_knock_outs
  = " knockout knock ko qualifying qualification qualifikation quali preliminary elimination ";
constexpr std::string_view label_finals = " final finals finale finales endspiel ";

using label_words = std::vector<std::string>;

bool mentions(const label_words& words, std::string_view list) {
  return std::ranges::any_of(words, [list](const auto& x) { return has_entry(list, x); });
}

bool is_count(std::string_view word) {
  return whole_number(slug(word, "")).has_value();
}

/// `text` without the words of `list`, and without the numbers or ordinals that count them.
std::string without_counted(std::string_view text, std::string_view list) {
  const auto words = pieces_of(text, " ");
  std::vector<std::string_view> kept;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (!is_listed(list, words[i])) {
      if (!name_words(words[i]).empty())
        kept.push_back(words[i]);
    } else if (i + 1 < words.size() && is_count(words[i + 1])) {
      ++i;
    } else if (!kept.empty() && (is_listed(label_ordinals, kept.back()) || is_count(kept.back()))
               && (kept.size() < 2 || !is_listed(label_rounds, kept[kept.size() - 2]))
               && (kept.size() < 2 || !is_listed(" of last group ", kept[kept.size() - 2]))) {
      kept.pop_back();
    }
  }
  std::string out;
  for (const auto word : kept)
    out.append(out.empty() ? "" : " ").append(word);
  return out;
}

std::size_t implied_teams(const label_words& words) {
  constexpr auto sizes = std::to_array<std::pair<std::string_view, std::size_t>>(
    {{" semi semis semifinal semifinals semifinale semifinales semifinali halbfinale demi sf ", 4},
     {" quarter quarters quarterfinal quarterfinals viertelfinale quarts quarti cuartos qf ", 8},
     {" achtelfinale huitiemes octavos ottavi r16 ", 16},
     {" sechzehntelfinale seiziemes r32 ", 32}});
  for (const auto& [list, teams] : sizes)
    if (mentions(words, list))
      return teams;
  const auto is_final = mentions(words, label_finals);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    const auto number = static_cast<std::size_t>(whole_number(words[i + 1]).value_or(0));
    if (number > 0 && has_entry(" of last ", words[i]))
      return number;
    // "1/8 finals"
    if (number > 0 && words[i] == "1" && is_final)
      return 2 * number;
  }
  const auto is_other = mentions(words, label_rounds) || mentions(words, label_groups)
                        || mentions(words, label_phases) || mentions(words, " day ");
  return is_final && !is_other ? 2 : 0;
}

round_kind kind_of_round(const label_words& words, std::size_t teams, bool has_group_field) {
  const auto is_for_place = mentions(words, " place platz puesto posto lugar ");
  if (mentions(words, " plate consolation trostrunde "))
    return round_kind::extra;
  if (mentions(words, " bronze kleines petite ")
      || (mentions(words, " third 3rd 3 3e tercer terzo terceiro ")
          && (is_for_place || mentions(words, " fourth 4th "))))
    return round_kind::third_place;
  if (is_for_place)
    return round_kind::extra;
  if (teams > 0)
    return round_kind::knock_out;
  if (mentions(words, label_groups))
    return mentions(words, label_play_offs) ? round_kind::extra : round_kind::group;
  if (mentions(words, label_play_offs) || mentions(words, label_knock_outs))
    return round_kind::knock_out;
  return has_group_field ? round_kind::group : round_kind::plain;
}

bool has_group_identifier(const label_words& words) {
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    if (has_entry(label_groups, words[i]) && !has_entry(label_phases, words[i + 1]))
      return true;
  return false;
}

/// The stage, group and round of a match, cut at commas and brackets.
std::vector<std::string> label_parts(const named_match& match) {
  std::vector<std::string> parts;
  for (const auto* field : {&match.match.stage, &match.group, &match.match.round})
    for (const auto part : pieces_of(*field, ",():"))
      if (std::ranges::count(parts, trimmed(part)) == 0)
        parts.emplace_back(trimmed(part));
  return parts;
}

} // namespace

round_label read_round_label(const named_match& match) {
  round_label out;
  auto parts = label_parts(match);
  label_words words;
  for (auto& part : parts) {
    const auto all = name_words(part);
    out.is_leg = out.is_leg || mentions(all, label_legs);
    out.is_replay = out.is_replay || mentions(all, label_replays);
    part = without_counted(without_counted(part, label_legs), label_replays);
    const auto kept = name_words(part);
    words.insert(words.end(), kept.begin(), kept.end());
    // The last part is the most precise: "Finals, Round of 16".
    if (const auto teams = implied_teams(kept); teams > 0)
      out.teams = teams;
  }
  out.kind = kind_of_round(words, out.teams, !match.group.empty());
  const auto is_group = out.kind == round_kind::group;
  for (auto& part : parts) {
    if (is_group && part == match.match.round && part != match.group && is_count(part))
      continue;
    if (is_group)
      part = without_counted(part, label_rounds);
    if (out.kind != round_kind::plain)
      part = without_counted(part, label_days);
    const auto is_heading = &part != &parts.back() && out.teams > 0
                            && is_listed(" finals knockout knockout-stage knock-out ", part);
    if (!part.empty() && !is_heading)
      out.name.append(out.name.empty() ? "" : ", ").append(part);
  }
  out.names_one_group
    = is_group
      && (has_group_identifier(name_words(out.name))
          || (!match.group.empty() && !mentions(name_words(match.group), label_groups)));
  for (const auto& word : name_words(out.name))
    out.key += word;
  // "Semi-final" and "Semi-finals", "Semi-final 1" and "Semi-final 2".
  if (out.teams > 0 && out.kind == round_kind::knock_out) {
    const auto is_early = mentions(words, label_play_offs) || mentions(words, " qualifying ");
    out.key = (is_early ? "play-off of " : "round of ") + std::to_string(out.teams);
  }
  return out;
}

bool is_cup_name(std::string_view name) {
  const auto words = name_words(name);
  return mentions(words, " cup pokal vase trophy coupe copa coppa taca beker shield plate puchar "
                         "pohar kupa kup kupasi cupa worldcup facup euro uefa libertadores "
                         "tournament turnier tournoi weltmeisterschaft europameisterschaft ")
         || (mentions(words, " champions europa ") && mentions(words, " league "));
}

bool may_be_placeholder(std::string_view name) {
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto is_code = [&](char c) { return is_digit(c) || is_capital(c) || c == '/'; };
  if (std::ranges::all_of(name, is_code) && std::ranges::any_of(name, is_digit))
    return true;
  return mentions(name_words(name), " winner winners loser losers runner runners sieger verlierer "
                                    "group gruppe or oder ");
}

} // namespace touchline::league
