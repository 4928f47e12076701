#include "server/imports/divisions/update_draft.hpp"

#include "actors/league/season_rules.hpp"
#include "server/imports/reports/report_phrases.hpp"

namespace touchline::nodes {

using league::season_match;

match_place listed_place(const Fixture& x) {
  if (const auto& slot = x.listed_slot(); x.has_listed_slot())
    return {slot.date(), slot.time(), slot.round(), slot.ground()};
  return {x.date().empty() ? x.postponed_from() : x.date(), x.time(), x.round(), x.ground()};
}

match_place place_of(const season_match& x, const match_place& before) {
  match_place out = before;
  if (x.date)
    out.date = x.date.to_string();
  if (!x.time.empty())
    out.time = x.time;
  if (before.round.empty())
    out.round = x.round;
  if (!x.ground.empty())
    out.ground = x.ground;
  return out;
}

void set_place(Fixture& x, const match_place& at) {
  x.set_date(at.date);
  x.set_time(at.time);
  x.set_round(at.round);
  if (at.ground != x.ground()) {
    x.clear_ground_id();
    x.clear_pitch();
  }
  x.set_ground(at.ground);
}

phrase place_text(const match_place& x) {
  return reported_place(x.date, x.time, x.ground);
}

FixtureState state_of(const season_match& match) {
  switch (match.status) {
    case league::match_status::postponed:
    case league::match_status::cancelled:
      return POSTPONED;
    case league::match_status::abandoned:
      return ABANDONED;
    case league::match_status::annulled:
      return VOID;
    default:
      return SCHEDULED;
  }
}

bool update_draft::has_left(const season_match& match) const {
  const auto [home, away] = teams_of(match);
  return actors::is_expelled(season.rules(), home) || actors::is_expelled(season.rules(), away);
}

void update_draft::remember(uint32_t number) {
  if (number <= known_count && remembered.insert(number).second)
    *out.record.add_before() = fixtures[number - 1];
}

} // namespace touchline::nodes
