// rollover.undo. The league holds the new season's competitions and checks that none has been
// played. It then moves the teams back, removes the new season and resumes the previous one.
#include "actors/league/match_values.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/pyramid/undo_plan.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors {

namespace {

undo_plan plan_of_undo(const league_task& work) {
  return {work.league(), work.task(), work.trace()};
}

/// `Message` is SeasonUndoStep or DeskUndoStep.
template <class Message = SeasonUndoStep>
Message undo_step(const season_address& to, UndoStep step) {
  Message message;
  message.set_league(to.league);
  message.set_season(to.season);
  message.set_step(step);
  return message;
}

void inspect_previous_seasons(league_task& work) {
  for (const auto& x : plan_of_undo(work).seasons_to_inspect())
    work.call(undo_step(x, UNDO_INSPECT));
  work.enter(PyramidTask::INSPECTING);
}

void hold_next_seasons(league_task& work) {
  const auto plan = plan_of_undo(work);
  if (const auto wrong = plan.check_previous())
    return work.fail(*wrong);
  for (const auto& x : plan.seasons_to_remove())
    work.call(undo_step(x, work.task().undo().preview() ? UNDO_INSPECT : UNDO_HOLD));
  work.enter(PyramidTask::CHECKING);
}

/// Nothing is refused after this.
void move_teams_back(league_task& work) {
  const auto plan = plan_of_undo(work);
  const auto& request = work.task().undo();
  if (const auto wrong = plan.check_next())
    return refuse_undo(work, *wrong);
  const auto summary = plan.summary();
  if (request.preview())
    return work.finish(summary);
  if (!request.fingerprint().empty() && request.fingerprint() != summary.fingerprint())
    return refuse_undo(work, {CONFLICT, phrase("rollover.undo-out-of-date",
                                               "The new season has changed since the preview. "
                                               "Check the preview again, and then confirm.")});
  for (const auto& move : plan.moves())
    send_move(move, request.season(), {}, work);
  work.await_team_manager(work.league().pyramid());
  work.enter(PyramidTask::MOVING);
}

void remove_next_seasons(league_task& work) {
  const auto plan = plan_of_undo(work);
  for (const auto& x : plan.seasons_to_remove()) {
    auto removal = undo_step(x, UNDO_REMOVE);
    removal.set_reason(work.task().undo().reason());
    work.call(std::move(removal));
  }
  for (const auto& x : plan.abandoned_desks())
    work.call(undo_step<DeskUndoStep>(x, UNDO_REMOVE));
  work.enter(PyramidTask::REMOVING);
}

/// A stage of its own, because two calls for each competition could exceed `max_open_calls`.
void confirm_removals(league_task& work) {
  for (const auto& x : plan_of_undo(work).seasons_to_remove())
    work.await_season(x.league, x.season);
  work.enter(PyramidTask::CONFIRMING);
}

void resume_previous_seasons(league_task& work) {
  const auto plan = plan_of_undo(work);
  for (const auto* x : plan.previous()) {
    work.send(undo_step({x->league(), x->season()}, UNDO_RESUME));
    work.await_season(x->league(), x->season());
  }
  work.enter(PyramidTask::STARTING);
}

/// The next rollover follows the league's present settings, so the tables must show them too.
DivisionRecheck recheck_of(const undo_plan& plan, const std::string& pyramid) {
  DivisionRecheck recheck;
  recheck.set_league(pyramid);
  for (const auto* season : plan.previous())
    for (const auto& x : season->teams())
      recheck.add_teams(x.team());
  return recheck;
}

/// After the previous seasons have resumed, because these changes go only to a current season.
void update_resumed_seasons(league_task& work) {
  const auto plan = plan_of_undo(work);
  for (auto& update : plan.renamings())
    work.send(std::move(update));
  work.send(recheck_of(plan, work.league().pyramid()));
  work.await_team_manager(work.league().pyramid());
  work.enter(PyramidTask::FINISHING);
}

void answer_undo(league_task& work) {
  const auto summary = plan_of_undo(work).summary();
  PyramidEvent event;
  event.mutable_rollover_undone()->set_season(summary.season());
  event.mutable_rollover_undone()->set_next_season(summary.next_season());
  work.record(std::move(event));
  work.finish(summary);
}

} // namespace

void continue_undo(league_task& work) {
  switch (work.task().step().stage()) {
    case PyramidTask::GATHERING:
      return inspect_previous_seasons(work);
    case PyramidTask::INSPECTING:
      return hold_next_seasons(work);
    case PyramidTask::CHECKING:
      return move_teams_back(work);
    case PyramidTask::MOVING:
      return remove_next_seasons(work);
    case PyramidTask::REMOVING:
      return confirm_removals(work);
    case PyramidTask::CONFIRMING:
      return resume_previous_seasons(work);
    case PyramidTask::STARTING:
      return update_resumed_seasons(work);
    default:
      return answer_undo(work);
  }
}

void refuse_undo(league_task& work, const refusal& why) {
  if (work.task().step().stage() == PyramidTask::CHECKING && !work.task().undo().preview())
    for (const auto& x : plan_of_undo(work).seasons_to_remove())
      work.send(undo_step(x, UNDO_RELEASE));
  work.fail(why);
}

decided<PyramidEvent> pyramid::decide(const state& now, const RolloverUndo& message,
                                      const header& head) {
  if (auto wrong = check_can_start(now, message.pyramid()))
    return tl::unexpected{*wrong};
  for (const auto& wrong :
       {check_key(field_names::season_key, message.season()), check_decision(message.reason(), {})})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  if (const auto league = league_of(now, message.pyramid()); league.automatic_rollover())
    return refuse(CONFLICT, phrase("rollover.undo-automatic",
                                   "{league} starts each season automatically, so the start of a "
                                   "season cannot be undone.",
                                   {{"league", league.settings().name()}}));
  PyramidTask task;
  *task.mutable_undo() = message;
  return start_task(now, message.pyramid(), std::move(task), head);
}

} // namespace touchline::actors
