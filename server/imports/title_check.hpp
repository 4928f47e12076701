// The part of check_outcome() that accounts for the titles and remarks between a file's matches.
#pragma once

#include "server/imports/reports/row_account.hpp"

namespace touchline::server {

/// Asks about titles that seem to divide one table's matches, and lists the texts that are ignored.
std::vector<league::finding> check_titles(std::span<const grid_outcome> grid,
                                          const league::interpretation& how);

} // namespace touchline::server
