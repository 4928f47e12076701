// The cup in which parallel divisions play off. It is an ordinary cup whose teams the league sets.
#include "actors/league/calendar.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"

#include <algorithm>
#include <bit>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// The ties and days are those of a division's own play-offs.
CupFormat shared_play_off_format(const SharedPlayOff& play_off) {
  CupFormat format;
  format.set_draw(RESEEDED);
  format.mutable_rules()->set_format(TWO_LEGS);
  const auto last_day = parse_date(play_off.last_day());
  const auto rounds
    = static_cast<size_t>(std::bit_width(static_cast<unsigned>(play_off.teams_size()) - 1));
  for (size_t i = 0; last_day && i < rounds; ++i) {
    auto& round = *format.add_rounds();
    if (i + 1 < rounds)
      round.add_dates(to_text(std::chrono::sys_days{*last_day} + play_off_day(i, true)));
    round.add_dates(to_text(std::chrono::sys_days{*last_day} + play_off_day(i, false)));
  }
  return format;
}

/// The cup's own commands do the work. Nobody waits for their answers.
decided<event> follow_shared_qualifiers(const state& now, const SeasonPlaces& message,
                                        const header& head) {
  const auto& play_off = message.play_off();
  const auto run = [&](auto command) {
    command.set_league(message.league());
    command.set_season(message.season());
    return fixture_manager::decide(now, command, head).map([](decision<event> made) {
      decision<event> result;
      result.events = std::move(made.events);
      result.messages = std::move(made.messages);
      return result;
    });
  };
  if (play_off.teams().empty()) {
    SeasonRemove remove;
    remove.set_with_results(true);
    return run(remove);
  }
  if (season_exists(now)) {
    CupUpdate update;
    *update.mutable_teams() = play_off.teams();
    if (play_off.teams_size() != now.division().shared_play_off().teams_size())
      *update.mutable_format() = shared_play_off_format(play_off);
    update.set_confirm(true);
    return run(update);
  }
  CupCreate create;
  create.set_league_name(play_off.name());
  *create.mutable_teams() = play_off.teams();
  *create.mutable_format() = shared_play_off_format(play_off);
  create.mutable_rules()->set_time_zone(play_off.time_zone());
  return run(create);
}

} // namespace

decided<event> arrange_shared_play_off(const state& now, const SeasonPlaces& message,
                                       const header& head) {
  const auto& before = now.division().shared_play_off();
  auto wanted = message.play_off();
  const auto is_new = !now.division().has_shared_play_off();
  const auto is_over = !wanted.next_season().empty();
  if ((season_exists(now) && !now.rules().cup()) || (is_new && (wanted.teams().empty() || is_over)))
    return decision<event>{};
  decided<event> result = decision<event>{};
  // Compared with the last qualifiers rather than with the cup, which the secretary may have
  // changed.
  const auto has_same_teams
    = std::ranges::equal(before.teams(), wanted.teams(), {}, &TeamRef::team, &TeamRef::team);
  if (is_over || has_play_off_result(now))
    *wanted.mutable_teams() = before.teams();
  else if (!has_same_teams)
    result = follow_shared_qualifiers(now, message, head);
  if (!result || (wanted.teams().empty() && !has_play_off_result(now))
      || wanted.SerializeAsString() == before.SerializeAsString())
    return result;
  *result->events.emplace_back().mutable_division()->mutable_shared_play_off() = std::move(wanted);
  return result;
}

} // namespace touchline::actors
