#include "league/files/tables/column_names.hpp"

#include "league/files/file_text.hpp"
#include "league/files/tables/heading_words.hpp"
#include "league/files/tables/point_decisions.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <set>
#include <tuple>

namespace touchline::league {

namespace {

struct column_field {
  column what;
  std::string_view name;
  std::string_view headings; // as heading_key() writes them, the best first
  bool is_offered = true;
};

// A heading that several fields list, such as "Fecha", goes to the first that its column fits.
constexpr auto known_fields = std::to_array<column_field>({
  {column::date, "date",
   "date matchdate dateoftheday day dateandtime datetime datetimelocal dateutc utcdate kickoff "
   "kickoffdate gamedate matchdatetime datum spieldatum datumzeit tag dato data datamatch "
   "datapartita fecha fechahora dia jour datematch dateheure pvm paiva paivamaara tarih datumicas "
   "termin datums dag tanggal tarikh ngay дата ημερομηνία ημερομηνια تاريخ التاريخ تاریخ תאריך "
   "試合日 開催日 日付 日時 期日 月日 日程 日期 比赛日期 比賽日期 日 날짜 일자 경기일 경기일자 "
   "일시 일 วันที่"},
  {column::time, "time",
   "time kickofftime kickoff ko kotime start uhrzeit zeit anstoss anstosszeit beginn heure hora "
   "horario ora orario tijd aanvang godzina cas klo aika saat tid tidspunkt klokkeslett waktu jam "
   "pukul время час ώρα ωρα الوقت التوقيت الساعة ساعت זמן שעה キックオフ ko時刻 時刻 時間 開始時間 "
   "时间 "
   "比赛时间 开球时间 시간 경기시간 เวลา"},
  {column::round, "round",
   "round roundnumber roundname matchday gameweek week matchweek gw md rd wk spieltag runde "
   "spieltagnr "
   "journee jornada fecha giornata turno speelronde ronde ronda rodada kolejka kolo fordulo etapa "
   "omgang omgong runda rodata kierros hafta pekan putaran тур αγωνιστική αγωνιστικη الجولة "
   "الأسبوع هفته מחזור 節 轮次 輪次 轮 라운드 groupgroupname"},
  {column::home, "home",
   "homename hometeam home team1teamname team1 teamhome hometeamname homeclub homeside hosts teama "
   "heim heimmannschaft heimteam heimverein gastgeber mannschaft1 verein1 domicile equipedomicile "
   "equipe1 recevant locaux equipelocale equipolocal equipo1 locales casa squadracasa "
   "squadra1 padronidicasa thuis thuisteam thuisploeg thuisclub mandante timedacasa equipacasa "
   "visitado gospodarz gospodarze druzyna1 domaci domacitym domacin domacini hazai hazaicsapat "
   "gazde echipa1 hjemme hjemmelag hjemmehold hemma hemmalag koti kotijoukkue evsahibi tuanrumah "
   "kandang timkandang chunha хозяева команда1 господарі господар домакин домаћин γηπεδούχος "
   "γηπεδουχοσ έδρα المضيف الفريقالمضيف صاحبالأرض الفريقالأول میزبان تیممیزبان מארחת ホーム "
   "ホームチーム 主队 主隊 主场 홈 홈팀 ทีมเหย้า เจ้าบ้าน time1 timemandante local"},
  {column::away, "away",
   "awayname awayteam away team2teamname team2 teamaway awayteamname awayclub awayside visitor "
   "visitors visitingteam teamb gast gastmannschaft gastteam gaste gastverein auswarts mannschaft2 "
   "verein2 exterieur equipeexterieur equipe2 visiteur visiteurs equipevisiteuse visitante "
   "equipovisitante equipo2 visitantes visita trasferta ospite ospiti squadraospite squadra2 uit "
   "uitteam uitploeg uitclub gasten bezoekers forasteiro fora timedefora equipafora gosc goscie "
   "druzyna2 hoste hostia hostujici gost gosti vendeg vendegcsapat oaspeti echipa2 borte bortelag "
   "ude udehold bortalag vieras vierasjoukkue deplasman misafir konuktakim tamu timtamu tandang "
   "timtandang гости команда2 гості гість гост φιλοξενούμενος φιλοξενούμενη φιλοξενουμενοσ الضيف "
   "الفريقالضيف الفريقالثاني میهمان مهمان تیممیهمان تیممهمان אורחת アウェイ アウェー "
   "アウェイチーム "
   "アウェーチーム ビジター 客队 客隊 客场 원정 원정팀 어웨이 ทีมเยือน time2 timevisitante"},
  {column::pairing, "match",
   "match fixture game teams matchup paarung begegnung spiel partie spielpaarung rencontre affiche "
   "partido encuentro partita incontro gara wedstrijd jogo partida mecz zapas utakmica merkozes "
   "meci kamp match1 ottelu mac pertandingan матч αγώνας αγωνασ المباراة بازی مسابقه 対戦 "
   "対戦カード 对阵 對賽 대진"},
  {column::score, "score",
   "ft score fulltime fulltimescore finalscore result ergebnis endstand tore resultat resultado "
   "marcador risultato uitslag placar wynik vysledek vysledok rezultat eredmeny scor tulos skor "
   "sonuc hasil счет счёт рахунок результат резултат σκορ αποτέλεσμα αποτελεσμα النتيجة نتيجة "
   "نتیجه "
   "תוצאה スコア 結果 試合結果 比分 赛果 賽果 结果 스코어 점수 결과 경기결과 ผล"},
  {column::home_goals, "home_goals",
   "homegoals scorefulltimehome resultpointsteam1 fthg hg hgoal homescore goalshome homeg "
   "scorehome score1 goals1 ftg1 toreheim heimtore tore1 butsdomicile buts1 goleslocal goles1 "
   "golcasa gol1 thuisgoals golsmandante golegospodarzy goly1 goltuanrumah голыхозяев "
   "голигосподарів أهدافالمضيف گلمیزبان ホーム得点 ホームスコア 主队进球 主队得分 主队比分 홈득점 "
   "홈점수 홈팀득점"},
  {column::away_goals, "away_goals",
   "awaygoals scorefulltimeaway resultpointsteam2 ftag ag vgoal agoal awayscore goalsaway awayg "
   "scoreaway score2 goals2 ftg2 toregast gasttore tore2 butsexterieur buts2 golesvisitante goles2 "
   "golospite gol2 uitgoals golsvisitante golegosci goly2 goltamu голыгостей голигостей أهدافالضيف "
   "گلمیهمان گلمهمان アウェイ得点 アウェー得点 アウェイスコア 客队进球 客队得分 客队比分 원정득점 "
   "원정점수 원정팀득점"},
  {column::half_time, "half_time",
   "ht halftime halftimescore halbzeit halbzeitstand mitemps descanso primotempo rust ημίχρονο "
   "前半 "
   "半场 전반"},
  {column::home_half_time, "home_half_time", "hthg homehalftime halftimehome"},
  {column::away_half_time, "away_half_time", "htag awayhalftime halftimeaway"},
  {column::extra_time, "extra_time", "extratime et aet verlangerung prorroga prolongation 延長"},
  {column::shoot_out, "penalties",
   "penalties pens pen shootout penaltyshootout pso pk pks p elfmeterschiessen penales penaltis "
   "tirsaubut rigori пенальти пенальті pk戦 点球 승부차기"},
  {column::home_shoot_out, "home_penalties", "shootouthome penaltieshome homepenalties"},
  {column::away_shoot_out, "away_penalties", "shootoutaway penaltiesaway awaypenalties"},
  {column::state, "state",
   "state status matchstatus statusnotes note notes remarks bemerkung bemerkungen statut estado "
   "stato статус الحالة وضعیت 状態 備考 状态 상태 비고"},
  {column::finished, "finished",
   "finished matchisfinished isfinished completed iscompleted played beendet"},
  {column::reason, "reason", "reason grund motif motivo"},
  {column::ground, "ground",
   "ground venue location stadium spielstatte spielort stadion platz sportplatz lieu stade "
   "terrain estadio campo stadio sede cancha veld estadio1 boisko hriste tempat стадион стадіон "
   "γήπεδο γηπεδο الملعب ورزشگاه スタジアム 会場 场地 球场 경기장 장소 local pitch"},
  {column::season, "season",
   "leagueseason season saison temporada stagione seizoen sezon sezona epoca musim сезон الموسم "
   "فصل 年度 シーズン 赛季 시즌"},
  {column::league, "league",
   "competitionname leaguename league division div divisionname divis competition tournament comp "
   "liga staffel "
   "wettbewerb klasse championnat competicion campionato competitie campeonato rozgrywki soutez "
   "kompetisi ліга турнір διοργάνωση البطولة الدوري لیگ 大会 リーグ 赛事 联赛 대회 리그"},
  {column::category, "category",
   "agegroup agecategory agebracket agelevel altersklasse mannschaftsart leeftijdscategorie "
   "category age categoria categorie kategorie kategoria kategori カテゴリー 组别"},
  {column::gender, "gender", "gender sex geschlecht genero sexo sexe geslacht rama 性別 性别"},
  {column::stage, "stage",
   "stage stagename phase phasename fase instancia faza babak этап етап стадия φάση المرحلة مرحله "
   "ステージ 阶段"},
  {column::group, "group",
   "group groupname gruppe groupe grupo girone poule grupa pool zona zone conference conferencia "
   "groep grupp skupina csoport lohko grup группа група όμιλος ομιλοσ المجموعة گروه グループ 組 "
   "小组 "
   "分组 조 그룹"},
  {column::play_off, "play_off", "playoff"},
  {column::time_zone, "time_zone", "timezone tz tzid zeitzone"},
  {column::year, "year", "year jahr annee ano anno jaar rok yil tahun год рік 年 년 연도"},
  {column::month, "month", "month monat mois mes mese maand bulan месяц місяць 月 월"},
  {column::weekday, "weekday",
   "weekday dayofweek day dow wochentag tag jour dia giorno dag hari 曜日 星期 요일"},
  {column::team, "team", "team club squad ourteam mannschaft verein equipe equipo squadra"},
  {column::opponent, "opponent",
   "opponent opponents theiropponent opponentname opponentteam opposition opp gegner adversaire "
   "rival oponente avversario adversario "
   "tegenstander соперник 対戦相手"},
  {column::side, "home_or_away", ""},
  {column::goals_for, "goals_for", "gf goalsfor f for scored tore"},
  {column::goals_against, "goals_against", "ga goalsagainst a against conceded gegentore"},
  {column::home_key, "home_key", "", false},
  {column::away_key, "away_key", "", false},
  {column::award, "award", "award awardedto", false},
  {column::cup_round, "cup_round", "cupround", false},
  {column::pitch, "pitch", "pitch pitchno pitchnumber", false},
  {column::decider, "decider", "decider", false},
  {column::ruling, "ruling", "ruling", false},
  {column::postponed_from, "postponed_from", "postponedfrom", false},
  {column::former_score, "former_score", "formerscore", false},
  {column::home_points, home_points_heading, "homeadjustment", false},
  {column::away_points, away_points_heading, "awayadjustment", false},
  {column::season_rules, "season_rules", "seasonrules", false},
});

// A field's place in known_fields, and the heading's place among those of the field.
using heading_rank = std::pair<std::size_t, std::size_t>;

std::vector<heading_rank> ranks_of_heading(std::string_view heading) {
  static const auto listed = [] {
    std::map<std::string, std::vector<heading_rank>> all;
    for (std::size_t field = 0; field < known_fields.size(); ++field) {
      std::size_t rank = 0;
      for (const auto name : pieces_of(known_fields[field].headings, " "))
        all[heading_key(name)].emplace_back(field, rank++);
    }
    return all;
  }();
  if (const auto found = listed.find(heading_key(heading)); found != listed.end())
    return found->second;
  auto meant = column_of_words(heading);
  // "Date (dd/mm/yyyy)", but not "Score (HT)".
  if (const auto open = heading.find('('); !meant && open != std::string_view::npos)
    if (const auto part = column_of_words(heading.substr(0, open));
        part == column::date || part == column::time)
      meant = part;
  if (!meant)
    return {};
  const auto* field = std::ranges::find(known_fields, *meant, &column_field::what);
  return {{field - known_fields.begin(), std::numeric_limits<std::size_t>::max()}};
}

} // namespace

std::string heading_key(std::string_view text) {
  return joined_name(with_ascii_signs(text));
}

bool has_team_columns(const column_places& columns) {
  return columns.contains(column::pairing)
         || (columns.contains(column::home) && columns.contains(column::away))
         || (columns.contains(column::opponent)
             && (columns.contains(column::side) || columns.contains(column::team)));
}

column_places find_columns(const table_row& headings, column_places known,
                           const column_test& fits) {
  std::vector<std::pair<heading_rank, std::size_t>> candidates;
  for (std::size_t i = 0; i < std::min(headings.cells.size(), max_table_columns); ++i)
    if (const auto heading = headings.at(i);
        !heading.empty() && code_points(heading) <= max_name_length)
      for (const auto& rank : ranks_of_heading(heading))
        candidates.emplace_back(rank, i);
  std::ranges::sort(candidates);
  std::set<std::size_t> taken;
  for (const auto& [what, place] : known)
    taken.insert(place);
  const auto take = [&](column what, std::size_t place) {
    if (!taken.contains(place) && (!fits || fits(what, place)) && known.emplace(what, place).second)
      taken.insert(place);
  };
  for (const auto& [rank, place] : candidates)
    take(known_fields[rank.first].what, place);
  // "home" beside "home_name" is the key.
  for (const auto& [key, team, word] : {std::tuple{column::home_key, column::home, "home"},
                                        std::tuple{column::away_key, column::away, "away"}})
    if (known.contains(team) && heading_key(headings.at(known[team])) == std::string{word} + "name")
      for (const auto& [rank, place] : candidates)
        if (heading_key(headings.at(place)) == word)
          take(key, place);
  return known;
}

std::optional<column> column_called(std::string_view name) {
  const auto* known = std::ranges::find(known_fields, name, &column_field::name);
  return known == known_fields.end() ? std::nullopt : std::optional{known->what};
}

std::string_view field_name(column what) {
  return std::ranges::find(known_fields, what, &column_field::what)->name;
}

std::vector<std::string> column_fields() {
  std::vector<std::string> list;
  for (const auto& field : known_fields)
    if (field.is_offered)
      list.emplace_back(field.name);
  return list;
}

} // namespace touchline::league
