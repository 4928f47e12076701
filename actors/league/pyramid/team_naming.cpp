// Keys and names of the teams that come into a league at a rollover.
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/next_teams.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

/// Leaves room for "-" and a number in a key.
constexpr size_t max_key_stem_bytes = max_key_bytes - 6;

class team_naming {
public:
  explicit team_naming(rollover_draft& draft)
    : draft_{draft},
      league_{draft.input.league},
      known_{directory_of(draft.input.facts, league_.pyramid())} {
    for (const auto& x : known_.teams()) {
      keys_.insert(x.team());
      key_by_name_.emplace(x.name(), x.team());
    }
    for (const auto& x : draft.teams)
      if (is_own(x)) {
        keys_.insert(x.planned.team());
        in_plan_.insert(x.planned.team());
        key_by_name_.emplace(x.planned.name(), x.planned.team());
      }
  }

  void run() {
    for (auto& team : draft_.teams)
      if (team.to && is_own(team))
        take_chosen_name(team);
    for (auto& team : draft_.teams)
      if (team.to && team.from && !is_own(team))
        name_carried(team);
    for (auto& team : draft_.teams)
      if (team.to && !team.from)
        name_new(team);
  }

private:
  bool is_own(const next_team& team) const {
    return team.from && pyramid_of(team.planned.from_league()) == league_.pyramid();
  }

  static const std::string& chosen_name(const next_team& team) {
    if (team.placement && !team.placement->name().empty())
      return team.placement->name();
    return (team.agreed ? *team.agreed : AgreedChange::default_instance()).name();
  }

  std::string free_key(const std::string& wanted, const std::string& name) {
    // A point is reserved for players' keys.
    auto key
      = wanted.empty() || wanted.find('.') != std::string::npos ? league::team_key(name) : wanted;
    const auto stem = key.substr(0, max_key_stem_bytes) + '-';
    for (int number = 2; keys_.contains(key); ++number)
      key = stem + std::to_string(number);
    return key;
  }

  std::string free_name(const std::string& name, const Division& division) const {
    const auto with_division = name + " (" + division.name() + ')';
    const auto with_age = division.age_group().empty() ? name : name + ' ' + division.age_group();
    for (const auto& x : {name, with_age, with_division})
      if (!key_by_name_.contains(x))
        return x;
    for (int number = 2;; ++number)
      if (auto x = std::string{name}.append(" ").append(std::to_string(number));
          !key_by_name_.contains(x))
        return x;
  }

  /// A registered team of this name that is in no division's list.
  const TeamDirectory::Team* idle_namesake(const std::string& name) const {
    const auto at = key_by_name_.find(name);
    return at == key_by_name_.end() || in_plan_.contains(at->second)
             ? nullptr
             : find_registered(known_, at->second);
  }

  void give(next_team& team, std::string key, std::string name) {
    if (const auto [at, is_free] = key_by_name_.emplace(name, key); !is_free && at->second != key)
      draft_.add_issue(
        NAME_TAKEN, *team.to, true,
        phrase("rollover.name-taken",
               "The league has, or once had, another team called {team}. Choose a different name.",
               {{"team", name}}));
    keys_.insert(key);
    in_plan_.insert(key);
    team.planned.set_team(std::move(key));
    team.planned.set_name(std::move(name));
  }

  void take_chosen_name(next_team& team) {
    if (!chosen_name(team).empty() && chosen_name(team) != team.planned.name())
      give(team, team.planned.team(), chosen_name(team));
  }

  /// Whether the secretary has added a new team of this name.
  bool is_added(const std::string& name) const {
    return std::ranges::any_of(draft_.input.request.placements(), [&name](const Placement& x) {
      return x.from_league().empty() && x.name() == name;
    });
  }

  void name_carried(next_team& team) {
    const auto& division = draft_.input.divisions[*team.from].division;
    const auto old_name = team.planned.name();
    auto name = chosen_name(team).empty() ? old_name : chosen_name(team);
    // A team that once left this league, and was typed into the other one by hand, comes back. Its
    // registration here may never have been ended.
    if (const auto* old = idle_namesake(name); old && (old->former() || !is_added(name))) {
      const auto* last = find_division(league_, old->league());
      if (last ? last->age_group() == division.age_group() : old->former())
        return give(team, old->team(), name);
    }
    if (name == old_name)
      name = free_name(old_name, division);
    if (name != old_name && name != chosen_name(team))
      draft_.add_issue(TEAM_RENAMED, *team.from, false,
                       phrase("rollover.team-renamed",
                              "{team} from {division} will be renamed {name}, because the league "
                              "already has a team called {team}.",
                              {{"team", old_name}, {"division", division.name()}, {"name", name}}));
    give(team, free_key(team.planned.team(), name), name);
  }

  bool is_in_draft(const TeamDirectory::Team& known) const {
    return std::ranges::any_of(draft_.teams, [&known](const next_team& x) {
      return x.planned.from_team() == known.team()
             && pyramid_of(x.planned.from_league()) == pyramid_of(known.league());
    });
  }

  /// Age groups often have teams of the same name.
  bool is_of_other_age(const TeamDirectory::Team& known, const Division& to) const {
    return std::ranges::any_of(league_.divisions(), [&](const Division& x) {
      return x.age_group() != to.age_group() && has_key(x, known.league());
    });
  }

  /// A joined league's team of this name that no rollover has carried across.
  const TeamDirectory::Team* left_behind(const std::string& name, const Division& to) const {
    for (const auto& pyramid : member_pyramids(league_))
      for (const auto& x : directory_of(draft_.input.facts, pyramid).teams())
        if (x.name() == name && !is_in_draft(x) && !is_of_other_age(x, to))
          return &x;
    return nullptr;
  }

  void name_new(next_team& team) {
    const auto& key = team.placement->team();
    const auto& name = team.placement->name();
    if (const auto* known = idle_namesake(name))
      return give(team, known->team(), name);
    if (const auto* old = left_behind(name, draft_.input.divisions[*team.to].division)) {
      team.planned.set_from_league(old->league());
      team.planned.set_from_team(old->team());
      return give(team, free_key(key.empty() ? old->team() : key, name), name);
    }
    if (in_plan_.contains(key))
      draft_.add_issue(NAME_TAKEN, *team.to, true,
                       phrase("rollover.key-taken",
                              "{team} would have the same key as another team. Choose another key.",
                              {{"team", name}}));
    give(team, key.empty() ? free_key(key, name) : key, name);
  }

  rollover_draft& draft_;
  const League& league_;
  const TeamDirectory& known_;
  std::set<std::string> keys_;
  /// Keys of the teams that the plan has, also as leaving.
  std::set<std::string> in_plan_;
  std::map<std::string, std::string> key_by_name_;
};

} // namespace

void name_teams(rollover_draft& draft) {
  team_naming{draft}.run();
}

} // namespace touchline::actors
