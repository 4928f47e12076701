#include "actors/league/pyramid/league_task.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors {

namespace {

constexpr const char* task_timer = "task";

decision<PyramidEvent> run_ready_stages(league_task& work) {
  while (work.is_ready()) {
    if (work.task().has_update())
      continue_update(work);
    else if (work.task().has_move())
      continue_team_move(work);
    else if (work.task().has_undo())
      continue_undo(work);
    else
      continue_rollover(work);
  }
  return work.take_decision();
}

/// False if the stage that asked has given up waiting.
bool is_for_present_stage(const PyramidState& state, const header& head) {
  return state.has_task() && state.task().step().flow() == head.correlation;
}

bool has_changed_nothing(const PyramidTask& task) {
  const auto stage = task.step().stage();
  return stage == PyramidTask::GATHERING || stage == PyramidTask::INSPECTING
         || stage == PyramidTask::CHECKING;
}

decision<PyramidEvent> refuse_task(const PyramidState& state, const refusal& why,
                                   const header& head) {
  league_task work{state, head.key(), head};
  if (state.task().has_undo())
    refuse_undo(work, why);
  else if (state.task().has_rollover() || state.task().has_next())
    refuse_rollover(work, why);
  else
    work.fail(why);
  return work.take_decision();
}

decided<PyramidEvent> take_report(const PyramidState& state, PyramidReport report,
                                  const header& head) {
  if (!is_for_present_stage(state, head))
    return decision<PyramidEvent>{};
  report.set_pyramid(head.key());
  PyramidEvent event;
  *event.mutable_task_reported() = std::move(report);
  if (state.task().step().awaited() > 1)
    return decision<PyramidEvent>{}.record(std::move(event));
  league_task work{state, head.key(), head};
  work.record(std::move(event));
  return run_ready_stages(work);
}

} // namespace

league_task::league_task(PyramidState state, const std::string& pyramid, const header& head)
  : state_{std::move(state)},
    league_{league_of(state_, pyramid)},
    head_{head} {}

void league_task::start(PyramidTask task) {
  const auto needs_clubs
    = !task.has_update() && !task.has_undo() && league_.settings().separate_club_teams();
  TeamSurvey own;
  own.set_league(league_.pyramid());
  own.set_pyramid(league_.pyramid());
  // The report is stored twice, and only a rollover needs every team.
  own.set_brief(task.has_update() || task.has_move());
  own.set_division(task.move().to_league());
  own.set_team(task.move().team());
  PyramidEvent event;
  *event.mutable_task_started() = std::move(task);
  record(std::move(event));
  ask(std::move(own));
  for (const auto& key : member_pyramids(league_)) {
    PyramidSurvey joined;
    joined.set_league(key);
    joined.set_pyramid(league_.pyramid());
    ask(std::move(joined));
  }
  if (needs_clubs) {
    ClubSurvey clubs;
    clubs.set_pyramid(league_.pyramid());
    ask(std::move(clubs));
  }
  enter(PyramidTask::GATHERING);
}

void league_task::record(PyramidEvent event) {
  pyramid::apply(state_, event);
  made_.record(std::move(event));
}

void league_task::describe(League league) {
  league.set_revision(league_.revision() + 1);
  league_ = league;
  PyramidEvent event;
  *event.mutable_described() = std::move(league);
  record(std::move(event));
}

void league_task::await_team_manager(const std::string& key) {
  TeamSurvey survey;
  survey.set_league(key);
  survey.set_pyramid(league_.pyramid());
  survey.set_only_confirm(true);
  ask(std::move(survey));
}

void league_task::await_season(const std::string& division, const std::string& season) {
  SeasonCheck check;
  check.set_league(division);
  check.set_season(season);
  check.set_pyramid(league_.pyramid());
  // Without a call, the team manager and the table each send a report.
  if (!can_call())
    await_notification();
  ask(std::move(check));
}

void league_task::enter(PyramidTask::Stage stage) {
  PyramidEvent event;
  auto& step = *event.mutable_task_advanced();
  step.set_stage(stage);
  step.set_awaited(std::exchange(awaited_, 0));
  step.set_flow(head_.correlation);
  if (step.awaited() > 0)
    made_.start_timer(task_timer, head_.time_ms + max_task_wait_ms);
  record(std::move(event));
}

void league_task::fail(const refusal& why) {
  made_.refuse_later(task().command(), why.code, why.text);
  end();
}

void league_task::end() {
  PyramidEvent event;
  event.set_task_ended(true);
  record(std::move(event));
  made_.cancel_timer(task_timer);
}

std::optional<refusal> check_league_key(const std::string& pyramid) {
  if (auto wrong = check_key(field_names::league_key, pyramid))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (pyramid_of(pyramid) != pyramid)
    return refusal{
      INVALID_ARGUMENT,
      phrase("league.key-of-division",
             "\"{key}\" is a division's key. Use the league's key, \"{league}\", instead.",
             {{"key", pyramid}, {"league", pyramid_of(pyramid)}})};
  return std::nullopt;
}

std::optional<refusal> check_can_start(const PyramidState& state, const std::string& pyramid) {
  if (auto wrong = check_league_key(pyramid))
    return wrong;
  if (const auto& other = state.league().joined_to(); !other.empty())
    return refusal{CONFLICT,
                   phrase("league.has-joined",
                          "This league is now part of {league, league}. Make the change there.",
                          {{"league", other}})};
  if (state.has_task())
    return refusal{
      CONFLICT, phrase("league.busy",
                       "Another change to the league is being saved. Try again in a few seconds.")};
  return std::nullopt;
}

decision<PyramidEvent> start_task(const PyramidState& state, const std::string& pyramid,
                                  PyramidTask task, const header& head) {
  task.set_command(head.id);
  league_task work{state, pyramid, head};
  work.start(std::move(task));
  auto made = work.take_decision();
  made.defer();
  return made;
}

decided<PyramidEvent> pyramid::take_reply(const state& now,
                                          const tl::expected<PyramidReport, refusal>& result,
                                          const header& head) {
  if (result)
    return take_report(now, *result, head);
  // Timeouts are left to the stage's timer, which also covers notifications.
  if (!is_for_present_stage(now, head) || result.error().code == DEADLINE_EXCEEDED)
    return decision<event>{};
  if (has_changed_nothing(now.task()))
    return refuse_task(now, result.error(), head);
  if (result.error().code == NOT_FOUND)
    return take_report(now, {}, head);
  return tl::unexpected{result.error()};
}

decided<PyramidEvent> pyramid::decide(const state& now, const replied<TeamSurvey>& reply,
                                      const header& head) {
  if (!reply.tag.empty())
    return relay_reply<event>(reply);
  return take_reply(now, reply.result, head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const replied<PyramidSurvey>& reply,
                                      const header& head) {
  if (!reply.result && reply.result.error().code == NOT_FOUND)
    return take_report(now, {}, head);
  return take_reply(now, reply.result, head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const replied<SeasonMoveTeam>& reply,
                                      const header& head) {
  if (reply.result || reply.result.error().code == DEADLINE_EXCEEDED)
    return take_reply(now, reply.result, head);
  const auto& why = reply.result.error();
  PyramidReport report;
  auto& moved = *report.mutable_moved();
  moved.set_league(reply.tag);
  moved.set_code(static_cast<uint32_t>(why.code));
  moved.mutable_changes()->set_text(why.text);
  moved.mutable_changes()->set_phrase(why.text.json());
  return take_report(now, std::move(report), head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidReport& message,
                                      const header& head) {
  return take_report(now, message, head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const InfoTeamCarried&,
                                      const header& head) {
  return take_report(now, {}, head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const timer_fired&, const header& head) {
  if (!now.has_task())
    return decision<event>{};
  const refusal why{UNAVAILABLE, phrase("league.timed-out",
                                        "The change timed out, and nothing was saved. Try again.")};
  if (has_changed_nothing(now.task()))
    return refuse_task(now, why, head);
  league_task work{now, head.key(), head};
  work.enter(now.task().step().stage());
  return run_ready_stages(work);
}

} // namespace touchline::actors
