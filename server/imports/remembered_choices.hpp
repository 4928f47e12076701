// The choices that a division or cup remembers from one imported file for the next.
#pragma once

#include "league/files/interpretation.hpp"
#include "server/shared/reads/season_client.hpp"

#include <string>
#include <vector>

namespace touchline::server {

struct remembered_choices {
  std::vector<league::statement> statements;
  /// The layout_of() the file from which they were saved.
  std::string layout;
  /// How often they have been saved. It gives each save an ID of its own.
  int saves = 0;
};

/// Identifies the columns of a file. A choice about a position holds only while they are the same.
std::string layout_of(const league::interpretation& how);

/// Whether the statement is about a row or column by its number.
bool is_positional(const league::statement& x);

/// Empty if there are none, or if the cluster's upgrade is not finished.
tl::expected<remembered_choices, refusal> recall_choices(season_client& client,
                                                         const std::string& league);

/// Saves the choices that were stated or remembered, and the date order. Earlier ones about other
/// subjects stay, as far as there is room, unless `forget` is set. Sends nothing if nothing
/// changes.
tl::expected<void, refusal> remember_choices(season_client& client, const std::string& league,
                                             const league::interpretation& how, bool forget);

} // namespace touchline::server
