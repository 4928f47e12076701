// Reads a league's accounts with their closed years, from the treasury's stream (ADR 146).
#pragma once

#include "messages/league/money/treasury.pb.h"
#include "messages/runtime/error.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// Like the reply of treasury.get, but with every entry and letterhead, and nothing brought
/// forward. It blocks, for a time in proportion to all entries that the league has ever had.
tl::expected<Treasury, refusal> read_all_years(entity_access& access, const std::string& pyramid);

} // namespace touchline::server
