// What people who run leagues have to do, done with the commands that the documents have: tasks
// from public reports about other programs, and some of our own. What is done over HTTP alone, such
// as calendars, is in the tests of the front; fixture lists from wishes are in those of the
// documents.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/process.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

using namespace touchline::testing;
using nlohmann::json;

namespace {

using words = std::vector<std::string>;

/// Somebody with a terminal and a data directory.
class secretary {
public:
  /// Runs a command that has to succeed, and returns what it printed.
  std::string does(words command) const {
    command.insert(command.end(), {"--data-dir", folder_ / "data"});
    auto x = run(folder_, std::move(command));
    BOOST_TEST_REQUIRE(x.status == 0, x.err);
    return x.out;
  }

  /// What a command that is refused says.
  std::string is_refused(words message) {
    message.insert(message.begin(), "send");
    message.insert(message.end(), {"--id", next_id(), "--data-dir", folder_ / "data"});
    auto x = run(folder_, std::move(message));
    BOOST_TEST(x.status == 1, x.out);
    return x.err;
  }

  json sends(words message) {
    message.insert(message.begin(), "send");
    message.insert(message.end(), {"--id", next_id()});
    return json::parse(does(std::move(message)));
  }

  /// A message about the season of the park league.
  json decides(words message) {
    message.insert(message.end(), {"league=park-league", "season=2026-27"});
    return sends(std::move(message));
  }

  /// Imports a file as somebody has it. Returns what the command said.
  std::string imports(const std::string& text, words more = {}) const {
    write_file(folder_ / "file.csv", text);
    more.insert(more.begin(),
                {"season", "import", folder_ / "file.csv", "--name", "Park League 2026/27"});
    return does(std::move(more));
  }

  json season(const std::string& message, const std::string& league = "park-league",
              const std::string& season = "2026-27") const {
    return json::parse(does({"send", message, "league=" + league, "season=" + season}));
  }

  /// "Ash 3, Bay 0": names and points.
  std::string table(const std::string& league = "park-league") const {
    std::string out;
    for (auto rows = season("leaguetable.get", league)["rows"]; auto& x : rows)
      out += (out.empty() ? "" : ", ") + x["name"].get<std::string>() + ' '
             + std::to_string(x.value("points", 0));
    return out;
  }

  json match(uint32_t number) const {
    for (auto all = season("fixturelist.get")["fixtures"]; auto& x : all)
      if (x["number"] == number)
        return x;
    return {};
  }

private:
  std::string next_id() { return "task-" + std::to_string(++sent_); }

  work_folder folder_;
  int sent_ = 0;
};

const std::string head = "date,home,away,hg,ag\n";

/// Three clubs who meet twice.
const std::string three_clubs = head
                                + "2026-09-05,Ash,Bay,,\n2026-09-12,Ash,Cob,,\n"
                                  "2026-09-19,Bay,Cob,,\n2026-09-26,Bay,Ash,,\n"
                                  "2026-10-03,Cob,Ash,,\n2026-10-10,Cob,Bay,,\n";

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_file_comes_every_week_and_what_was_corrected_is_taken_at_once) {
  secretary who;
  who.imports(head + "2026-09-05,Ash,Bay,2,0\n2026-09-05,Cob,Dun,1,1\n,,,,\n");
  BOOST_TEST(who.season("leaguetable.get").value("complete", false) == false);
  const auto next = head
                    + "2026-09-05,Ash,Bay,2,1\n2026-09-05,Cob,Dun,0,1\n2026-09-05,Cob,Dun,0,1\n"
                      "2026-09-12,Ash,Cob,1,0\n2026-09-12,Bay,Dun,Postponed,\n,,,,\n";
  auto said = who.imports(next);
  BOOST_TEST(contains(said, "Ash v Bay"), said);
  BOOST_TEST(contains(said, "Cob v Dun"), said);
  BOOST_TEST(who.table() == "Ash 6, Dun 1, Cob 1, Bay 0");
  who.imports(next, {"--corrections"});
  BOOST_TEST(who.table() == "Ash 6, Dun 3, Bay 0, Cob 0");
}

BOOST_AUTO_TEST_CASE(clubs_are_told_apart_renamed_and_made_one) {
  secretary who;
  who.imports(head + "2026-09-05,Kickers 1,Ash,1,0\n2026-09-05,Kickers 2,Bay,2,0\n");
  BOOST_TEST(who.season("fixturelist.get")["teams"].size() == 4u);
  who.sends({"team.update", "league=park-league", "team=ash", "name=Ash United"});
  who.imports(head + "2026-09-12,Ash,Bay,3,0\n");
  BOOST_TEST(contains(who.table(), "Ash United 3"), who.table());
  auto taken = who.is_refused({"team.create", "league=park-league", "name=Bay"});
  BOOST_TEST(contains(taken, "already have the key \"bay\""), taken);
  who.sends({"team.create", "league=park-league", "name=Bay (Harbour Road)"});
  // Typed by hand as another club.
  who.imports(head + "2026-09-19,Vale Rangers,Kickers 1,1,1\n");
  who.decides({"team.merge", "team=bay", "duplicate=vale-rangers"});
  BOOST_TEST(who.season("leaguetable.get")["rows"].size() == 4u);
  who.decides({"decision.undo", "team=vale-rangers"});
  BOOST_TEST(who.season("leaguetable.get")["rows"].size() == 5u);
}

BOOST_AUTO_TEST_CASE(a_match_is_moved_awarded_broken_off_replayed_and_taken_back) {
  secretary who;
  who.imports(three_clubs);
  auto moved = who.decides(
    {"fixture.update", "home=ash", "away=bay", "date=2026-12-20", "time=20:00", "reason=frozen"});
  BOOST_TEST(moved["date"] == "2026-12-20");
  who.decides({"result.create", "number=2", "score.home=3", "score.away=0"});
  who.decides({"result.withdraw", "number=2", "reason=wrong match"});
  BOOST_TEST(!who.match(2).contains("score"));
  who.decides({"result.create", "number=3", "score.award=TO_NOBODY"});
  who.decides({"result.create", "number=4", "score.award=TO_AWAY"});
  who.decides({"result.create", "number=5", "score.home=1", "score.away=0",
               "abandoned=TO_BE_REPLAYED", "reason=fog"});
  BOOST_TEST(who.match(5)["state"] == "ABANDONED");
  BOOST_TEST(who.table() == "Ash 3, Bay 0, Cob 0");
  who.decides({"fixture.update", "number=5", "date=2027-01-09"});
  who.decides({"result.create", "number=5", "score.home=0", "score.away=2"});
  BOOST_TEST(who.table() == "Ash 6, Bay 0, Cob 0");
  auto one_side = who.decides({"result.create", "number=6", "score.home=5"});
  BOOST_TEST(one_side["warnings"] == json::array({"score.away is missing and was read as 0."}));
}

BOOST_AUTO_TEST_CASE(points_are_taken_a_club_leaves_and_the_table_says_why) {
  secretary who;
  who.imports(three_clubs, {"--rules", "standard"});
  who.decides({"result.create", "number=1", "score.home=0", "score.away=0"});
  who.decides({"table.adjust", "team=ash", "points=-12", "reason=accounts"});
  BOOST_TEST(who.table() == "Bay 1, Cob 0, Ash -11");
  const auto rows = who.season("leaguetable.get")["rows"];
  BOOST_TEST(contains(rows[2]["note"], "accounts"));
  who.decides({"season.update", "rules.results_stand_from=75"});
  auto left = who.decides({"team.withdraw", "team=cob", "reason=no players"});
  BOOST_TEST(contains(left["text"], "their 4 remaining matches are void."), left.dump());
  BOOST_TEST(who.season("leaguetable.get")["rows"].size() == 2u);
  // It was a rumour.
  who.decides({"decision.undo", "team=cob", "reason=they stay"});
  BOOST_TEST(who.season("leaguetable.get")["rows"].size() == 3u);
  // Level in everything but one thing.
  who.decides({"table.adjust", "team=ash", "points=12", "reason=appeal"});
  who.decides({"result.create", "number=5", "score.home=1", "score.away=1"});
  const auto level = who.season("leaguetable.get")["rows"];
  BOOST_TEST(level[2].value("decided_by", "") == "goals for", level.dump());
}

BOOST_AUTO_TEST_CASE(a_season_ends_early_is_reopened_and_the_next_one_begins) {
  secretary who;
  who.imports(head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Cob,1,0\n2026-09-19,Ash,Cob,,\n");
  who.decides({"season.close", "how=ON_POINTS_PER_GAME", "reason=flood"});
  BOOST_TEST(who.season("leaguetable.get")["complete"] == true);
  who.decides({"season.reopen", "reason=it has dried"});
  who.decides({"result.create", "number=3", "score.home=1", "score.away=0"});
  who.decides({"season.close", "how=AS_IT_STANDS"});
  auto next = who.decides({"season.next", "join.0.team=dun", "join.0.name=Dun"});
  BOOST_TEST(contains(next["text"], "with 4 teams"), next.dump());
  // Whom a list names is a team of the league.
  const auto teams = json::parse(who.does({"send", "team.list", "league=park-league"}))["teams"];
  BOOST_TEST(std::ranges::any_of(teams, [](auto& x) { return x["team"] == "dun"; }), teams.dump());
  who.does({"audit"});
}

BOOST_AUTO_TEST_CASE(what_came_under_the_wrong_name_is_renamed_or_removed) {
  secretary who;
  const auto file = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,0,1\n";
  who.imports(file);
  who.decides({"season.update", "league_name=Harbour League"});
  BOOST_TEST(who.season("leaguetable.get")["league_name"] == "Harbour League");
  auto kept = who.is_refused({"season.remove", "league=park-league", "season=2026-27"});
  BOOST_TEST(contains(kept, "with_results=true"), kept);
  who.decides({"season.remove", "with_results=true", "reason=another league"});
  who.imports(file, {"--into", "harbour", "--season", "2026"});
  BOOST_TEST(who.season("leaguetable.get", "harbour", "2026")["complete"] == true);
  who.does({"audit"});
}

BOOST_AUTO_TEST_CASE(files_are_read_as_people_have_them) {
  secretary who;
  // Saved by a spreadsheet in German.
  who.imports("Datum;Heim;Gast;Tore H;Tore G\n05.09.2026;M\xfchldorf;Ash;2;0\n",
              {"--column", "home_goals=Tore H", "--column", "away_goals=Tore G"});
  BOOST_TEST(who.table() == "Mühldorf 3, Ash 0");
  secretary other;
  other.imports("round,date,home,away,hg,ag\nRound 1,2026-09-05,Ash,Bay,3,0\n"
                "Final day,2026-09-12,Bay,Ash,1,0\n");
  BOOST_TEST(other.table() == "Ash 3, Bay 3");
}

BOOST_AUTO_TEST_CASE(a_league_has_rules_of_its_own_in_a_file) {
  secretary who;
  work_folder folder;
  write_file(folder / "rules.json",
             R"({"points": {"win": 2, "draw": 1}, "tie_breaks": ["WINS"], "relegated": 1})");
  who.imports(three_clubs, {"--rules", folder / "rules.json"});
  who.decides({"result.create", "number=1", "score.home=1", "score.away=0"});
  BOOST_TEST(who.table() == "Ash 2, Bay 0, Cob 0");
  BOOST_TEST(who.season("fixturelist.get")["rules"]["relegated"] == 1);
  write_file(folder / "rules.json", R"({"win": 2})");
  write_file(folder / "file.csv", three_clubs);
  auto wrong = run(folder, {"season", "import", folder / "file.csv", "--rules",
                            folder / "rules.json", "--data-dir", folder / "data"});
  BOOST_TEST(wrong.status == 1);
  BOOST_TEST(contains(wrong.err, "must contain rules as JSON"), wrong.err);
}

BOOST_AUTO_TEST_CASE(a_league_is_divided_and_another_plays_in_groups) {
  secretary who;
  const std::string four = R"(teams=[{"team":"a","name":"A"},{"team":"b","name":"B"},)"
                           R"({"team":"c","name":"C"},{"team":"d","name":"D"}])";
  who.decides({"fixturelist.generate", "league_name=Park", four, "start=2026-09-05",
               "end=2026-09-19", "rules.meetings=1", "rules.split.sizes=2,2"});
  for (uint32_t number = 1; number <= 6; ++number)
    who.decides(
      {"result.create", "number=" + std::to_string(number), "score.home=1", "score.away=0"});
  BOOST_TEST(who.season("fixturelist.get")["fixtures"].size() == 8u);
  who.sends({"fixturelist.generate", "league=cup", "season=2026", "league_name=Cup", four,
             "start=2026-06-06", "end=2026-06-13", "rules.groups.0.name=East",
             "rules.groups.0.teams=a,b", "rules.groups.1.name=West", "rules.groups.1.teams=c,d"});
  BOOST_TEST(who.season("fixturelist.get", "cup", "2026")["fixtures"].size() == 4u);
}

BOOST_AUTO_TEST_CASE(a_club_asks_for_another_day_and_the_league_answers) {
  secretary who;
  who.imports(three_clubs);
  who.decides({"fixture.request", "team=ash", "number=1", "date=2026-10-31", "reason=wedding"});
  BOOST_TEST(who.match(1)["date"] == "2026-09-05");
  who.decides({"fixture.answer", "request=1", "granted=true"});
  BOOST_TEST(who.match(1)["date"] == "2026-10-31");
}

BOOST_AUTO_TEST_CASE(two_divisions_of_a_file_do_not_go_into_one_league) {
  work_folder folder;
  write_file(folder / "chat.txt",
             "5 September\nDivision 1\nAsh 2-1 Bay\nDivision 2\nElm 1-0 Fir\n");
  auto done = run(folder, {"season", "import", folder / "chat.txt", "--into", "park", "--season",
                           "2026-27", "--data-dir", folder / "data"});
  BOOST_TEST(done.status == 1);
  BOOST_TEST(
    contains(done.err, "\"Division 1\" and \"Division 2\", so it cannot be imported into park"),
    done.err);
}
