// The names that the keys in a person's export stand for.
#pragma once

#include "server/people/people_directory.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// Adds `league_name` to an export, and `names` to each of its records that has `fields`. By field,
/// `names` has the name of a team or competition, or the `home` and `away` teams of a match.
tl::expected<void, refusal> add_export_names(const storage::store& from,
                                             const people_directory& directory,
                                             nlohmann::json& exported);

} // namespace touchline::people
