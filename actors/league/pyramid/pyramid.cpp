#include "actors/league/pyramid/pyramid.hpp"

#include "actors/league/pyramid/pyramid_plan.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = PyramidEvent;
using state = PyramidState;

void remember(const PyramidSeason& season, state& now) {
  *now.add_seasons() = season;
  if (now.seasons_size() > max_kept_seasons)
    now.mutable_seasons()->DeleteSubrange(0, now.seasons_size() - max_kept_seasons);
  now.set_completed_seasons(now.completed_seasons() + 1);
}

void apply_creation(const PyramidCreate& plan, state& now) {
  *now.mutable_created() = plan;
  now.set_year(plan.first_year());
  for (auto& tier : plan.tiers())
    *now.add_tiers()->mutable_teams() = tier.teams();
}

void apply_completion(const event::TierCompleted& completed, state::Tier& tier) {
  tier.set_completed(true);
  tier.set_correction(completed.correction());
  *tier.mutable_final_order() = completed.final_order();
  *tier.mutable_promoted() = completed.promoted();
  *tier.mutable_relegated() = completed.relegated();
}

void apply_settlement(const event::TierSettled& fact, state::Tier& tier) {
  if (fact.open()) {
    // What was said of earlier ends comes late.
    tier.set_completed(false);
    tier.set_correction(fact.correction() - std::min(fact.correction(), 1U));
    return;
  }
  tier.set_settled(true);
  tier.set_settled_as_of(fact.correction());
}

void apply_report(const PyramidReport& report, PyramidTask& task) {
  task.mutable_step()->set_awaited(task.step().awaited() - 1);
  auto& facts = *task.mutable_facts();
  if (report.has_directory())
    *facts.add_directories() = report.directory();
  if (report.has_clubs())
    *facts.mutable_clubs() = report.clubs().clubs();
  if (report.has_outcome())
    *facts.add_outcomes() = report.outcome();
  if (report.has_moved())
    *task.add_moves() = report.moved();
  if (report.has_contents())
    *task.add_contents() = report.contents();
}

} // namespace

void pyramid::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kCreated:
      apply_creation(fact.created(), now);
      break;
    case event::kTierCompleted:
      apply_completion(fact.tier_completed(),
                       *now.mutable_tiers(static_cast<int>(fact.tier_completed().tier())));
      break;
    case event::kTierSettled:
      apply_settlement(fact.tier_settled(),
                       *now.mutable_tiers(static_cast<int>(fact.tier_settled().tier())));
      break;
    case event::kSeasonCompleted:
      remember(fact.season_completed().season(), now);
      *now.mutable_moves() = fact.season_completed().moves();
      break;
    case event::kConfirmed:
      for (auto& move : *now.mutable_moves())
        if (move.team() == fact.confirmed().team()) {
          move.set_confirmed(true);
          move.set_name(fact.confirmed().name());
        }
      break;
    case event::kSeasonOpened:
      now.set_year(fact.season_opened().year());
      *now.mutable_tiers() = fact.season_opened().tiers();
      now.clear_moves();
      break;
    case event::kDescribed:
      *now.mutable_league() = fact.described();
      break;
    case event::kTaskStarted:
      *now.mutable_task() = fact.task_started();
      break;
    case event::kTaskReported:
      apply_report(fact.task_reported(), *now.mutable_task());
      break;
    case event::kTaskAdvanced:
      *now.mutable_task()->mutable_step() = fact.task_advanced();
      break;
    case event::kRolloverPlanned:
      *now.mutable_task()->mutable_plan() = fact.rollover_planned().plan();
      *now.mutable_task()->mutable_lists() = fact.rollover_planned().lists();
      break;
    case event::kRolloverTraced:
      *now.mutable_trace() = fact.rollover_traced();
      break;
    case event::kRolloverUndone:
      now.clear_trace();
      break;
    case event::kTaskEnded:
      now.clear_task();
      break;
    // These two are for the league's history.
    case event::kTeamMoved:
    case event::kRolledOver:
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
