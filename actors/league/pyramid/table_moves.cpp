// Promotion and relegation.
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/next_teams.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

using team_pointers = std::vector<next_team*>;
/// The free places for relegated teams, by division.
using places_below = std::map<size_t, int64_t>;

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
      const auto relegated = take_relegated(division);
      promote_into(division);
      relegate(division, relegated);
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

  /// After play-offs, a place that becomes free goes to the team that got furthest in them, and the
  /// teams that they passed over stay out. Without play-offs the rollover applies the bar itself.
  team_pointers best_first(size_t division) const {
    const auto& outcome = outcome_in(division);
    const auto& skipped = outcome.promotion().skipped();
    if (outcome.qualifiers().empty())
      return candidates(division,
                        skipped.empty() ? outcome.summary().promoted() : outcome.ranking(),
                        outcome.ranking());
    auto named = outcome.summary().promoted();
    named.MergeFrom(outcome.play_off_order());
    auto all = candidates(division, named, outcome.ranking());
    std::erase_if(all, [&skipped](const next_team* x) {
      return std::ranges::count(skipped, x->planned.from_team()) > 0;
    });
    return all;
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

  /// Whether the secretary has chosen another division in the direction that the team has earned.
  bool is_redirected(const next_team& team, MoveKind kind) const {
    if (!team.placement || !team.from || !team.to)
      return false;
    const auto from = divisions_[*team.from].division.tier();
    const auto to = divisions_[*team.to].division.tier();
    return kind == PROMOTED ? to < from : to > from;
  }

  void move(next_team& team, std::optional<size_t> to, MoveKind kind, size_t order) {
    moved_.insert(&team);
    if (is_redirected(team, kind))
      to = team.to;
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

  void note_bar(const next_team& team, const next_team& mate, size_t division, size_t upper) {
    if (barred_.insert(&team).second)
      draft_.add_issue(
        PROMOTION_PASSED_ON, division, false,
        phrase("rollover.promotion-passed-on",
               "{team} cannot be promoted, because {other}, from the same club, will play in "
               "{division}. The place goes to the next eligible team.",
               {{"team", team.planned.name()},
                {"other", mate.planned.name()},
                {"division", draft_.name_of(upper)}}));
  }

  /// Explains why teams above the last qualifier were in neither a promotion place nor the
  /// play-offs.
  void note_skipped(size_t division, size_t upper) {
    const auto& outcome = outcome_in(division);
    auto left = outcome.qualifiers_size();
    for (const auto* team : candidates(division, outcome.ranking(), {})) {
      const auto& key = team->planned.from_team();
      left -= static_cast<int>(std::ranges::count(outcome.qualifiers(), key));
      if (left == 0)
        return;
      if (std::ranges::count(outcome.promotion().skipped(), key) == 0 || team->placement
          || team->has_withdrawn)
        continue;
      if (const auto* mate = club_mate(*team, upper))
        note_bar(*team, *mate, division, upper);
      else if (barred_.insert(team).second)
        draft_.add_issue(
          PROMOTION_PASSED_ON, division, false,
          phrase("rollover.bar-lifted",
                 "{team} were passed over, because their club had a team in "
                 "{division} when the play-offs were drawn. That no longer applies. "
                 "To promote them as well, change their division.",
                 {{"team", team->planned.name()}, {"division", draft_.name_of(upper)}}));
    }
  }

  /// Promotes a team unless it has withdrawn or is barred.
  bool try_to_promote(next_team& team, size_t division, std::optional<size_t> upper, size_t order) {
    if (team.has_withdrawn)
      return false;
    if (const auto* mate = club_mate(team, is_redirected(team, PROMOTED) ? team.to : upper);
        mate && mate->to) {
      note_bar(team, *mate, division, *mate->to);
      return false;
    }
    move(team, upper, PROMOTED, order);
    return true;
  }

  /// Returns the number of places that stay free. They always do if a decided shared play-off has
  /// the substitutes.
  size_t promote(size_t division, std::optional<size_t> upper, bool takes_substitutes = true) {
    const auto places = places_up(division);
    auto zone = worst_first(division);
    zone.resize(std::min(zone.size(), places_down(division)));
    if (upper)
      note_skipped(division, *upper);
    team_pointers chosen;
    size_t seen = 0;
    for (auto* team : best_first(division)) {
      const auto is_substitute = seen++ >= places;
      if (chosen.size() == places
          || (is_substitute && (!takes_substitutes || std::ranges::count(zone, team) > 0)))
        break;
      if (try_to_promote(*team, division, upper, chosen.size()))
        chosen.push_back(team);
    }
    if (outcome_in(division).summary().rules().play_offs() == 0)
      note_tie(division, chosen, PROMOTED);
    return places - chosen.size();
  }

  void promote_into(size_t upper) {
    const auto cup = shared_cup_of(draft_.input.league, divisions_[upper].division.league());
    const auto& play_off = shared_play_off_in(draft_.input, cup);
    std::vector<size_t> sharing;
    size_t places = 1;
    if (cup.empty())
      note_unplayed_play_off(upper);
    for (const auto lower : lower_of(upper)) {
      if (cup.empty() || path_of(lower).shared_play_off() == 0) {
        promote(lower, upper);
        continue;
      }
      sharing.push_back(lower);
      places += promote(lower, upper, play_off.play_off_order().empty());
    }
    if (sharing.empty())
      return;
    check_shared_play_off(upper, sharing, cup);
    for (const auto& key : play_off.play_off_order())
      for (const auto lower : sharing)
        if (const auto at = by_key_.find({lower, key});
            places > 0 && at != by_key_.end() && !moved_.contains(at->second)
            && try_to_promote(*at->second, lower, upper,
                              divisions_[lower].division.promotion().up() + 1))
          --places;
  }

  /// A shared play-off has no cup in the season in which one of its divisions joined the league.
  void note_unplayed_play_off(size_t upper) {
    if (std::ranges::any_of(lower_of(upper),
                            [this](size_t x) { return path_of(x).shared_play_off() > 0; }))
      draft_.add_issue(PLAY_OFF_OUT_OF_DATE, upper, false,
                       phrase("rollover.play-off-after-join",
                              "No play-off for a place in {division} counts this season, because "
                              "one of its divisions has joined from another league. To promote "
                              "another team, change its division.",
                              {{"division", draft_.name_of(upper)}}));
  }

  void check_shared_play_off(size_t upper, const std::vector<size_t>& sharing,
                             const std::string& cup) {
    std::set<std::string> qualifiers;
    size_t entering = 0;
    for (const auto lower : sharing) {
      const auto& outcome = outcome_in(lower);
      if (has_played(divisions_[lower]) && !outcome.complete())
        return;
      qualifiers.insert(outcome.qualifiers().begin(), outcome.qualifiers().end());
      // A season that has not heard of the play-off yet will name its qualifiers in a moment.
      if (!outcome.qualifiers().empty()
          || (!outcome.ranking().empty() && outcome.promotion().shared_cup() != cup))
        ++entering;
    }
    const auto& play_off = shared_play_off_in(draft_.input, cup);
    const auto& name = draft_.name_of(upper);
    if (!play_off.complete() && entering > 1)
      draft_.add_issue(PLAY_OFF_UNDECIDED, cup, true,
                       phrase("rollover.play-off-undecided",
                              "The play-off for a place in {division} has not been decided. Enter "
                              "its result, or remove the play-off in the divisions' settings.",
                              {{"division", name}}));
    else if (play_off.complete()
             && qualifiers
                  != std::set<std::string>{play_off.qualifiers().begin(),
                                           play_off.qualifiers().end()})
      draft_.add_issue(PLAY_OFF_OUT_OF_DATE, cup, false,
                       phrase("rollover.play-off-out-of-date",
                              "A table has changed since the play-off for a place in {division} "
                              "was played, and other teams would now qualify. Its result stands. "
                              "To play it again with those teams, remove its results.",
                              {{"division", name}}));
  }

  /// Takes the relegated teams out of a division, best first. Where they go is decided after the
  /// promotions, which it depends on.
  team_pointers take_relegated(size_t division) {
    auto chosen = worst_first(division);
    chosen.resize(std::min(chosen.size(), places_down(division)));
    std::ranges::reverse(chosen);
    for (auto* team : chosen) {
      moved_.insert(team);
      if (!team->placement)
        team->to.reset();
    }
    return chosen;
  }

  void relegate(size_t division, const team_pointers& chosen) {
    const auto& own = divisions_[division];
    const auto is_total = own.division.relegated_total() > 0;
    places_below places;
    for (const auto lower : lower_of(division))
      places[lower] = is_total           ? promoted_from(lower)
                      : own.is_described ? path_of(lower).down()
                                         : std::ssize(chosen);
    for (const auto* team : chosen)
      if (team->placement && team->to && places.contains(*team->to))
        --places[*team->to];
    for (size_t i = 0; i < chosen.size(); ++i) {
      auto& team = *chosen[i];
      move(team,
           team.placement || team.has_withdrawn ? std::nullopt : take_place(team, places, is_total),
           RELEGATED, i);
    }
    note_tie(division, chosen, RELEGATED);
  }

  int64_t promoted_from(size_t division) const {
    return std::ranges::count_if(by_division_[division],
                                 [](const next_team* x) { return x->planned.move() == PROMOTED; });
  }

  /// With one total, any division below may take a team: the one that has lost most teams does, or
  /// else the smallest. Otherwise the first with a free place does. Either way, a division without
  /// a team of the same club comes first.
  std::optional<size_t> take_place(const next_team& team, places_below& places,
                                   bool is_total) const {
    const auto best = std::ranges::max_element(places, {}, [&](const auto& x) {
      const auto& [lower, free] = x;
      const auto size = std::ssize(by_division_[lower]);
      return std::tuple{is_total ? size > 0 : free > 0, !club_mate(team, lower),
                        is_total ? free : 0, is_total ? -size : 0};
    });
    if (best == places.end())
      return std::nullopt;
    --best->second;
    return best->first;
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
