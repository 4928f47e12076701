#include "league/forecast/season_outlook.hpp"

#include "league/cups/playing.hpp"
#include "league/forecast/match_odds.hpp"
#include "league/forecast/possible_places.hpp"
#include "league/forecast/strength_sampler.hpp"
#include "league/simulation/counter_draw.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace touchline::forecast {

namespace {

constexpr std::uint32_t bit(prize what) noexcept {
  return 1U << static_cast<std::size_t>(what);
}

/// How often something happened after a home win, a draw and an away win.
using by_outcome = std::array<std::uint32_t, 3>;

struct watched_match {
  by_outcome runs{};
  std::array<std::array<by_outcome, prize_count>, 2> won{}; ///< by side and prize
};

class season_player {
public:
  season_player(const season_state& season, const club_strengths& known,
                const outlook_options& options)
    : season_{season},
      options_{options},
      sampler_{known},
      goals_{low_score_correction},
      draws_{league::counter_draw{options.seed}.stream("season outlook")},
      played_{season.teams},
      table_{season.teams},
      order_(season.teams),
      least_points_(season.teams),
      extras_won_(season.teams),
      points_seen_(season.teams),
      prizes_(season.teams),
      places_seen_(season.teams * season.teams),
      promoted_seen_(season.teams),
      qualified_seen_(season.teams),
      outcomes_(season.open.size()),
      watched_(std::min(options.stakes, season.open.size())) {
    for (const auto& result : season.results)
      played_.add(result);
    for (std::size_t place = 0; place < season.teams; ++place)
      prizes_of_place_.push_back(prizes_of_place(season.by.outcome, place, places_in_table()));
    for (const auto& taken : season.by.deductions)
      if (taken.team < season.teams)
        least_points_[taken.team] -= taken.points;
    std::vector<std::size_t> open(season.teams);
    for (const auto& match : season.open) {
      ++open[match.home];
      ++open[match.away];
    }
    const auto& worth = season.by.points;
    const auto extras = league::count_extras(season.results, worth);
    for (std::size_t team = 0; team < season.teams; ++team) {
      least_points_[team] += points_of(played_, team) + extras[team].points(worth);
      points_seen_[team].resize(open[team] * static_cast<std::size_t>(worth.most_for_a_match())
                                + 1);
    }
    if (season.open.empty())
      final_table_ = played_.standings(season.by);
  }

  season_outlook play() {
    for (std::uint32_t run = 0; run < options_.runs; ++run) {
      play_matches(run);
      if (season_.by.points.has_extras())
        play_extras(run);
      rank(run);
      count();
    }
    return conclude();
  }

private:
  /// Of the largest group, if there are some.
  std::size_t places_in_table() const {
    std::size_t largest = 0;
    for (const auto& group : season_.by.groups)
      largest = std::max(largest, group.size());
    return largest == 0 || season_.by.groups_are_ranked ? season_.teams - season_.by.expelled.size()
                                                        : largest;
  }

  int points_of(const league::table& table, std::size_t index) const {
    const auto team = static_cast<league::team_index>(index);
    return table.home(team).points(season_.by.points) + table.away(team).points(season_.by.points);
  }

  void play_matches(std::uint32_t run) {
    sampler_.draw(draws_.stream(0), run, clubs_);
    const auto draws = draws_.stream(1).stream(run);
    table_ = played_;
    for (std::size_t i = 0; i < season_.open.size(); ++i) {
      const auto& match = season_.open[i];
      const auto& home = clubs_[match.home];
      const auto& away = clubs_[match.away];
      const auto goals = goals_.pick(home.scored_at_home + away.conceded_away,
                                     away.scored_away + home.conceded_at_home, draws.bits(i));
      table_.add({match.home, match.away, goals.home_goals, goals.away_goals});
      outcomes_[i] = static_cast<std::uint8_t>(goals.home_goals > goals.away_goals    ? 0
                                               : goals.home_goals == goals.away_goals ? 1
                                                                                      : 2);
    }
  }

  /// Gives each draw of this run a shoot-out, which either team is as likely to win, and counts
  /// those and the bonuses.
  void play_extras(std::uint32_t run) {
    const auto& worth = season_.by.points;
    const auto drawn = table_.results().subspan(played_.results().size());
    run_results_.assign(drawn.begin(), drawn.end());
    const auto draws = draws_.stream(3).stream(run);
    table_ = played_;
    for (std::size_t i = 0; i < run_results_.size(); ++i) {
      auto& result = run_results_[i];
      if (worth.has_shoot_outs() && result.home_goals == result.away_goals)
        result.shoot_out = draws.bits(i) % 2 == 0 ? league::shoot_out_winner::home
                                                  : league::shoot_out_winner::away;
      table_.add(result);
    }
    const auto extras = league::count_extras(run_results_, worth);
    for (std::size_t team = 0; team < season_.teams; ++team)
      extras_won_[team] = extras[team].points(worth);
  }

  /// Teams that have finished the season tied are equally likely to take each of their positions.
  void shuffle_tied(std::span<league::team_index> teams, std::size_t first_row) {
    if (final_table_.empty())
      return;
    for (std::size_t i = 1, begin = 0; i < teams.size(); ++i) {
      if (final_table_[first_row + i].level_with_above)
        std::swap(teams[i], teams[begin + next_bits() % (i - begin + 1)]);
      else
        begin = i;
    }
  }

  /// Who takes which place, and what it is worth.
  void rank(std::uint32_t run) {
    extra_draws_ = draws_.stream(2).stream(run);
    extra_counter_ = 0;
    std::fill(prizes_.begin(), prizes_.end(), 0U);
    places_.assign(season_.teams, season_.teams);
    if (!season_.by.groups.empty()) {
      rank_groups();
      return;
    }
    const auto ranked = table_.order(season_.by, order_);
    shuffle_tied({order_.data(), ranked}, 0);
    play_deciders(ranked);
    for (std::size_t place = 0; place < ranked; ++place)
      take_place(order_[place], place);
    promote({order_.data(), ranked});
  }

  void rank_groups() {
    std::vector<league::team_index> group;
    std::size_t number = 0;
    std::size_t first_row = 0;
    const auto finish_group = [&] {
      shuffle_tied(group, first_row);
      for (std::size_t place = 0; place < group.size(); ++place)
        take_place(group[place], place);
      promote(group);
      first_row += group.size();
      group.clear();
    };
    for (const auto& row : table_.standings(season_.by)) {
      if (row.group != number && !season_.by.groups_are_ranked)
        finish_group();
      number = row.group;
      group.push_back(row.team);
    }
    finish_group();
  }

  void take_place(league::team_index team, std::size_t place) {
    places_[team] = place;
    prizes_[team] = prizes_of_place_[place];
  }

  /// Matches that a league has when two teams are level at a place that matters.
  void play_deciders(std::size_t ranked) {
    for (const auto place : season_.by.decider_places) {
      const auto lower = static_cast<std::size_t>(std::max(place, 1));
      if (lower >= ranked)
        continue;
      auto& above = order_[lower - 1];
      auto& below = order_[lower];
      const auto is_theirs = [&](const league::decider& x) {
        return std::minmax(x.winner, x.loser) == std::minmax(above, below);
      };
      const auto is_known = std::ranges::any_of(season_.by.deciders, is_theirs)
                            || std::ranges::any_of(season_.by.arranged_deciders, is_theirs);
      if (!is_known && final_points(above) == final_points(below) && !wins_final(above, below))
        std::swap(above, below);
    }
  }

  int final_points(std::size_t team) const {
    return points_of(table_, team) + extras_won_[team] + least_points_[team]
           - points_of(played_, team);
  }

  std::uint64_t next_bits() { return extra_draws_.bits(extra_counter_++); }

  league::scoreline draw_neutral(std::size_t a, std::size_t b) {
    const auto rate = [](const drawn_club& scores, const drawn_club& concedes) {
      return middle(scores.scored_at_home, scores.scored_away)
             + middle(concedes.conceded_at_home, concedes.conceded_away);
    };
    return goals_.pick(rate(clubs_[a], clubs_[b]), rate(clubs_[b], clubs_[a]), next_bits());
  }

  bool wins_final(std::size_t a, std::size_t b) {
    const auto goals = draw_neutral(a, b);
    return goals.home_goals != goals.away_goals ? goals.home_goals > goals.away_goals
                                                : next_bits() % 2 == 0;
  }

  bool is_passed_over(std::size_t team) const {
    return std::ranges::count(season_.passed_over, team) > 0;
  }

  /// Moves the promotion and play-off places down past barred teams, and holds the play-offs.
  void promote(std::span<const league::team_index> ranked) {
    if (season_.passed_over.empty())
      return play_off(ranked);
    const auto moving = bit(prize::promoted) | bit(prize::promotion_play_off);
    std::vector<league::team_index> eligible;
    for (const auto team : ranked) {
      prizes_[team] &= ~moving;
      if (is_passed_over(team))
        continue;
      prizes_[team] |= prizes_of_place_[eligible.size()] & moving;
      eligible.push_back(team);
    }
    play_off(eligible);
  }

  /// The play-offs of those that qualified, if they are of a kind that this project plays.
  void play_off(std::span<const league::team_index> ranked) {
    const auto first = static_cast<std::size_t>(season_.by.outcome.promoted);
    const auto qualifiers = static_cast<std::size_t>(season_.by.outcome.promotion_play_off);
    auto format = cups::play_off_format(qualifiers);
    if (!format || first + qualifiers > ranked.size())
      return;
    const auto teams = ranked.subspan(first, qualifiers);
    const auto final_round = format->rounds.size() - 1;
    const auto play = [&](const cups::cup_match& match) {
      return result_of(teams[static_cast<std::size_t>(match.home)],
                       teams[static_cast<std::size_t>(match.away)], match.round == final_round);
    };
    const auto shoot_out = [this](const cups::cup_match&) {
      is_play_off_open_ = true;
      return next_bits() % 2 == 0;
    };
    cups::cup_state play_offs{std::move(*format)};
    const auto winner = cups::play_to_the_end(play_offs, {play, shoot_out}, 0).winner;
    if (winner != cups::no_team)
      prizes_[teams[static_cast<std::size_t>(winner)]] |= bit(prize::promoted);
  }

  cups::match_result result_of(league::team_index home, league::team_index away, bool is_final) {
    for (const auto& known : season_.play_offs) {
      if (known.home == home && known.away == away)
        return known.result;
      // On neutral ground either team may be named first.
      if (is_final && known.home == away && known.away == home)
        return known.result.reversed();
    }
    is_play_off_open_ = true;
    const auto goals
      = is_final
          ? draw_neutral(home, away)
          : goals_.pick(clubs_[home].scored_at_home + clubs_[away].conceded_away,
                        clubs_[away].scored_away + clubs_[home].conceded_at_home, next_bits());
    return {goals.home_goals, goals.away_goals};
  }

  void count() {
    for (std::size_t team = 0; team < season_.teams; ++team) {
      if (places_[team] == season_.teams)
        continue;
      ++places_seen_[team * season_.teams + places_[team]];
      ++points_seen_[team][static_cast<std::size_t>(final_points(team) - least_points_[team])];
      promoted_seen_[team] += (prizes_[team] & bit(prize::promoted)) != 0 ? 1U : 0U;
      qualified_seen_[team] += (prizes_[team] & bit(prize::promotion_play_off)) != 0 ? 1U : 0U;
    }
    for (std::size_t i = 0; i < watched_.size(); ++i) {
      const auto outcome = outcomes_[i];
      ++watched_[i].runs[outcome];
      for (const auto side : {0, 1}) {
        const auto won = prizes_[side == 0 ? season_.open[i].home : season_.open[i].away];
        for (std::size_t what = 0; what < prize_count; ++what)
          watched_[i].won[static_cast<std::size_t>(side)][what][outcome] += won >> what & 1U;
      }
    }
  }

  // -- what the runs say --------------------------------------------------------------------------

  season_outlook conclude() const {
    season_outlook found;
    const auto ranges = possible_places(season_);
    for (std::size_t team = 0; team < season_.teams; ++team)
      found.teams.push_back(outlook_of(team, ranges));
    for (const auto& match : watched_)
      found.stakes.push_back({largest_stake(match, 0), largest_stake(match, 1)});
    return found;
  }

  double share(std::uint32_t seen) const {
    return static_cast<double>(seen) / static_cast<double>(options_.runs);
  }

  /// A team's possible positions among those that can be promoted.
  place_range eligible_range(std::size_t team, const std::vector<place_range>& ranges) const {
    const auto& own = ranges[team];
    auto range = own;
    for (const auto other : season_.passed_over) {
      if (ranges[other].best < own.worst && range.best > 0)
        --range.best;
      if (ranges[other].worst < own.best && season_.by.groups.empty())
        --range.worst;
    }
    return range;
  }

  team_outlook outlook_of(std::size_t team, const std::vector<place_range>& ranges) const {
    const auto& range = ranges[team];
    team_outlook found;
    add_points(team, found);
    for (std::size_t place = 0; place < places_in_table(); ++place) {
      const auto is_possible = place >= range.best && place <= range.worst;
      const auto proved = !is_possible                ? certainty::impossible
                          : range.best == range.worst ? certainty::certain
                                                      : certainty::open;
      found.places.push_back({share(places_seen_[team * season_.teams + place]), proved});
    }
    for (std::size_t what = 0; what < prize_count; ++what)
      found.prizes[what] = chance_of(static_cast<prize>(what), team, range);
    for (const auto what : {prize::promoted, prize::promotion_play_off})
      found.prizes[static_cast<std::size_t>(what)]
        = is_passed_over(team) ? chance{0, certainty::impossible}
                               : chance_of(what, team, eligible_range(team, ranges));
    return found;
  }

  chance chance_of(prize what, std::size_t team, const place_range& range) const {
    std::uint32_t seen = 0;
    std::size_t with = 0;
    std::size_t by_play_off = 0;
    for (std::size_t place = 0; place < places_in_table(); ++place) {
      const auto prizes = prizes_of_place_[place];
      const auto is_possible = place >= range.best && place <= range.worst;
      seen += (prizes & bit(what)) != 0 ? places_seen_[team * season_.teams + place] : 0;
      with += is_possible && (prizes & bit(what)) != 0 ? 1U : 0U;
      by_play_off += is_possible && (prizes & bit(prize::promotion_play_off)) != 0 ? 1U : 0U;
    }
    if (what != prize::promoted)
      by_play_off = 0;
    else
      seen = promoted_seen_[team];
    if (what == prize::promotion_play_off)
      seen = qualified_seen_[team];
    const auto possible = range.worst - range.best + 1;
    // Who won play-offs that are over is known as well.
    const auto is_over = range.best == range.worst && !is_play_off_open_;
    if (with == possible || (is_over && by_play_off > 0 && seen > 0))
      return {share(seen), certainty::certain};
    if (with == 0 && (by_play_off == 0 || is_over))
      return {share(seen), certainty::impossible};
    return {share(seen), certainty::open};
  }

  void add_points(std::size_t team, team_outlook& found) const {
    const auto& seen = points_seen_[team];
    const auto least = least_points_[team];
    const auto runs = std::uint64_t{options_.runs};
    std::uint64_t below = 0;
    std::uint64_t sum = 0;
    found.low_points = found.high_points = least;
    for (std::size_t more = 0; more < seen.size(); ++more) {
      // The range is what remains when a tenth is taken away at either end.
      if (10 * below <= runs)
        found.low_points = least + static_cast<int>(more);
      if (10 * below < 9 * runs)
        found.high_points = least + static_cast<int>(more);
      below += seen[more];
      sum += more * seen[more];
    }
    found.expected_points = least + static_cast<double>(sum) / static_cast<double>(runs);
  }

  static stake largest_stake(const watched_match& match, std::size_t side) {
    const std::size_t win = side == 0 ? 0 : 2;
    const std::size_t defeat = 2 - win;
    stake largest;
    if (match.runs[win] == 0 || match.runs[defeat] == 0)
      return largest;
    for (std::size_t what = 0; what < prize_count; ++what) {
      const auto& seen = match.won[side][what];
      const stake found{static_cast<prize>(what), static_cast<double>(seen[win]) / match.runs[win],
                        static_cast<double>(seen[defeat]) / match.runs[defeat]};
      if (std::abs(found.after_win - found.after_defeat)
          > std::abs(largest.after_win - largest.after_defeat))
        largest = found;
    }
    return largest;
  }

  const season_state& season_;
  outlook_options options_;
  strength_sampler sampler_;
  goal_draws goals_;
  league::counter_draw draws_;
  league::table played_;
  league::table table_;
  std::vector<league::team_index> order_;
  std::vector<int> least_points_;                       ///< of each team, whatever happens
  std::vector<int> extras_won_;                         ///< of each team, in this run
  std::vector<std::vector<std::uint32_t>> points_seen_; ///< of each team, by points above the least
  std::vector<std::uint32_t> prizes_;
  std::vector<std::uint32_t> places_seen_;
  std::vector<std::uint32_t> promoted_seen_;
  std::vector<std::uint32_t> qualified_seen_;
  std::vector<std::uint8_t> outcomes_;
  std::vector<watched_match> watched_;
  std::vector<std::uint32_t> prizes_of_place_;
  std::vector<drawn_club> clubs_;
  std::vector<std::size_t> places_;
  std::vector<league::result> run_results_;
  std::vector<league::standing> final_table_; ///< empty while matches are open
  bool is_play_off_open_ = false;
  league::counter_draw extra_draws_{0};
  std::uint64_t extra_counter_ = 0;
};

} // namespace

std::string_view name_of(prize what) noexcept {
  constexpr std::array<std::string_view, prize_count> names{"champion", "promoted", "play-offs",
                                                            "relegation play-off", "relegated"};
  return names[static_cast<std::size_t>(what)];
}

std::uint32_t prizes_of_place(const league::places& by, std::size_t place,
                              std::size_t teams) noexcept {
  const auto from_top = static_cast<int>(place);
  const auto from_bottom = static_cast<int>(teams) - 1 - from_top;
  auto prizes = place == 0 ? bit(prize::champion) : 0U;
  if (from_top < by.promoted)
    prizes |= bit(prize::promoted);
  else if (from_top < by.promoted + by.promotion_play_off)
    prizes |= bit(prize::promotion_play_off);
  if (from_bottom < 0)
    return 0;
  if (from_bottom < by.relegated)
    prizes |= bit(prize::relegated);
  else if (from_bottom < by.relegated + by.relegation_play_off)
    prizes |= bit(prize::relegation_play_off);
  return prizes;
}

season_outlook look_ahead(const season_state& season, const club_strengths& known,
                          const outlook_options& options) {
  return season_player{season, known, options}.play();
}

} // namespace touchline::forecast
