// The words in the names of stages, groups and rounds, as name_words() writes them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league::stage_words {

inline constexpr std::string_view groups
  = " group groups grp gruppe gruppen gruppenphase groupe groupes grupo grupos girone gironi pool "
    "poule poules groep grupp grupa grup skupina csoport lohko staffel zona zone conference группа "
    "グループ ブロック 組 组 ";
inline constexpr std::string_view days
  = " matchday md spieltag week gameweek matchweek journee jornada giornata speelronde kolejka "
    "kolo omgang hafta pekan gw wk rodada fecha тур 節 ";
inline constexpr std::string_view rounds = " round runde ronde tour turno ronda ラウンド ";
inline constexpr std::string_view phases = " stage phase fase トーナメント リーグ ";
/// With `days`, `rounds`, `phases` and numbers, these name the regular season.
inline constexpr std::string_view regular
  = " regular regulare reguliere regolare league season saison temporada hauptrunde day play "
    "matches games de ";
inline constexpr std::string_view half_seasons = " apertura clausura ";
inline constexpr std::string_view conferences = " conference east west eastern western ";
inline constexpr std::string_view replays = " replay replays wiederholung wiederholungsspiel ";
inline constexpr std::string_view legs
  = " leg legs hinspiel hinspiele ruckspiel ruckspiele aller retour ida vuelta volta andata "
    "ritorno ";
inline constexpr std::string_view finals
  = " final finals finale finales finais finali endspiel gf финал финала 決勝 决赛 決賽 결승 ";
inline constexpr std::string_view knock_outs
  = " knockout knockouts ko elimination mata 回戦 ノックアウト 決勝トーナメント 淘汰 ";
inline constexpr std::string_view play_offs
  = " playoff playoffs playout playouts playin postseason decider barrage barrages spareggio "
    "spareggi entscheidungsspiel desempate liguilla repechaje repesca repescagem nacompetitie "
    "baraz baraze slutspel sluttspill плей стыковые プレーオフ 入れ替え 入替 附加赛 플레이오프 ";
inline constexpr std::string_view qualifiers
  = " qualifying qualification qualifikation quali preliminary eliminatoria eliminatorias ";
/// Either play-offs or the sections of a split division.
inline constexpr std::string_view promotion
  = " promotion relegation aufstieg abstieg ascenso descenso tiebreak tie test entscheidung "
    "reclassification ";
inline constexpr std::string_view friendlies
  = " friendly friendlies preseason testspiel testspiele freundschaftsspiel amistoso amistosos "
    "amical amichevole oefenwedstrijd ";
inline constexpr std::string_view cups
  = " cup pokal vase trophy coupe copa coppa taca beker shield plate puchar pohar kupa kup kupasi "
    "cupa ";

using word_list = std::vector<std::string>;

/// As name_words(), with "play-off" and "knock-out" as one word each, and "SF1" as two.
word_list words_of(std::string_view label);

/// Whether one of the words is in a list. Chinese, Japanese and Korean entries may be part of a
/// word.
bool mentions(const word_list& words, std::string_view list);

/// The number of teams that a round's name implies, such as 8 for the quarter-finals, or else 0.
std::size_t implied_teams(const word_list& words);

/// True for "Group A", false for "Group stage" and "Championship Group".
bool names_a_group(const word_list& words);

/// `text` without the words of `list`, and without the numbers or ordinals that count them.
std::string without_counted(std::string_view text, std::string_view list);

} // namespace touchline::league::stage_words
