#include "actors/league/pyramid/rollover_plan.hpp"

#include "actors/league/league_values.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/next_teams.hpp"
#include "league/files/season_label.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

tl::expected<std::string, refusal> key_of_next_season(const RolloverRequest& request) {
  if (request.next_season().empty()) {
    const auto label = league::parse_season_label(request.season());
    if (!label)
      return refuse(INVALID_ARGUMENT,
                    phrase("rollover.season-needs-name",
                           "The season after \"{season}\" cannot be named automatically. Enter a "
                           "name for it{hint, api}, such as 2027-28.",
                           {{"hint", " (next_season)"}, {"season", excerpt(request.season())}}));
    const auto spans_years = label->text.find('-') != std::string::npos;
    const auto first = label->start_year + 1;
    return league::label_of_years(first, spans_years ? first + 1 : first).text;
  }
  if (request.next_season() == request.season())
    return refuse(
      INVALID_ARGUMENT,
      phrase("rollover.same-season",
             "The next season cannot have the same name as this one. Choose another name."));
  constexpr field_name next_season_key{"rollover.next-season-key", "The next season's key"};
  if (auto wrong = check_key(next_season_key, request.next_season()))
    return refuse(INVALID_ARGUMENT, *wrong);
  return request.next_season();
}

void add_divisions(rollover_draft& draft) {
  const auto& league = draft.input.league;
  division_keys keys{league, directory_of(draft.input.facts, league.pyramid())};
  for (const auto& x : draft.input.divisions) {
    auto& entry = *draft.plan.add_divisions();
    entry.set_league(is_joined(league, x.division) ? keys.next() : x.division.league());
    entry.set_from_league(x.division.league());
    entry.set_name(x.division.name());
  }
}

// -- teams ----------------------------------------------------------------------------------------

next_team& add_staying(rollover_draft& draft, size_t division, const std::string& key,
                       const std::string& name) {
  const auto& league = draft.input.divisions[division].division.league();
  auto& team = draft.teams.emplace_back();
  team.planned.set_team(key);
  team.planned.set_name(name);
  team.planned.set_from_league(league);
  team.planned.set_from_team(key);
  team.from = team.to = division;
  return team;
}

void add_listed_teams(rollover_draft& draft, size_t division) {
  const auto& outcome = draft.input.divisions[division].outcome;
  for (const auto& x : outcome.summary().teams()) {
    auto& team = add_staying(draft, division, x.team(), x.name());
    const auto& table = outcome.ranking();
    if (const auto at = std::ranges::find(table, x.team()); at != table.end())
      team.planned.set_position(static_cast<uint32_t>(at - table.begin()) + 1);
    if (const auto at = std::ranges::find(outcome.agreed(), x.team(), &AgreedChange::team);
        at != outcome.agreed().end())
      team.agreed = &*at;
    team.has_withdrawn = std::ranges::count(outcome.summary().left(), x.team()) > 0
                         || std::ranges::count(outcome.withdrawn(), x.team()) > 0;
    if (team.has_withdrawn) {
      team.to.reset();
      team.planned.set_move(LEAVES);
    }
  }
}

using teams_by_division = std::map<std::string_view, std::vector<const TeamDirectory::Team*>>;

/// The teams that are registered in each division and are not in the draft under their keys.
teams_by_division unlisted_teams(const rollover_draft& draft) {
  std::set<std::pair<std::string_view, std::string_view>> listed;
  for (const auto& x : draft.teams) {
    listed.emplace(pyramid_of(x.planned.from_league()), x.planned.from_team());
    if (!x.from)
      listed.emplace(draft.input.league.pyramid(), x.planned.team());
  }
  teams_by_division unlisted;
  for (const auto& directory : draft.input.facts.directories())
    for (const auto& x : directory.teams())
      if (!x.former() && !listed.contains({directory.pyramid(), x.team()}))
        unlisted[x.league()].push_back(&x);
  return unlisted;
}

void find_clubs(rollover_draft& draft) {
  std::map<std::string_view, const Club*> clubs;
  for (const auto& club : draft.input.facts.clubs())
    for (const auto& id : club.teams())
      clubs.emplace(id, &club);
  for (auto& x : draft.teams)
    if (const auto at = clubs.find(
          team_id(draft.input.league.pyramid(), x.planned.from_league(), x.planned.from_team()));
        at != clubs.end())
      x.club = at->second;
}

bool start_in_same_year(const std::string& a, const std::string& b) {
  const auto first = league::parse_season_label(a);
  const auto second = league::parse_season_label(b);
  return a == b || (first && second && first->start_year == second->start_year);
}

/// Whether this rollover has carried a joined league's teams before, and its seasons were removed.
/// Those teams are then registered here, but are in no table of the season that is over.
bool repeats_join(const rollover_input& input) {
  return std::ranges::any_of(input.league.divisions(), [&input](const Division& x) {
    return std::ranges::any_of(x.former_keys(), [&input](const std::string& key) {
      return start_in_same_year(seasons_in(input.facts, key).season(), input.request.season());
    });
  });
}

void add_teams(rollover_draft& draft) {
  const auto& divisions = draft.input.divisions;
  for (size_t i = 0; i < divisions.size(); ++i)
    add_listed_teams(draft, i);
  const auto keeps_all = repeats_join(draft.input);
  auto unlisted = unlisted_teams(draft);
  for (size_t i = 0; i < divisions.size(); ++i)
    if (keeps_all || !has_played(divisions[i]))
      for (const auto* x : unlisted[divisions[i].division.league()])
        add_staying(draft, i, x->team(), x->name());
  find_clubs(draft);
}

/// A division may be named by its present key or its next one; an empty key is none.
tl::expected<std::optional<size_t>, refusal> destination_of(const RolloverPlan& plan,
                                                            const std::string& key) {
  if (key.empty())
    return std::nullopt;
  for (int i = 0; i < plan.divisions_size(); ++i)
    if (plan.divisions(i).league() == key || plan.divisions(i).from_league() == key)
      return static_cast<size_t>(i);
  return refuse(NOT_FOUND, league_phrases::unknown_division(key));
}

std::optional<phrase> check_placement(const Placement& placement) {
  const auto is_new = placement.from_league().empty();
  if (is_new || !placement.name().empty())
    if (auto wrong = check_name(field_names::team_name, placement.name()))
      return wrong;
  if (is_new && placement.to_league().empty())
    return phrase("rollover.needs-division", "Choose a division for {team}.",
                  {{"team", placement.name()}});
  return is_new && !placement.team().empty() ? check_key(field_names::team_key, placement.team())
                                             : std::nullopt;
}

std::optional<refusal> add_placement(rollover_draft& draft, const Placement& placement) {
  if (auto wrong = check_placement(placement))
    return refusal{INVALID_ARGUMENT, *wrong};
  const auto to = destination_of(draft.plan, placement.to_league());
  if (!to)
    return to.error();
  if (placement.from_league().empty()) {
    auto& team = draft.teams.emplace_back();
    team.planned.set_name(placement.name());
    team.planned.set_move(JOINS);
    team.placement = &placement;
    team.to = *to;
    return std::nullopt;
  }
  const auto team = std::ranges::find_if(draft.teams, [&placement](const next_team& x) {
    return x.planned.from_league() == placement.from_league()
           && x.planned.from_team() == placement.team();
  });
  if (team == draft.teams.end())
    return refusal{NOT_FOUND,
                   phrase("rollover.team-not-in-division",
                          "There is no team \"{team, team}\" in {division, division} this season.",
                          {{"team", excerpt(placement.team())},
                           {"division", excerpt(placement.from_league())}})};
  if (team->placement)
    return refusal{INVALID_ARGUMENT,
                   phrase("rollover.placed-twice",
                          "{team} are listed twice. Choose one division for them.",
                          {{"team", team->planned.name()}})};
  team->placement = &placement;
  team->to = *to;
  team->planned.set_move(!team->to ? LEAVES : team->to == team->from ? STAYS : MOVED);
  return std::nullopt;
}

/// Such a team leaves as if the secretary had placed it, so the final table stands.
void add_agreed_departures(rollover_draft& draft) {
  for (auto& team : draft.teams)
    if (team.agreed && team.agreed->leaves() && !team.placement) {
      team.placement = &Placement::default_instance();
      team.to.reset();
      team.planned.set_move(LEAVES);
    }
}

void sort_teams(rollover_draft& draft) {
  const auto rank = [](const next_team& x) {
    const auto kind = x.planned.move();
    const auto group = kind == RELEGATED ? int{PROMOTED} : kind == PROMOTED ? int{RELEGATED} : kind;
    return std::tuple{group, x.from.value_or(0), x.order};
  };
  std::ranges::stable_sort(draft.teams, {}, rank);
  for (const auto& x : draft.teams)
    *(x.to ? draft.plan.mutable_divisions(static_cast<int>(*x.to))->add_teams()
           : draft.plan.add_leaving())
      = x.planned;
}

// -- rules ----------------------------------------------------------------------------------------

/// The last part of a split takes up a change in the number of teams; if it cannot, there is no
/// split.
void fit_split(SeasonRules& rules, int teams) {
  if (rules.split().sizes().empty())
    return;
  auto& sizes = *rules.mutable_split()->mutable_sizes();
  const auto last = teams - std::accumulate(sizes.begin(), sizes.end() - 1, int64_t{0});
  if (last < static_cast<int64_t>(league::min_league_teams))
    return rules.clear_split();
  sizes[sizes.size() - 1] = static_cast<uint32_t>(last);
}

void add_rules(rollover_draft& draft, size_t division) {
  const auto& own = draft.input.divisions[division];
  auto& entry = *draft.plan.mutable_divisions(static_cast<int>(division));
  auto& rules = *entry.mutable_rules();
  rules = model_for(draft.input, division).outcome.summary().rules();
  if (!has_played(own))
    rules.set_tier(own.division.tier());
  fit_split(rules, entry.teams_size());
  if (const auto& zone = draft.input.league.settings().time_zone(); !zone.empty())
    rules.set_time_zone(zone);
  if (!own.is_described)
    return;
  const auto terms = terms_of(draft.input.league, own.division);
  rules.set_promoted(terms.promoted());
  rules.set_play_offs(terms.play_offs());
  rules.set_relegated(terms.relegated());
}

// -- issues ---------------------------------------------------------------------------------------

void check_season_is_over(rollover_draft& draft, size_t division) {
  const auto& own = draft.input.divisions[division];
  const auto& outcome = own.outcome;
  const auto& name = draft.name_of(division);
  const auto& known = seasons_in(draft.input.facts, own.division.league());
  const auto& next = draft.plan.next_season();
  if (!outcome.next_season().empty() || known.season() == next || known.earlier_season() == next)
    return draft.add_issue(
      ALREADY_STARTED, division, true,
      phrase("rollover.already-started", "The {season} season has already started in {division}.",
             {{"season", outcome.next_season().empty() ? next : outcome.next_season()},
              {"division", name}}));
  if (!has_played(own) || outcome.complete())
    return;
  draft.add_issue(
    SEASON_NOT_OVER, division, true,
    phrase(
      "rollover.season-not-over",
      "The {season} season is not over in {division}: {missing, plural, =0 {the play-offs are not "
      "finished} one {# result is missing} other {# results are missing}}. Enter the remaining "
      "results, or end the season early.",
      {{"season", outcome.season()}, {"division", name}, {"missing", outcome.missing_results()}}));
}

void check_division_size(rollover_draft& draft, size_t division) {
  const auto& entry = draft.plan.divisions(static_cast<int>(division));
  const auto& rules = entry.rules();
  const auto teams = static_cast<uint64_t>(entry.teams_size());
  const auto goes_up = uint64_t{rules.promoted()} + rules.play_offs();
  const auto is_empty = [](const RolloverPlan::Entry& x) { return x.teams().empty(); };
  if (teams == 0)
    draft.add_issue(TOO_FEW_TEAMS, division, std::ranges::all_of(draft.plan.divisions(), is_empty),
                    phrase("rollover.no-teams",
                           "{division} has no teams, so it will not run next season.",
                           {{"division", entry.name()}}));
  else if (teams < league::min_league_teams)
    draft.add_issue(TOO_FEW_TEAMS, division, true,
                    phrase("rollover.one-team",
                           "{division} would have only one team. Add another, or move that team to "
                           "a different division.",
                           {{"division", entry.name()}}));
  else if (teams > league::max_teams)
    draft.add_issue(
      TOO_MANY_TEAMS, division, true,
      phrase("rollover.too-many-teams",
             "{division} would have {teams} teams. The limit is {limit}, so move some to another "
             "division.",
             {{"division", entry.name()}, {"teams", teams}, {"limit", league::max_teams}}));
  else if ((goes_up > 0 || draft.input.divisions[division].is_described)
           && goes_up + rules.relegated() > teams)
    draft.add_issue(TOO_FEW_TEAMS, division, true,
                    phrase("rollover.too-few-teams",
                           "{division} would have {teams} teams, which is too few for {promoted} "
                           "to be promoted, {play_offs} to enter the play-offs and {relegated} to "
                           "be relegated. Add teams, or change promotion and relegation.",
                           {{"division", entry.name()},
                            {"teams", teams},
                            {"promoted", rules.promoted()},
                            {"play_offs", rules.play_offs()},
                            {"relegated", rules.relegated()}}));
}

void check_duplicates(rollover_draft& draft, size_t division,
                      const std::vector<const next_team*>& members) {
  std::set<std::string> keys;
  std::set<std::string> names;
  // By the club's key, so that the issues are in the same order everywhere.
  std::map<std::string, std::vector<const next_team*>> clubs;
  for (const auto* member : members) {
    const auto& x = *member;
    // `name_teams` has checked new teams.
    if (x.from && (!keys.insert(x.planned.team()).second || !names.insert(x.planned.name()).second))
      draft.add_issue(NAME_TAKEN, division, true,
                      phrase("rollover.team-twice",
                             "{team} would be in {division} twice. Remove one of the two, or move "
                             "it to another division.",
                             {{"team", x.planned.name()}, {"division", draft.name_of(division)}}));
    if (x.club)
      clubs[x.club->club()].push_back(&x);
  }
  for (const auto& [key, teams] : clubs) {
    std::vector<std::string> mates;
    for (const auto* x : teams)
      mates.push_back(x->planned.name());
    if (mates.size() > 1)
      draft.add_issue(CLUB_TWICE_IN_DIVISION, division, true,
                      phrase("rollover.club-twice",
                             "{teams, list} would play in {division} together, but this league "
                             "keeps a club's teams in separate divisions. Move one of them.",
                             {{"teams", league_phrases::short_list(mates)},
                              {"division", draft.name_of(division)}}));
  }
}

/// Whether a registered team has played under its name in a league that was then separate.
bool plays_in_other_league(const rollover_draft& draft, const Division& division,
                           const TeamDirectory::Team& team) {
  return std::ranges::any_of(draft.teams, [&](const next_team& x) {
    return x.from && pyramid_of(x.planned.from_league()) != pyramid_of(team.league())
           && draft.input.divisions[*x.from].division.age_group() == division.age_group()
           && is_same_name(x.planned.name(), team.name());
  });
}

void check_unlisted(rollover_draft& draft, size_t division,
                    const std::vector<const TeamDirectory::Team*>& unlisted) {
  std::vector<std::string> names;
  for (const auto* x : unlisted)
    if (!plays_in_other_league(draft, draft.input.divisions[division].division, *x))
      names.push_back(x->name());
  if (!names.empty())
    draft.add_issue(TEAM_NOT_INCLUDED, division, false,
                    phrase("rollover.team-not-included",
                           "{teams, list} are registered in {division} but did not play this "
                           "season. To include a team, add it by name.",
                           {{"teams", league_phrases::short_list(names)},
                            {"division", draft.name_of(division)}}));
}

/// A division's exchange of teams with those below it.
struct exchange {
  /// What the promotion paths provide for.
  int64_t places_up = 0;
  int64_t places_down = 0;
  /// What the plan has.
  int64_t come_up = 0;
  int64_t go_down = 0;
  /// False while a table is unfinished, and after a void season.
  bool is_known = true;
};

std::map<std::string, exchange> exchanges_of(const rollover_input& input,
                                             const RolloverPlan& plan) {
  std::map<std::string, exchange> all;
  std::map<std::string, uint32_t> tiers;
  std::set<std::string> sharing;
  for (const auto& x : input.divisions) {
    const auto& path = x.division.promotion();
    tiers[x.division.league()] = x.division.tier();
    auto& upper = all[path.league()];
    const auto shares = path.shared_play_off() > 0 && sharing.insert(path.league()).second;
    upper.places_up += path.up() + (path.play_offs() > 0 || shares ? 1 : 0);
    upper.places_down += path.down();
    if (!x.is_described || !x.outcome.complete() || x.outcome.ranking().empty())
      upper.is_known = all[x.division.league()].is_known = false;
  }
  for (const auto& entry : plan.divisions())
    for (const auto& team : entry.teams()) {
      const auto tier = tiers[entry.from_league()];
      if (team.move() == JOINS || tiers[team.from_league()] > tier)
        ++all[entry.from_league()].come_up;
      else if (tiers[team.from_league()] < tier)
        ++all[team.from_league()].go_down;
    }
  return all;
}

/// Each relegation opens a place, and a team that is spared relegation fills one.
void check_places_filled(rollover_draft& draft, size_t division, const exchange& x) {
  const auto spared = std::max<int64_t>(x.places_down - x.go_down, 0);
  const auto places = std::max(x.places_up - spared, std::min(x.go_down, x.places_down));
  if (x.is_known && places > x.come_up)
    draft.add_issue(
      PROMOTION_PLACE_UNFILLED, division, false,
      phrase("rollover.place-unfilled",
             "{division} has {count, plural, one {# promotion place that is} other {# promotion "
             "places that are}} not filled. Move a team up, keep a relegated team, or go on with a "
             "smaller division.",
             {{"division", draft.name_of(division)}, {"count", places - x.come_up}}));
}

} // namespace

tl::expected<RolloverPlan, refusal> plan_rollover(const rollover_input& input) {
  if (std::ranges::none_of(input.divisions, has_played))
    return refuse(NOT_FOUND, league_phrases::unknown_season(input.request.season()));
  if (input.request.placements_size() > max_placements)
    return refuse(INVALID_ARGUMENT,
                  phrase("rollover.too-many-placements",
                         "You can place at most {limit} teams by hand when you start a season.",
                         {{"limit", max_placements}}));
  auto next_season = key_of_next_season(input.request);
  if (!next_season)
    return tl::unexpected{next_season.error()};
  rollover_draft draft{input, {}, {}};
  draft.plan.set_next_season(std::move(*next_season));
  add_divisions(draft);
  add_teams(draft);
  for (const auto& placement : input.request.placements())
    if (auto wrong = add_placement(draft, placement))
      return tl::unexpected{*wrong};
  add_agreed_departures(draft);
  for (size_t i = 0; i < input.divisions.size(); ++i)
    check_season_is_over(draft, i);
  move_by_tables(draft);
  name_teams(draft);
  sort_teams(draft);
  auto unlisted = unlisted_teams(draft);
  std::vector<std::vector<const next_team*>> members(input.divisions.size());
  for (const auto& x : draft.teams)
    if (x.to)
      members[*x.to].push_back(&x);
  for (size_t i = 0; i < input.divisions.size(); ++i) {
    add_rules(draft, i);
    check_division_size(draft, i);
    check_duplicates(draft, i, members[i]);
    check_unlisted(draft, i, unlisted[input.divisions[i].division.league()]);
  }
  auto decisions = draft.plan;
  decisions.clear_issues();
  draft.plan.set_fingerprint(std::to_string(content_hash(0, decisions)));
  return std::move(draft.plan);
}

tl::expected<RolloverPlan, refusal> preview_plan(const rollover_input& input) {
  auto plan = plan_rollover(input);
  if (!plan || std::ranges::count(plan->issues(), PLAY_OFF_UNDECIDED, &RolloverIssue::kind) > 0)
    return plan;
  auto exchanges = exchanges_of(input, *plan);
  rollover_draft draft{input, {}, std::move(*plan)};
  for (size_t i = 0; i < input.divisions.size(); ++i)
    check_places_filled(draft, i, exchanges[input.divisions[i].division.league()]);
  return std::move(draft.plan);
}

std::optional<refusal> check_plan(const RolloverPlan& plan) {
  const auto issue = std::ranges::find_if(plan.issues(), &RolloverIssue::blocks);
  if (issue == plan.issues().end())
    return std::nullopt;
  const auto kind = issue->kind();
  const auto is_conflict
    = kind == SEASON_NOT_OVER || kind == PLAY_OFF_UNDECIDED || kind == CLUB_TWICE_IN_DIVISION;
  return refusal{kind == ALREADY_STARTED ? ALREADY_EXISTS
                 : is_conflict           ? CONFLICT
                                         : INVALID_ARGUMENT,
                 phrase::restored(issue->text(), issue->phrase())};
}

League with_next_keys(League league, const RolloverPlan& plan) {
  for (const auto& entry : plan.divisions()) {
    if (entry.league() == entry.from_league())
      continue;
    for (auto& division : *league.mutable_divisions()) {
      if (division.promotion().league() == entry.from_league())
        division.mutable_promotion()->set_league(entry.league());
      if (division.league() == entry.from_league()) {
        division.add_former_keys(entry.from_league());
        division.set_league(entry.league());
      }
    }
  }
  return league;
}

} // namespace touchline::actors
