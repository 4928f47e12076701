// Mentions as the API and the commands show them to an administrator.
#pragma once

#include "server/people/mention_places.hpp"
#include "server/people/mentions.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// An object with `place` and `place_phrase`.
nlohmann::json place_json(const phrase& place);

/// The first `max_listed_mentions` of the list, in its order.
nlohmann::json mentions_json(place_reader& places, const mention_list& list);

/// The `person_json` of each namesake.
nlohmann::json namesakes_json(const people_directory& directory, const person& who);

/// The number of mentions that `mentions_json` leaves out.
size_t unlisted_mentions(const mention_list& list);

} // namespace touchline::people
