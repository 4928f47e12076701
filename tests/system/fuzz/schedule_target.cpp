// Scheduling rules and RobinX instances, up to a first fixture list, and cron expressions.
#include "actors/runtime/schedules/cron_expression.hpp"
#include "league/timetable/draft_text.hpp"
#include "league/timetable/first_timetable.hpp"
#include "league/timetable/robinx.hpp"
#include "league/timetable/score.hpp"
#include "messages/runtime/text.hpp"
#include "tests/system/fuzz/fuzz_target.hpp"

#include <array>

namespace touchline::fuzz {

namespace {

enum choice : uint8_t { of_rules, of_robinx, of_cron };

/// Larger divisions are read but not drafted, which would slow the fuzzer down.
constexpr size_t max_drafted_teams = 6;

bool refused(const std::string& reason) {
  must(!reason.empty(), "a refusal gives a reason");
  return false;
}

bool take_rules(std::string_view text) {
  const auto rules = timetable::read_wishes(text, std::chrono::year{2026} / 7 / 1);
  if (!rules)
    return refused(rules.error());
  const auto teams = rules->teams.size();
  must(teams >= 2 && teams <= timetable::most_teams, "the number of teams is within its limits");
  for (const auto& x : rules->wishes)
    for (const auto team : x.teams)
      must(team < teams, "a rule names only the division's teams");
  if (teams > max_drafted_teams)
    return true;
  const auto draft
    = timetable::draft_season(*rules, {.steps = 100, .report = [](const auto&) { return false; }});
  if (!draft)
    return refused(draft.error());
  must(!timetable::report_text(*rules, *draft).empty(), "a draft has a report");
  must(!count_code_points(text) || count_code_points(timetable::list_csv(*rules, *draft)),
       "a fixture list is UTF-8");
  return true;
}

bool take_robinx(std::string_view text) {
  const auto instance = timetable::read_robinx(text);
  if (!instance)
    return refused(instance.error());
  const auto& rules = instance->rules;
  const auto matches = timetable::first_timetable(rules, 0);
  must(matches.size() == rules.teams * rules.matches_of_a_team() / 2, "every match is placed");
  for (const auto& x : matches)
    must(x.slot < instance->slots.size() && x.home < instance->teams.size()
           && x.away < instance->teams.size(),
         "a match has a slot and teams of the instance");
  const auto cost = timetable::cost_of(rules, timetable::broken_rules(rules, matches));
  must(cost.hard >= 0 && cost.soft >= 0, "penalties are not negative");
  timetable::write_robinx_solution(*instance, matches, cost);
  return true;
}

bool take_cron(std::string_view text) {
  constexpr std::array zones{"UTC", "Europe/London", "Australia/Lord_Howe"};
  const auto* zone = zones.at(take_choice(text) % zones.size());
  const auto cron = actors::cron_expression::parse(text, zone);
  if (!cron)
    return refused(cron.error());
  // Just before London's clocks go back in 2026, and forward in 2027.
  for (const int64_t now_ms : {1'792'889'940'000, 1'806'195'540'000}) {
    const auto first = cron->next_after(now_ms);
    const auto second = cron->next_after(first);
    must(now_ms < first && first < second, "runs move forward");
    must(cron->next_after(first - 1) == first, "a run does not depend on when it is looked up");
    must(cron->last_since(first, second) == second, "the last run is one of the next runs");
  }
  return true;
}

/// Whether the input is accepted.
bool take_schedule(std::string_view input) {
  const auto how = take_choice(input);
  if (how == of_rules)
    return take_rules(input);
  return how == of_robinx ? take_robinx(input) : take_cron(input);
}

} // namespace

void take(std::string_view input) {
  take_schedule(input);
}

std::vector<std::string> seeds() {
  auto instance = project_file("tests/data/timetabling/small.xml");
  instance.insert(instance.find("<CA1"), R"(
<CA2 max="1" mode1="HA" penalty="5" slots="0;1" teams1="0" teams2="1;2" type="SOFT"/>
<CA3 intp="3" max="2" mode1="A" penalty="1" teams1="0" teams2="1;2;3" type="HARD"/>
<BR1 intp="0" mode2="HA" penalty="1" slots="2" teams="1" type="HARD"/>
<BR2 intp="4" penalty="10" slots="1;2;3" teams="0;1" type="SOFT"/>
<FA2 intp="2" penalty="10" slots="1;2;3" teams="0;1" type="SOFT"/>
<SE1 min="2" penalty="10" teams="0;1" type="SOFT"/>)");
  std::vector out{chosen(of_robinx, instance),
                  chosen(of_rules, "twelve clubs, Saturdays at three, from 2026-09-05")};
  for (const auto* rules :
       {"league: North\nuntil: 15 May 2027\ndays: Saturday 15:00, Sunday 11:00\nmeetings: 3",
        "midweek: Wednesday 18:30 in 7 April to 31 May\nkick-off: 14:00 from November to January",
        "home day: Ash on Friday 19:45\nat home: Bay on 5 September (if possible)",
        "winter break: 19 December to 9 January\nclosed: Easter\nclosed: Ash on 10/10/2026",
        "in turn: Ash, Bay\ntogether: Cob, Dale\nground: Moor Lane = Ash, Bay (2 pitches)",
        "match: Ash - Bay on 26 September 12:30\nderby: Cob - Dale not on the first or last day",
        "return match: after 2 rounds\nin a row: 2\nbreaks: 30\n# A comment",
        "No matches between 19 December and 2 January.\nAsh and Bay share Moor Lane."})
    out.push_back(chosen(
      of_rules, std::string{"teams: Ash, Bay, Cob, Dale\nfrom: 5 September 2026\n"} + rules));
  for (uint8_t zone = 0;
       const auto* text : {"0 6 29 2 *", "30 1 * * sun", "*/15 * 1-7,28 JAN-oct 1-5/2"})
    out.push_back(chosen(of_cron, chosen(zone++, text)));
  for (const auto& x : out)
    must(take_schedule(x), "a seed is accepted");
  return out;
}

} // namespace touchline::fuzz
