// A person as the API and the commands list them.
#pragma once

#include "server/people/person.hpp"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <string>

namespace touchline::people {

/// "2026-11-22" in a time zone; empty for 0.
std::string day_text(int64_t ms, const std::string& time_zone);

/// A person as lists show them.
nlohmann::json person_json(const person& who);

} // namespace touchline::people
