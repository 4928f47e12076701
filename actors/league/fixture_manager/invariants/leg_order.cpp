#include "actors/league/fixture_manager/invariants/leg_order.hpp"

#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <ranges>
#include <utility>

namespace touchline::actors {

namespace {

bool is_dated_leg(const Fixture& x) {
  return is_knockout(x) && !x.date().empty() && !is_void(x) && x.score().award() == BY_GOALS;
}

/// Whether `first` precedes `second` in the same tie. Play-offs do not store their ties and legs,
/// but two teams meet in only one tie, whose matches are numbered in order.
bool is_earlier_leg(const Fixture& first, const Fixture& second) {
  if (first.play_off() || second.play_off())
    return first.play_off() && second.play_off() && first.number() < second.number()
           && has_same_teams(first, second);
  return first.stage() == second.stage() && first.tie() == second.tie()
         && first.leg() < second.leg() && has_same_teams(first, second);
}

bool is_replay(const FixtureManagerState& season, const Fixture& match) {
  const auto& rounds = season.cup().format().rounds();
  return std::cmp_less(match.stage() - 1, rounds.size())
         && rounds[static_cast<int>(match.stage()) - 1].rules().format() == REPLAY;
}

phrase leg_too_late(const FixtureManagerState& season, const Fixture& match, const Fixture& next) {
  return phrase("match.after-next-leg",
                "{match} must be played before {replay, select, true {its replay} other {the "
                "second leg}} on {date, date}. Choose an earlier date or time, or rearrange that "
                "match first.",
                {{"match", match_phrase(season.teams(), match)},
                 {"replay", is_replay(season, match)},
                 {"date", next.date()}});
}

std::optional<refusal> check_leg_against(const season_change& change, const Fixture& match,
                                         const Fixture& other) {
  const auto* was = change.earlier(match);
  const auto has_moved = !was || was->date() != match.date()
                         || (was->time() != match.time() && other.date() == match.date());
  if (!has_moved || !is_dated_leg(other))
    return std::nullopt;
  if (is_earlier_leg(match, other) && starts_before(other, match))
    return refusal{CONFLICT, leg_too_late(change.before(), match, other)};
  if (is_earlier_leg(other, match) && starts_before(match, other))
    return leg_too_early(change.before(), match, other);
  return std::nullopt;
}

} // namespace

refusal leg_too_early(const FixtureManagerState& season, const Fixture& match,
                      const Fixture& previous) {
  return {CONFLICT,
          phrase("match.before-previous-leg",
                 "{match} must be played after {replay, select, true {the drawn match} other {the "
                 "first leg}} on {date, date}. Choose a later date or time, or rearrange that "
                 "match first.",
                 {{"match", match_phrase(season.teams(), match)},
                  {"replay", is_replay(season, match)},
                  {"date", previous.date()}})};
}

bool starts_before(const Fixture& match, const Fixture& other) {
  if (match.date().empty() || match.date() != other.date())
    return !match.date().empty() && match.date() < other.date();
  return !match.time().empty() && match.time() < other.time();
}

const Fixture* previous_leg(const FixtureManagerState& season, const Fixture& match) {
  const Fixture* latest = nullptr;
  for (const auto& x : season.fixtures())
    if (is_earlier_leg(x, match) && is_dated_leg(x) && (!latest || starts_before(*latest, x)))
      latest = &x;
  return latest;
}

std::optional<refusal> check_leg_order(const season_change& change) {
  const auto& season = change.before();
  // A batch is checked as a whole, so that it can move both legs.
  if (season.in_batch() || is_import_running(season))
    return std::nullopt;
  for (const auto* match : change.matches() | std::views::values) {
    if (!is_dated_leg(*match))
      continue;
    for (const auto& other : season.fixtures())
      if (auto wrong = check_leg_against(change, *match, change.later(other)))
        return wrong;
  }
  return std::nullopt;
}

} // namespace touchline::actors
