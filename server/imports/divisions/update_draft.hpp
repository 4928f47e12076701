// The state that the steps of planning a division's import share.
#pragma once

#include "server/imports/import_plan.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace touchline::nodes {

/// Where a list has a match.
struct match_place {
  std::string date;
  std::string time;
  std::string round;
  std::string ground;

  friend bool operator==(const match_place&, const match_place&) = default;
};

/// Where the fixture list had a match before the league moved it.
match_place listed_place(const Fixture& x);

/// What a file does not say stays as it is. A round keeps its name: each program has its own.
match_place place_of(const league::season_match& x, const match_place& before);

void set_place(Fixture& x, const match_place& at);
phrase place_text(const match_place& x);

/// A match that a file calls cancelled may still be played; only the league can say that it will
/// not be.
FixtureState state_of(const league::season_match& match);

struct update_draft {
  /// Its teams get the keys that the league has for them.
  league::season_file file;
  const known_season& known;
  const import_choice& choice;
  season_update out{};
  /// With the teams and rules that it will have.
  FixtureList season{};
  /// By number: the stored ones, then the new ones.
  std::vector<Fixture> fixtures{};
  size_t known_count = 0;
  /// For each match of the file. Null if it is skipped.
  std::vector<Fixture*> fixture_of{};
  /// What earlier files said about each match.
  std::map<uint32_t, Fixture> said{};
  /// Where this file has the stored matches.
  std::map<uint32_t, match_place> places{};
  std::set<uint32_t> remembered{};

  std::pair<std::string, std::string> teams_of(const league::season_match& x) const {
    return {file.teams[x.home].key, file.teams[x.away].key};
  }

  std::string name_of(const league::season_match& x) const {
    return file.team_name(x.home) + " v " + file.team_name(x.away);
  }

  bool is_divided() const { return season.rules().has_split() && !season.rules().groups().empty(); }

  /// A season that was taken for complete goes on when its teams meet more often.
  bool is_over() const { return known.imports && known.imports->over() && out.rules.empty(); }

  /// Whether the stored match has the other team at home.
  bool is_exchanged(size_t index) const {
    return fixture_of[index] != nullptr
           && fixture_of[index]->home() != file.teams[file.matches[index].home].key;
  }

  /// Whether one of the two teams has left the season.
  bool has_left(const league::season_match& match) const;

  /// Records a stored match as it was before the import, so that it can be restored.
  void remember(uint32_t number);

  void skip(const league::season_match& match, phrase reason) {
    out.report.skipped.emplace_back(match.place, std::move(reason));
  }
};

/// Plans the matches that are new or rearranged, and numbers the new ones.
void plan_list(update_draft& draft);

/// Plans results, corrections and postponements. Call it after `plan_list`.
void plan_results(update_draft& draft);

} // namespace touchline::nodes
