// Asks an import's questions in a terminal.
#pragma once

#include "server/imports/import_job.hpp"

#include <optional>

namespace touchline::server {

/// Whether standard input and standard error are a terminal.
bool can_ask_questions();

/// Asks the job's first open question on standard error and reads the answer from standard input.
/// Returns the job's choice with the answer, or nothing if the user gives none or no option answers
/// the question.
std::optional<import_choice> ask_first_question(const import_job& job);

} // namespace touchline::server
