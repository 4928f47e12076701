// rollover.confirm and season.next. The league holds its seasons' final tables, plans, moves the
// teams and generates the fixture lists.
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/pyramid/rollover_input.hpp"
#include "actors/league/pyramid/rollover_messages.hpp"
#include "actors/league/pyramid/undo_plan.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

SeasonFollowed answer_to_next(const SeasonNext& request, const std::string& command) {
  SeasonFollowed answer;
  answer.set_league(request.league());
  answer.set_season(request.season());
  answer.set_command(command);
  return answer;
}

SeasonFollowed refusal_of_next(const SeasonNext& request, const std::string& command,
                               const refusal& why) {
  auto answer = answer_to_next(request, command);
  answer.set_code(static_cast<uint32_t>(why.code));
  answer.set_text(why.text);
  answer.set_phrase(why.text.json());
  return answer;
}

std::vector<season_address> seasons_to_hold(const league_task& work) {
  const auto& task = work.task();
  if (task.has_rollover())
    return missing_outcomes(work.league(), task.rollover().season(), task.facts());
  return missing_outcomes(work.league(), task.next(), task.facts());
}

tl::expected<rollover_input, refusal> input_of_task(const league_task& work) {
  const auto& task = work.task();
  if (task.has_next())
    return input_for_next(work.league(), task.facts(), task.next());
  RolloverRequest request;
  request.set_pyramid(task.rollover().pyramid());
  request.set_season(task.rollover().season());
  request.set_next_season(task.rollover().next_season());
  *request.mutable_placements() = task.rollover().placements();
  return input_for_league(work.league(), task.facts(), std::move(request));
}

/// By the key that each division had.
std::map<std::string, Succession> successions_of(const RolloverPlan& plan) {
  std::map<std::string, Succession> all;
  for (const auto& entry : plan.divisions())
    if (!entry.teams().empty())
      all[entry.from_league()].set_next_league(entry.league());
  const auto add = [&all](const PlannedTeam& team, const std::string& to) {
    if (to == team.from_league())
      return;
    auto& moved = *all[team.from_league()].add_teams();
    moved.set_team(team.from_team());
    moved.set_to_league(to);
    moved.set_to_team(team.team());
  };
  for (const auto& entry : plan.divisions())
    for (const auto& team : entry.teams())
      add(team, entry.league());
  for (const auto& team : plan.leaving())
    add(team, {});
  return all;
}

/// The division that runs next season and is listed nearest before a closing one, or else after it.
std::string heir_in_plan(const RolloverPlan& plan, int closing) {
  std::string heir;
  for (int i = 0; i < plan.divisions_size() && (i < closing || heir.empty()); ++i)
    if (!plan.divisions(i).teams().empty())
      heir = plan.divisions(i).league();
  return heir;
}

void hand_over_seasons(const rollover_input& input, const RolloverPlan& plan, league_task& work) {
  auto successions = successions_of(plan);
  for (size_t i = 0; i < input.divisions.size(); ++i) {
    const auto& outcome = input.divisions[i].outcome;
    if (outcome.summary().teams().empty())
      continue;
    SeasonRelease release;
    release.set_league(outcome.summary().league());
    release.set_season(outcome.season());
    release.set_pyramid(input.league.pyramid());
    release.set_next_season(plan.next_season());
    *release.mutable_succession() = successions[plan.divisions(static_cast<int>(i)).from_league()];
    if (release.succession().next_league().empty() && work.allows(5))
      release.mutable_succession()->set_heir_league(heir_in_plan(plan, static_cast<int>(i)));
    work.ask(std::move(release));
  }
}

void give_joined_divisions_keys(const RolloverPlan& plan, league_task& work) {
  if (joined_pyramids(work.league()).empty())
    return;
  work.describe(with_next_keys(work.league(), plan));
  for (const auto& entry : plan.divisions())
    if (entry.league() != entry.from_league()) {
      DivisionConfigure message;
      message.set_league(entry.league());
      *message.mutable_terms()
        = terms_of(work.league(), *find_division(work.league(), entry.league()));
      work.send(std::move(message));
    }
}

void carry_joined_teams(const rollover_input& input, const RolloverPlan& plan, league_task& work) {
  const auto& entries = plan.divisions();
  for (const auto& entry : entries)
    for (const auto& team : entry.teams()) {
      if (team.from_league().empty() || pyramid_of(team.from_league()) == input.league.pyramid())
        continue;
      TeamCarry carry;
      carry.set_league(team.from_league());
      carry.set_team(team.from_team());
      carry.set_season(seasons_in(input.facts, team.from_league()).season());
      carry.set_to_league(entry.league());
      carry.set_to_team(team.team());
      carry.set_name(team.name());
      // A team that comes a season late finds its old division taken over already.
      const auto old
        = std::ranges::find(entries, team.from_league(), &RolloverPlan::Entry::from_league);
      if (old != entries.end()) {
        carry.set_season(
          input.divisions[static_cast<size_t>(old - entries.begin())].outcome.season());
        carry.set_successor(old->league());
      }
      work.send(std::move(carry));
      work.await_notification();
    }
}

/// Nothing is refused after this.
void move_teams(const rollover_input& input, const RolloverPlan& plan,
                std::vector<FixtureListGenerate> lists, league_task& work) {
  PyramidEvent event;
  *event.mutable_rollover_planned()->mutable_plan() = plan;
  for (auto& list : lists)
    *event.mutable_rollover_planned()->add_lists() = std::move(list);
  work.record(std::move(event));
  if (work.allows(4)) {
    PyramidEvent traced;
    *traced.mutable_rollover_traced() = trace_rollover(input, plan, work.trace());
    work.record(std::move(traced));
  }
  hand_over_seasons(input, plan, work);
  give_joined_divisions_keys(plan, work);
  for (const auto& move : registration_moves(input, plan))
    send_move(move, input.request.season(), {}, work);
  carry_joined_teams(input, plan, work);
  work.await_team_manager(work.league().pyramid());
  work.enter(PyramidTask::MOVING);
}

std::optional<refusal> plan_and_move(league_task& work) {
  const auto input = input_of_task(work);
  if (!input)
    return input.error();
  const auto plan = plan_rollover(*input);
  if (!plan)
    return plan.error();
  if (auto blocked = check_plan(*plan))
    return blocked;
  const auto& task = work.task();
  const auto confirmation = task.has_next() ? confirmation_of(task.next()) : task.rollover();
  if (!confirmation.fingerprint().empty() && confirmation.fingerprint() != plan->fingerprint())
    return refusal{CONFLICT, phrase("rollover.preview-out-of-date",
                                    "A table or a division has changed since the preview. Check "
                                    "the preview again, and then confirm.")};
  auto lists = fixture_lists(*input, *plan, confirmation, {});
  if (!lists)
    return lists.error();
  move_teams(*input, *plan, std::move(*lists), work);
  return std::nullopt;
}

void gather_outcomes(league_task& work) {
  const auto missing = seasons_to_hold(work);
  if (missing.empty()) {
    if (const auto wrong = plan_and_move(work))
      refuse_rollover(work, *wrong);
    return;
  }
  for (const auto& x : missing) {
    SeasonHold hold;
    hold.set_league(x.league);
    hold.set_season(x.season);
    hold.set_pyramid(work.league().pyramid());
    work.ask(std::move(hold));
  }
  work.enter(PyramidTask::GATHERING);
}

void start_seasons(league_task& work) {
  for (auto list : work.task().lists()) {
    list.set_create_only(true);
    work.send(list);
    work.await_season(list.league(), list.season());
  }
  work.enter(PyramidTask::STARTING);
}

/// After the new seasons have started, so that the old ones keep the old names.
void rename_teams(league_task& work) {
  const auto& task = work.task();
  const auto& directory = directory_of(task.facts(), work.league().pyramid());
  std::set<std::string_view> chosen;
  for (const auto& x : task.rollover().placements())
    chosen.insert(x.name());
  for (const auto& entry : task.plan().divisions())
    for (const auto& team : entry.teams()) {
      const auto* known
        = chosen.contains(team.name()) ? find_registered(directory, team.team()) : nullptr;
      if (!known || known->name() == team.name())
        continue;
      TeamUpdate update;
      update.set_league(entry.league());
      update.set_team(team.team());
      update.set_name(team.name());
      work.send(std::move(update));
    }
  work.await_team_manager(work.league().pyramid());
  work.enter(PyramidTask::FINISHING);
}

void answer_rollover(league_task& work) {
  PyramidEvent event;
  *event.mutable_rolled_over() = work.task().plan();
  work.record(std::move(event));
  const auto& task = work.task();
  auto reply = rollover_summary(task.plan());
  reply.set_season(task.plan().next_season());
  if (task.has_rollover())
    return work.finish(reply);
  auto answer = answer_to_next(task.next(), task.command());
  *answer.mutable_changes() = std::move(reply);
  answer.set_next_season(task.plan().next_season());
  work.send(std::move(answer));
  work.end();
}

} // namespace

void continue_rollover(league_task& work) {
  switch (work.task().step().stage()) {
    case PyramidTask::GATHERING:
      return gather_outcomes(work);
    case PyramidTask::MOVING:
      return start_seasons(work);
    case PyramidTask::STARTING:
      return rename_teams(work);
    default:
      return answer_rollover(work);
  }
}

void refuse_rollover(league_task& work, const refusal& why) {
  const auto& task = work.task();
  // After a timeout or a refusal, seasons that have not answered may be held too.
  auto held = seasons_to_hold(work);
  for (const auto& x : task.facts().outcomes())
    if (x.complete())
      held.push_back({x.summary().league(), x.season()});
  for (const auto& x : held) {
    SeasonRelease release;
    release.set_league(x.league);
    release.set_season(x.season);
    work.send(std::move(release));
  }
  if (task.has_rollover())
    return work.fail(why);
  work.send(refusal_of_next(task.next(), task.command(), why));
  work.end();
}

decided<PyramidEvent> pyramid::decide(const state& now, const RolloverConfirm& message,
                                      const header& head) {
  if (auto wrong = check_can_start(now, message.pyramid()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_key(field_names::season_key, message.season()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_not_automatic(league_of(now, message.pyramid())))
    return tl::unexpected{*wrong};
  PyramidTask task;
  *task.mutable_rollover() = message;
  return start_task(now, message.pyramid(), std::move(task), head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const RolloverStart& message,
                                      const header& head) {
  const std::string key{pyramid_of(message.league())};
  if (auto wrong = check_can_start(now, key))
    return decision<event>{}.send(refusal_of_next(message.request(), message.command(), *wrong));
  PyramidTask task;
  task.set_command(message.command());
  *task.mutable_next() = message.request();
  league_task work{now, key, head};
  work.start(std::move(task));
  return work.take_decision();
}

} // namespace touchline::actors
