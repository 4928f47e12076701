// How a file was read and what is still open, for people and programs.
#pragma once

#include "server/imports/import_job.hpp"

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

namespace touchline::server {

/// The findings, grouped and counted, each with the options that would settle it.
std::string findings_text(const import_job& job);

/// Every choice as the option that would state it, then what became of the rows. Long lists are
/// cut, with how many more there are.
std::string interpretation_text(const import_job& job);

/// Adds the fields `interpretation`, `findings`, `notices` and `open_questions` to a report or a
/// problem, and the open questions to a report's `questions`. Lists are whole.
void add_interpretation(const import_job& job, nlohmann::json& report);

struct asked_question {
  phrase text;
  /// See how_to_answer(). Empty if no option answers the question.
  std::string hint;
};

/// The open questions about the file, then those about the teams of each season.
std::vector<asked_question> questions_of(const import_job& job, bool is_http);

/// For a command: why the job was refused, or its questions, each with the option that answers it.
std::string obstacle_text(const import_job& job);

} // namespace touchline::server
