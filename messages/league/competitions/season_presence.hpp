// Whether a fixture manager has a season.
#pragma once

namespace touchline {

/// For a FixtureList or a fixture manager's state. A division always has teams, but a cup can start
/// with only free places.
template <class Season>
bool holds_season(const Season& season) {
  return !season.teams().empty() || season.rules().cup();
}

} // namespace touchline
