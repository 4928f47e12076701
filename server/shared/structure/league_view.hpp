// The view of every league's structure. See league_rows.proto for its keys.
#pragma once

#include "server/shared/structure/league_rows.pb.h"
#include "touchline/view.hpp"

#include <string>
#include <string_view>

namespace touchline::server {

/// The league's key in the key of one of its entities: "en" in "en.1/2026".
std::string_view league_group(std::string_view key);

inline constexpr view<LeagueRow> league_view{"league", league_group};

/// A name's words in lower case and without accents, each after a hyphen: "-ash-rovers".
std::string searchable_words(std::string_view name);

void add_league_view(application& app);

} // namespace touchline::server
