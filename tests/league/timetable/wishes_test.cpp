// What a league secretary wishes, and the fixture list that comes of it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "league/timetable/draft_text.hpp"
#include "league/timetable/season_draft.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "league/timetable/wishes.hpp"

using namespace std::chrono_literals;
using namespace touchline::timetable;

namespace {

constexpr calendar_day today{2026y / 7 / 1};

season_wishes wishes_of(const std::string& text) {
  auto read = read_wishes(text, today);
  BOOST_REQUIRE_MESSAGE(read, read.error());
  return *read;
}

season_draft draft_of(const season_wishes& wishes, std::uint64_t steps = 1'000'000) {
  auto made = draft_season(wishes, {1, steps, {}});
  BOOST_REQUIRE_MESSAGE(made, made.error());
  return *made;
}

std::string error_of(const std::string& text) {
  const auto read = read_wishes(text, today);
  return read ? std::string{"none"} : read.error();
}

std::vector<std::string> days_of(const std::string& text) {
  const auto read = read_days(text, today);
  std::vector<std::string> found;
  if (!read)
    return {read.error()};
  for (const auto& range : *read)
    found.push_back(date_text(range.first)
                    + (range.first == range.last ? "" : " to " + date_text(range.last)));
  return found;
}

using texts = std::vector<std::string>;

const std::string division = R"(league: Northern Division
teams: Ashby Town, Barton Rovers, Calder Vale, Denholme, Eastwick United, Farrow Park
teams: Glossop Road, Hazelmere, Ivybridge Star, Kelby, Langton Albion, Moorside
days: Saturday 15:00
from: 5 September 2026
until: 15 May 2027
winter break: 19 December to 9 January
ground: Recreation Ground = Ashby Town, Barton Rovers
ground: Moor Lane = Kelby, Moorside
closed: Ashby Town on 10 October, 14 November, 6 February, 3 April
closed: Barton Rovers on 19 September, 7 November, 30 January, 10 April
closed: Calder Vale on 3, 24 October, 20 March, 27 March
closed: Denholme on 26 September, 28 November, 13 February, 24 April
closed: Eastwick United on 12 September, 21 November, 23 January, 1 May
closed: Farrow Park on 17 October, 5 December, 20 February, 27 March
closed: Glossop Road on 5 September, 31 October, 27 February, 17 April
closed: Hazelmere on 10 October, 12 December, 6 March, 3 April
closed: Ivybridge Star on 19 September, 14 November, 16 January, 13 March
closed: Kelby on 26 September, 24 October, 23 January, 20 March
closed: Langton Albion on 3 October, 7 November, 6 February, 10 April
closed: Moorside on 12 September, 28 November, 30 January, 27 March
)";

} // namespace

BOOST_AUTO_TEST_SUITE(wishes_test)

BOOST_AUTO_TEST_CASE(days_are_read_as_people_write_them) {
  BOOST_TEST(days_of("5 September") == texts{"2026-09-05"});
  BOOST_TEST(days_of("Sat 5th Sept. 2026") == texts{"2026-09-05"});
  BOOST_TEST(days_of("2026-09-05") == texts{"2026-09-05"});
  BOOST_TEST(days_of("05/09/2026, 5.9.26") == (texts{"2026-09-05", "2026-09-05"}));
  BOOST_TEST(days_of("5, 12 and 19 September")
             == (texts{"2026-09-05", "2026-09-12", "2026-09-19"}));
  BOOST_TEST(days_of("20 December \xe2\x80\x93 9 January") == texts{"2026-12-20 to 2027-01-09"});
  BOOST_TEST(days_of("3 May") == texts{"2027-05-03"});
  BOOST_TEST(
    days_of("Sunday 5 September 2026")
    == texts{
      "\"sunday 5 september 2026\" has the wrong weekday. That date is Sat 5 September 2026"});
  // std::chrono::year would keep the lowest 16 bits, which are 2026.
  BOOST_TEST(days_of("5.9.67562").at(0).starts_with("\"5.9.67562\" is not a valid date"));
  BOOST_TEST(days_of("31 September") == texts{"\"31 september\" is not a valid date"});
  BOOST_TEST(
    days_of("soon")
    == texts{"\"soon\" is not a valid date. Write it like 5 September 2026 or 2026-09-05"});
}

BOOST_AUTO_TEST_CASE(kick_off_times_are_read_as_people_write_them) {
  for (const auto* text : {"15:00", "3pm", "three", "3", "15.00", "3:00 pm", "3 o'clock"})
    BOOST_TEST(read_time(text).value_or(0) == 15U * 60, text);
  BOOST_TEST(read_time("10:30").value_or(0) == 630U);
  BOOST_TEST(!read_time("25:00"));
  BOOST_TEST(!read_time("late"));
}

BOOST_AUTO_TEST_CASE(one_sentence_is_enough_for_a_season) {
  const auto wishes = wishes_of("twelve clubs, Saturdays at three, from 5 September");
  const auto draft = draft_of(wishes);
  BOOST_TEST(draft.matches.size() == 132U);
  std::set<calendar_day> days;
  for (const auto& match : draft.matches) {
    days.insert(match.day);
    BOOST_TEST((std::chrono::weekday{match.day} == std::chrono::Saturday));
    BOOST_TEST(match.kick_off == 15U * 60);
  }
  BOOST_TEST(days.size() == 22U);
  BOOST_TEST(date_text(*days.begin()) == "2026-09-05");
  BOOST_TEST(report_text(wishes, draft) == "All scheduling rules are met.\n");
}

BOOST_AUTO_TEST_CASE(a_season_with_days_to_spare_is_played_in_whole_rounds) {
  for (const auto* teams : {"8", "10", "14"}) {
    const auto wishes = wishes_of(std::string{"teams: "} + teams
                                  + "\nfrom: 5 September 2026\nuntil: 24 April 2027\n");
    const auto draft = draft_of(wishes, 4'000'000);
    BOOST_TEST(report_text(wishes, draft) == "All scheduling rules are met.\n");
    std::map<calendar_day, std::size_t> matches;
    for (const auto& match : draft.matches)
      ++matches[match.day];
    BOOST_TEST(matches.size() == 2 * (wishes.teams.size() - 1));
    for (const auto& [day, count] : matches)
      BOOST_TEST(count == wishes.teams.size() / 2, date_text(day));
  }
}

BOOST_AUTO_TEST_CASE(an_amateur_division_gets_everything_that_it_wishes) {
  const auto wishes = wishes_of(division);
  const auto draft = draft_of(wishes, 2'000'000);
  // Keeping 22 rounds costs some breaks.
  for (const auto& one : draft.unmet)
    BOOST_TEST(wishes.wishes[one.wish].is_usual, report_text(wishes, draft));
  BOOST_TEST(std::ranges::max(draft.matches, {}, &drafted_match::round).round == 22U);
  std::map<std::pair<calendar_day, std::string>, int> at_ground;
  std::map<std::pair<calendar_day, int>, int> plays;
  for (const auto& match : draft.matches) {
    ++plays[{match.day, match.home}];
    ++plays[{match.day, match.away}];
    if (!match.ground.empty())
      BOOST_TEST((++at_ground[{match.day, match.ground}]) == 1);
    for (const auto& one : wishes.wishes)
      if (one.kind == wish_kind::closed)
        for (const auto& range : one.days) {
          const auto concerned = one.teams.empty()
                                 || std::count(one.teams.begin(), one.teams.end(), match.home) > 0
                                 || std::count(one.teams.begin(), one.teams.end(), match.away) > 0;
          BOOST_TEST(!(concerned && range.contains(match.day)), one.text);
        }
  }
  BOOST_TEST(draft.matches.size() == 132U);
  BOOST_TEST(plays.size() == 264U);
}

BOOST_AUTO_TEST_CASE(derbies_fixed_matches_and_venues_are_where_they_are_wished) {
  const auto wishes = wishes_of("teams: Ashby, Barton, Calder, Denholme, Eastwick, Farrow\n"
                                "days: Saturday 14:30, Sunday 11:00\n"
                                "from: 5 September 2026\n"
                                "match: Ashby - Barton on 26 September 12:15\n"
                                "match: Barton v Ashby not on 7 November\n"
                                "at home: Calder on 5 September\n"
                                "away: Denholme on 12 September\n"
                                "in turn: Eastwick, Farrow\n"
                                "closed: Farrow on 19 September\n");
  const auto draft = draft_of(wishes, 300'000);
  BOOST_TEST(report_text(wishes, draft) == "All scheduling rules are met.\n");
  const auto on = [&](int home, const std::string& day) {
    return std::find_if(draft.matches.begin(), draft.matches.end(), [&](const auto& match) {
      return match.home == home && date_text(match.day) == day;
    });
  };
  BOOST_REQUIRE((on(0, "2026-09-26") != draft.matches.end()));
  BOOST_TEST(on(0, "2026-09-26")->away == 1);
  BOOST_TEST(time_text(on(0, "2026-09-26")->kick_off) == "12:15");
  BOOST_TEST((on(2, "2026-09-05") != draft.matches.end()));
  // Farrow plays that weekend, but on Sunday.
  const auto on_sunday
    = std::any_of(draft.matches.begin(), draft.matches.end(), [&](const auto& match) {
        return (match.home == 5 || match.away == 5) && date_text(match.day) == "2026-09-20";
      });
  BOOST_TEST(on_sunday);
}

BOOST_AUTO_TEST_CASE(a_season_that_is_too_short_says_what_would_have_to_give) {
  const auto wishes = wishes_of("teams: 12\nfrom: 5 September 2026\nuntil: 30 January 2027\n"
                                "winter break: 19 December to 9 January\n");
  const auto draft = draft_season(wishes, {});
  BOOST_REQUIRE(!draft);
  BOOST_TEST(
    draft.error()
    == "12 teams that meet twice play 22 rounds, but from Sat 5 September 2026 to Sat 30 January "
       "2027 the number of available weekends is only 18, which is 4 too few. Start the season "
       "earlier or end it later, or reopen the dates on line 4 (winter break: 19 December to 9 "
       "January), or allow midweek rounds (\"midweek: Wednesday 19:30\"), or let teams meet once.");
}

BOOST_AUTO_TEST_CASE(wishes_that_contradict_each_other_are_named_and_no_others) {
  const auto wishes = wishes_of("teams: Ashby, Barton, Calder, Denholme\n"
                                "from: 5 September 2026\n"
                                "closed: Calder on 3 October\n"
                                "match: Ashby - Barton on 12 September\n"
                                "match: Ashby - Denholme on 12 September\n"
                                "at home: Barton on 5 September\n");
  const auto draft = draft_of(wishes, 300'000);
  std::vector<std::uint32_t> lines;
  for (const auto wish : draft.contradiction)
    lines.push_back(wishes.wishes[wish].line);
  BOOST_TEST(lines == (std::vector<std::uint32_t>{4, 5}));
}

BOOST_AUTO_TEST_CASE(a_list_is_mended_with_few_changes) {
  const std::string season = "teams: Ashby, Barton, Calder, Denholme, Eastwick, Farrow\n"
                             "from: 5 September 2026\nuntil: 30 January 2027\n";
  const auto before = draft_of(wishes_of(season));
  auto text = season + "closed: 3 October\n";
  const auto names = wishes_of(season).teams;
  for (const auto& match : before.matches)
    text += (match.round < 3 ? "played: " : "listed: ") + names[match.home] + " - "
            + names[match.away] + " on " + date_text(match.day) + '\n';
  const auto wishes = wishes_of(text);
  const auto after = draft_of(wishes);
  std::size_t moved = 0;
  std::size_t gone = 0;
  for (const auto& match : before.matches) {
    const auto stays
      = std::any_of(after.matches.begin(), after.matches.end(), [&](const auto& one) {
          return one.day == match.day && one.home == match.home && one.away == match.away;
        });
    moved += stays ? 0U : 1U;
    gone += date_text(match.day) == "2026-10-03" ? 1U : 0U;
    BOOST_TEST((match.round >= 3 || stays));
  }
  BOOST_TEST(gone > 0U);
  BOOST_TEST(moved == gone);
  BOOST_TEST(report_text(wishes, after).find(std::to_string(gone) + " match") == 0U);
}

BOOST_AUTO_TEST_CASE(what_is_not_understood_is_named_with_its_line) {
  const std::string start = "teams: Ashby, Barton, Calder, Denholme\nfrom: 5 September\n";
  BOOST_TEST(error_of(start + "closed: Ashbi on 3 October")
             == "line 3: \"Ashbi on 3 October\" must name a team or a ground and one or more "
                "dates, as in \"Ashby on 10 October\"");
  BOOST_TEST(
    error_of(start + "wish you were here").find("line 3: \"wish you were here\" was not recognised")
    == 0U);
  BOOST_TEST(error_of(start + "teams: Ashby") == "line 3: the team Ashby is listed twice");
  BOOST_TEST(error_of("teams: Ashby, Barton")
             == "the season's start date is missing. Write it like \"from: 5 September\"");
  BOOST_TEST(error_of(start + "match: Ashby - Ashby on 3 October").find("two of the teams")
             != texts::value_type::npos);
}

BOOST_AUTO_TEST_CASE(cells_of_a_list_are_text_in_every_spreadsheet) {
  const auto wishes = wishes_of("teams: =1+1, \"The\" Rovers\nfrom: 5 September\n");
  const auto text = list_csv(wishes, draft_of(wishes, 1000));
  BOOST_TEST(text.find("'=1+1") != std::string::npos);
  BOOST_TEST(text.find("\"\"\"The\"\" Rovers\"") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(matches_on_one_pitch_follow_one_another) {
  const auto times_of = [](const std::string& more) {
    const auto draft = draft_of(wishes_of("teams: A, B, C, D\nfrom: 5 September 2026\n" + more));
    BOOST_TEST(draft.unmet.empty());
    texts found{time_text(draft.matches[0].kick_off), time_text(draft.matches[1].kick_off)};
    std::ranges::sort(found);
    return found[0] + ' ' + found[1];
  };
  BOOST_TEST(times_of("ground: Rec = A, B, C, D (2 a day)") == "13:00 15:00");
  BOOST_TEST(times_of("ground: Rec = A, B\nground: rec = B, C, D (2 a day)") == "13:00 15:00");
  BOOST_TEST(times_of("ground: Rec = A, B, C, D (2 a day)\nmatch: A - B on 5 September\n"
                      "match: C - D on 5 September 15:00")
             == "13:00 15:00");
  BOOST_TEST(times_of("ground: Rec = A, B, C, D (2 pitches)") == "15:00 15:00");
  BOOST_TEST(times_of("days: Sunday 10:00, Sunday 11:15\nground: Rec = A, B, C, D (2 a day)")
             == "10:00 11:15");
  BOOST_TEST(
    error_of("teams: A, B\nfrom: 5 September\nground: Rec (2 a day)")
    == "line 3: no team is listed as playing at Rec. List its teams, as in \"Rec = A, B\"");
}

BOOST_AUTO_TEST_CASE(a_ground_that_another_division_fills_is_named_in_the_contradiction) {
  const known_grounds known{
    {{"Ash", "Moor Lane"}},
    {{"moor lane", calendar_day{2026y / 9 / 5}, {}, "Division One", "Yew"}}};
  const auto wishes = read_wishes("from: 5 September 2026\nground: Moor Lane (1 a day)\n"
                                  "at home: Ash on 5 September",
                                  today, {"Ash", "Bay", "Cob", "Dun"}, known);
  BOOST_TEST_REQUIRE(wishes.has_value());
  const auto draft = draft_of(*wishes, 300'000);
  BOOST_TEST_REQUIRE(draft.contradiction.size() == 2u);
  BOOST_TEST(wishes->wishes[draft.contradiction[0]].line == 3u);
  BOOST_TEST(
    wishes->wishes[draft.contradiction[1]].text.starts_with("Division One plays at Moor Lane"));
}

BOOST_AUTO_TEST_CASE(a_listed_match_leaves_a_closed_saturday_for_the_sunday) {
  const auto draft = draft_of(wishes_of("teams: Ash, Bay\nfrom: 5 September 2026\n"
                                        "days: Saturday 15:00, Sunday 11:00\n"
                                        "closed: Ash on 5 September\n"
                                        "listed: Ash - Bay on 5 September 15:00\n"
                                        "listed: Bay - Ash on 12 September 15:00"));
  BOOST_TEST(date_text(draft.matches[0].day) == "2026-09-06");
  BOOST_TEST(draft.unmet.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_ground_in_two_lines_must_be_kept_if_one_of_them_must) {
  const auto wishes = wishes_of("teams: A, B, C, D\nfrom: 5 September 2026\n"
                                "ground: Rec = A, B (if possible)\nground: Rec = C, D");
  BOOST_TEST(wishes.wishes.front().must);
}

BOOST_AUTO_TEST_CASE(days_are_read_as_notes_to_clubs_have_them) {
  const std::map<std::string, texts> cases{
    {"10th October.", {"2026-10-10"}},
    {"Saturday, October 10, 2026", {"2026-10-10"}},
    {"10-Oct-2026", {"2026-10-10"}},
    {"10-12 October", {"2026-10-10 to 2026-10-12"}},
    {"19 Dec-9 Jan inclusive", {"2026-12-19 to 2027-01-09"}},
    {"19/12-9/1", {"2026-12-19 to 2027-01-09"}},
    {"October 3, 10, November 7", {"2026-10-03", "2026-10-10", "2026-11-07"}},
    {"20 June to 12 July", {"2026-06-20 to 2026-07-12"}},
    {"February", {"2027-02-01 to 2027-02-28"}},
    {"before 19 September, after April", {"2026-07-01 to 2026-09-18", "2027-05-01 to 2029-03-30"}},
    {"Easter and New Year's Day", {"2027-03-26 to 2027-03-29", "2027-01-01"}},
    {"Christmas to 9 January", {"2026-12-24 to 2027-01-09"}}};
  for (const auto& [written, meant] : cases)
    BOOST_TEST(days_of(written) == meant, written << ": " << days_of(written).front());
  for (const auto easter : {1981y / 4 / 19, 2038y / 4 / 25, 2049y / 4 / 18, 2285y / 3 / 22})
    BOOST_TEST(date_text(read_days("Easter Sunday", easter.year() / 1 / 1).value().front().first)
               == date_text(easter));
}

BOOST_AUTO_TEST_CASE(no_part_of_a_wish_is_passed_over) {
  const std::string start = "teams: Ash, Bay\nfrom: 5 September 2026\n";
  const auto wish_of
    = [&](const std::string& line) { return wishes_of(start + line).wishes.at(0); };
  BOOST_TEST(wish_of("not at home: Ash from 1 May").days.at(0).contains(2027y / 5 / 8));
  BOOST_TEST(wish_of("match: Ash v Bay on Boxing Day at 1pm").kick_off.value_or(0) == 13U * 60);
  BOOST_TEST(wish_of("match: Ash v Bay not before October").days.at(0).contains(2026y / 9 / 26));
  BOOST_TEST(wish_of("ground: Pitch #2 = Ash # theirs").ground == "Pitch #2");
  BOOST_TEST(error_of(start + "match: Ash - Bay on 3 October 25:00")
             == "line 3: \"25:00\" is not a valid kick-off time. Write it like 15:00");
  BOOST_TEST(error_of(start + "teams: C" + '\0')
               .starts_with("line 3: the line contains a control character"));
}

BOOST_AUTO_TEST_CASE(what_is_broken_within_a_weekend_is_reported_with_its_causes) {
  const auto causes = [](const std::string& more) {
    const auto wishes = wishes_of(
      "teams: Ash, Bay, Cob, Dun\nfrom: 5 September 2026\ndays: Saturday, Sunday\n" + more);
    const auto draft = draft_of(wishes, 200'000);
    BOOST_TEST(is_playable(wishes, draft) == draft.contradiction.empty(), more);
    return draft.contradiction.size();
  };
  const std::string both
    = "match: Ash - Bay on 5 September 15:00\nmatch: Cob - Dun on 5 September 15:30\n";
  BOOST_TEST(causes(both + "ground: Rec = Ash, Cob (2 a day)") == 3U);
  BOOST_TEST(causes(both + "ground: Rec = Ash, Cob (1 a day)") == 3U);
  BOOST_TEST(causes(both + "ground: Rec = Ash, Cob (2 pitches)") == 0U);
  BOOST_TEST(causes(both + "closed: Bay on 5 September") == 2U);
  BOOST_TEST(causes("at home: Ash on 9 September") == 1U);
  BOOST_TEST(causes("at home: Ash on 6 September") == 0U);
  BOOST_TEST(causes("match: Ash - Bay on 5 December") == 0U);
}

BOOST_AUTO_TEST_CASE(a_kept_match_makes_room_for_another_division_at_its_own_venue) {
  const calendar_day first{2026y / 9 / 5};
  const known_grounds known{{{"Ash", "Rec"}, {"Bay", "Moor"}},
                            {{"Moor", first, 15 * 60, "Division One", "Yew"}},
                            {{"Ash", "Bay", first, "Moor"}}};
  const auto report = [&](const std::string& ground) {
    const auto wishes = read_wishes("from: 5 September\nuntil: 19 September\n"
                                    "listed: Ash - Bay on 5 September 15:00\n"
                                    "listed: Bay - Ash on 12 September 15:00\n"
                                      + ground,
                                    today, {"Ash", "Bay"}, known)
                          .value();
    return report_text(wishes, draft_of(wishes, 200'000));
  };
  BOOST_TEST(report("ground: Moor (2 a day)")
             == "1 match moves:\n  Ash v Bay on Sat 5 September 2026 moves to 13:00.\nAll "
                "scheduling rules are met.\n");
  BOOST_TEST(report("")
             == "1 match moves:\n  Ash v Bay moves from Sat 5 September 2026 to Sat 19 September "
                "2026.\nAll scheduling rules are met.\n");
}
