// Promotion and relegation.
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/next_teams.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

namespace touchline::actors {

namespace {

using team_pointers = std::vector<next_team*>;

class table_moves {
public:
  explicit table_moves(rollover_draft& draft) : draft_{draft}, divisions_{draft.input.divisions} {
    by_division_.resize(divisions_.size());
    for (auto& team : draft.teams)
      if (team.from) {
        by_key_[{*team.from, team.planned.from_team()}] = &team;
        by_division_[*team.from].push_back(&team);
        by_club_[team.club].push_back(&team);
      }
  }

  /// From the top down: who may go up into a division depends on who leaves it.
  void run() {
    std::vector<size_t> order(divisions_.size());
    std::iota(order.begin(), order.end(), size_t{0});
    std::ranges::stable_sort(order, {}, [this](size_t i) { return divisions_[i].division.tier(); });
    for (const auto division : order) {
      if (!upper_of(division))
        promote(division, std::nullopt);
      relegate(division);
      for (const auto lower : lower_of(division))
        promote(lower, division);
    }
  }

private:
  const PromotionPath& path_of(size_t division) const {
    return divisions_[division].division.promotion();
  }

  const DivisionOutcome& outcome_in(size_t division) const { return divisions_[division].outcome; }

  std::optional<size_t> upper_of(size_t division) const {
    for (size_t i = 0; i < divisions_.size(); ++i)
      if (divisions_[i].division.league() == path_of(division).league())
        return i;
    return std::nullopt;
  }

  std::vector<size_t> lower_of(size_t division) const {
    std::vector<size_t> lower;
    for (size_t i = 0; i < divisions_.size(); ++i)
      if (path_of(i).league() == divisions_[division].division.league())
        lower.push_back(i);
    return lower;
  }

  size_t places_up(size_t division) const {
    if (!divisions_[division].is_described)
      return static_cast<size_t>(outcome_in(division).summary().promoted_size());
    return path_of(division).up() + (path_of(division).play_offs() > 0 ? 1U : 0U);
  }

  size_t places_down(size_t division) const {
    if (!divisions_[division].is_described)
      return static_cast<size_t>(outcome_in(division).summary().relegated_size());
    size_t places = 0;
    for (const auto lower : lower_of(division))
      places += path_of(lower).down();
    return places;
  }

  /// Those that the season names come first, because its rules know about play-offs and groups.
  /// The table follows, in case the league's paths ask for more.
  template <class Keys>
  team_pointers candidates(size_t division, const Keys& named, const Keys& table) const {
    team_pointers all;
    for (const auto& keys : {named, table})
      for (const auto& key : keys)
        if (const auto at = by_key_.find({division, key});
            at != by_key_.end() && !moved_.contains(at->second)
            && std::ranges::count(all, at->second) == 0)
          all.push_back(at->second);
    return all;
  }

  team_pointers best_first(size_t division) const {
    const auto& outcome = outcome_in(division);
    return candidates(division, outcome.summary().promoted(), outcome.ranking());
  }

  team_pointers worst_first(size_t division) const {
    const auto& named = outcome_in(division).summary().relegated();
    const auto& table = outcome_in(division).ranking();
    return candidates(division, std::vector<std::string>{named.rbegin(), named.rend()},
                      std::vector<std::string>{table.rbegin(), table.rend()});
  }

  const next_team* club_mate(const next_team& team, std::optional<size_t> division) const {
    if (!team.club || !division)
      return nullptr;
    const auto& mates = by_club_.at(team.club);
    const auto at = std::ranges::find_if(
      mates, [&](const next_team* other) { return other != &team && other->to == division; });
    return at == mates.end() ? nullptr : *at;
  }

  void move(next_team& team, std::optional<size_t> to, MoveKind kind, size_t order) {
    moved_.insert(&team);
    if ((team.placement || team.has_withdrawn) && team.to != to)
      return;
    if (!to && !team.placement && !team.has_withdrawn)
      draft_.add_issue(NO_DIVISION_TO_GO_TO, *team.from, false,
                       phrase("rollover.no-division-to-go-to",
                              "{team} are {promoted, select, true {promoted} other {relegated}} "
                              "from {division}, but there is no division for them to go to. They "
                              "will leave the league unless you choose one.",
                              {{"team", team.planned.name()},
                               {"promoted", kind == PROMOTED},
                               {"division", draft_.name_of(*team.from)}}));
    team.to = to;
    team.order = order;
    team.planned.set_move(to ? kind : LEAVES);
  }

  void promote(size_t division, std::optional<size_t> upper) {
    const auto places = places_up(division);
    auto zone = worst_first(division);
    zone.resize(std::min(zone.size(), places_down(division)));
    team_pointers chosen;
    size_t seen = 0;
    for (auto* team : best_first(division)) {
      const auto is_substitute = seen++ >= places;
      if (chosen.size() == places || (is_substitute && std::ranges::count(zone, team) > 0))
        break;
      if (team->has_withdrawn)
        continue;
      if (const auto* mate = club_mate(*team, upper)) {
        draft_.add_issue(
          PROMOTION_PASSED_ON, division, false,
          phrase("rollover.promotion-passed-on",
                 "{team} cannot be promoted, because {other}, from the same club, will play in "
                 "{division}. The place goes to the next eligible team.",
                 {{"team", team->planned.name()},
                  {"other", mate->planned.name()},
                  {"division", draft_.name_of(*upper)}}));
        barred_.insert(team);
        continue;
      }
      move(*team, upper, PROMOTED, chosen.size());
      chosen.push_back(team);
    }
    if (outcome_in(division).summary().rules().play_offs() == 0)
      note_tie(division, chosen, PROMOTED);
  }

  void relegate(size_t division) {
    auto chosen = worst_first(division);
    chosen.resize(std::min(chosen.size(), places_down(division)));
    std::ranges::reverse(chosen);
    // One entry for each place below.
    std::vector<size_t> places;
    for (const auto lower : lower_of(division))
      places.insert(places.end(),
                    divisions_[division].is_described ? path_of(lower).down() : chosen.size(),
                    lower);
    for (size_t i = 0; i < chosen.size(); ++i)
      move(*chosen[i], take_place(*chosen[i], places), RELEGATED, i);
    note_tie(division, chosen, RELEGATED);
  }

  /// The division that the secretary chose, else the first without another team of its club.
  std::optional<size_t> take_place(const next_team& team, std::vector<size_t>& places) const {
    if (places.empty())
      return std::nullopt;
    auto at = team.placement ? std::ranges::find(places, team.to) : places.end();
    if (at == places.end())
      at = std::ranges::find_if(places, [&](size_t x) { return !club_mate(team, x); });
    if (at == places.end())
      at = places.begin();
    const auto place = *at;
    places.erase(at);
    return place;
  }

  uint32_t place_of(const next_team& team) const {
    const auto& places = outcome_in(*team.from).places();
    const auto index = static_cast<int>(team.planned.position()) - 1;
    return index >= 0 && index < places.size() ? places[index] : 0;
  }

  /// Warns when a team that moves is level with one that does not.
  void note_tie(size_t division, const team_pointers& chosen, MoveKind at_stake) {
    if (!outcome_in(division).complete())
      return;
    std::set<uint32_t> places;
    for (const auto* team : chosen)
      places.insert(place_of(*team));
    places.erase(0);
    for (const auto place : places) {
      std::vector<std::string> names;
      auto is_split = false;
      auto is_decided = false;
      for (auto* member : by_division_[division]) {
        auto& team = *member;
        if (place_of(team) != place || team.has_withdrawn || barred_.contains(&team))
          continue;
        names.push_back(team.planned.name());
        is_split = is_split || std::ranges::count(chosen, &team) == 0;
        is_decided = is_decided || team.placement != nullptr;
      }
      if (is_split && !is_decided)
        draft_.add_issue(
          UNDECIDED_TIE, division, false,
          phrase("rollover.undecided-tie",
                 "{teams, list} are level in {division}, and their order decides {promotion, "
                 "select, true {promotion} other {relegation}}. Add a deciding match, or check "
                 "which division each of them will play in.",
                 {{"teams", league_phrases::short_list(names)},
                  {"division", draft_.name_of(division)},
                  {"promotion", at_stake == PROMOTED}}));
    }
  }

  rollover_draft& draft_;
  const std::vector<rollover_division>& divisions_;
  std::map<std::pair<size_t, std::string>, next_team*> by_key_;
  std::vector<team_pointers> by_division_;
  std::map<const Club*, team_pointers> by_club_;
  /// Teams that have taken up a place for promotion or relegation.
  std::set<const next_team*> moved_;
  /// Teams whose promotion was passed on.
  std::set<const next_team*> barred_;
};

} // namespace

void move_by_tables(rollover_draft& draft) {
  table_moves{draft}.run();
}

} // namespace touchline::actors
