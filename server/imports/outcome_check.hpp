// Compares the outcome of an import with every cell of its file, whatever the format.
#pragma once

#include "server/imports/imported_season.hpp"

namespace touchline::server {

/// What the planned import does not store, or adds to what the file says.
std::vector<league::finding> check_outcome(const planned_file& file);

/// Statements that leave out the new cups of which the file has only a few ties.
std::vector<league::statement> skip_partial_cups(const planned_file& file);

} // namespace touchline::server
