// promotion.review: who is barred from promotion, and who enters a shared play-off.
//
// A review is about one division and those that promote to it. It passes through their seasons and
// the club manager, and returns with their facts. Reviews of one division all take the same route,
// so the last to return has the newest facts, and the league stores nothing.
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

using review_decision = decision<PyramidEvent>;
using surveyed_season = PromotionFacts::Season;

template <class Keys>
bool lists_team(const Keys& keys, const std::string& team) {
  return std::ranges::find(keys, team) != keys.end();
}

// -- starting a review ----------------------------------------------------------------------------

/// The division whose relegated teams all go to this one, if any.
const Division* only_relegates_to(const League& league, const Division& division) {
  const auto& upper = division.promotion().league();
  return divisions_below(league, upper).size() == 1 ? find_division(league, upper) : nullptr;
}

/// Returns false if promotion to this division needs no review.
bool start_review(const League& league, const std::string& upper, const std::string& season,
                  review_decision& result) {
  const auto below = divisions_below(league, upper);
  const auto cup = shared_cup_of(league, upper);
  const auto has_bar = league.settings().separate_club_teams();
  const auto* own = find_division(league, upper);
  if (!own || below.empty() || below.size() > max_parallel_divisions || (cup.empty() && !has_bar))
    return false;
  SeasonSurvey survey;
  auto& facts = *survey.mutable_facts();
  facts.set_pyramid(league.pyramid());
  facts.set_season(season);
  facts.set_league(upper);
  facts.set_revision(league.revision());
  facts.set_needs_clubs(has_bar);
  if (const auto* above = has_bar ? only_relegates_to(league, *own) : nullptr)
    facts.add_leagues(above->league());
  if (has_bar)
    facts.add_leagues(upper);
  for (const auto* x : below)
    facts.add_leagues(x->league());
  if (!cup.empty())
    facts.add_leagues(cup);
  survey.set_league(facts.leagues(0));
  survey.set_season(season);
  result.send(std::move(survey));
  return true;
}

SeasonPlaces places_message(const std::string& competition, const std::string& season) {
  SeasonPlaces message;
  message.set_league(competition);
  message.set_season(season);
  return message;
}

/// A season bears on promotion from its division, into it, and into the one that it relegates to.
void review_season(const League& league, const PromotionReview& message, review_decision& result) {
  const auto& key = message.league();
  const auto is_about
    = [&key](const Division& x) { return x.league() == key || x.promotion().shared_cup() == key; };
  const auto own = std::ranges::find_if(league.divisions(), is_about);
  const auto is_reviewed
    = own != league.divisions().end()
      && start_review(league, own->promotion().league(), message.season(), result);
  if (!is_reviewed && message.has_places()) {
    auto none = places_message(key, message.season());
    none.mutable_promotion();
    result.send(std::move(none));
  }
  if (!league.settings().separate_club_teams())
    return;
  start_review(league, key, message.season(), result);
  if (const auto below = divisions_below(league, key); below.size() == 1)
    start_review(league, below.front()->league(), message.season(), result);
}

/// Only a team manager knows the teams' divisions and their current seasons.
void review_teams(const League& league, const PromotionReview& message, review_decision& result) {
  if (!league.settings().separate_club_teams())
    return;
  auto managers = joined_pyramids(league);
  managers.push_back(league.pyramid());
  for (const auto& manager : managers) {
    DivisionRecheck recheck;
    recheck.set_league(manager);
    const auto prefix = team_id(league.pyramid(), manager, {});
    for (const auto& id : message.teams())
      if (id.starts_with(prefix))
        recheck.add_teams(id.substr(prefix.size()));
    if (!recheck.teams().empty())
      result.send(std::move(recheck));
  }
}

// -- finishing a review ---------------------------------------------------------------------------

class returned_review {
public:
  returned_review(const League& league, const PromotionFacts& facts)
    : league_{league},
      facts_{facts},
      cup_{shared_cup_of(league, facts.league())} {
    const auto above = teams_above();
    for (const auto& club : facts.clubs())
      if (std::ranges::any_of(club.teams(), [&above](const auto& x) { return above.contains(x); }))
        barred_.insert(club.teams().begin(), club.teams().end());
  }

  void send_places(review_decision& result) const {
    auto is_settled = true;
    const auto winners = shared_winners();
    for (const auto* division : divisions_below(league_, facts_.league())) {
      const auto& outcome = season_in(division->league()).outcome();
      if (outcome.summary().teams().empty() || !outcome.next_season().empty())
        continue;
      auto message = places_message(division->league(), facts_.season());
      auto& places = *message.mutable_promotion() = places_of(*division, winners);
      if (places.SerializeAsString() == outcome.promotion().SerializeAsString())
        continue;
      is_settled = false;
      result.send(std::move(message));
    }
    // Otherwise a season is about to name other qualifiers, and asks for another review.
    if (is_settled && !cup_.empty())
      send_play_off(result);
  }

private:
  const surveyed_season& season_in(const std::string& competition) const {
    const auto index = std::ranges::find(facts_.leagues(), competition) - facts_.leagues().begin();
    return index < facts_.seasons_size() ? facts_.seasons(static_cast<int>(index))
                                         : surveyed_season::default_instance();
  }

  std::string id_of(const DivisionOutcome& outcome, const std::string& team) const {
    return team_id(league_.pyramid(), outcome.summary().league(), team);
  }

  static bool has_left(const DivisionOutcome& outcome, const std::string& team) {
    return lists_team(outcome.summary().left(), team) || lists_team(outcome.withdrawn(), team);
  }

  /// The IDs of the teams that will play in the upper division, as far as that is known. Until a
  /// table is final, all of its teams are taken to stay.
  std::set<std::string> teams_above() const {
    std::set<std::string> ids;
    const auto& own = season_in(facts_.league());
    const auto& summary = own.outcome().summary();
    for (const auto& x : summary.teams()) {
      const auto moves = lists_team(summary.promoted(), x.team())
                         || lists_team(own.outcome().promotion().promoted(), x.team())
                         || lists_team(summary.relegated(), x.team());
      if (!has_left(own.outcome(), x.team()) && !(own.table_final() && moves))
        ids.insert(id_of(own.outcome(), x.team()));
    }
    const auto* upper = find_division(league_, facts_.league());
    const auto& higher = season_in(upper ? upper->promotion().league() : std::string{});
    if (higher.table_final())
      for (const auto& team : higher.outcome().summary().relegated())
        if (!has_left(higher.outcome(), team))
          ids.insert(id_of(higher.outcome(), team));
    return ids;
  }

  std::vector<const surveyed_season*> sharing_seasons() const {
    std::vector<const surveyed_season*> seasons;
    for (const auto* x : divisions_below(league_, facts_.league()))
      if (x->promotion().shared_play_off() > 0)
        seasons.push_back(&season_in(x->league()));
    return seasons;
  }

  /// The play-off fills one place, and each that a team barred afterwards has left free.
  std::set<std::string> shared_winners() const {
    size_t places = 1;
    std::set<std::string> eligible;
    for (const auto* season : sharing_seasons()) {
      const auto& outcome = season->outcome();
      for (const auto& team : outcome.ranking()) {
        const auto can_go_up = !barred_.contains(id_of(outcome, team)) && !has_left(outcome, team);
        if (lists_team(outcome.summary().promoted(), team))
          places += can_go_up ? 0 : 1;
        else if (can_go_up)
          eligible.insert(team);
      }
    }
    std::set<std::string> winners;
    for (const auto& team : season_in(cup_).outcome().play_off_order())
      if (winners.size() < places && eligible.contains(team))
        winners.insert(team);
    return winners;
  }

  PromotionPlaces places_of(const Division& division, const std::set<std::string>& winners) const {
    const auto& season = season_in(division.league());
    PromotionPlaces places;
    if (!cup_.empty() && division.promotion().shared_play_off() > 0) {
      places.set_shared_play_off(division.promotion().shared_play_off());
      places.set_shared_cup(cup_);
    }
    for (const auto& x : season.outcome().summary().teams()) {
      if (barred_.contains(id_of(season.outcome(), x.team())))
        places.add_barred(x.team());
      if (places.shared_play_off() > 0 && winners.contains(x.team()))
        places.add_promoted(x.team());
    }
    *places.mutable_skipped() = places.barred();
    if (places.shared_play_off() > 0)
      places.mutable_skipped()->MergeFrom(season.outcome().withdrawn());
    places.set_imported(season.outcome().promotion().imported());
    if (places.imported() || season.play_off_started()
        || (places.shared_play_off() > 0 && season_in(cup_).play_off_started()))
      *places.mutable_skipped() = season.outcome().promotion().skipped();
    return places;
  }

  /// The divisions are ranked by their best qualifier's points per game, and take turns in that
  /// order. With two divisions, each runner-up then meets the other division's third team.
  static void add_qualifiers(std::vector<const surveyed_season*> seasons, SharedPlayOff& play_off) {
    std::erase_if(seasons, [](const auto* x) { return x->rows().empty(); });
    if (seasons.size() < 2)
      return;
    std::ranges::stable_sort(seasons, [](const auto* a, const auto* b) {
      const auto& x = a->rows(0);
      const auto& y = b->rows(0);
      return int64_t{x.points()} * std::max(y.played(), 1U)
             > int64_t{y.points()} * std::max(x.played(), 1U);
    });
    for (int i = 0; std::cmp_less(i, max_shared_qualifiers); ++i)
      for (const auto* season : seasons)
        if (i < season->rows_size()) {
          auto& team = *play_off.add_teams();
          team.set_team(season->rows(i).team());
          team.set_name(season->rows(i).name());
        }
  }

  /// While a division has a result missing, the play-off keeps its teams and dates.
  void send_play_off(review_decision& result) const {
    auto message = places_message(cup_, facts_.season());
    auto& play_off = *message.mutable_play_off();
    const auto seasons = sharing_seasons();
    for (const auto* x : seasons) {
      if (!x->outcome().summary().teams().empty() && !x->outcome().complete())
        return;
      play_off.set_last_day(std::max(play_off.last_day(), x->last_day()));
      play_off.set_next_season(std::max(play_off.next_season(), x->outcome().next_season()));
    }
    add_qualifiers(seasons, play_off);
    const auto* upper = find_division(league_, facts_.league());
    play_off.set_name((upper ? upper->name() : std::string{}) + " play-off");
    if (check_name(field_names::division_name, play_off.name()))
      play_off.set_name("Promotion play-off");
    play_off.set_time_zone(league_.settings().time_zone());
    result.send(std::move(message));
  }

  const League& league_;
  const PromotionFacts& facts_;
  std::string cup_;
  /// The IDs of all teams whose club will have a team in the upper division.
  std::set<std::string> barred_;
};

} // namespace

decided<PyramidEvent> pyramid::decide(const state& now, const PromotionReview& message,
                                      const header&) {
  review_decision result;
  const auto& league = now.league();
  const auto& facts = message.facts();
  if (now.has_created())
    return result;
  if (!league.joined_to().empty()) {
    auto forwarded = message;
    forwarded.set_pyramid(league.joined_to());
    if (!message.league().empty())
      result.send(std::move(forwarded));
  } else if (!message.teams().empty()) {
    review_teams(league, message, result);
  } else if (!message.has_facts()) {
    review_season(league, message, result);
  } else if (facts.revision() != league.revision()) {
    start_review(league, facts.league(), facts.season(), result);
  } else {
    returned_review{league, facts}.send_places(result);
  }
  return result;
}

} // namespace touchline::actors
