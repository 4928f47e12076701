// What a person has done in a league, as lists that people can read.
#pragma once

#include "server/people/mention_places.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// An object with the lists `transfers`, `registrations`, `line_ups`, `goals`, `cards`,
/// `suspensions`, `appointments`, `unavailable`, `accounts` and `privacy`. Each has flat objects.
tl::expected<nlohmann::json, refusal> summary_of(const storage::store& from, place_reader& places,
                                                 const person& who);

} // namespace touchline::people
