// What the history calls the fields of a change, and their values.
#pragma once

#include "touchline/phrase.hpp"

#include <string>

namespace touchline::server {

/// "Ground" for "stadium". A field without a label is called by the words of its name.
phrase label_of_field(const std::string& name);

/// The same for the value of an enum: "Club official" for "TEAM_OWNER".
phrase label_of_choice(const std::string& name);

} // namespace touchline::server
