// Mentions and namesakes as text for a terminal.
#pragma once

#include "server/people/people_directory.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace touchline::nodes {

/// One entry of `mentions_json`: its id and text, and below them its place, author and match.
std::string mention_lines(const nlohmann::json& mention);

/// A heading and one line for each of the person's namesakes; empty if there are none.
std::string namesake_lines(const people::people_directory& directory, const people::person& who);

/// A person's `person_json` in one line, with enough to tell them from a namesake.
std::string person_line(const nlohmann::json& who);

} // namespace touchline::nodes
