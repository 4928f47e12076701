// The names that the keys in a person's export stand for.
#pragma once

#include "server/people/people_directory.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// Adds `league_name` to an export, and `names` to its records that contain keys. By field, `names`
/// has the name of a team or competition, the `home` and `away` teams of a match, or a text that
/// the server wrote with names in place of its keys.
tl::expected<void, refusal> add_export_names(const storage::store& from,
                                             const people_directory& directory,
                                             nlohmann::json& exported);

} // namespace touchline::people
