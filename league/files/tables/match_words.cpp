// The words for what became of a match, and for a missing opponent.
#include "league/files/tables/written_score.hpp"

#include "league/files/file_text.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <map>

namespace touchline::league {

namespace {

struct state_words {
  std::string_view words; // between spaces, each without the spaces within it
  match_status status = match_status::none;
  match_progress progress = match_progress::unsaid;
  award awarded = award::by_goals;
};

constexpr state_words match_states[] = {
  {"postponed ppd off pst pp rr rescheduled rearranged verlegt verschoben abgesagt ausfall "
   "spielausfall ausgefallen reporté reportée aplazado aplazada postergado pospuesto "
   "reprogramado ajornat rinviata rinviato posticipata uitgesteld afgelast adiado adiada "
   "przełożony odwołany odloženo odložené odgođeno elhalasztva amânat uppskjuten udsat utsatt "
   "siirretty ertelendi ditunda перенесен перенесён отложен перенесено αναβολή 延期 연기 مؤجلة",
   match_status::postponed},
  // The rest of the match is still to be played.
  {"suspended susp interrupted unterbrochen onderbroken", match_status::postponed,
   match_progress::under_way},
  {"cancelled canceled canc cc annulé annulée cancelado cancelada annullata annullato abgesetzt "
   "absetzung geannuleerd vervallen zrušeno otkazano elmaradt inställd aflyst avlyst peruttu "
   "iptal İptal dibatalkan отменен отменён скасовано 中止 取消 취소",
   match_status::cancelled},
  {"abandoned abd aa abgebrochen abbruch spielabbruch interrompu arrêté suspendido suspendida "
   "interrumpido suspenso interrompido sospesa sospeso interrotta gestaakt przerwany přerušeno "
   "prekinuto félbeszakadt avbruten afbrudt avbrutt keskeytetty прерван 中断",
   match_status::abandoned},
  {"annulled void voided vv annulliert anulado anulowany аннулирован", match_status::annulled},
  {"awarded awd wo walkover forfeit forfeited default bydefault forfait parforfait ff tapisvert "
   "surtapisvert wertung gewertet kampflos urteil sportgerichtsurteil amgrünentisch tavolino "
   "atavolino tav incomparecencia reglementair walkower vo kontumace kontumačně kont hükmen тех "
   "техническое 不戦勝 没収試合",
   match_status::awarded},
  {"hw wl homewalkover nichtantrittgast awardedtothehosts", match_status::awarded,
   match_progress::unsaid, award::home},
  {"aw lw awaywalkover nichtantrittheim awardedtothevisitors", match_status::awarded,
   match_progress::unsaid, award::away},
  {"ll lostbyboth doubleforfeit doubleforfait nichtantrittbeide", match_status::awarded,
   match_progress::unsaid, award::nobody},
  {"played finished ended final result fulltime ft aet pen finalpen finalaet afterextratime "
   "ftpens afterpenalties complete completed postmatch beendet gespielt terminé joué finalizado "
   "finalizada terminado jugado encerrado realizado terminata finita giocata uitgespeeld gespeeld "
   "afgelopen zakończony odehráno färdigspelad bitti selesai завершен завершён окончен 終了 "
   "試合終了 完场 已结束 종료"},
  {"scheduled future fixture timed notstarted ns notplayed unplayed upcoming pending incomplete "
   "prematch "
   "tbc tbd tba geplant angesetzt offen àvenir àjouer programmé programado pendiente porjugar "
   "noiniciado dagiocare programmata tespelen gepland agendado nãoiniciado zaplanowany "
   "запланирован неначался 予定 試合前 未开始 예정",
   match_status::none, match_progress::to_come},
  {"live inplay inprogress playing ongoing unfinished notfinished paused halftime ht firsthalf "
   "secondhalf 1sthalf 2ndhalf 1h 2h läuft laufend nichtbeendet halbzeit encours mitemps enjuego "
   "envivo endirecto encurso entretiempo aovivo emandamento intervalo incorso intervallo bezig "
   "trwa pågår canlı идет идёт перерыв 試合中 进行中 진행중",
   match_status::none, match_progress::under_way},
  {"homewin awaywin draw heimsieg auswärtssieg unentschieden", match_status::none,
   match_progress::decided}};

bool is_among(std::string_view list, std::string_view text) {
  return has_entry(list, joined_name(text));
}

// "BYE 1", "Bye B".
bool is_bye(std::string_view name) {
  auto words = name_words(name);
  if (words.size() > 1 && words.back().size() == 1)
    words.pop_back();
  std::string joined;
  for (const auto& word : words)
    joined += word;
  const auto end = joined.find_last_not_of("0123456789") + 1;
  // A longer number is a club's year.
  return joined.size() - end <= 2
         && is_among(" bye byes byeweek byeteam byeround free freeweek freedate restweek nogame "
                     "nomatch nofixture noopponent vacant vacancy spielfrei freilos frei exempt "
                     "exempte repos libre fechalibre equipolibre quedalibre descansa descanso "
                     "riposa riposo turnodiriposo vrij vrijloting folga isento livre pauza pauzuje "
                     "wolnylos volno volnylos slobodan szabadnapos spelfri oversidder свободен "
                     "выходной вихідний ρεπο 休み 轮空 부전승 ",
                     joined.substr(0, end));
}

} // namespace

std::optional<written_score> read_match_state(std::string_view word) {
  static const auto states = [] {
    std::map<std::string, const state_words*> all;
    for (const auto& state : match_states)
      for (const auto entry : pieces_of(state.words, " "))
        all.try_emplace(joined_name(entry), &state);
    return all;
  }();
  const auto known = states.find(joined_name(word));
  if (known == states.end())
    return std::nullopt;
  const auto& state = *known->second;
  return written_score{
    .status = state.status, .awarded = state.awarded, .progress = state.progress};
}

std::optional<written_score> read_state_phrase(std::string_view text) {
  if (auto state = read_match_state(text))
    return state;
  auto words = name_words(text.substr(0, text.find_first_of("([,;", 1)));
  // "Win awarded to the away team".
  const auto joined = joined_name(text);
  for (const auto& [said, walkover] : {std::pair{"awardedtohome", "hw"},
                                       {"awardedtothehome", "hw"},
                                       {"awardedtoaway", "aw"},
                                       {"awardedtotheaway", "aw"}})
    if (joined.find(said) != std::string::npos)
      return read_match_state(walkover);
  std::erase_if(words, [](const std::string& word) {
    return whole_number(word)
           || has_entry(" match game fixture status was spiel partido partita jogo wedstrijd ",
                        word);
  });
  std::string rest;
  for (const auto& word : words)
    rest += word;
  if (auto state = read_match_state(rest))
    return state;
  // "Postponed from May" and "Live on TV" are remarks on a match that may have been played.
  constexpr std::size_t shortest = 4;
  if (words.size() < 2 || words[0].size() < shortest
      || has_entry(" from vom von du del ", words[1]))
    return std::nullopt;
  const auto state = read_match_state(words[0]);
  return state && state->status != match_status::none ? state : std::nullopt;
}

bool is_unsettled(std::string_view text) {
  return text.find_first_not_of("?- ") == std::string_view::npos
         || is_among(" tbc tba tbd nn tobeconfirmed tobearranged tobeannounced tobedecided "
                     "tobedetermined offen nochoffen adefinir pordefinir aconfirmar porconfirmar "
                     "adeterminer dadefinire dadestinarsi ntb 未定 待定 미정 ",
                     text);
}

bool is_no_team(std::string_view name) {
  // A formula that refers to an empty cell shows 0.
  if (name == "0" || is_unsettled(name) || is_bye(name))
    return true;
  const auto words = name_words(name);
  return words.size() > 1
         && has_entry(" winner winners loser losers runner sieger verlierer ganador perdedor "
                      "vencedor vainqueur perdant vincente perdente winnaar verliezer ",
                      words[0])
         && (number_in(name)
             || has_entry(" of up group match gruppe spiel grupo groupe girone poule ", words[1]));
}

} // namespace touchline::league
