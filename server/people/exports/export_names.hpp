// The names that the keys in a person's export stand for.
#pragma once

#include "server/people/mention_places.hpp"
#include "touchline/entity_access.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// A league that was never described goes by the name of its first competition.
std::string league_name(stored_entities from, place_reader& places);

/// Adds `names` to those of an export's records that contain keys. By field, `names`
/// has the name of a team or competition, the `home` and `away` teams of a match, or a text that
/// the server wrote with names in place of its keys.
void add_export_names(place_reader& places, nlohmann::json& records);

} // namespace touchline::people
