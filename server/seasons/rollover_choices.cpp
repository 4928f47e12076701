#include "server/seasons/rollover_choices.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/pyramid/rollover_plan.hpp"
#include "server/seasons/rollover_preview.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "server/shared/reads/stream_folds.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace touchline::server {

namespace {

/// Finds the league's state when it last planned a rollover.confirm of one season.
class last_attempt final : public stream_fold {
public:
  explicit last_attempt(std::string season) : season_{std::move(season)} {}

  void take(const Record& record) override {
    for (const auto& event : events_in<actors::PyramidEvent>(record)) {
      actors::pyramid::apply(state_, event);
      if (event.has_rollover_planned() && state_.task().rollover().season() == season_)
        planned = state_;
    }
  }

  std::size_t bytes() const override { return sizeof(*this); }

  actors::PyramidState planned;

private:
  std::string season_;
  actors::PyramidState state_;
};

/// What a plan does with each of the season's teams.
class team_fates {
public:
  struct fate {
    MoveKind move = STAYS;
    /// Empty if the team leaves.
    std::string to_league;
    std::string name;
  };

  explicit team_fates(const RolloverPlan& plan) {
    for (const auto& division : plan.divisions())
      for (const auto& x : division.teams())
        all_[{x.from_league(), x.from_team()}] = {x.move(), division.league(), x.name()};
    for (const auto& x : plan.leaving())
      all_[{x.from_league(), x.from_team()}] = {x.move(), {}, x.name()};
  }

  /// Null if the plan does not have the team.
  const fate* of(const Placement& placement) const {
    const auto at = all_.find({placement.from_league(), placement.team()});
    return at == all_.end() ? nullptr : &at->second;
  }

private:
  std::map<std::pair<std::string, std::string>, fate> all_;
};

struct compared_plans {
  team_fates confirmed;
  /// These two follow from the tables alone.
  team_fates then;
  team_fates now;
};

/// A placement that only renamed a team, or chose between parallel divisions, followed the table.
/// It must not hold the team to a promotion or relegation that a correction has taken away.
std::optional<Placement> placement_for_today(Placement placement, const compared_plans& plans) {
  if (placement.from_league().empty())
    return placement;
  const auto* confirmed = plans.confirmed.of(placement);
  const auto* then = plans.then.of(placement);
  const auto* now = plans.now.of(placement);
  if (!now)
    return std::nullopt;
  if (!confirmed || !then)
    return placement;
  // The team may have been renamed since.
  if (placement.name() == then->name)
    placement.clear_name();
  const auto followed_table
    = placement.to_league() == then->to_league || confirmed->move == then->move;
  if (!followed_table || now->move == then->move)
    return placement;
  if (placement.name().empty())
    return std::nullopt;
  placement.set_to_league(now->to_league);
  return placement;
}

RolloverConfirm choices_of(const actors::PyramidState& planned, const RolloverRequest& plain,
                           const RolloverPlan& today) {
  const auto& task = planned.task();
  auto choices = task.rollover();
  choices.set_next_season(task.plan().next_season());
  choices.clear_fingerprint();
  for (auto& x : *choices.mutable_fixtures())
    x.clear_fixtures();
  const auto then
    = actors::input_for_league(actors::league_of(planned, plain.pyramid()), task.facts(), plain)
        .and_then(actors::plan_rollover);
  const compared_plans plans{team_fates{task.plan()}, team_fates{then.value_or(RolloverPlan{})},
                             team_fates{today}};
  choices.clear_placements();
  for (const auto& x : task.rollover().placements())
    if (auto placement = placement_for_today(x, plans))
      *choices.add_placements() = std::move(*placement);
  return choices;
}

/// A remembered placement must not keep a team that has since decided to leave.
RolloverConfirm without_agreed_departures(entity_access& access, RolloverConfirm choices) {
  std::map<std::string, actors::DivisionState> divisions;
  const auto leaves = [&](const Placement& placement) {
    const auto [at, is_new] = divisions.try_emplace(placement.from_league());
    if (is_new && !at->first.empty())
      if (const auto season = access.stored().state<actors::FixtureManagerState>(
            "fixture-manager/" + at->first + '/' + choices.season()))
        at->second = season->division();
    return std::ranges::any_of(at->second.agreed(), [&placement](const AgreedChange& x) {
      return x.team() == placement.team() && x.leaves();
    });
  };
  auto& placements = *choices.mutable_placements();
  placements.erase(std::remove_if(placements.begin(), placements.end(), leaves), placements.end());
  return choices;
}

} // namespace

tl::expected<RolloverConfirm, refusal> read_rollover_choices(
  entity_access& access, const RolloverChoicesRequest& request) {
  if (auto wrong = actors::check_league_key(request.pyramid()))
    return tl::unexpected{*wrong};
  const auto address = "pyramid/" + request.pyramid();
  if (const auto written = access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  auto attempt = std::make_shared<last_attempt>(request.season());
  stream_folds reader{access.stored().store(), attempt->bytes()};
  const auto last = access.stored().last_position(address);
  if (!last || !reader.advance(address, *last, [&attempt] { return attempt; }))
    return refuse(UNAVAILABLE, league_unreadable());
  if (!attempt->planned.task().has_rollover())
    return RolloverConfirm{};
  RolloverRequest plain;
  plain.set_pyramid(request.pyramid());
  plain.set_season(request.season());
  plain.set_next_season(attempt->planned.task().plan().next_season());
  return preview_rollover(access, plain).map([&](const RolloverPlan& today) {
    return without_agreed_departures(access, choices_of(attempt->planned, plain, today));
  });
}

} // namespace touchline::server
