// What a preview shows beside its changes: the resulting tables and matches, and the file's rows.
#pragma once

#include "server/imports/import_job.hpp"

#include <nlohmann/json_fwd.hpp>

namespace touchline::server {

/// `tables` and `matches` as they would be. For a cup, only the file's matches count.
nlohmann::json outcome_json(const imported_season& season);

/// The tables of outcome_json() that have a result.
std::string outcome_text(const imported_season& season);

/// The rows as they were read, each with what became of it.
nlohmann::json grid_json(const import_job& job);

/// The same rows as a file that can be edited and imported.
std::string grid_csv(const import_job& job);

} // namespace touchline::server
