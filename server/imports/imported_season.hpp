// One season of a file on its way into a league.
#pragma once

#include "server/imports/import_plan.hpp"

#include <functional>
#include <optional>
#include <span>
#include <string>

namespace touchline::server {

/// Why the caller may not import into a division and season, if so.
using import_permission
  = std::function<std::optional<refusal>(const std::string& league, const std::string& season)>;

/// One season of the file.
struct imported_season {
  league::season_file file;
  /// The caller's choice, with the keys that hold for this season.
  import_choice choice;
  /// What the import would do, or has done.
  season_update plan{};
  /// The subject of the interpretation's choice of its key.
  std::string into_subject{};

  /// Adds a note to this plan and to those that are made from the file later.
  void add_note(const phrase& note) {
    choice.notes.push_back(note);
    plan.report.notes.push_back(note);
  }
};

/// How a file was read, and the seasons that are planned from it.
struct planned_file {
  const league::interpretation& how;
  std::span<const imported_season> seasons;
};

} // namespace touchline::server
