#include "league/files/column_names.hpp"

#include "league/files/heading_words.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>
#include <vector>

namespace touchline::league {

namespace {

struct heading {
  column what;
  std::string_view names; // lower case, without accents, spaces and signs; the best first
};

// English, German, French, Spanish, Italian, Dutch, Portuguese, Polish, Czech, Slovak, Croatian,
// Hungarian, Romanian, Danish, Norwegian, Swedish, Finnish, Turkish, Russian; and the names that
// football-data.co.uk, fixturedownload, footballcsv, engsoccerdata and FA Full-Time use.
constexpr std::array headings = std::to_array<heading>({
  {column::round,
   "round roundnumber matchday gameweek week matchweek gw md rd spieltag runde spieltagnr journee "
   "jornada fecha giornata speelronde ronde rodada kolejka kolo fordulo etapa omgang omgong runda "
   "rodata kierros hafta тур groupgroupname"},
  {column::date,
   "date matchdate dateoftheday day dateandtime datetime datetimelocal dateutc utcdate kickoff "
   "kickoffdate gamedate matchdatetime datum spieldatum datumzeit tag dato data datamatch "
   "datapartita "
   "fecha fechahora jour datematch dateheure pvm paiva paivamaara tarih datumicas termin datums "
   "дата"},
  {column::time, "time kickofftime ko kotime uhrzeit zeit anstoss anstosszeit beginn heure hora "
                 "horario ora orario tijd "
                 "aanvang godzina cas klo aika saat tid tidspunkt klokkeslett время"},
  {column::home,
   "homename hometeam home team1teamname team1 teamhome hometeamname homeclub homeside hosts heim "
   "heimmannschaft "
   "heimteam heimverein gastgeber mannschaft1 verein1 domicile equipedomicile equipe1 recevant "
   "locaux equipelocale local equipolocal equipo1 locales casa squadracasa squadra1 padronidicasa "
   "thuis thuisteam thuisploeg thuisclub mandante timedacasa equipacasa visitado gospodarz "
   "gospodarze druzyna1 domaci domacitym domacin domacini hazai hazaicsapat gazde echipa1 hjemme "
   "hjemmelag hjemmehold hemma hemmalag koti kotijoukkue evsahibi хозяева команда1"},
  {column::away,
   "awayname awayteam away team2teamname team2 teamaway awayteamname awayclub awayside visitor "
   "visitors visitingteam "
   "gast gastmannschaft gastteam gaste gastverein mannschaft2 verein2 exterieur equipeexterieur "
   "equipe2 visiteur visiteurs equipevisiteuse visitante equipovisitante equipo2 visitantes "
   "trasferta ospite ospiti squadraospite squadra2 uit uitteam uitploeg uitclub gasten forasteiro "
   "fora timedefora equipafora gosc goscie druzyna2 hoste hostia hostujici gost gosti vendeg "
   "vendegcsapat oaspeti echipa2 borte bortelag ude udehold bortalag vieras vierasjoukkue "
   "deplasman misafir konuktakim гости команда2"},
  {column::pairing,
   "match fixture game teams paarung begegnung spiel partie spielpaarung rencontre affiche partido "
   "encuentro partita incontro gara wedstrijd jogo partida mecz zapas utakmica merkozes meci kamp "
   "match1 ottelu mac матч"},
  {column::score,
   "ft score fulltime fulltimescore finalscore result ergebnis endstand tore resultat resultado "
   "marcador risultato uitslag placar wynik vysledek vysledok rezultat eredmeny scor tulos skor "
   "sonuc счет счёт"},
  {column::home_goals,
   "homegoals scorefulltimehome resultpointsteam1 fthg hg hgoal homescore goalshome homeg "
   "scorehome score1 goals1 ftg1 toreheim "
   "heimtore tore1 butsdomicile buts1 goleslocal goles1 golcasa gol1 thuisgoals golsmandante "
   "golegospodarzy goly1"},
  {column::away_goals,
   "awaygoals scorefulltimeaway resultpointsteam2 ftag ag vgoal agoal awayscore goalsaway awayg "
   "scoreaway score2 goals2 ftg2 toregast "
   "gasttore tore2 butsexterieur buts2 golesvisitante goles2 golospite gol2 uitgoals "
   "golsvisitante golegosci goly2"},
  {column::half_time,
   "ht halftime halftimescore halbzeit halbzeitstand mitemps descanso primotempo rust"},
  {column::home_half_time, "hthg homehalftime halftimehome"},
  {column::away_half_time, "htag awayhalftime halftimeaway"},
  {column::award, "award awardedto"},
  {column::home_shoot_out, "shootouthome penaltieshome homepenalties"},
  {column::away_shoot_out, "shootoutaway penaltiesaway awaypenalties"},
  {column::play_off, "playoff"},
  {column::state, "state status matchstatus statusnotes note notes remarks bemerkung bemerkungen "
                  "statut estado stato"},
  {column::ground,
   "ground venue location stadium pitch spielstatte spielort stadion platz sportplatz lieu stade "
   "terrain estadio campo stadio sede veld estadio1 boisko hriste"},
  {column::reason, "reason grund motif motivo"},
  {column::season, "leagueseason season saison temporada stagione seizoen sezon sezona epoca"},
  {column::league, "competitionname leaguename league division div competition tournament comp "
                   "liga staffel wettbewerb klasse championnat "
                   "competicion campionato competitie campeonato rozgrywki soutez"},
  {column::season_rules, "seasonrules"},
  {column::tier, "tier"},
  {column::stage, "stage phase group gruppe groupe grupo girone poule grupa"},
  {column::group, "group gruppe groupe grupo girone poule grupa pool"},
  {column::extra_time, "extratime et aet verlangerung"},
  {column::shoot_out, "penalties pens pen shootout penaltyshootout pso p elfmeterschiessen"},
  {column::cup_round, "cupround"},
  {column::pitch, "pitch"},
});

constexpr std::array<std::pair<std::string_view, column>, 16> said_names{
  {{"round", column::round},
   {"date", column::date},
   {"time", column::time},
   {"home", column::home},
   {"away", column::away},
   {"match", column::pairing},
   {"score", column::score},
   {"home_goals", column::home_goals},
   {"away_goals", column::away_goals},
   {"half_time", column::half_time},
   {"state", column::state},
   {"ground", column::ground},
   {"season", column::season},
   {"league", column::league},
   {"stage", column::stage},
   {"group", column::group}}};

std::string joined_words(std::string_view name) {
  std::string joined;
  for (const auto& word : name_words(name))
    joined += word;
  return joined;
}

// The place of a name in a list, from 1; 0 if it is not in it.
std::size_t place_in(std::string_view list, std::string_view name) {
  for (std::size_t place = 1; !list.empty(); ++place) {
    const auto word = list.substr(0, list.find(' '));
    if (word == name)
      return place;
    list.remove_prefix(std::min(list.size(), word.size() + 1));
  }
  return 0;
}

} // namespace

column_places find_columns(const table_row& row) {
  column_places found;
  std::map<column, std::size_t> rank;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    names.push_back(joined_words(row.at(i)));
  for (std::size_t i = 0; i < names.size(); ++i)
    for (const auto& known : headings) {
      const auto place = names[i].empty() ? 0 : place_in(known.names, names[i]);
      if (place == 0 || (found.contains(known.what) && rank[known.what] <= place))
        continue;
      found[known.what] = i;
      rank[known.what] = place;
    }
  // A usual name goes before one that is read word by word.
  for (std::size_t i = 0; i < names.size(); ++i)
    if (const auto meant = column_of_words(row.at(i));
        meant && std::ranges::none_of(found, [i](const auto& x) { return x.second == i; }))
      found.try_emplace(*meant, i);
  // "home" beside "home_name" is the key.
  for (const auto& [key, name, short_name] : {std::tuple{column::home_key, column::home, "home"},
                                              std::tuple{column::away_key, column::away, "away"}}) {
    const auto at = std::find(names.begin(), names.end(), short_name);
    if (const auto has_name = found.find(name);
        has_name != found.end() && at != names.end()
        && names[has_name->second] == std::string{short_name} + "name")
      found[key] = static_cast<std::size_t>(at - names.begin());
  }
  // A list that names one side and has only the key of the other is read by the keys.
  for (const auto& [one, other, key] : {std::tuple{column::home, column::away, column::away_key},
                                        std::tuple{column::away, column::home, column::home_key}})
    if (found.contains(one) && found.contains(key)
        && !found.contains(one == column::home ? column::home_key : column::away_key)) {
      found[other] = found[key];
      found.erase(key);
    }
  // A kick-off is a day and a time where no other column is a day.
  if (const auto time = found.find(column::time);
      time != found.end() && !found.contains(column::date))
    found[column::date] = time->second;
  // "Fecha" is a round beside a day, and a day alone; so is "Termin" or a column of its own.
  if (const auto round = found.find(column::round), date = found.find(column::date);
      round != found.end() && date != found.end() && round->second == date->second)
    found.erase(round);
  return found;
}

std::optional<column> column_called(std::string_view name) {
  const auto known = std::find_if(said_names.begin(), said_names.end(),
                                  [&](const auto& x) { return x.first == name; });
  return known == said_names.end() ? std::nullopt : std::optional{known->second};
}

std::vector<std::string> column_fields() {
  std::vector<std::string> list;
  list.reserve(said_names.size());
  for (const auto& [name, what] : said_names)
    list.emplace_back(name);
  return list;
}

} // namespace touchline::league
