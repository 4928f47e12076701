// Files that come again and again, on a real node: each adds what is new, and nothing else.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/season_rules.hpp"
#include "messages/league/matches/calendars.hpp"
#include "nodes/access/embedded_access.hpp"
#include "server/exports/league_csv.hpp"
#include "server/exports/league_icalendar.hpp"
#include "server/exports/league_xlsx.hpp"
#include "server/imports/season_importer.hpp"
#include "tests/support/temporary_folder.hpp"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <memory>
#include <string>

using namespace touchline;

namespace {

/// A league that files are imported into.
class importing_league {
public:
  importing_league() {
    nodes::configuration config;
    config.data_directory = folder_.path() / "data";
    config.runtime.partitions = 2;
    auto access = nodes::embedded_access::start(config);
    BOOST_TEST_REQUIRE(access.has_value());
    access_ = std::move(*access);
  }

  server::season_update import(const std::string& text, const server::import_choice& choice = {},
                               bool is_preview = false) {
    auto with_name = choice;
    if (with_name.reading.name.empty())
      with_name.reading.name = "Park League 2026/27";
    auto file = league::read_seasons(text, "park.csv", with_name.reading);
    BOOST_TEST_REQUIRE(file.has_value(), (file ? "" : file.error().message));
    with_name.points = file->points;
    auto& season = file->seasons.front();
    auto done = importer_().preview(season, with_name, "park.csv");
    if (done && !is_preview)
      done = importer_().apply(std::move(*done));
    BOOST_TEST_REQUIRE(done.has_value(), (done ? "" : done.error().text));
    return std::move(*done);
  }

  tl::expected<server::update_report, refusal> try_undo() {
    return importer_().undo("park-league", "2026-27", "");
  }

  server::update_report undo() {
    auto done = try_undo();
    BOOST_TEST_REQUIRE(done.has_value(), (done ? "" : done.error().text));
    return std::move(*done);
  }

  template <class Reply, class Message>
  Reply read(Message message) {
    message.set_league("park-league");
    message.set_season("2026-27");
    server::season_client client{*access_};
    auto reply = client.read<Reply>(std::move(message));
    BOOST_TEST_REQUIRE(reply.has_value(), (reply ? "" : reply.error().text));
    return std::move(*reply);
  }

  template <class Message>
  void send(const std::string& id, Message message) {
    message.set_league("park-league");
    message.set_season("2026-27");
    server::season_client client{*access_};
    client.send(id, std::move(message));
    auto done = client.finish();
    BOOST_TEST_REQUIRE(done.has_value(), (done ? "" : done.error().text));
    BOOST_TEST(client.settle().has_value());
  }

  FixtureList fixtures() { return read<FixtureList>(FixtureListGet{}); }

  /// "ash 2-0 bay 2026-09-05; ..." in the order of the list.
  std::string matches() {
    std::string text;
    const auto list = fixtures();
    for (auto& x : list.fixtures())
      text += x.home() + ' ' + (x.has_score() ? actors::score_text(x.score()) : "v") + ' '
              + x.away() + ' ' + x.date() + "; ";
    return text;
  }

  /// "Ash 3, Bay 0": names and points.
  std::string table() {
    std::string text;
    const auto table = read<LeagueTable>(LeagueTableGet{});
    for (auto& x : table.rows())
      text += (text.empty() ? "" : ", ") + x.name() + ' ' + std::to_string(x.points());
    return text;
  }

private:
  server::season_importer importer_() { return server::season_importer{*access_, 0, silent_}; }

  testing::temporary_folder folder_;
  std::unique_ptr<nodes::embedded_access> access_;
  server::progress silent_{nullptr};
};

const std::string head = "date,home_name,away_name,home_goals,away_goals\n";

const std::string scores = "date,home,away,score,stage\n";

/// Ash 9, Bay 6, Cob 3 and Dun 0; then Cob gets more points than Bay, in the lower part.
const std::string before_split = scores
                                 + "2026-09-05,Ash,Bay,1-0,\n2026-09-05,Cob,Dun,1-0,\n"
                                   "2026-09-12,Ash,Cob,1-0,\n2026-09-12,Bay,Dun,1-0,\n"
                                   "2026-09-19,Ash,Dun,1-0,\n2026-09-19,Bay,Cob,1-0,\n";
const std::string with_split = before_split
                               + "2026-11-07,Ash,Bay,2-0,Top\n2026-11-07,Cob,Dun,2-0,Bottom\n"
                                 "2026-11-14,Ash,Bay,3-0,Top\n2026-11-14,Dun,Cob,0-3,Bottom\n";

server::import_choice correcting() {
  server::import_choice choice;
  choice.corrections = true;
  return choice;
}

bool has_note(const server::season_update& update, const std::string& part) {
  return std::ranges::any_of(update.report.notes,
                             [&](auto& x) { return x.find(part) != std::string::npos; });
}

void check_exports(importing_league& league) {
  const auto list = league.fixtures();
  std::string json;
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  BOOST_TEST(google::protobuf::util::MessageToJsonString(list, &json, options).ok());
  for (auto& file : {json, server::fixtures_csv(list, false), server::fixtures_workbook(list)}) {
    importing_league other;
    BOOST_TEST(other.import(file).report.left_out.empty());
    BOOST_TEST(other.table() == league.table());
    BOOST_TEST(other.fixtures().rules().DebugString() == list.rules().DebugString());
    BOOST_TEST(other.fixtures().fixtures_size() == list.fixtures_size());
    BOOST_TEST(other.fixtures().complete() == list.complete());
    BOOST_TEST(other.import(file, correcting()).is_empty());
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(the_next_file_adds_what_is_new_and_moves_what_is_elsewhere) {
  importing_league league;
  auto first = league.import(head + "2026-09-05,Ash Town,Bay,2,0\n2026-09-12,Bay,Ash Town,,\n");
  BOOST_TEST(first.report.new_matches.size() == 2u);
  BOOST_TEST(first.report.results.size() == 1u);
  const auto next = head + "2026-09-05,Ash Town FC,Bay,2,0\n2026-10-17,Bay,Ash Town FC,1,1\n"
                    + "2026-10-24,Cob,Bay,,\n";
  auto preview = league.import(next, {}, true);
  BOOST_TEST(preview.report.moved.size() == 1u);
  BOOST_TEST(league.matches() == "ash-town 2-0 bay 2026-09-05; bay v ash-town 2026-09-12; ");
  auto second = league.import(next);
  BOOST_TEST(second.report.moved.at(0).after == "2026-10-17");
  BOOST_TEST(second.report.results.at(0).after == "1-1");
  BOOST_TEST(second.report.new_teams.size() == 1u);
  BOOST_TEST(league.matches()
             == "ash-town 2-0 bay 2026-09-05; bay 1-1 ash-town 2026-10-17; cob v bay 2026-10-24; ");
  auto again = league.import(next);
  BOOST_TEST(again.is_empty(), again.report.moved.size());
  BOOST_TEST(again.report.known_results == 2u);
}

BOOST_AUTO_TEST_CASE(a_list_of_what_was_played_ends_no_season) {
  importing_league league;
  league.import(head + "2026-09-05,Ash,Bay,2,0\n2026-09-05,Cob,Dun,0,1\n");
  BOOST_TEST(!league.read<LeagueTable>(LeagueTableGet{}).complete());
  league.import(head + "2026-09-05,Ash,Bay,2,0\n2026-09-05,Cob,Dun,0,1\n2026-09-12,Bay,Cob,2,0\n");
  BOOST_TEST(league.table() == "Ash 3, Dun 3, Bay 3, Cob 0");
}

BOOST_AUTO_TEST_CASE(corrections_are_taken_together_when_somebody_says_so) {
  importing_league league;
  league.import(head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,0,0\n2026-09-19,Ash,Cob,,\n");
  const auto corrected
    = head + "2026-09-05,Ash,Bay,2,1\n2026-09-12,Bay,Ash,0,3\n2026-09-19,Ash,Cob,1,1\n";
  auto careful = league.import(corrected);
  BOOST_TEST(careful.report.kept.size() == 2u);
  BOOST_TEST(careful.report.results.size() == 1u);
  server::import_choice choice;
  choice.corrections = true;
  BOOST_TEST(league.import(corrected, choice).report.corrected.size() == 2u);
  BOOST_TEST(league.matches()
             == "ash 2-1 bay 2026-09-05; bay 0-3 ash 2026-09-12; ash 1-1 cob 2026-09-19; ");
}

BOOST_AUTO_TEST_CASE(what_somebody_decided_stays_until_the_file_says_something_new) {
  importing_league league;
  const auto file = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,,\n";
  league.import(file);
  FixtureUpdate moved;
  moved.set_number(2);
  moved.set_date("2026-11-01");
  league.send("move", moved);
  ResultCorrect appeal;
  appeal.set_number(1);
  appeal.mutable_score()->set_home(0);
  appeal.mutable_score()->set_away(3);
  league.send("appeal", appeal);
  server::import_choice choice;
  choice.corrections = true;
  auto again = league.import(file, choice);
  BOOST_TEST(again.report.kept.size() == 2u);
  BOOST_TEST(again.report.moved.empty());
  BOOST_TEST(league.matches() == "ash 0-3 bay 2026-09-05; bay v ash 2026-11-01; ");
  league.import(head + "2026-09-05,Ash,Bay,2,1\n2026-09-26,Bay,Ash,,\n", choice);
  BOOST_TEST(league.matches() == "ash 2-1 bay 2026-09-05; bay v ash 2026-09-26; ");
}

BOOST_AUTO_TEST_CASE(an_import_is_taken_back_as_a_whole) {
  importing_league league;
  const auto first = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,,\n";
  const auto second
    = head + "2026-09-05,Ash,Bay,2,0\n2026-10-12,Bay,Ash,3,3\n2026-10-19,Ash,Cob,1,0\n";
  league.import(first);
  const auto before = league.matches();
  league.import(second);
  const auto after = league.matches();
  auto undone = league.undo();
  BOOST_TEST(undone.left_out.empty(), (undone.left_out.empty() ? "" : undone.left_out[0].message));
  BOOST_TEST(league.matches() == before);
  league.import(second);
  BOOST_TEST(league.matches() == after);
}

BOOST_AUTO_TEST_CASE(what_goes_out_comes_back) {
  importing_league league;
  league.import("date,time,home,away,hg,ag,state,ground\n2026-09-05,15:00,Ash,Bay,2,0,,Dock\n"
                "2026-09-12,,Bay,Ash,0,0,,\n2026-09-19,,Ash,Cob,,,postponed,\n");
  ResultCorrect award;
  award.set_number(2);
  award.mutable_score()->set_award(TO_AWAY);
  league.send("award", award);
  for (auto& file : {server::fixtures_csv(league.fixtures(), false),
                     server::fixtures_workbook(league.fixtures())}) {
    importing_league other;
    other.import(file);
    BOOST_TEST(server::fixtures_csv(other.fixtures(), false)
               == server::fixtures_csv(league.fixtures(), false));
    BOOST_TEST(other.table() == league.table());
  }
}

BOOST_AUTO_TEST_CASE(a_club_that_may_be_another_is_asked_about_and_nothing_is_done) {
  importing_league league;
  league.import(head + "2026-09-05,TSV Neudorf,Ash,2,0\n");
  const auto file = head + "2026-09-12,FC Neudorf,Ash,1,0\n";
  BOOST_TEST(league.import(file).report.questions.size() == 1u);
  BOOST_TEST(league.matches() == "tsv-neudorf 2-0 ash 2026-09-05; ");
  server::import_choice choice;
  choice.teams["FC Neudorf"] = "";
  league.import(file, choice);
  BOOST_TEST(league.matches() == "tsv-neudorf 2-0 ash 2026-09-05; fc-neudorf 1-0 ash 2026-09-12; ");
}

BOOST_AUTO_TEST_CASE(a_season_that_is_over_is_taken_back_as_well) {
  importing_league league;
  league.import(head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,0,0\n");
  BOOST_TEST(league.read<LeagueTable>(LeagueTableGet{}).complete());
  auto report = league.undo();
  BOOST_TEST(report.left_out.empty());
  BOOST_TEST(report.results.size() == 2u);
  league.import(head + "2026-09-05,Cob,Dun,2,0\n");
  BOOST_TEST(league.table() == "Cob 3, Dun 0");
}

BOOST_AUTO_TEST_CASE(a_season_goes_on_when_its_teams_meet_more_often) {
  importing_league league;
  const auto first = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,0,0\n";
  league.import(first);
  server::import_choice four_times;
  four_times.reading.meetings = 4;
  auto next = league.import(first + "2026-09-19,Ash,Bay,0,1\n", four_times);
  BOOST_TEST(next.report.results.size() == 1u);
  BOOST_TEST(!league.read<LeagueTable>(LeagueTableGet{}).complete());
  BOOST_TEST(league.table() == "Ash 4, Bay 4");
  league.import(first + "2026-09-19,Ash,Bay,0,1\n2026-09-26,Bay,Ash,1,0\n", four_times);
  BOOST_TEST(league.read<LeagueTable>(LeagueTableGet{}).complete());
}

BOOST_AUTO_TEST_CASE(rules_that_are_named_once_hold_in_the_same_league) {
  importing_league league;
  server::import_choice english;
  english.rules.rule_set = "england";
  const auto file = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,,\n";
  BOOST_TEST(league.import(file, english).league == "park-league");
  auto again = league.import(file);
  BOOST_TEST(again.is_empty());
  BOOST_TEST(league.fixtures().rules().rule_set() == "england");
  english.rules.rule_set = "italy";
  BOOST_TEST(league.import(file, english).report.notes.at(0)
             == "The season keeps the rule set 'england'. An import does not change an existing "
                "season's rule set.");
}

BOOST_AUTO_TEST_CASE(
  a_season_that_was_entered_by_mistake_is_removed_as_a_whole_and_may_come_again) {
  importing_league league;
  const auto file = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,0,0\n";
  league.import(file);
  const auto before = league.matches();
  for (auto* id : {"first", "second"}) {
    SeasonRemove remove;
    remove.set_with_results(true);
    league.send(id, remove);
    league.import(file);
    BOOST_TEST(league.matches() == before);
    BOOST_TEST(league.read<LeagueTable>(LeagueTableGet{}).complete());
  }
}

BOOST_AUTO_TEST_CASE(a_match_that_was_awarded_is_won_without_goals_when_the_file_says_by_whom) {
  importing_league league;
  auto report = league
                  .import("date,home,away,score\n2026-09-05,Ash,Bay,H-W\n2026-09-12,Bay,Ash,w/o\n"
                          "2026-09-19,Ash,Cob,3-0 w/o\n")
                  .report;
  BOOST_TEST(league.matches()
             == "ash 0-0 (home walkover) bay 2026-09-05; bay v ash 2026-09-12; ash 3-0 cob "
                "2026-09-19; ");
  BOOST_TEST_REQUIRE(report.notes.size() == 1u);
  BOOST_TEST(report.notes[0]
             == "Bay v Ash was awarded, but the file does not say to which team, so no result is "
                "imported. Enter a score, or H-W or A-W for a home or away walkover.");
}

BOOST_AUTO_TEST_CASE(rules_that_are_written_out_are_those_of_a_new_season) {
  importing_league league;
  server::import_choice written;
  auto& rules = written.written_rules.emplace();
  rules.mutable_points()->set_win(2);
  rules.mutable_points()->set_draw(1);
  rules.set_relegated(1);
  const auto file = head + "2026-09-05,Ash,Bay,2,0\n2026-09-12,Bay,Ash,,\n";
  league.import(file, written);
  BOOST_TEST(league.table() == "Ash 2, Bay 0");
  BOOST_TEST(league.fixtures().rules().rule_set() == "standard");
  BOOST_TEST(league.import(file, written).is_empty());
  BOOST_TEST(league.import(file, written).report.notes.empty());
  rules.mutable_points()->set_win(4);
  BOOST_TEST(league.import(file, written).report.notes.at(0)
             == "The season keeps its own rules, although the file has different settings for "
                "points. To use those, change the season's rules.");
}

BOOST_AUTO_TEST_CASE(a_match_that_is_not_played_is_called_off_in_calendars) {
  importing_league league;
  server::import_choice english;
  english.rules.rule_set = "england";
  league.import("date,time,home,away,hg,ag\n2026-08-21,20:00,Ash,Bay,,\n"
                "2026-12-12,15:00,Bay,Ash,,\n2026-12-19,15:00,Ash,Cob,,\n",
                english);
  const auto calendar
    = [&league] { return server::season_calendar(league.fixtures(), "ash", 0).value_or(""); };
  const auto has = [](const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
  };
  // Eight o'clock of a British summer.
  BOOST_TEST(has(calendar(), "DTSTART:20260821T190000Z"));
  BOOST_TEST(!has(calendar(), "STATUS:CANCELLED"));
  FixtureUpdate move;
  move.set_number(1);
  move.set_date("2026-12-20");
  league.send("move", move);
  FixtureUpdate postpone;
  postpone.set_number(2);
  postpone.set_postponed(true);
  league.send("postpone", postpone);
  ResultCreate annul;
  annul.set_number(3);
  annul.set_abandoned(ANNULLED);
  league.send("annul", annul);
  const auto text = calendar();
  BOOST_TEST(has(text, "SEQUENCE:1\r\nDTSTART:20261220T200000Z"), text);
  BOOST_TEST(has(text, "STATUS:CANCELLED\r\nTRANSP:TRANSPARENT\r\nSUMMARY:Bay – Ash (postponed)"),
             text);
  BOOST_TEST(has(text, "SUMMARY:Ash – Cob (not played)"), text);
}

BOOST_AUTO_TEST_CASE(the_parts_of_a_divided_league_stand_one_above_the_other) {
  for (const auto was_over : {false, true}) {
    importing_league league;
    server::import_choice choice;
    choice.reading.meetings = 1;
    if (was_over)
      league.import(before_split, choice);
    const auto announced = league.import(with_split, {}, true).report.results.size();
    const auto done = league.import(with_split);
    BOOST_TEST(done.report.results.size() == announced);
    BOOST_TEST(has_note(done, "does not say whether points are halved"));
    BOOST_TEST(league.table() == "Ash 15, Bay 6, Cob 9, Dun 0");
    BOOST_TEST(league.fixtures().complete());
    BOOST_TEST(league.import(with_split).is_empty());
    choice.points_halved = true;
    league.import(with_split, choice);
    BOOST_TEST(league.table() == "Ash 10, Bay 3, Cob 7, Dun 0");
    BOOST_TEST(league.import(with_split, choice).is_empty());
  }
}

BOOST_AUTO_TEST_CASE(a_split_that_the_table_does_not_give_is_told) {
  importing_league league;
  server::import_choice choice;
  choice.rules.deductions = {{"Bay", 4}};
  choice.league = "park-league";
  BOOST_TEST(has_note(league.import(with_split, choice), "All matches count in one table"));
  BOOST_TEST(league.table() == "Ash 15, Cob 9, Bay 2, Dun 0");
}

BOOST_AUTO_TEST_CASE(exports_bring_back_rules_splits_and_decisions) {
  importing_league divided;
  server::import_choice choice;
  choice.points_halved = true;
  auto& points = *choice.written_rules.emplace().mutable_points();
  points.set_win(2);
  points.set_draw(1);
  divided.import(with_split, choice);
  BOOST_TEST(divided.table() == "Ash 7, Bay 2, Cob 5, Dun 0");
  check_exports(divided);
  importing_league ended;
  ended.import(before_split + "2026-10-03,Bay,Ash,,\n2026-10-03,Dun,Cob,,\n");
  TableAdjust fine;
  fine.set_team("ash");
  fine.set_points(-4);
  ended.send("fine", fine);
  TeamWithdraw leave;
  leave.set_team("dun");
  ended.send("leave", leave);
  SeasonClose close;
  close.set_how(ON_POINTS_PER_GAME);
  ended.send("close", close);
  check_exports(ended);
}

BOOST_AUTO_TEST_CASE(a_later_meeting_is_not_one_that_was_played) {
  importing_league league;
  server::import_choice choice;
  choice.reading.meetings = 4;
  league.import(scores + "2026-09-05,Ash,Bay,1-0,\n2026-10-05,Bay,Ash,1-0,\n", choice);
  league.import(scores + "2027-01-16,Ash,Bay,1-0,\n2027-02-16,Bay,Ash,0-4,\n", choice);
  BOOST_TEST(league.table() == "Ash 9, Bay 3");
}

BOOST_AUTO_TEST_CASE(corrections_of_every_kind_are_taken_after_the_last_match_and_taken_back) {
  for (const auto& [row, table] : {std::pair{"2026-09-06,Ash,Bay,1-3,\n", "Bay 6, Ash 0"},
                                   std::pair{"2026-09-05,Ash,Bay,void,\n", "Bay 3, Ash 0"},
                                   std::pair{"2026-09-05,Ash,Bay,P-P,\n", "Bay 3, Ash 0"},
                                   std::pair{"2026-09-05,Bay,Ash,0-2,\n", "Ash 3, Bay 3"}})
    BOOST_TEST_CONTEXT(row) {
      importing_league league;
      league.import(scores + "2026-09-05,Ash,Bay,2-0,\n2026-10-05,Bay,Ash,1-0,\n");
      const auto before = league.matches();
      BOOST_TEST(!league.import(scores + row).report.kept.empty());
      BOOST_TEST(league.matches() == before);
      BOOST_TEST(league.import(scores + row, correcting()).report.left_out.empty());
      BOOST_TEST(league.matches() != before);
      BOOST_TEST(league.table() == table);
      BOOST_TEST(league.import(scores + row, correcting()).is_empty());
      BOOST_TEST(league.undo().left_out.empty());
      BOOST_TEST(league.matches() == before);
    }
}

BOOST_AUTO_TEST_CASE(a_postponement_ends_when_the_source_withdraws_it) {
  importing_league league;
  league.import(scores + "2026-09-05,Ash,Bay,P-P,\n");
  league.import(scores + "2026-09-05,Ash,Bay,,\n");
  league.import(scores + "TBC,Cob,Bay,,\n");
  BOOST_TEST(league.matches() == "ash v bay 2026-09-05; cob v bay ; ");
}

BOOST_AUTO_TEST_CASE(a_day_that_somebody_set_stays_when_the_file_adds_a_time) {
  importing_league league;
  league.import(scores + "2026-09-05,Ash,Bay,,\n");
  FixtureUpdate moved;
  moved.set_number(1);
  moved.set_date("2026-12-01");
  league.send("move", moved);
  const auto file = scores + "2026-09-05 15:00,Ash,Bay,,\n";
  const auto both = league.import(file, {}, true).report.kept.at(0);
  BOOST_TEST(both.before == "2026-12-01 15:00");
  BOOST_TEST(both.after == "2026-09-05 15:00");
  league.import(file);
  BOOST_TEST(league.import(file).is_empty());
  BOOST_TEST(league.matches() == "ash v bay 2026-12-01; ");
}

BOOST_AUTO_TEST_CASE(the_teams_of_a_wrong_file_leave_the_table_with_it) {
  importing_league league;
  league.import(scores + "2026-09-05,Ash,Bay,1-0,\n");
  const auto wrong = scores + "2026-09-06,Xen,Yew,2-0,\n";
  league.import(wrong);
  league.undo();
  BOOST_TEST(league.table() == "Ash 3, Bay 0");
  league.import(wrong);
  BOOST_TEST(league.table() == "Xen 3, Ash 3, Bay 0, Yew 0");
}

BOOST_AUTO_TEST_CASE(times_with_an_offset_become_those_of_the_league) {
  importing_league league;
  const auto file = scores + "2026-09-05T23:30:00Z,Ash,Bay,,\n2026-12-05 10:00-12:00,Bay,Ash,,\n";
  BOOST_TEST(has_note(league.import(file, {}, true), "no time zone"));
  server::import_choice english;
  english.rules.rule_set = "england";
  const auto report = league.import(file, english).report;
  BOOST_TEST(report.new_matches.at(0).after == "2026-09-06 00:30");
  BOOST_TEST(report.new_matches.at(1).after == "2026-12-05 10:00");
}

BOOST_AUTO_TEST_CASE(a_match_that_a_nearly_whole_list_lacks_is_named) {
  importing_league league;
  const auto done = league.import(scores
                                  + "2026-09-05,Ash,Bay,0-1,\n2026-09-12,Bay,Cob,0-0,\n"
                                    "2026-09-19,Cob,Ash,0-1,\n2026-09-26,Bay,Ash,1-1,\n"
                                    "2026-10-03,Cob,Bay,1-0,\n");
  BOOST_TEST(has_note(done, "Ash v Cob is missing"));
}

BOOST_AUTO_TEST_CASE(results_that_people_entered_do_not_go_with_an_import) {
  importing_league league;
  league.import(scores + "2026-09-05,Ash,Bay,,\n2026-10-05,Bay,Ash,,\n");
  league.import(scores + "2026-09-06,Ash,Bay,,\n");
  ResultCreate typed;
  typed.set_number(1);
  typed.mutable_score()->set_home(2);
  typed.mutable_score()->set_away(0);
  league.send("typed", typed);
  BOOST_TEST(league.undo().kept.size() == 1u);
  const auto first = league.try_undo();
  BOOST_TEST_REQUIRE(!first.has_value());
  BOOST_TEST(first.error().code == CONFLICT);
  BOOST_TEST(league.table() == "Ash 3, Bay 0");
}

BOOST_AUTO_TEST_CASE(points_a_withdrawal_and_an_end_go_with_their_import_and_come_again) {
  const auto file = before_split + "2026-10-03,Dun,Ash,,\n2026-10-03,Cob,Bay,,\n";
  // Each step has one decision more; results of who withdraws stand in the third.
  for (int step = 0; step < 4; ++step)
    BOOST_TEST_CONTEXT(step) {
      importing_league source;
      source.import(file);
      TableAdjust fine;
      fine.set_team("ash");
      fine.set_points(-4);
      source.send("fine", fine);
      TeamWithdraw leave;
      leave.set_team("dun");
      leave.set_results_stand(step == 2);
      if (step > 0)
        source.send("leave", leave);
      SeasonClose close;
      close.set_how(AS_IT_STANDS);
      if (step == 3)
        source.send("close", close);
      const auto exported = server::fixtures_csv(source.fixtures(), false);

      importing_league league;
      league.import(file);
      const auto before = server::fixtures_csv(league.fixtures(), false);
      league.import(exported);
      BOOST_TEST(league.undo().left_out.empty());
      BOOST_TEST(server::fixtures_csv(league.fixtures(), false) == before);
      league.import(exported);
      BOOST_TEST(league.table() == source.table());
      fine.set_team("bay");
      league.send("own fine", fine);
      league.undo();
      BOOST_TEST(league.table() == "Ash 9, Cob 3, Bay 2, Dun 0");
    }
}

BOOST_AUTO_TEST_CASE(a_split_goes_with_its_import_and_comes_again) {
  for (const auto& first :
       {before_split, scores + "2026-09-05,Ash,Bay,1-0,\n2026-09-05,Cob,Dun,1-0,\n"}) {
    importing_league league;
    league.import(first);
    const auto before = league.matches() + league.table() + league.fixtures().rules().DebugString();
    server::import_choice halved;
    halved.points_halved = true;
    league.import(with_split, halved);
    const auto after = league.table();
    BOOST_TEST(league.fixtures().rules().groups_size() == 2);
    for (auto& x : league.undo().left_out)
      BOOST_ERROR(x.message);
    BOOST_TEST(league.matches() + league.table() + league.fixtures().rules().DebugString()
               == before);
    league.import(with_split, halved);
    BOOST_TEST(league.table() == after);
  }
}

BOOST_AUTO_TEST_CASE(a_result_is_a_persons_again_when_the_file_that_named_it_is_taken_back) {
  // The file corrects it, confirms it, or only moves its match.
  for (const auto* row :
       {"2026-09-05,Ash,Bay,1-0,\n", "2026-09-05,Ash,Bay,2-0,\n", "2026-09-06,Ash,Bay,,\n"})
    BOOST_TEST_CONTEXT(row) {
      importing_league league;
      league.import(scores + "2026-09-05,Ash,Bay,,\n2026-10-05,Bay,Ash,,\n");
      ResultCreate typed;
      typed.set_number(1);
      typed.mutable_score()->set_home(2);
      typed.mutable_score()->set_away(0);
      league.send("typed", typed);
      const auto before = league.matches();
      league.import(scores + row, correcting());
      league.undo();
      BOOST_TEST(league.matches() == before);
      BOOST_TEST(!league.try_undo().has_value());
    }
}

BOOST_AUTO_TEST_CASE(what_people_decided_beside_an_import_stays_theirs_to_take_back) {
  const auto file = before_split + "2026-10-03,Dun,Ash,,\n2026-10-03,Cob,Bay,,\n";
  TableAdjust fine;
  fine.set_team("ash");
  fine.set_points(-4);
  importing_league source;
  source.import(file);
  source.send("fine", fine);

  importing_league league;
  league.import(file);
  fine.set_team("bay");
  league.send("own fine", fine);
  league.import(server::fixtures_csv(source.fixtures(), false));
  TeamWithdraw leave;
  leave.set_team("dun");
  league.send("leave", leave);
  league.undo();
  for (const auto* team : {"dun", "bay"}) {
    BOOST_TEST_REQUIRE(!league.try_undo().has_value());
    DecisionUndo back;
    back.set_team(team);
    league.send(team, back);
  }
  BOOST_TEST(league.table() == "Ash 9, Bay 6, Cob 3, Dun 0");
  league.undo();
}

BOOST_AUTO_TEST_CASE(results_without_days_go_to_the_matches_that_the_league_has) {
  importing_league league;
  const std::string results = "Ash 2-1 Bay\nBay 0-0 Cob\nCob 1-0 Bay\n";
  BOOST_TEST(league.import(results, {}, true).report.questions.size() == 1U);
  league.import(head + "2026-09-05,Ash,Bay,,\n2026-09-12,Bay,Cob,,\n2026-09-19,Cob,Ash,,\n");
  const auto done = league.import(results);
  BOOST_TEST(done.report.left_out.at(0).message
             == "park.csv, line 3: This result has no date, and the fixture list has no date for "
                "the match. Add the date.");
  BOOST_TEST(league.matches()
             == "ash 2-1 bay 2026-09-05; bay 0-0 cob 2026-09-12; cob v ash 2026-09-19; ");
  BOOST_TEST(league.import(results).is_empty());
}

BOOST_AUTO_TEST_CASE(a_reversal_survives_the_same_file_and_takes_its_results_the_other_way_round) {
  for (const bool with_return_match : {false, true}) {
    importing_league league;
    const std::string list = "date,home,away,score,ground\n2026-09-05,Ash,Bay,,Ash Park\n"
                             "2026-09-12,Bay,Ash,,Bay Road\n";
    league.import(list);
    FixturesChange reversal;
    auto& change = *reversal.add_matches();
    change.set_number(1);
    change.set_reverse(true);
    change.set_with_return_match(with_return_match);
    league.send("reverse", reversal);
    const std::string second
      = with_return_match ? "ash v bay 2026-09-12; " : "bay v ash 2026-09-12; ";
    BOOST_TEST(league.matches() == "bay v ash 2026-09-05; " + second);
    const auto again = league.import(list);
    BOOST_TEST(again.is_empty());
    BOOST_TEST(has_note(again, "Ash v Bay has been reversed"));
    league.import("date,home,away,score,ground\n2026-09-05,Ash,Bay,2-1,Ash Park\n"
                  "2026-09-12,Bay,Ash,,Bay Road\n");
    BOOST_TEST(league.matches() == "bay 1-2 ash 2026-09-05; " + second);
    BOOST_TEST(league.fixtures().fixtures(0).ground() == "");
    BOOST_TEST(league.table() == "Ash 3, Bay 0");
  }
}

BOOST_AUTO_TEST_CASE(a_file_does_not_bring_back_meetings_that_the_league_dropped) {
  importing_league league;
  const auto list = head
                    + "2026-09-05,Ash,Bay,1,0\n2026-09-12,Bay,Cob,,\n2026-09-19,Cob,Ash,,\n"
                      "2026-09-26,Bay,Ash,2,0\n2026-10-03,Cob,Bay,,\n2026-10-10,Ash,Cob,,\n";
  league.import(list);
  SeasonUpdate once;
  once.mutable_rules()->set_meetings(1);
  once.add_mask("meetings");
  league.send("once", once);
  BOOST_TEST(league.table() == "Ash 3, Cob 0, Bay 0");
  league.import(list);
  BOOST_TEST(league.fixtures().rules().meetings() == 1U);
  BOOST_TEST(league.table() == "Ash 3, Cob 0, Bay 0");
  once.mutable_rules()->set_meetings(2);
  league.send("twice", once);
  BOOST_TEST(league.table() == "Bay 3, Ash 3, Cob 0");
}

BOOST_AUTO_TEST_CASE(exports_name_pitches_and_deciders_and_a_copy_keeps_the_decider) {
  importing_league league;
  league.import(head + "2026-09-05,Ash,Bay,1,0\n2026-09-12,Bay,Ash,1,0\n");
  FixtureAdd decider;
  decider.set_home("ash");
  decider.set_away("bay");
  decider.set_date("2026-09-19");
  decider.set_ground("Town Park");
  decider.set_pitch("Pitch 2");
  decider.set_decider(true);
  league.send("decider", decider);
  const auto list = league.fixtures();
  const auto calendar = server::season_calendar(list, "ash", 0).value();
  BOOST_TEST(calendar.find("LOCATION:Town Park\\, Pitch 2") != std::string::npos, calendar);
  BOOST_TEST(calendar.find("a decider") != std::string::npos, calendar);
  const auto csv = server::fixtures_csv(list, false, {});
  BOOST_TEST(csv.find("season_rules,pitch,decider") != std::string::npos, csv);
  BOOST_TEST(csv.find("Pitch 2,true") != std::string::npos, csv);
  BOOST_TEST(league.import(csv).is_empty());
  importing_league copy;
  copy.import(csv);
  BOOST_TEST(copy.matches() == league.matches());
  BOOST_TEST(copy.fixtures().fixtures(2).decider());
}
