#pragma once

// What the results of one league say about its clubs, followed from match to match.

#include "league/forecast/dated_season.hpp"
#include "league/simulation/match_model.hpp"

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace touchline::forecast {

/// What is expected of a match: the logarithm of both sides' goals, and how sure that is.
struct goal_expectation {
  double home = 0;
  double away = 0;
  double home_variance = 0;
  double away_variance = 0;

  /// The expected goals themselves.
  league::goal_rates rates() const noexcept;
};

/// A club's strength, as it takes it along into another league.
struct club_level {
  double strength = 0;
  double variance = 0;
  double openness = 0;
};

/// What all clubs of a league share. The first two are logarithms of goals.
struct league_level {
  double goals = 0;
  double home_advantage = 0;
  /// How much further its clubs are apart than in professional leagues, from 1.
  double spread = 1;
};

/// A club that plays in a season.
struct entrant {
  std::size_t club = 0;
  /// If it was in another tier of the pyramid in the season before, what it was worth there.
  std::optional<club_level> known;
  int tiers_up = 0; ///< how many tiers it came up; negative for a relegated club
};

/// The clubs of one league as unknown numbers with a normal distribution, which every result makes
/// more precise and every day without one less: an extended Kalman filter with Poisson goals (on
/// such models of football Rue and Salvesen, "Prediction and retrospective analysis of soccer
/// matches in a league", The Statistician 49, 2000; Koopman and Lit, "A dynamic bivariate Poisson
/// model", JRSS A 178, 2015).
///
/// The logarithm of the home side's expected goals is
///
///     level + advantage / 2 + strength(home) - strength(away) + openness(home) + openness(away)
///       + own ground(home) / 2,
///
/// and that of the visitors the same from their side, with both advantages taken away. Results of
/// years ago still count, but less, as strengths have changed since.
class club_strengths {
public:
  /// @param tier of the league, 1 for the highest
  /// @param spread how much further the clubs are apart than in professional leagues, from 1
  club_strengths(int tier, double spread);

  /// Begins a season. Its teams have the places of `clubs`.
  void begin_season(std::span<const entrant> clubs, int start_year);

  /// The year in which the current season began; nothing before the first.
  std::optional<int> season() const noexcept { return season_; }

  /// Lets time pass, in which strengths change. Days before the current one change nothing.
  void move_to(day_number day);

  goal_expectation expect(league::team_index home, league::team_index away) const;

  /// Learns from a result of the current day.
  void learn(const league::result& played);

  /// The logarithm of how likely all results were that it has learned from, but for a constant that
  /// is the same for every spread.
  double evidence() const noexcept { return evidence_; }

  /// What a club was worth in the season of that year, if it played here.
  std::optional<club_level> level_of(std::size_t club, int year) const;

  /// @pre a season has begun
  league_level level_of_league() const noexcept {
    return {mean_[goals_level], mean_[home_advantage], spread_};
  }

private:
  friend class strength_sampler;

  /// Where the numbers stand that belong to the league, and how many each club has.
  enum league_number : std::size_t {
    goals_level,
    home_advantage,
    entry_level,
    step_up,
    step_down,
    of_league
  };
  enum club_number : std::size_t { strength, openness, own_ground, of_club };

  struct term {
    std::size_t number;
    double weight;
  };
  using goal_terms = std::array<term, 7>;

  struct departed {
    std::size_t club;
    int year;
    club_level level;
  };

  static constexpr std::size_t place_of(std::size_t team) noexcept {
    return of_league + team * of_club;
  }
  static goal_terms terms_of(league::team_index home, league::team_index away,
                             bool for_home) noexcept;

  double& covariance(std::size_t a, std::size_t b) noexcept { return covariance_[a * size_ + b]; }
  double covariance(std::size_t a, std::size_t b) const noexcept {
    return covariance_[a * size_ + b];
  }
  double mean_of(const goal_terms& terms) const noexcept;
  double variance_of(const goal_terms& terms) const noexcept;
  club_level level_at(std::size_t team) const noexcept;

  void begin_league();
  void keep_clubs(std::span<const entrant> clubs);
  void change_over_summer(std::size_t place, int years);
  void enter(std::size_t place, const entrant& club);
  void learn_goals(const goal_terms& terms, double goals);

  int tier_;
  double spread_;
  std::optional<int> season_;
  std::optional<day_number> day_;
  std::vector<std::size_t> clubs_;
  std::vector<departed> departed_;
  std::size_t size_ = 0;
  std::vector<double> mean_;
  std::vector<double> covariance_; ///< a full square, row by row
  std::vector<double> row_;        ///< of the covariance, with the goals of a match
  double evidence_ = 0;
};

} // namespace touchline::forecast
