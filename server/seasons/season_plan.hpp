// What has to be said to the actors so that a season is played: the same for a season that was
// played and for one that is drawn.
#pragma once

#include "league/simulation/club_fortunes.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/error.hpp"
#include "server/shared/settings/league_settings.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// One season, in the catalogue's messages.
struct season_plan {
  std::string league;
  std::string season;
  std::string league_name;
  LeagueRules rules;
  std::vector<SponsorCreate> sponsors;
  std::vector<TeamCreate> teams;
  FixtureListGenerate fixtures;
  /// The results in the order in which they are to be sent, given the season's fixture list.
  std::function<std::vector<ResultCreate>(const FixtureList&)> results;
};

/// The deals of a configuration as messages.
std::vector<SponsorCreate> sponsor_messages(const std::vector<sponsor_deal>& deals);

/// Why a recorded match cannot be one of a plan: it has another score. Nothing if it can.
std::optional<refusal> check_recorded(const Fixture& recorded, const ResultCreate& planned);

/// What a simulation is made of. 2 to 64 teams, 1 to 1000 seasons.
struct simulation {
  uint32_t teams = 20;
  uint32_t seasons = 1;
  uint64_t seed = 1;
  /// 0 for the one that it was begun with, or else the newest.
  uint32_t model = 0;
};

/// The model to play with. `begun` is the `simulation_model` of what is recorded, or NOT_FOUND.
/// Refuses another one than that, and one that this version does not have.
tl::expected<uint32_t, refusal> choose_model(const simulation& what,
                                             const tl::expected<uint32_t, refusal>& begun);

/// A model as messages have it. The first release recorded none, and its commands have to be
/// recognised when they are sent again.
constexpr uint32_t recorded_model(uint32_t model) noexcept {
  return model == league::drifting_model ? 0 : model;
}

/// The question for the first season of a simulated league.
FixtureListGet first_season_of(const simulation& what);

/// A league that is simulated season by season: each season's teams are those that the last one
/// left, and new ones in the place of the relegated.
class simulated_league {
public:
  simulated_league(const simulation& options, const std::vector<sponsor_deal>& sponsors);

  /// The plan of season `index`, from 0; `before` is the final table of the season before, empty
  /// for the first.
  season_plan plan(uint32_t index, const LeagueTable& before);

  /// How many teams leave the league after each season.
  uint32_t relegated() const noexcept;

private:
  struct member {
    /// The generator's number for it.
    uint32_t index = 0;
    std::string key;
    std::string name;
  };

  member make_member(uint32_t index) const;
  void end_season(const LeagueTable& before);

  simulation options_;
  const std::vector<sponsor_deal>& sponsors_;
  std::vector<member> members_;
  /// By the places of `members_`.
  league::club_fortunes fortunes_;
  uint32_t next_index_ = 0;
};

} // namespace touchline::server
