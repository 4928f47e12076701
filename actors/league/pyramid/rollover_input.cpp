#include "actors/league/pyramid/rollover_input.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <tuple>

namespace touchline::actors {

namespace {

const DivisionOutcome* find_outcome(const LeagueFacts& facts, const std::string& division,
                                    const std::string& season) {
  const auto at = std::ranges::find_if(facts.outcomes(), [&](const DivisionOutcome& x) {
    return x.summary().league() == division && x.season() == season;
  });
  return at == facts.outcomes().end() ? nullptr : &*at;
}

bool has_teams(const DivisionOutcome* outcome) {
  return outcome && !outcome->summary().teams().empty();
}

/// A joined league may name its seasons in its own way: "2026" beside "2026-27".
DivisionOutcome last_outcome(const LeagueFacts& facts, const std::string& division,
                             const std::string& season) {
  if (const auto* same = find_outcome(facts, division, season); has_teams(same))
    return *same;
  const auto* own = find_outcome(facts, division, seasons_in(facts, division).season());
  return has_teams(own) && own->next_season().empty() ? *own : DivisionOutcome{};
}

std::vector<std::string> undescribed_keys(const League& league, const LeagueFacts& facts) {
  const auto listed = listed_keys(league);
  std::vector<std::string> keys;
  for (const auto& x : directory_of(facts, league.pyramid()).divisions())
    if (!listed.contains(x.league()))
      keys.push_back(x.league());
  return keys;
}

std::optional<refusal> check_can_roll_over(const League& league, const LeagueFacts& facts) {
  if (auto wrong = check_not_automatic(league))
    return wrong;
  for (const auto& x : league.divisions())
    if (is_joined(league, x) && directory_of(facts, x.league()).pyramid().empty())
      return refusal{CONFLICT,
                     phrase("rollover.league-not-joined",
                            "{division} belongs to a league that has not joined this one. Finish "
                            "joining the two leagues, or remove the division.",
                            {{"division", x.name()}})};
  return std::nullopt;
}

/// From the highest down.
std::vector<std::string> divisions_named(const SeasonNext& message) {
  std::vector<std::string> keys{message.league()};
  keys.insert(keys.end(), message.lower().begin(), message.lower().end());
  return keys;
}

/// season.next stands for the whole league when it names a described division.
bool rolls_whole_league(const League& league, const SeasonNext& message) {
  return std::ranges::any_of(divisions_named(message), [&league](const std::string& key) {
    return find_division(league, key) != nullptr;
  });
}

tl::expected<rollover_input, refusal> input_for_ladder(const League& league,
                                                       const LeagueFacts& facts,
                                                       const SeasonNext& message,
                                                       RolloverRequest request) {
  rollover_input input{league, {}, facts, std::move(request)};
  for (const auto& key : divisions_named(message)) {
    const auto* outcome = find_outcome(facts, key, message.season());
    if (!has_teams(outcome))
      return refuse(NOT_FOUND, phrase("rollover.division-without-season",
                                      "The division {division, division} has no season {season}.",
                                      {{"division", excerpt(key)}, {"season", message.season()}}));
    Division division;
    division.set_league(key);
    division.set_name(outcome->summary().league_name());
    division.set_tier(static_cast<uint32_t>(input.divisions.size()) + 1);
    if (!input.divisions.empty())
      division.mutable_promotion()->set_league(input.divisions.back().division.league());
    input.divisions.push_back({std::move(division), false, *outcome});
  }
  return input;
}

/// Places a team of `stay` or `leave` wherever it plays; false if it plays nowhere.
bool place_named_team(rollover_input& input, const std::string& team, bool stays) {
  auto is_found = false;
  for (const auto& x : input.divisions) {
    if (std::ranges::count(x.outcome.summary().teams(), team, &TeamRef::team) == 0)
      continue;
    is_found = true;
    const auto is_same = [&](const Placement& other) {
      return other.team() == team && other.from_league() == x.division.league();
    };
    if (std::ranges::any_of(input.request.placements(), is_same))
      continue;
    auto& placement = *input.request.add_placements();
    placement.set_from_league(x.division.league());
    placement.set_team(team);
    if (stays)
      placement.set_to_league(x.division.league());
  }
  return is_found;
}

} // namespace

bool has_played(const rollover_division& division) {
  return !division.outcome.summary().teams().empty();
}

const DivisionOutcome& shared_play_off_in(const rollover_input& input, const std::string& cup) {
  const auto* outcome = find_outcome(input.facts, cup, input.request.season());
  return outcome ? *outcome : DivisionOutcome::default_instance();
}

const rollover_division& model_for(const rollover_input& input, size_t division) {
  const auto& own = input.divisions[division];
  const auto fit = [&own](const rollover_division& x) {
    return std::tuple{has_played(x), &x == &own, x.division.age_group() == own.division.age_group(),
                      x.division.tier()};
  };
  return *std::ranges::max_element(input.divisions, {}, fit);
}

std::optional<refusal> check_not_automatic(const League& league) {
  if (league.automatic_rollover())
    return refusal{
      CONFLICT,
      phrase("rollover.automatic",
             "{league} starts each season automatically, once all its divisions have finished.",
             {{"league", league.settings().name()}})};
  return std::nullopt;
}

std::vector<season_address> missing_outcomes(const League& league, const std::string& season,
                                             const LeagueFacts& facts) {
  std::vector<season_address> missing;
  for (const auto& x : league.divisions()) {
    const auto& own = seasons_in(facts, x.league()).season();
    if (own.empty())
      continue;
    const auto* same = find_outcome(facts, x.league(), season);
    if (!same)
      missing.push_back({x.league(), season});
    else if (!has_teams(same) && !find_outcome(facts, x.league(), own))
      missing.push_back({x.league(), own});
  }
  for (auto& key : undescribed_keys(league, facts))
    if (!find_outcome(facts, key, season))
      missing.push_back({std::move(key), season});
  for (const auto& key : shared_cups(league))
    if (!find_outcome(facts, key, season))
      missing.push_back({key, season});
  return missing;
}

tl::expected<rollover_input, refusal> input_for_league(const League& league,
                                                       const LeagueFacts& facts,
                                                       RolloverRequest request) {
  if (auto wrong = check_can_roll_over(league, facts))
    return tl::unexpected{*wrong};
  const auto has_season = [&request](const DivisionOutcome& x) {
    return x.season() == request.season() && has_teams(&x);
  };
  if (std::ranges::none_of(facts.outcomes(), has_season))
    return refuse(NOT_FOUND, league_phrases::unknown_season(request.season()));
  std::vector<undescribed_division> undescribed;
  for (auto& key : undescribed_keys(league, facts))
    if (const auto* x = find_outcome(facts, key, request.season()); has_teams(x))
      undescribed.push_back({std::move(key), x->summary().league_name(), x->summary().rules()});
  auto all = league;
  add_undescribed(all, std::move(undescribed));
  rollover_input input{league, {}, facts, std::move(request)};
  for (const auto& x : all.divisions())
    input.divisions.push_back({x, find_division(league, x.league()) != nullptr,
                               last_outcome(facts, x.league(), input.request.season())});
  return input;
}

std::vector<season_address> missing_outcomes(const League& league, const SeasonNext& message,
                                             const LeagueFacts& facts) {
  if (rolls_whole_league(league, message))
    return missing_outcomes(league, message.season(), facts);
  std::vector<season_address> missing;
  for (auto& key : divisions_named(message))
    if (!find_outcome(facts, key, message.season()))
      missing.push_back({std::move(key), message.season()});
  return missing;
}

tl::expected<rollover_input, refusal> input_for_next(const League& league, const LeagueFacts& facts,
                                                     const SeasonNext& message) {
  RolloverRequest request;
  request.set_pyramid(league.pyramid());
  request.set_season(message.season());
  request.set_next_season(message.next_season());
  auto input = rolls_whole_league(league, message)
                 ? input_for_league(league, facts, std::move(request))
                 : input_for_ladder(league, facts, message, std::move(request));
  if (!input)
    return input;
  // season.next has always kept a withdrawn team whose results stand.
  for (auto& x : input->divisions)
    x.outcome.clear_withdrawn();
  for (const auto* teams : {&message.stay(), &message.leave()})
    for (const auto& team : *teams)
      if (!place_named_team(*input, team, teams == &message.stay()))
        return refuse(NOT_FOUND, phrase("rollover.unknown-team",
                                        "There is no team \"{team, team}\" in these divisions.",
                                        {{"team", excerpt(team)}}));
  for (const auto& x : message.join()) {
    auto& placement = *input->request.add_placements();
    placement.set_team(x.team());
    placement.set_name(x.name());
    placement.set_to_league(divisions_named(message).back());
  }
  return input;
}

RolloverConfirm confirmation_of(const SeasonNext& message) {
  RolloverConfirm confirmation;
  confirmation.set_season(message.season());
  confirmation.set_start(message.start());
  confirmation.set_end(message.end());
  confirmation.set_seed(message.seed());
  return confirmation;
}

} // namespace touchline::actors
