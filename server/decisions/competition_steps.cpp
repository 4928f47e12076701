// What a team's departure does to its division and cups.
#include "actors/league/cups/cup_view.hpp"
#include "actors/league/decisions/step_calls.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

bool is_match_of(const Fixture& match, const std::string& team) {
  return match.home() == team || match.away() == team;
}

int64_t own_results_of(const actors::FixtureManagerState& season, const std::string& team) {
  return std::ranges::count_if(season.fixtures(), [&team](const Fixture& x) {
    return is_match_of(x, team) && actors::has_own_result(x);
  });
}

/// Adds the step, and tries it on the copy of the season.
tl::expected<Changes, refusal> add_withdrawal(decision_draft& draft,
                                              const actors::FixtureManagerState& season,
                                              const std::string& team,
                                              std::optional<bool> results_stand) {
  auto& step = *draft.add_step().mutable_withdrawal();
  step.set_league(season.league());
  step.set_season(season.season());
  step.set_team(team);
  header now;
  now.time_ms = draft.query.current.now_ms();
  step.set_date(actors::today_of(season, now));
  if (results_stand)
    step.set_results_stand(*results_stand);
  return draft.league.apply_to_season(actors::withdrawal_command(step, draft.asked.reason()));
}

std::optional<bool> chosen_results(const TeamDecisionPreview& asked) {
  return asked.has_results_stand() ? std::optional{asked.results_stand()} : std::nullopt;
}

std::optional<refusal> withdraw_from_division(decision_draft& draft, const leaving_team& team) {
  const auto& key = team.entry.team();
  const auto season = draft.league.season(team.league, team.season);
  auto stand = chosen_results(draft.asked);
  if (!stand && draft.asked.kind() == DecisionPlan::EXPELLED && season.completed())
    stand = false;
  const auto changes = add_withdrawal(draft, season, key, stand);
  if (!changes)
    return changes.error();
  const auto after = draft.league.season(team.league, team.season);
  const auto stands = after.rules().withdrawn().rbegin()->results_stand();
  const auto played = own_results_of(season, key);
  draft.reply.set_asks_results(draft.reply.asks_results() || played > 0);
  draft.reply.set_results_stand(stands);
  draft.note(
    decision_note::COMPETITIONS,
    phrase(
      "decision.leaves-division", "{team} leave {division} in {season}.",
      {{"team", team.entry.name()}, {"division", season.league_name()}, {"season", team.season}}));
  if (played > 0)
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.results",
                      "{count, plural, one {Their result} other {Their # results}} will "
                      "{stand, select, true {stand} other {no longer count in the table}}.",
                      {{"count", played}, {"stand", stands}}));
  const auto* fate = stands ? "awarded" : actors::is_unplayed_season(season) ? "removed" : "void";
  if (changes->changed() > 0)
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.remaining-matches",
                      "{count, plural, one {Their remaining match} other {Their # remaining "
                      "matches}} will be {fate, select, awarded {awarded to their opponents} "
                      "removed {removed from the fixture list} other {void}}.",
                      {{"count", changes->changed()}, {"fate", fate}}));
  return std::nullopt;
}

std::optional<refusal> agree_departure(decision_draft& draft, const leaving_team& team) {
  const auto season = draft.league.season(team.league, team.season);
  auto& step = *draft.add_step().mutable_agreement();
  step.set_league(team.league);
  step.set_season(team.season);
  step.mutable_change()->set_team(team.entry.team());
  step.mutable_change()->set_leaves(true);
  const auto earlier = draft.league.apply_to_season(actors::agreement_command(step));
  if (!earlier)
    return earlier.error();
  if (earlier->leaves())
    return refusal{CONFLICT, phrase("decision.already-leaving",
                                    "{team} are already leaving after this season. Undo that "
                                    "decision in History first.",
                                    {{"team", team.entry.name()}})};
  draft.note(
    decision_note::COMPETITIONS,
    phrase(
      "decision.leaves-next-season",
      "{team} leave {division} when the next season starts. The {season} table and "
      "fixtures do not change.",
      {{"team", team.entry.name()}, {"division", season.league_name()}, {"season", team.season}}));
  return std::nullopt;
}

/// A team that was approved for next season is registered, but has no matches.
void end_registration(decision_draft& draft, const actors::TeamEntry& team) {
  const auto season = current_season_of(draft.teams, team.league());
  if (team.guest() || team.relegated()
      || (!season.empty()
          && actors::index_of_team(draft.league.season(team.league(), season).teams(),
                                   team.team())))
    return;
  auto& step = *draft.add_step().mutable_registration();
  step.set_league(team.league());
  step.set_season(season);
  step.set_team(team.team());
  draft.note(decision_note::COMPETITIONS,
             phrase("decision.unregistered", "{team} have no fixtures yet, and leave the league.",
                    {{"team", team.name()}}));
}

bool has_cup_side(const google::protobuf::RepeatedPtrField<CupSide>& sides,
                  const std::string& team) {
  return std::ranges::contains(sides, team, &CupSide::team);
}

/// Whether a team has lost, and no plate or match for a place can still bring it back.
bool is_knocked_out(const Cup& cup, const std::string& team) {
  const CupStage* last = nullptr;
  for (const auto& stage : cup.stages())
    if (has_cup_side(stage.teams(), team))
      last = &stage;
  if (!last)
    return false;
  const auto has_lost = [&team](const CupTie& x) {
    return (x.home().team() == team || x.away().team() == team) && !x.winner().empty()
           && x.winner() != team;
  };
  const auto may_return = [last](const CupStage& x) {
    return x.stage() > last->stage() && x.section() != last->section() && x.section() != MAIN_DRAW
           && has_cup_side(x.teams(), {});
  };
  return (std::ranges::any_of(last->ties(), has_lost)
          || (last->complete() && !last->groups().empty()))
         && std::ranges::none_of(cup.stages(), may_return);
}

/// False if the cup cannot do without the team, which then withdraws instead.
bool give_up_cup_place(decision_draft& draft, const Cup& cup, const std::string& team) {
  DecisionStep step;
  auto& place = *step.mutable_cup_place();
  place.set_league(cup.league());
  place.set_season(cup.season());
  place.set_team(team);
  const auto update = actors::cup_place_command(cup, step);
  if (!update || !draft.league.apply_to_season(*update))
    return false;
  draft.add_step() = step;
  return true;
}

void note_cup_matches(decision_draft& draft, const actors::FixtureManagerState& season,
                      const Changes& changes, const std::string& team) {
  for (const auto& x : changes.matches())
    if (is_match_of(x, team) && actors::is_withdrawal_walkover(x))
      draft.note(
        decision_note::COMPETITIONS,
        phrase("decision.cup-walkover", "{team} are given a walkover in {cup}.",
               {{"team", team_name_in(season.teams(), x.home() == team ? x.away() : x.home())},
                {"cup", season.league_name()}}));
  const auto others = std::ranges::count_if(changes.matches(), [&team](const Fixture& x) {
    return !is_match_of(x, team) || !actors::is_withdrawal_walkover(x);
  });
  if (others > 0)
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.cup-matches",
                      "{count, plural, one {# other match} other {# other matches}} in {cup} will "
                      "be added, changed or cancelled.",
                      {{"count", others}, {"cup", season.league_name()}}));
}

std::optional<refusal> leave_cup(decision_draft& draft, const EnteredCup& entered,
                                 const actors::TeamEntry& team) {
  const auto season = draft.league.season(entered.league(), entered.season());
  if (!plays_in_season(season, team.team()))
    return std::nullopt;
  const auto cup = actors::whole_cup(season);
  if (cup.complete() || !std::ranges::contains(cup.teams(), team.team(), &TeamRef::team))
    return std::nullopt;
  const phrase_parameter name{"team", team.name()};
  const phrase_parameter cup_name{"cup", cup.league_name()};
  if (is_knocked_out(cup, team.team())) {
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.out-of-cup",
                      "{team} are already out of {cup}. Their results there stand.",
                      {name, cup_name}));
    return std::nullopt;
  }
  if (std::ranges::none_of(cup.stages(), &CupStage::drawn)
      && give_up_cup_place(draft, cup, team.team())) {
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.cup-place", "{team} give up their place in {cup} before the draw.",
                      {name, cup_name}));
    return std::nullopt;
  }
  // Expunging a finished group would change who has qualified from it.
  const auto is_in_open_group = std::ranges::any_of(cup.stages(), [&team](const CupStage& x) {
    return !x.groups().empty() && !x.complete() && has_cup_side(x.teams(), team.team());
  });
  const auto changes
    = add_withdrawal(draft, season, team.team(),
                     is_in_open_group ? chosen_results(draft.asked) : std::optional{true});
  if (!changes)
    return changes.error();
  draft.note(decision_note::COMPETITIONS,
             phrase("decision.leaves-cup", "{team} withdraw from {cup}.", {name, cup_name}));
  if (is_in_open_group && own_results_of(season, team.team()) > 0 && !draft.reply.asks_results()) {
    const auto after = draft.league.season(entered.league(), entered.season());
    draft.reply.set_asks_results(true);
    draft.reply.set_results_stand(after.rules().withdrawn().rbegin()->results_stand());
  }
  note_cup_matches(draft, season, *changes, team.team());
  return std::nullopt;
}

std::vector<const EnteredCup*> cups_to_leave(const decision_draft& draft,
                                             const leaving_team& team) {
  if (draft.only_cup)
    return {&*draft.only_cup};
  std::vector<const EnteredCup*> cups;
  if (draft.asked.from_last_season()) {
    for (const auto& x : draft.teams.cups())
      if (x.season() == team.season)
        cups.push_back(&x);
  } else {
    cups = actors::current_cups(draft.teams);
  }
  std::erase_if(cups, [&](const EnteredCup* x) {
    return !actors::has_entered(*x, team.entry.team())
           || (draft.is_next_season() && x->season() <= team.season);
  });
  return cups;
}

/// The division that a team played in before its present season. Empty for none.
std::string earlier_division_of(decision_draft& draft, const std::string& team,
                                const std::string& season) {
  // A Protobuf map has a different order in every process.
  const std::map<std::string, std::string> all{draft.teams.earlier_seasons().begin(),
                                               draft.teams.earlier_seasons().end()};
  for (const auto& [league, earlier] : all)
    if (current_season_of(draft.teams, league) == season
        && plays_in_season(draft.league.season(league, earlier), team))
      return league;
  return {};
}

std::optional<refusal> undo_rollover_first(decision_draft& draft, const std::string& season) {
  RolloverUndo undo;
  undo.set_pyramid(draft.pyramid());
  undo.set_season(season);
  undo.set_preview(true);
  const auto undone = draft.query.services.client(draft.query.current.caller())->ask(undo);
  if (!undone)
    return undone.error();
  auto& step = *draft.add_step().mutable_rollover();
  step.set_season(season);
  step.set_fingerprint(undone->fingerprint());
  draft.note(decision_note::COMPETITIONS,
             phrase("decision.rollover-undone",
                    "The start of {next} is undone, and its fixtures and cups are removed. Start "
                    "the season again afterwards. Undoing this decision does not bring them back.",
                    {{"next", undone->next_season()}}),
             true);
  for (const auto& x : undone->discarded())
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.discarded", "Discarded: {what}.",
                      {{"what", phrase::restored(x.text(), x.phrase())}}));
  return std::nullopt;
}

} // namespace

std::optional<refusal> plan_competitions(decision_draft& draft, const leaving_team& team) {
  if (!team.season.empty()) {
    if (auto wrong = draft.is_next_season() ? agree_departure(draft, team)
                                            : withdraw_from_division(draft, team))
      return wrong;
  } else if (!draft.only_cup) {
    end_registration(draft, team.entry);
  }
  for (const auto* cup : cups_to_leave(draft, team))
    if (auto wrong = leave_cup(draft, *cup, team.entry))
      return wrong;
  return std::nullopt;
}

std::optional<refusal> plan_last_season(decision_draft& draft) {
  auto& team = draft.leaving.front();
  const auto may_go_back
    = draft.asked.kind() == DecisionPlan::EXPELLED && !team.season.empty()
      && actors::is_unplayed_season(draft.league.season(team.league, team.season));
  const auto league
    = may_go_back ? earlier_division_of(draft, team.entry.team(), team.season) : std::string{};
  if (league.empty()) {
    if (!draft.asked.from_last_season())
      return std::nullopt;
    return refusal{CONFLICT, phrase("decision.last-season-is-final",
                                    "Last season's results can be changed only for a team that is "
                                    "expelled before the new season has any results.")};
  }
  const auto earlier = draft.teams.earlier_seasons().at(league);
  draft.reply.set_last_season(earlier);
  if (!draft.asked.from_last_season()) {
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.last-season-stays", "The final tables of {season} do not change.",
                      {{"season", earlier}}));
    return std::nullopt;
  }
  if (auto wrong = undo_rollover_first(draft, earlier))
    return wrong;
  team.league = league;
  team.season = earlier;
  SeasonUndoStep resume;
  resume.set_league(league);
  resume.set_season(earlier);
  resume.set_step(UNDO_RESUME);
  const auto resumed = draft.league.apply_to_season(resume);
  return resumed ? std::nullopt : std::optional{resumed.error()};
}

} // namespace touchline::server
