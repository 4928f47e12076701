// Creating a cup, reading it, and changing its teams and format.
#include "actors/league/cups/cup_places.hpp"
#include "actors/league/cups/cup_plan.hpp"
#include "actors/league/cups/cup_view.hpp"
#include "actors/league/fixture_manager/cup_commands.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/invariants/season_invariants.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/field_mask.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

std::optional<phrase> check_cup_size(int teams, const CupFormat& format) {
  if ((teams >= 2 || format.places() > 0) && std::cmp_less_equal(teams, cups::max_cup_teams))
    return std::nullopt;
  return phrase("cup.team-count", "A cup needs 2 to {most} teams, but this one has {count}.",
                {{"most", cups::max_cup_teams}, {"count", teams}});
}

std::optional<phrase> check_new_cup(const CupCreate& message, const SeasonRules& rules) {
  static constexpr field_name cup_key{"cup.key", "The cup's key"};
  static constexpr field_name cup_name{"cup.name", "The cup's name"};
  for (const auto& wrong :
       {check_key(cup_key, message.league()), check_key(field_names::season_key, message.season()),
        check_name(cup_name, message.league_name()),
        check_cup_size(message.teams_size(), message.format())})
    if (wrong)
      return wrong;
  for (const auto& wrong : {check_team_list(message.teams()), check_cup_rules(rules),
                            check_format(rules, message.teams())})
    if (wrong)
      return wrong;
  return std::nullopt;
}

refusal round_is_fixed(const state& now, const cup_model& model, size_t round) {
  return refusal{
    CONFLICT,
    phrase("cup.round-fixed",
           "{round} has already been drawn, so its teams and size cannot change. Cancel its "
           "draw first, withdraw a team, or let a new team enter in a later round.",
           {{"round", name_of_round(parts_of_cup(now), model, round)}})};
}

/// A round that has been drawn or played must keep its teams and its number of ties or groups.
std::optional<refusal> check_fixed_rounds(const state& now, const cup_model& before,
                                          const cup_model& after) {
  const auto shape = [](const cups::cup_format& format, size_t round) {
    const auto& x = format.rounds[round];
    return std::tuple{x.section,  x.teams,           x.ties,      x.groups.count,
                      x.entrants, x.groups.meetings, x.reinstated};
  };
  for (size_t round = 0; round < before.bracket.rounds.size(); ++round) {
    const auto is_drawn = before.state.draws[round].has_value();
    if (!is_drawn && !has_results_in(now, static_cast<uint32_t>(round + 1)))
      continue;
    if (round >= after.bracket.rounds.size() || (is_drawn && !after.state.draws[round])
        || shape(before.state.format, round) != shape(after.state.format, round))
      return round_is_fixed(now, before, round);
  }
  return std::nullopt;
}

/// Gives a match the round's new name. If it is unplayed, it also takes the new date, time and
/// ground, except those that were arranged separately.
Fixture replanned(Fixture match, const Fixture& before, const Fixture& after) {
  if (match.round() == before.round())
    match.set_round(after.round());
  if (!is_open(match))
    return match;
  const auto has_planned_time = match.time() == before.time();
  if (match.date() == before.date() && before.date() != after.date()) {
    if (after.date().empty())
      postpone(match);
    else
      set_new_date(match, after.date());
  }
  if (has_planned_time && match.date() == after.date())
    match.set_time(after.time());
  if (match.ground() == before.ground() && match.pitch() == before.pitch())
    set_venue(match, after.ground(), after.ground_id(), after.pitch());
  return match;
}

event::Changed replanned_matches(const state& now, const cup_model& before, const state& next,
                                 const cup_model& after) {
  const auto planned_by_number = [](const state& cup, const cup_model& model) {
    const auto parts = parts_of_cup(cup);
    const cup_schedule schedule{parts, model};
    std::map<uint32_t, Fixture> planned;
    for (const auto& round : model.bracket.rounds)
      for (const auto& x : cups::matches_of_round(round))
        if (x.found)
          planned[model.numbers[*x.found]] = schedule.planned(x);
    return planned;
  };
  const auto earlier = planned_by_number(now, before);
  event::Changed changed;
  for (const auto& [number, planned] : planned_by_number(next, after)) {
    const auto& match = now.fixtures(static_cast<int>(number) - 1);
    const auto old = earlier.find(number);
    if (old == earlier.end())
      continue;
    auto x = replanned(match, old->second, planned);
    if (x.SerializeAsString() == match.SerializeAsString())
      continue;
    x.set_revision(x.revision() + 1);
    *changed.add_fixtures() = std::move(x);
  }
  return changed;
}

/// Records a complete format for `teams`, and moves the matches that follow their rounds' settings.
decided<event> change_format(const state& now, const team_refs& teams, const CupFormat& format,
                             cup_consent consent, const header& head) {
  decision<event> result;
  if (format.SerializeAsString() == now.cup().format().SerializeAsString())
    return result;
  event::Changed joining;
  for (const auto& x : teams)
    if (!index_of_team(now.teams(), x.team())) {
      auto& joined = *joining.add_joined();
      joined.set_team(x.team());
      joined.set_name(x.name());
    }
  if (auto wrong = check_cup_size(now.teams_size() + joining.joined_size(), format))
    return refuse(INVALID_ARGUMENT, *wrong);
  change_fixtures(now, std::move(joining), result);
  *result.events.emplace_back().mutable_cup_formatted() = format;
  const auto next = state_after(now, result);
  if (auto wrong = check_team_list(next.teams()))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto before = model_of_cup(parts_of_cup(now));
  const auto after = model_of_cup(parts_of_cup(next));
  if (auto wrong = check_fixed_rounds(now, before, after))
    return tl::unexpected{*wrong};
  for (auto i = now.teams_size(); i < next.teams_size(); ++i)
    result.send(list_of_team(next, i));
  event moved;
  *moved.mutable_changed() = replanned_matches(now, before, next, after);
  const auto broken = check_invariants({next, {&moved, 1}});
  if (broken && head.from_outside())
    return tl::unexpected{*broken};
  // Nobody would see a refusal of a shared play-off's update, so its matches stay where they are.
  if (!broken && !moved.changed().fixtures().empty()) {
    change_fixtures(next, std::move(*moved.mutable_changed()), result);
    result.events.back().set_follows_bracket(true);
  }
  const auto last = state_after(now, result);
  return follow_bracket(now, last, std::move(result), consent);
}

CupFormat given_format(const state& now, const CupFormat& format, const header& head) {
  return head.allows(4) ? with_usual_separation(format, now.cup().format()) : format;
}

/// The number of the last round that has been drawn or has results, or 0.
uint32_t last_fixed_round(const state& now) {
  uint32_t fixed = 0;
  for (uint32_t stage = 1; std::cmp_less_equal(stage, now.cup().format().rounds_size()); ++stage)
    if (has_results_in(now, stage)
        || std::ranges::count(now.cup().draws(), stage, &RecordedDraw::stage) > 0)
      fixed = stage;
  return fixed;
}

phrase describe_new_cup(const CupCreate& message, const cup_plan& plan) {
  const phrase_parameter cup{"cup", message.league_name()};
  const phrase_parameter rounds{"rounds", cups::main_rounds(plan.rounds)};
  if (free_places_of(plan.format) > 0)
    return phrase("cup.created-with-places",
                  "{cup} has {places} places and {rounds, plural, one {# round} other {# rounds}}.",
                  {cup, {"places", plan.format.places()}, rounds});
  return phrase("cup.created",
                "{cup} has {teams} teams and {rounds, plural, one {# round} other {# rounds}}.",
                {cup, {"teams", message.teams_size()}, rounds});
}

phrase format_saved(const decided<event>& made) {
  return made && made->events.empty() ? nothing_changed()
                                      : phrase("cup.format-saved", "The cup has been updated.");
}

} // namespace

std::optional<refusal> check_is_cup(const state& now, const std::string& league,
                                    const std::string& season) {
  if (!season_exists(now))
    return refusal{NOT_FOUND, no_such_season(league, season)};
  if (!now.rules().cup())
    return refusal{NOT_FOUND, phrase("cup.is-division", "{name} is a division, not a cup.",
                                     {{"name", now.league_name()}})};
  return std::nullopt;
}

std::optional<refusal> check_stage(const state& now, uint32_t stage) {
  const auto rounds = now.cup().format().rounds_size();
  if (stage >= 1 && std::cmp_less_equal(stage, rounds))
    return std::nullopt;
  return refusal{NOT_FOUND,
                 phrase("cup.no-such-round",
                        "{cup} has no round {round}. Its rounds are numbered 1 to {rounds}.",
                        {{"cup", now.league_name()}, {"round", stage}, {"rounds", rounds}})};
}

bool has_results_in(const state& now, uint32_t stage) {
  return std::ranges::any_of(
    now.fixtures(), [stage](const Fixture& x) { return x.stage() == stage && has_own_result(x); });
}

decided<event> answer_with_cup(const state& now, decided<event> made, const phrase& text,
                               bool is_preview) {
  if (!made)
    return made;
  const auto after = state_after(now, *made);
  const auto parts = parts_of_cup(after);
  const auto model = model_of_cup(parts);
  if (!cup_schedule{parts, model}.ends_by_midnight())
    return refuse(INVALID_ARGUMENT,
                  phrase("cup.tournament-too-long",
                         "The tournament would not finish by midnight. Start earlier, shorten the "
                         "matches or add pitches."));
  auto cup = whole_cup(after, model);
  for (auto& x : matches_changed_by(*made))
    *cup.add_matches() = std::move(x);
  cup.set_text(text);
  cup.set_phrase(text.json());
  if (is_preview)
    *made = {};
  made->answer_with(cup);
  return made;
}

decided<event> fixture_manager::decide(const state& now, const CupCreate& message,
                                       const header& head) {
  if (season_exists(now))
    return refuse(ALREADY_EXISTS, season_already_exists(now));
  auto rules = message.rules();
  rules.clear_cup();
  if (rules.rule_set().empty())
    rules.set_rule_set("standard");
  if (auto wrong = check_new_cup(message, rules))
    return refuse(INVALID_ARGUMENT, *wrong);
  rules.set_cup(true);
  auto plan = plan_cup(given_format(now, message.format(), head), message.teams());
  if (!plan)
    return refuse(INVALID_ARGUMENT, plan.error());
  if (!plan->format.has_tournament())
    if (auto wrong = spread_dates(plan->rounds, message.start(), message.end(), plan->format))
      return refuse(INVALID_ARGUMENT, *wrong);
  const auto text = describe_new_cup(message, *plan);
  decision<event> result;
  auto& generated = *result.events.emplace_back().mutable_generated();
  generated.set_league(message.league());
  generated.set_season(message.season());
  generated.set_league_name(message.league_name());
  *generated.mutable_teams() = message.teams();
  for (auto& x : *generated.mutable_teams())
    x.clear_revision();
  *generated.mutable_rules() = std::move(rules);
  *result.events.emplace_back().mutable_cup_formatted() = std::move(plan->format);
  const auto next = state_after(now, result);
  for (int i = 0; i < next.teams_size(); ++i)
    result.send(list_of_team(next, i));
  return answer_with_cup(now, follow_bracket(now, next, std::move(result), cup_consent::none), text,
                         message.preview());
}

decided<event> fixture_manager::decide(const state& now, const CupGet& message, const header&) {
  if (auto wrong = check_is_cup(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  return decision<event>{}.answer_with(whole_cup(now));
}

decided<event> fixture_manager::decide(const state& now, const CupUpdate& message,
                                       const header& head) {
  if (auto wrong = check_cup_as_seen(now, message))
    return tl::unexpected{*wrong};
  const auto is_relative = !message.remove_teams().empty() || !message.add_teams().empty();
  if (is_relative && !message.teams().empty())
    return refuse(INVALID_ARGUMENT, "Give either `teams`, or `remove_teams` and `add_teams`.");
  if (auto wrong
      = check_cup_size(std::max({message.remove_teams_size(), message.add_teams_size(), 2}), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto& stored = now.cup().format();
  auto teams = message.teams().empty() ? entered_teams(parts_of_cup(now)) : message.teams();
  if (is_relative)
    teams = teams_after_update(stored, now.teams(), message);
  auto format = message.has_format() ? given_format(now, message.format(), head) : stored;
  if (is_relative && !message.has_format())
    format.set_places(places_after_update(stored, message));
  const auto fixed = last_fixed_round(now);
  for (uint32_t round = 0; round < fixed; ++round)
    for (const auto& key : stored.rounds(static_cast<int>(round)).entrants())
      if (std::ranges::contains(message.remove_teams(), key))
        return tl::unexpected{round_is_fixed(now, model_of_cup(parts_of_cup(now)), round)};
  // After the first draw, a team that leaves cannot leave a free place.
  if (fixed > 0 && std::cmp_greater(format.places(), teams.size()))
    format.clear_places();
  if (auto wrong = check_cup_size(teams.size(), format))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_team_list(teams))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto plan = !message.has_format() && (is_relative || !message.teams().empty())
                      ? replan_cup(format, fixed, teams)
                      : plan_cup(format, teams);
  if (!plan)
    return refuse(INVALID_ARGUMENT, plan.error());
  auto made = change_format(now, teams, plan->format,
                            consent_of(message.confirm() || message.preview()), head);
  const auto text = format_saved(made);
  return answer_with_cup(now, std::move(made), text, message.preview());
}

decided<event> fixture_manager::decide(const state& now, const CupRoundUpdate& message,
                                       const header& head) {
  for (auto wrong : {check_cup_as_seen(now, message), check_stage(now, message.stage()),
                     check_ruling_exists(now, message.ruling())})
    if (wrong)
      return tl::unexpected{*wrong};
  auto format = now.cup().format();
  auto& round = *format.mutable_rounds(static_cast<int>(message.stage()) - 1);
  auto changed = with_masked(round, message.round(), message.mask());
  if (!changed)
    return tl::unexpected{changed.error()};
  if (changed->section() != round.section())
    return refuse(INVALID_ARGUMENT, "The section of a round cannot be changed.");
  round = std::move(*changed);
  const auto teams = entered_teams(parts_of_cup(now));
  const auto plan = plan_cup(std::move(format), teams);
  if (!plan)
    return refuse(INVALID_ARGUMENT, plan.error());
  auto made = change_format(now, teams, plan->format, consent_of(message.confirm()), head);
  if (made)
    retract_ruling(message.ruling(), *made);
  const auto text = format_saved(made);
  return answer_with_cup(now, std::move(made), text, false);
}

} // namespace touchline::actors
