#include "server/seasons/entry_placements.hpp"

#include "messages/league/pyramid.hpp"
#include "server/seasons/rollover_preview.hpp"
#include "server/shared/structure/entry_views.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

/// Both by the team's key.
struct season_entries {
  std::map<std::string, RenewalAnswer> answers;
  std::map<std::string, TeamRow> newcomers;
};

tl::expected<season_entries, refusal> read_season_entries(view_reader& views,
                                                          const RolloverChoicesRequest& asked) {
  const auto forms = read_entry_rows(views, entry_form_view, asked.pyramid());
  if (!forms)
    return tl::unexpected{forms.error()};
  season_entries out;
  for (const auto& form : *forms) {
    if (form.terms().season() != asked.season() || form.terms().kind() == EntryTerms::CUP)
      continue;
    const auto answers = read_entry_rows(views, renewal_view, {asked.pyramid(), form.form()});
    const auto places = read_entry_rows(views, entered_team_view, {asked.pyramid(), form.form()});
    if (!answers || !places)
      return tl::unexpected{answers ? places.error() : answers.error()};
    for (const auto& x : *answers)
      out.answers[x.team()] = x;
    for (const auto& x : *places) {
      const auto row = views.find(league_view, {asked.pyramid(), "team", x.team()});
      if (!row)
        return tl::unexpected{row.error()};
      if (const auto& found = *row)
        out.newcomers[x.team()] = found->team();
    }
  }
  return out;
}

/// A club may have changed its answer since a rollover was undone, so answers come before the
/// departures and names that are remembered from it.
void add_earlier_placements(const season_entries& entries, const RolloverConfirm& earlier,
                            RolloverRequest& request) {
  for (auto placement : earlier.placements()) {
    const auto at = entries.answers.find(placement.team());
    if (at != entries.answers.end() && pyramid_of(placement.from_league()) == request.pyramid()) {
      if (at->second.leaves() || placement.to_league().empty())
        continue;
      if (!at->second.name().empty())
        placement.set_name(at->second.name());
    }
    *request.add_placements() = std::move(placement);
  }
}

/// Places the planned teams that leave, or else those that stay under a new name.
void place_answered_teams(const season_entries& entries, const RolloverPlan& plan, bool leaves,
                          RolloverRequest& request) {
  std::set<std::pair<std::string, std::string>> placed;
  for (const auto& x : request.placements())
    placed.emplace(x.from_league(), x.team());
  for (const auto& division : plan.divisions())
    for (const auto& team : division.teams()) {
      const auto at = entries.answers.find(team.from_team());
      if (at == entries.answers.end() || pyramid_of(team.from_league()) != request.pyramid()
          || placed.contains({team.from_league(), team.from_team()}))
        continue;
      const auto& given = at->second;
      if (given.leaves() != leaves
          || (!leaves && (given.name().empty() || given.name() == team.name())))
        continue;
      auto& placement = *request.add_placements();
      placement.set_from_league(team.from_league());
      placement.set_team(team.from_team());
      if (!leaves) {
        placement.set_name(given.name());
        placement.set_to_league(division.league());
      }
    }
}

/// The rollover recognises a registered team by its name.
void place_approved_teams(season_entries entries, const RolloverPlan& plan,
                          RolloverRequest& request) {
  for (const auto& division : plan.divisions())
    for (const auto& team : division.teams())
      entries.newcomers.erase(team.team());
  for (const auto& team : plan.leaving())
    entries.newcomers.erase(team.team());
  for (const auto& [key, team] : entries.newcomers) {
    if (entries.answers[key].leaves()
        || std::ranges::count(plan.divisions(), team.league(), &RolloverPlan::Entry::league) == 0)
      continue;
    auto& placement = *request.add_placements();
    placement.set_name(team.name());
    placement.set_to_league(team.league());
  }
}

} // namespace

tl::expected<RolloverConfirm, refusal> with_entry_placements(entity_access& access,
                                                             view_reader& views,
                                                             const RolloverChoicesRequest& asked,
                                                             RolloverConfirm choices) {
  const auto entries = read_season_entries(views, asked);
  if (!entries)
    return tl::unexpected{entries.error()};
  if (entries->answers.empty() && entries->newcomers.empty())
    return choices;
  RolloverRequest request;
  request.set_pyramid(asked.pyramid());
  request.set_season(asked.season());
  request.set_next_season(any_next_season(asked.season()));
  add_earlier_placements(*entries, choices, request);
  // Departures come first, because they can change where the other teams go.
  for (const auto leaves : {true, false}) {
    const auto plan = preview_rollover(access, request);
    if (!plan && plan.error().code == UNAVAILABLE)
      return tl::unexpected{plan.error()};
    // The caller's own preview reports why the earlier choices no longer work.
    if (!plan)
      return choices;
    place_answered_teams(*entries, *plan, leaves, request);
    if (!leaves)
      place_approved_teams(*entries, *plan, request);
  }
  *choices.mutable_placements() = request.placements();
  return choices;
}

} // namespace touchline::server
