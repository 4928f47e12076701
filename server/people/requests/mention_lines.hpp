// Mentions and namesakes as text for a terminal.
#pragma once

#include "server/people/person_messages.hpp"

#include <string>

namespace touchline::server {

/// A mention's id and text, and below them its place, author and match.
std::string mention_lines(const PersonMention& mention);

/// A heading and one line for each of the person's namesakes; empty if there are none.
std::string namesake_lines(const people::people_directory& directory, const people::person& who);

/// A person in one line, with enough to tell them from a namesake.
std::string person_line(const ListedPerson& who);

} // namespace touchline::server
