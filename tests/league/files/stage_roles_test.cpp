// Which stage each match belongs to, whether a competition is a cup, and how a caller changes that.
#define BOOST_TEST_DYN_LINK
#include "league/files/seasons/season_parts.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

using namespace touchline::league;

namespace {

struct written_stage {
  std::string stage{};
  std::string group{};
  std::string round{};
};

using club_list = std::vector<std::string>;

const club_list northern{"Alder", "Birch", "Cedar"};
const club_list southern{"Dunmoor", "Elm", "Fenwick"};
const club_list all_six{"Alder", "Birch", "Cedar", "Dunmoor", "Elm", "Fenwick"};

/// One match a day.
struct staged_file {
  std::vector<named_match> matches;
  std::string name = "Summer League";
  bool is_alone = true;
  interpretation how;
  season_parts parts;

  staged_file& add(const written_stage& label, const std::string& home, const std::string& away,
                   score goals = {1, 0}) {
    const auto day = static_cast<int>(matches.size());
    auto& x = matches.emplace_back();
    x.home = home;
    x.away = away;
    x.group = label.group;
    x.match.stage = label.stage;
    x.match.round = label.round;
    x.match.number = matches.size();
    x.match.place.row = matches.size() + 1;
    x.match.date = {2026, 1 + day / 28, 1 + day % 28};
    x.match.full_time = goals;
    return *this;
  }

  /// A round robin in which each team beats those after it.
  staged_file& all(const written_stage& label, const club_list& teams) {
    for (std::size_t a = 0; a < teams.size(); ++a)
      for (std::size_t b = a + 1; b < teams.size(); ++b)
        add(label, teams[a], teams[b]);
    return *this;
  }

  /// "Group A 3, Group B 3", "15 + 5 play-offs", "cup 7" or an error. Also checks that each row is
  /// either kept or skipped.
  std::string read(std::vector<statement> statements = {}) {
    how = interpretation{{.statements = std::move(statements)}};
    competition_source source{.matches = matches, .is_alone = is_alone};
    source.heading.league = name;
    auto found = find_parts(source, how);
    if (!found)
      return found.error().message.text();
    parts = std::move(*found);
    std::multiset<std::size_t> rows;
    std::string out;
    if (parts.cup) {
      out = "cup " + std::to_string(parts.cup->matches.size());
      for (const auto& x : parts.cup->matches)
        rows.insert(x.place.row);
    }
    for (const auto& part : parts.leagues) {
      out.append(out.empty() ? "" : ", ").append(part.name).append(part.name.empty() ? "" : " ");
      out += std::to_string(part.matches.size());
      for (const auto place : part.matches)
        rows.insert(matches[place].match.place.row);
    }
    for (const auto place : parts.play_offs)
      rows.insert(matches[place].match.place.row);
    for (const auto& [place, reason] : how.skipped_rows())
      rows.insert(place.row);
    BOOST_TEST(rows.size() == matches.size());
    BOOST_TEST(std::set(rows.begin(), rows.end()).size() == matches.size());
    BOOST_TEST(how.mistake().value_or("").text() == "");
    if (!parts.play_offs.empty())
      out += " + " + std::to_string(parts.play_offs.size()) + " play-offs";
    return parts.split.empty() ? out : out + " split";
  }

  std::string roles() const {
    std::string out;
    for (const auto& x : how.decisions())
      if (x.about == topic::stage)
        out.append(out.empty() ? "" : "; ").append(x.subject).append("=").append(x.value);
    return out;
  }

  bool has_note(const std::string& code) const {
    return std::ranges::count(parts.notes, code, &touchline::phrase::code) == 1;
  }
};

statement stage_is(const std::string& subject, const std::string& role) {
  return {topic::stage, subject, role};
}

const statement as_division{topic::kind, "", "division"};
const statement as_cup{topic::kind, "", "cup"};

} // namespace

BOOST_AUTO_TEST_CASE(groups_keep_their_names_in_whichever_column) {
  const auto read = [](const written_stage& first, const written_stage& second) {
    return staged_file{}.all(first, southern).all(second, northern).read();
  };
  BOOST_TEST(read({"", "B"}, {"", "A"}) == "Group B 3, Group A 3");
  BOOST_TEST(read({"B"}, {"A"}) == "Group B 3, Group A 3");
  BOOST_TEST(read({"", "2"}, {"", "1"}) == "Group 2 3, Group 1 3");
  BOOST_TEST(read({"Group stage", "B"}, {"Group stage", "A"}) == "Group B 3, Group A 3");
  BOOST_TEST(read({"South"}, {"North"}) == "South 3, North 3");
  BOOST_TEST(read({"Primera fase", "Zona B"}, {"Primera fase", "Zona A"}) == "Zona B 3, Zona A 3");
  BOOST_TEST(read({"", "", "Group B - 1"}, {"", "", "Group A - 1"}) == "Group B 3, Group A 3");
  BOOST_TEST(read({"", "Bグループ"}, {"", "Aグループ"}) == "Bグループ 3, Aグループ 3");
}

BOOST_AUTO_TEST_CASE(named_groups_have_their_tables_after_one_match) {
  staged_file file;
  file.add({"", "North"}, "Alder", "Birch").add({"", "South"}, "Dunmoor", "Elm");
  BOOST_TEST(file.read() == "North 1, South 1");
  BOOST_TEST(file.roles() == "North=group; South=group");
  BOOST_TEST(file.parts.notes.empty());
  BOOST_TEST(file.read({stage_is("South", "skip")}) == "North 1");
  BOOST_TEST(file.read({stage_is("North", "table"), stage_is("south", "table")}) == "2");
}

BOOST_AUTO_TEST_CASE(a_group_or_stage_column_with_matchdays_makes_one_table) {
  staged_file file;
  file.add({"", "1"}, "Alder", "Birch").add({"", "1"}, "Cedar", "Elm");
  file.add({"", "2"}, "Alder", "Cedar").add({"", "2"}, "Elm", "Birch");
  BOOST_TEST(file.read() == "4");
  staged_file with_byes;
  with_byes.add({"Kierros 1"}, "Alder", "Birch").add({"Kierros 2"}, "Cedar", "Alder");
  BOOST_TEST(with_byes.add({"Kierros 3"}, "Birch", "Cedar").read() == "3");
}

BOOST_AUTO_TEST_CASE(groups_without_names_are_noted_and_can_be_joined) {
  staged_file file;
  BOOST_TEST(file.all({}, northern).all({}, southern).read() == "Group 1 3, Group 2 3");
  BOOST_TEST(file.has_note("file.stage-unnamed-groups"));
  BOOST_TEST(file.read({stage_is("Group 1", "table"), stage_is("Group 2", "table")}) == "6");
  BOOST_TEST(file.parts.notes.empty());
}

BOOST_AUTO_TEST_CASE(a_few_matches_between_groups_count_in_neither) {
  for (const auto* group : {"Zona A", "Interzonal", ""}) {
    staged_file file;
    file.all({"Regular", "Zona A"}, northern).add({"Regular", group}, "Alder", "Elm");
    BOOST_TEST(file.all({"Regular", "Zona B"}, southern).read() == "Zona A 3, Zona B 3");
    BOOST_TEST(file.has_note("file.stage-between-groups"));
    BOOST_TEST(file.read({stage_is("Zona A", "table"), stage_is("Zona B", "table"),
                          stage_is("Between groups", "table")})
               == "7");
  }
}

BOOST_AUTO_TEST_CASE(conferences_share_a_table_if_they_meet) {
  staged_file file;
  file.all({"", "East"}, northern).all({"", "West"}, southern);
  BOOST_TEST(file.read() == "East 3, West 3");
  BOOST_TEST(file.add({"", "East"}, "Alder", "Elm").read() == "7");
  BOOST_TEST(file.has_note("file.stage-conferences"));
}

BOOST_AUTO_TEST_CASE(each_half_season_has_its_own_groups) {
  staged_file file;
  for (const auto* half : {"Apertura", "Clausura"})
    file.all({half, "A"}, northern).add({half}, "Alder", "Elm").all({half, "B"}, southern);
  BOOST_TEST(file.read()
             == "Apertura Group A 3, Apertura Group B 3, Clausura Group A 3, Clausura Group B 3");
}

BOOST_AUTO_TEST_CASE(knock_out_rounds_never_count_in_a_table) {
  for (const auto* round : {"Third place",
                            "3º lugar",
                            "3er puesto",
                            "Spiel um Platz 3",
                            "5th place",
                            "SF",
                            "SF1",
                            "QF",
                            "R16",
                            "Knockout",
                            "Knock-out",
                            "Play-in",
                            "Oitavas de final",
                            "Cuartos",
                            "Liguilla",
                            "Halve finale",
                            "準々決勝",
                            "決勝",
                            "3位決定戦",
                            "プレーオフ",
                            "半决赛",
                            "Полуфинал",
                            "League Cup"}) {
    BOOST_TEST_CONTEXT(round) {
      staged_file file;
      file.all({"Regular", "", "1"}, all_six).add({"Regular", "", round}, "Birch", "Alder");
      BOOST_TEST(file.read() == "15 + 1 play-offs");
      BOOST_TEST(file.roles() == std::string{"Regular=table; "}.append(round).append("=play-off"));
    }
  }
}

BOOST_AUTO_TEST_CASE(play_offs_of_all_teams_do_not_count_unless_the_caller_says_so) {
  staged_file file;
  file.all({"Regular"}, all_six);
  file.add({"Playoff"}, "Fenwick", "Alder").add({"Playoff"}, "Elm", "Birch");
  BOOST_TEST(file.add({"Playoff"}, "Dunmoor", "Cedar").read() == "15 + 3 play-offs");
  file.add({"Playoff", "", "Final"}, "Elm", "Fenwick");
  BOOST_TEST(file.read() == "15 + 4 play-offs");
  BOOST_TEST(file.roles() == "Regular=table; Playoff=play-off");
  BOOST_TEST(file.read({stage_is("Playoff", "table")}) == "19");
  BOOST_TEST(file.read({stage_is("Playoff", "group")}) == "15, Playoff 4");
  BOOST_TEST(file.read({stage_is("Playoff", "skip")}) == "15");
  file.is_alone = false;
  BOOST_TEST(file.read({stage_is("Playoff", "table")}) == "19");
  BOOST_TEST(file.read({stage_is("Summer League: Playoff", "skip")}) == "15");
  BOOST_TEST(staged_file{}.all({}, all_six).all({"Playoff"}, all_six).read()
             == "15 + 15 play-offs");
}

BOOST_AUTO_TEST_CASE(conferences_are_not_a_split) {
  staged_file conferences;
  conferences.all({}, all_six).all({}, {"Alder", "Cedar", "Elm"});
  conferences.all({}, {"Birch", "Dunmoor", "Fenwick"});
  BOOST_TEST(conferences.add({"Playoff"}, "Cedar", "Elm").read() == "21 + 1 play-offs");
  staged_file from_the_start;
  from_the_start.all({}, northern).all({}, southern).all({}, all_six);
  BOOST_TEST(from_the_start.read() == "21");
  staged_file split;
  split.all({}, all_six).all({}, northern).all({}, southern);
  BOOST_TEST(split.add({"Playoff"}, "Cedar", "Birch").read() == "21 + 1 play-offs split");
}

BOOST_AUTO_TEST_CASE(friendlies_are_skipped_and_a_plain_list_has_no_stage) {
  staged_file file;
  BOOST_TEST(file.all({"", "", "Round 1"}, all_six).read() == "15");
  BOOST_TEST(file.roles() == "");
  BOOST_TEST(file.parts.notes.empty());
  BOOST_TEST(file.add({"", "", "Friendly"}, "Alder", "Yew").read() == "15");
  BOOST_TEST(file.roles() == "Regular season=table; Friendly=skip");
}

BOOST_AUTO_TEST_CASE(groups_with_a_final_are_a_cup_or_divisions) {
  staged_file file;
  file.all({"group stage", "A"}, northern).all({"group stage", "B"}, southern);
  file.add({"5th place"}, "Cedar", "Fenwick").add({"", "", "Third place"}, "Elm", "Birch");
  BOOST_TEST(file.add({"final", "not applicable"}, "Alder", "Dunmoor").read() == "cup 8");
  BOOST_TEST(file.roles()
             == "A=group; B=group; 5th place=skip; Third place=play-off; final=play-off");
  BOOST_TEST(file.read({stage_is("Third place", "skip")}) == "cup 7");
  BOOST_TEST(file.read({as_division}) == "Group A 3, Group B 3");
  file.matches.back().match.full_time = score{1, 1};
  BOOST_TEST(file.read() == "Group A 3, Group B 3");
  BOOST_TEST(file.has_note("file.groups-without-cup"));
  BOOST_TEST(file.read({as_cup})
             == "'Summer League' cannot be imported as a cup. Alder v Dunmoor, row 10, has no "
                "winner. Add the penalty shoot-out, the replay or the other leg.");
}

BOOST_AUTO_TEST_CASE(a_stated_kind_wins) {
  staged_file table;
  table.all({}, all_six).add({"", "", "Final"}, "Alder", "Birch");
  BOOST_TEST(table.read() == "15 + 1 play-offs");
  BOOST_TEST(table.read({as_cup}) == "cup 16");
  staged_file ties;
  ties.add({"", "", "SF"}, "Alder", "Birch").add({"", "", "SF"}, "Cedar", "Elm");
  BOOST_TEST(ties.add({"", "", "F"}, "Alder", "Cedar").read() == "cup 3");
  BOOST_TEST(ties.read({as_division}) == "3");
}

BOOST_AUTO_TEST_CASE(the_rows_of_a_round_that_waits_are_skipped) {
  staged_file file;
  file.all({"", "A"}, northern).all({"", "B"}, southern).add({"Semi-final"}, "Alder", "Elm");
  file.add({"Final"}, "Winner SF1", "Winner SF2").matches.back().match.full_time.reset();
  BOOST_TEST(file.read() == "cup 6");
  BOOST_TEST(file.how.skipped_rows().at({.row = 8}).code() == "cup-file.row-waits");
}

BOOST_AUTO_TEST_CASE(the_matches_of_one_club_are_a_division_with_a_note) {
  const club_list opponents{"Birch", "Cedar", "Dunmoor", "Elm", "Fenwick", "Gorse", "Hazel", "Ivy"};
  const club_list sides{"Alder", "Alder Reserves", "Alder U12"};
  for (const std::size_t teams : {1U, 3U}) {
    staged_file file;
    for (std::size_t i = 0; i < opponents.size(); ++i)
      file.add({}, sides[i % teams], opponents[i]);
    BOOST_TEST(file.read() == "8");
    BOOST_TEST(file.parts.notes.at(0).starts_with("The file has only the matches of 'Alder',"));
  }
}

BOOST_AUTO_TEST_CASE(each_team_of_a_club_keeps_its_own_group) {
  staged_file file;
  file.add({"", "3417"}, "Alder", "Birch").add({"", "3417"}, "Cedar", "Alder");
  file.add({"", "3408"}, "Alder", "Birch").add({"", "3408"}, "Elm", "Alder");
  BOOST_TEST(file.read() == "3417 2, 3408 2");
}

BOOST_AUTO_TEST_CASE(a_knock_out_without_names_does_not_join_the_groups) {
  staged_file file;
  file.all({}, northern).all({}, southern).add({}, "Alder", "Elm").add({}, "Dunmoor", "Birch");
  BOOST_TEST(file.add({}, "Alder", "Dunmoor").read() == "Group 1 3, Group 2 3");
  BOOST_TEST(file.roles() == "Group 1=group; Group 2=group; After the last round=play-off");
  BOOST_TEST(file.add({}, "Cedar", "Fenwick").read() == "10");
}

BOOST_AUTO_TEST_CASE(the_numbered_rounds_of_a_cup_are_not_stages) {
  staged_file file;
  file.add({"", "", "Round 1"}, "Alder", "Birch").add({"", "", "Round 1"}, "Cedar", "Elm");
  BOOST_TEST(file.add({"", "", "Final"}, "Alder", "Cedar").read() == "cup 3");
  BOOST_TEST(file.roles() == "Final=play-off");
}

BOOST_AUTO_TEST_CASE(unnamed_play_offs_follow_any_number_of_round_robins) {
  staged_file file;
  for (auto meetings = 0; meetings < 3; ++meetings)
    file.all({}, all_six);
  // So far this could be the start of a fourth round robin.
  BOOST_TEST(file.add({}, "Birch", "Cedar").read() == "46");
  BOOST_TEST(file.add({}, "Alder", "Birch").read() == "45 + 2 play-offs");
}

BOOST_AUTO_TEST_CASE(a_skipped_stage_is_noted_only_if_skipping_it_is_a_guess) {
  staged_file file;
  file.all({"League"}, all_six).add({"Final"}, "Alder", "Birch");
  BOOST_TEST(file.read({stage_is("Final", "skip")}) == "15");
  BOOST_TEST(file.parts.notes.empty());
  file.add({"Friendly"}, "Cedar", "Elm").read({stage_is("Final", "skip")});
  BOOST_TEST((file.has_note("file.friendlies-skipped") && !file.has_note("file.outside-table")));
}
