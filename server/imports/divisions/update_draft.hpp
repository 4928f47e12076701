// The state that the steps of planning a division's import share.
#pragma once

#include "messages/league/matches/match_rules.hpp"
#include "server/imports/match_planner.hpp"

#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace touchline::server {

struct update_draft {
  /// Its teams get the keys that the league has for them.
  league::season_file file;
  const known_season& known;
  const import_choice& choice;
  /// Matches with higher numbers were drawn by the season during this import.
  uint32_t planned_count = UINT32_MAX;
  season_update out{};
  /// With the teams and rules that it will have.
  FixtureList season{};
  /// By number: the stored ones, then the new ones.
  std::vector<Fixture> fixtures{};
  size_t known_count = 0;
  /// For each match of the file. Null if it is skipped.
  std::vector<Fixture*> fixture_of{};
  bool changes_rules = false;
  /// The season takes an export's sections and halved points, and draws no matches for them.
  bool copies_split = false;
  /// The teams that withdraw or move out, by key. A copied split follows them, without a key.
  std::vector<std::pair<std::string, import_command>> departures{};
  std::optional<SeasonClose> end{};
  /// The rows of an export that are still to be played, even if its season has ended early.
  std::set<league::file_place> open_rows{};

  std::pair<std::string, std::string> teams_of(const league::season_match& x) const {
    return {file.teams[x.home].key, file.teams[x.away].key};
  }

  bool is_divided() const { return season.rules().has_split() && !season.rules().groups().empty(); }

  bool awaits_split() const { return season.rules().has_split() && !is_divided() && !copies_split; }

  /// A season that was taken for complete goes on when its teams meet more often.
  bool is_over() const { return known.imports && known.imports->over() && !changes_rules; }

  /// Whether the stored match has the other team at home.
  bool is_exchanged(size_t index) const {
    return fixture_of[index] != nullptr
           && fixture_of[index]->home() != file.teams[file.matches[index].home].key;
  }

  /// Whether one of the two teams has left the season.
  bool has_left(const league::season_match& match) const {
    return is_expelled(season.rules(), file.teams[match.home].key)
           || is_expelled(season.rules(), file.teams[match.away].key);
  }

  /// Whether this import creates the season, in an earlier step or attempt if not in this one.
  bool is_creating() const {
    const auto* begun = known.unfinished_import();
    return !known.list || (begun != nullptr && !begun->has_rules_before());
  }

  void skip(const league::season_match& match, phrase reason) {
    out.report.skipped.emplace_back(match.place, std::move(reason));
  }
};

/// For each match of the file its place among the fixtures; nothing for a new one. The fixture may
/// have the other team as its hosts.
/// @param file with the keys that the league has for its teams
std::vector<std::optional<size_t>> match_fixtures(const league::season_file& file,
                                                  std::span<const Fixture> fixtures,
                                                  const SeasonRules& rules);

/// The few matches that a list lacks, as "Ash v Cob"; none when it is whole, or far from it.
std::vector<std::string> missing_matches(std::span<const Fixture> fixtures,
                                         const FixtureList& season);

/// Plans the changes to the rules, and what the file says that the league decided: points,
/// withdrawals, moves and an early end. An export's matches are rewound to before those decisions.
void plan_rules(update_draft& draft);

/// Plans every match of the file: league matches, deciders and play-offs.
void plan_matches(update_draft& draft);

/// Numbers the new matches and plans the commands that add them. The fixture list also makes the
/// moves that it can, because it needs only one command for them.
/// @param updates of stored matches, by number
void plan_list(update_draft& draft, const std::map<uint32_t, match_update*>& updates);

} // namespace touchline::server
