#include "actors/league/match_desk/served_matches.hpp"

#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/desk_reports.hpp"

namespace touchline::actors {

namespace {

ResultNote::Unserved unserved_if_unplayed(const MatchDeskState& desk) {
  return rules_of(desk).conceded_walkovers_serve() ? ResultNote::NEITHER_TEAM
                                                   : ResultNote::CONCEDING_TEAM;
}

/// `before` is the match before it was awarded.
ResultNote::Unserved unserved_in(const MatchDeskState& desk, const DeskMatch& before,
                                 const Fixture& told) {
  // A withdrawal awards all remaining matches at once, however far ahead they are.
  if (told.cause() == TEAM_WITHDREW)
    return ResultNote::BOTH_TEAMS;
  const auto was_played
    = before.took_place() || before.fixture().state() == ABANDONED || is_in_question(before);
  if (award_of(told) == BY_GOALS || was_played)
    return ResultNote::NEITHER_TEAM;
  return unserved_if_unplayed(desk);
}

/// The note for a walkover of which the league has said whether the match was played.
ResultNote note_as_stated(const MatchDeskState& desk, const DeskMatch& before, bool was_played) {
  auto note = before.result_note();
  note.set_number(before.fixture().number());
  note.set_unserved(was_played ? ResultNote::NEITHER_TEAM : unserved_if_unplayed(desk));
  note.set_not_played(!was_played);
  return note;
}

/// Cards show that a match was played before it was awarded, unless the league has said otherwise.
void add_unserved_teams(const DeskMatch& match, SharedRecord::Match& out) {
  const auto& fixture = match.fixture();
  const auto award = award_of(fixture);
  const auto unserved = match.result_note().unserved();
  // The league may have replaced a withdrawal's walkover with its own decision.
  const auto is_both = unserved == ResultNote::BOTH_TEAMS && fixture.cause() == TEAM_WITHDREW;
  if (award == BY_GOALS || unserved == ResultNote::NEITHER_TEAM
      || (!is_both && !match.sheet().cards().empty() && !match.result_note().not_played()))
    return;
  if (is_both || award != TO_HOME)
    out.add_unserved_by(fixture.home());
  if (is_both || award != TO_AWAY)
    out.add_unserved_by(fixture.away());
}

} // namespace

Award award_of(const Fixture& match) {
  return (match.has_score() ? match.score() : match.former_score()).award();
}

bool has_any_result(const Fixture& match) {
  return match.has_score() || match.has_former_score();
}

std::optional<ResultNote> note_for_result(const MatchDeskState& desk, const Fixture& told,
                                          const SeasonRuling::Terms& terms, int64_t time_ms,
                                          std::string_view time_zone) {
  const auto& before = match_or_none(desk, told.number());
  if (terms.has_played())
    return note_as_stated(desk, before, terms.played());
  // Removing a withdrawn team's result makes the match a walkover in the same step. A desk from
  // before 0.4.0 learns of an earlier walkover's cause without a new revision.
  const auto replaces_result = told.cause() == TEAM_WITHDREW
                               && before.fixture().cause() != TEAM_WITHDREW
                               && told.revision() != before.fixture().revision();
  if (!has_any_result(told) || (has_any_result(before.fixture()) && !replaces_result))
    return std::nullopt;
  ResultNote note;
  note.set_unserved(unserved_in(desk, before, told));
  // A desk that is only now learning its season cannot tell when the result was entered.
  if (told.date().empty() && desk.known())
    note.set_date(local_date(time_ms, time_zone));
  if (note.ByteSizeLong() == 0)
    return std::nullopt;
  note.set_number(told.number());
  return note;
}

SharedRecord::Match match_for_suspensions(const DeskMatch& match) {
  const auto& fixture = match.fixture();
  SharedRecord::Match result;
  auto& out = *result.mutable_fixture();
  out.set_number(fixture.number());
  out.set_home(fixture.home());
  out.set_away(fixture.away());
  out.set_date(fixture.date().empty() ? match.result_note().date() : fixture.date());
  out.set_time(fixture.time());
  out.set_state(fixture.state());
  if (has_any_result(fixture))
    out.mutable_score();
  add_unserved_teams(match, result);
  result.set_result_ruling(match.rulings().entered());
  return result;
}

} // namespace touchline::actors
