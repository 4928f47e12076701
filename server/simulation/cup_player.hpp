// Plays one season's cup in a simulated pyramid.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "messages/league/competitions/cups.hpp"
#include "server/shared/reads/season_client.hpp"
#include "server/simulation/pyramid_model.hpp"
#include "server/simulation/pyramid_report.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// Draws and results depend only on the seed, the season and a match's place in the bracket. So the
/// cup changes no league result, and an interrupted run can be continued.
class cup_player {
public:
  /// Called before each result is sent.
  using result_hook = std::function<void()>;

  /// `divisions` are the season's fixture lists, from the top tier down. `config` must have a cup.
  /// References must outlive the player.
  cup_player(season_client& client, const pyramid_configuration& config, const pyramid_model& model,
             const std::vector<FixtureList>& divisions, result_hook before_result);

  /// Creates the cup, or finds the same one.
  tl::expected<void, refusal> create();

  /// The dates of the cup's matches, in order. None is after the last league match, which starts
  /// the next season.
  std::vector<std::string> dates() const;

  /// Makes the draws and plays the matches that are due on a date.
  tl::expected<void, refusal> play_day(const std::string& date);

private:
  tl::expected<FixtureList, refusal> read_list();
  tl::expected<void, refusal> draw_round(size_t round);
  tl::expected<void, refusal> play_leg(size_t round, size_t leg);
  ResultCreate draw_match(const FixtureList& list, const actors::cup_model& cup,
                          const Fixture& match) const;

  season_client& client_;
  const pyramid_model& model_;
  result_hook before_result_;
  CupCreate creation_;
};

/// How a season's cup ended. Nothing if the season was played without one.
tl::expected<std::optional<cup_report>, refusal> report_cup(season_client& client,
                                                            const pyramid_configuration& config,
                                                            const std::string& season);

} // namespace touchline::server
