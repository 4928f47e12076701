#include "actors/league/decisions/decision_plan.hpp"

#include "actors/league/fixture_manager/season_course.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

constexpr size_t max_plan_bytes = 64 * 1'024;

refusal not_a_previewed_plan() {
  return {INVALID_ARGUMENT, "Send the plan exactly as teamdecision.preview returned it."};
}

/// The keys that become part of an address, and so decide which league a step reaches.
bool has_own_addresses(const std::string& pyramid, const DecisionStep& step) {
  const auto is_own = [&pyramid](const auto& x) {
    return !check_key(field_names::division_key, x.league()) && pyramid_of(x.league()) == pyramid;
  };
  const auto is_own_season = [&is_own](const auto& x) {
    return is_own(x) && !check_key(field_names::season_key, x.season());
  };
  switch (step.change_case()) {
    case DecisionStep::kWithdrawal:
      return is_own_season(step.withdrawal());
    case DecisionStep::kCupPlace:
      return is_own_season(step.cup_place());
    case DecisionStep::kAgreement:
      return is_own_season(step.agreement());
    case DecisionStep::kRegistration:
      return is_own(step.registration());
    case DecisionStep::kRenaming:
      return !step.renaming().club().empty() || is_own(step.renaming());
    case DecisionStep::kOfficial:
      return !check_account(step.official().account())
             && tenant_of_account(step.official().account()) == pyramid;
    case DecisionStep::kBalance:
      return !check_key(field_names::team_key, step.balance().team())
             && !check_key(field_names::team_key, step.balance().to_team())
             && step.balance().team() != step.balance().to_team();
    case DecisionStep::CHANGE_NOT_SET:
      return false;
    default:
      return true;
  }
}

bool is_undo_step(const DecisionStep& step) {
  const auto kind = step.official().kind();
  return step.undoes() || kind == OfficialChange::REMOVE_TEAM
         || kind == OfficialChange::RESTORE_ACCESS;
}

std::set<std::string> subjects_of_plan(const DecisionPlan& plan) {
  std::set<std::string> out{plan.team()};
  for (const auto& x : plan.steps()) {
    out.insert({x.withdrawal().team(), x.cup_place().team(), x.agreement().change().team(),
                x.renaming().team(), x.balance().team(), x.balance().to_team(), x.entry().team()});
    // No team's key has a slash.
    for (const auto& club : {x.renaming().club(), x.club_move().club(), x.club_move().from_club(),
                             x.club_removal().club()})
      out.insert(club.empty() ? club : '/' + club);
  }
  out.erase("");
  return out;
}

} // namespace

const std::string& competition_of_step(const DecisionStep& step) {
  for (const auto* key : {&step.withdrawal().league(), &step.cup_place().league(),
                          &step.agreement().league(), &step.registration().league()})
    if (!key->empty())
      return *key;
  return step.renaming().league();
}

std::optional<refusal> check_decision_steps(const std::string& pyramid,
                                            const decision_steps& steps) {
  if (steps.size() > max_decision_steps)
    return refusal{TOO_LARGE,
                   phrase("decision.too-many-steps",
                          "One decision can make at most {limit} changes. Merge fewer teams at a "
                          "time.",
                          {{"limit", max_decision_steps}})};
  if (!std::ranges::all_of(steps, std::bind_front(has_own_addresses, pyramid)))
    return not_a_previewed_plan();
  return std::nullopt;
}

std::optional<refusal> check_decision_plan(const std::string& pyramid, const DecisionPlan& plan) {
  if (auto wrong = check_decision_steps(pyramid, plan.steps()))
    return wrong;
  if (auto wrong = check_decision(plan.reason(), {}))
    return refusal{INVALID_ARGUMENT, *wrong};
  const auto& steps = plan.steps();
  if (steps.empty() || !DecisionPlan::Kind_IsValid(plan.kind())
      || plan.ByteSizeLong() > max_plan_bytes || check_name(field_names::team_name, plan.name())
      || std::ranges::any_of(steps, is_undo_step)
      || std::any_of(steps.begin() + 1, steps.end(), std::mem_fn(&DecisionStep::has_rollover)))
    return not_a_previewed_plan();
  return std::nullopt;
}

bool are_about_same_subject(const DecisionPlan& first, const DecisionPlan& second) {
  const auto subjects = subjects_of_plan(first);
  return std::ranges::any_of(subjects_of_plan(second),
                             [&subjects](const std::string& x) { return subjects.contains(x); });
}

phrase team_decision_sentence(const DecisionPlan& plan) {
  const phrase_parameter name{"name", plan.name()};
  const phrase_parameter other{"other", plan.other_name()};
  const phrase_parameter later{"later", plan.from_next_season()};
  switch (plan.kind()) {
    case DecisionPlan::FOLDS:
      return phrase("decision.folded",
                    "{name} folded{later, select, true {, with effect from next season} other {}}",
                    {name, later});
    case DecisionPlan::EXPELLED:
      return phrase(
        "decision.expelled",
        "{name} were expelled{later, select, true {, with effect from next season} other {}}",
        {name, later});
    case DecisionPlan::MERGES:
      return phrase("decision.merged",
                    "{name} merged with {other}{later, select, true {, with effect from next "
                    "season} other {}}",
                    {name, other, later});
    case DecisionPlan::ENTRY_CANCELLED:
      return phrase("decision.entry-cancelled", "The entry of {name} for {other} was cancelled",
                    {name, other});
    default:
      return phrase(
        "decision.withdrew",
        "{name} withdrew{later, select, true {, with effect from next season} other {}}",
        {name, later});
  }
}

} // namespace touchline::actors
