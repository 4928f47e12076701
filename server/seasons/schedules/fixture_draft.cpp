#include "server/seasons/schedules/fixture_draft.hpp"

#include "league/timetable/draft_text.hpp"
#include "server/seasons/schedules/league_grounds.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/seasons/schedules/wished_list.hpp"

#include <sys/resource.h>

namespace touchline::server {

namespace {

Draft describe_draft(const drafted_list& made) {
  const auto describe = [&made](size_t number, auto& rule) {
    const auto& x = made.wishes.wishes[number];
    rule.set_line(static_cast<uint32_t>(x.line));
    rule.set_wish(x.text);
    rule.set_must(x.must);
  };
  Draft out;
  *out.mutable_list() = made.list;
  out.set_playable(timetable::is_playable(made.wishes, made.draft));
  for (const auto& x : made.draft.unmet) {
    auto& unmet = *out.add_unmet();
    describe(x.wish, unmet);
    for (const auto place : x.matches)
      unmet.add_matches(made.numbers[place]);
    for (const auto number : x.instead)
      describe(number, *unmet.add_instead());
  }
  for (const auto number : made.draft.contradiction)
    describe(number, *out.add_contradiction());
  out.set_report(timetable::report_text(made.wishes, made.draft));
  return out;
}

} // namespace

void lower_search_priority() {
  constexpr int modest = 10;
  ::setpriority(PRIO_PROCESS, 0, modest);
}

query_result<Wishes> draft_fixture_list(const Wishes& asked, const league_query& query) {
  const uint64_t seconds = asked.has_seconds() ? asked.seconds() : 2;
  if (seconds == 0 || seconds > max_draft_seconds)
    return query.invalid("seconds", "The search can take 1 to " + std::to_string(max_draft_seconds)
                                      + " seconds.");
  if (asked.wishes().empty())
    return query.invalid(
      "wishes", phrase("route.no-scheduling-rules", "Enter at least one scheduling rule."));
  lower_search_priority();
  auto about = read_wished_season(query.access, asked.league(), asked.season());
  if (!about)
    return tl::unexpected{about.error()};
  if (!asked.teams().empty())
    about->teams.assign(asked.teams().begin(), asked.teams().end());
  timetable::draft_options how;
  how.seed = asked.seed();
  how.steps = seconds * timetable::draft_steps_a_second;
  const auto made = draft_list(asked.wishes(), *about, today_in(about->time_zone), how);
  if (!made)
    return query.invalid("wishes", made.error());
  return describe_draft(*made);
}

} // namespace touchline::server
