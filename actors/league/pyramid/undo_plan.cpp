#include "actors/league/pyramid/undo_plan.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/undo_summary.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

bool lists_season(const TeamDirectory::Seasons& division, const std::string& season) {
  return division.season() == season || division.earlier_season() == season;
}

refusal undo_after_join() {
  return {CONFLICT, phrase("rollover.undo-after-join",
                           "The start of this season cannot be undone, because another league has "
                           "joined this one since the previous season began. Move teams between "
                           "divisions instead.")};
}

refusal undo_after_later_season(const std::string& next) {
  return {CONFLICT, phrase("rollover.undo-not-latest",
                           "The start of {next} cannot be undone, because a later season has "
                           "started.",
                           {{"next", next}})};
}

std::optional<refusal> check_unplayed(const SeasonContents& season) {
  const auto& counts = season.counts();
  if (!season.next_season().empty())
    return undo_after_later_season(season.season());
  if (counts.results() > 0)
    return refusal{CONFLICT,
                   phrase("rollover.undo-has-results",
                          "The start of {next} cannot be undone, because {competition} has {count, "
                          "plural, one {# result} other {# results}}. Remove any result that was "
                          "entered by mistake, or move teams between divisions instead.",
                          {{"next", season.season()},
                           {"competition", season.league_name()},
                           {"count", counts.results()}})};
  if (counts.reports() > 0)
    return refusal{CONFLICT,
                   phrase("rollover.undo-has-reports",
                          "The start of {next} cannot be undone, because a score has been reported "
                          "in {competition}. Dismiss the report first if it is a mistake.",
                          {{"next", season.season()}, {"competition", season.league_name()}})};
  if (counts.waiting() > 0)
    return refusal{CONFLICT, phrase("rollover.undo-busy",
                                    "A change to {competition} is being saved. Try again in a few "
                                    "seconds.",
                                    {{"competition", season.league_name()}})};
  return std::nullopt;
}

uint32_t tier_of_key(const division_finder& find, const std::string& key) {
  const auto* division = find(key);
  return division ? division->tier() : tier_in_key(key);
}

} // namespace

RolloverTrace trace_rollover(const rollover_input& input, const RolloverPlan& plan,
                             const RolloverTrace& earlier) {
  const auto& pyramid = input.league.pyramid();
  const auto is_repeated = earlier.season() == input.request.season();
  auto trace = is_repeated ? earlier : RolloverTrace{};
  trace.set_season(input.request.season());
  trace.set_next_season(plan.next_season());
  std::set<std::string> traced;
  for (const auto& x : trace.teams())
    traced.insert(x.team());
  const registered_teams registered{input.facts};
  const auto note = [&](const std::string& key) {
    if (!traced.insert(key).second)
      return;
    const auto* known = registered.find(pyramid, key);
    (*trace.add_teams() = known ? *known : TeamDirectory::Team{}).set_team(key);
  };
  for (const auto& move : registration_moves(input, plan))
    if (pyramid_of(move.from_league) == pyramid)
      note(move.team);
  for (const auto& entry : plan.divisions())
    for (const auto& team : entry.teams()) {
      const auto* known = registered.find(pyramid, team.team());
      const auto is_renamed
        = known && known->name() != team.name()
          && std::ranges::count(trace.renamed(), team.team(), &TeamRef::team) == 0;
      if (!known || is_renamed)
        note(team.team());
      if (!is_renamed)
        continue;
      auto& renamed = *trace.add_renamed();
      renamed.set_team(team.team());
      renamed.set_name(team.name());
    }
  for (const auto& cup : directory_of(input.facts, pyramid).current_cups())
    if (!is_repeated && cup.season() == plan.next_season())
      trace.add_cups(cup.league());
  return trace;
}

undo_plan::undo_plan(const League& league, const PyramidTask& task, const RolloverTrace& trace)
  : league_{league},
    task_{task},
    trace_{trace.season() == task.undo().season() ? trace : RolloverTrace::default_instance()} {
  for (const auto& x : task.contents())
    if (pyramid_of(x.league()) == league.pyramid() && !x.league_name().empty())
      (x.season() == task.undo().season() ? previous_ : next_).push_back(&x);
  for (auto* seasons : {&previous_, &next_})
    std::ranges::sort(*seasons, {}, &SeasonContents::league);
  for (const auto* x : previous_)
    next_season_ = std::max(next_season_, x->next_season());
  if (!next_season_.empty() || std::ranges::none_of(previous_, &SeasonContents::rolled_over))
    return;
  // season.remove has reopened all of them. Only cups and new divisions may still have the season.
  next_season_ = trace_.next_season();
  for (const auto& x : directory().divisions())
    if (next_season_.empty() && x.earlier_season().empty() && x.season() > task.undo().season())
      next_season_ = x.season();
}

const TeamDirectory& undo_plan::directory() const {
  return directory_of(task_.facts(), league_.pyramid());
}

std::vector<season_address> undo_plan::seasons_to_inspect() const {
  const auto& season = task_.undo().season();
  std::vector<season_address> all;
  for (const auto& known : task_.facts().directories())
    for (const auto& x : known.divisions())
      if (known.pyramid() != league_.pyramid())
        all.push_back({x.league(), x.season()});
      else if (lists_season(x, season) || x.earlier_season() > season)
        all.push_back({x.league(), season});
  return all;
}

std::optional<refusal> undo_plan::check_previous() const {
  const auto& season = task_.undo().season();
  const auto was_carried = [this, &season](const SeasonContents& x) {
    return pyramid_of(x.league()) != league_.pyramid() && x.rolled_over()
           && (x.season() == season || x.next_season() == next_season_);
  };
  if (std::ranges::any_of(task_.contents(), was_carried))
    return undo_after_join();
  if (previous_.empty())
    return refusal{NOT_FOUND, league_phrases::unknown_season(season)};
  if (next_season_.empty() && std::ranges::none_of(previous_, &SeasonContents::rolled_over))
    return refusal{CONFLICT, phrase("rollover.nothing-to-undo",
                                    "No season has started after {season}, so there is nothing to "
                                    "undo.",
                                    {{"season", season}})};
  if (!joined_pyramids(league_).empty())
    return undo_after_join();
  for (const auto* x : previous_) {
    if (x->next_season().empty())
      continue;
    if (x->next_season() != next_season_)
      return refusal{
        CONFLICT,
        phrase(
          "rollover.undo-different-seasons",
          "{division} has started {own}, but another division has started "
          "{next}. Remove one of these seasons first.",
          {{"division", x->league_name()}, {"own", x->next_season()}, {"next", next_season_}})};
    const auto& known = seasons_in(task_.facts(), x->league());
    if (known.season() != season && !lists_season(known, next_season_))
      return undo_after_later_season(next_season_);
  }
  return std::nullopt;
}

std::vector<season_address> undo_plan::seasons_to_remove() const {
  std::vector<season_address> all;
  if (next_season_.empty())
    return all;
  for (const auto& x : directory().divisions())
    if (lists_season(x, next_season_))
      all.push_back({x.league(), next_season_});
  for (const auto& x : directory().current_cups())
    if (x.season() == next_season_ && std::ranges::count(trace_.cups(), x.league()) == 0)
      all.push_back({x.league(), next_season_});
  return all;
}

std::vector<season_address> undo_plan::abandoned_desks() const {
  std::vector<season_address> all;
  for (const auto* x : previous_)
    if (!next_season_.empty()
        && !lists_season(seasons_in(task_.facts(), x->league()), next_season_))
      all.push_back({x->league(), next_season_});
  return all;
}

std::optional<refusal> undo_plan::check_next() const {
  for (const auto* x : next_)
    if (auto wrong = check_unplayed(*x))
      return wrong;
  return std::nullopt;
}

std::map<std::string, TeamDirectory::Team> undo_plan::restored_teams() const {
  std::map<std::string, TeamDirectory::Team> teams;
  for (const auto* season : previous_)
    for (const auto& x : season->teams()) {
      auto& team = teams[x.team()];
      team.set_name(x.name());
      team.set_league(season->league());
      team.set_former(std::ranges::count(season->relegated(), x.team()) > 0);
    }
  for (const auto& x : trace_.teams()) {
    auto& team = teams[x.team()] = x;
    // A cup's guest was not in any division.
    if (x.guest())
      team.clear_league();
    team.set_former(x.former() || team.league().empty());
  }
  return teams;
}

std::vector<registration_move> undo_plan::moves() const {
  const registered_teams registered{task_.facts()};
  const division_finder find{league_};
  std::vector<registration_move> all;
  for (const auto& [key, wanted] : restored_teams()) {
    const auto* team = registered.find(league_.pyramid(), key);
    if (!team || (team->guest() && wanted.former()))
      continue;
    const auto& to = wanted.league().empty() ? team->league() : wanted.league();
    const auto returns = team->league() != to || (team->former() && !wanted.former());
    if (returns)
      all.push_back(
        {key, team->league(), to, 0, tier_of_key(find, to) > tier_of_key(find, team->league())});
    if (wanted.former() && (returns || !team->former()))
      all.push_back({key, to, {}, 0, true});
  }
  return all;
}

std::vector<TeamUpdate> undo_plan::renamings() const {
  const registered_teams registered{task_.facts()};
  std::set<std::string_view> taken;
  for (const auto& x : directory().teams())
    taken.insert(x.name());
  std::vector<TeamUpdate> all;
  for (const auto& [key, wanted] : restored_teams()) {
    const auto* team = registered.find(league_.pyramid(), key);
    if (!team || wanted.league().empty() || team->guest() || team->name() == wanted.name())
      continue;
    const auto given = std::ranges::find(trace_.renamed(), key, &TeamRef::team);
    const auto is_reverted = given != trace_.renamed().end() && given->name() == team->name()
                             && !taken.contains(wanted.name());
    auto& update = all.emplace_back();
    update.set_league(wanted.league());
    update.set_team(key);
    update.set_name(is_reverted ? wanted.name() : team->name());
  }
  return all;
}

RolloverUndone undo_plan::summary() const {
  return undo_summary(task_.undo(), next_season_, next_);
}

} // namespace touchline::actors
