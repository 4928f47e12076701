#include "server/imports/requests/import_questions.hpp"

#include "league/files/file_text.hpp"
#include "server/imports/import_options.hpp"

#include <algorithm>
#include <array>
#include <iostream>

#include <unistd.h>

namespace touchline::server {

namespace {

/// The position of the alternative that the user types, by number or name. Nothing after an empty
/// line or the end of the input.
std::optional<size_t> choose_one(const std::string& prompt,
                                 const std::vector<std::string>& alternatives) {
  std::cerr << prompt << '\n';
  for (size_t i = 0; i < alternatives.size(); ++i)
    std::cerr << "  " << i + 1 << ") " << league::in_quotes(alternatives[i]) << '\n';
  for (std::string line; !alternatives.empty();) {
    std::cerr << "Type a number, or press Enter to cancel: " << std::flush;
    if (!std::getline(std::cin, line) || trimmed(line).empty())
      break;
    const auto number = static_cast<size_t>(league::whole_number(trimmed(line)).value_or(0));
    if (number >= 1 && number <= alternatives.size())
      return number - 1;
    if (const auto named = std::ranges::find(alternatives, trimmed(line));
        named != alternatives.end())
      return static_cast<size_t>(named - alternatives.begin());
  }
  return std::nullopt;
}

bool ask_about_file(const league::open_question& question, import_choice& into) {
  const auto& alternatives = question.alternatives;
  const auto add = [&](const std::string& subject, const std::string& value) {
    return !add_option_value(question.about, option_value(question.about, subject, value), into);
  };
  if (std::string line; alternatives.empty() && question.remedies.empty()) {
    std::cerr << question.text
              << (question.about == league::topic::start
                    ? "\nType the first round's date, or all=DATE for one date"
                    : "\nType the answer")
              << ", or press Enter to cancel: " << std::flush;
    return std::getline(std::cin, line) && !trimmed(line).empty()
           && add(question.subject, std::string{trimmed(line)});
  }
  if (question.about != league::topic::column) {
    const auto is_accept = question.about == league::topic::accept;
    auto labels = alternatives;
    std::ranges::transform(question.remedies, std::back_inserter(labels), &league::remedy::label);
    const auto chosen = choose_one(question.text + (is_accept ? " Import it anyway?" : ""), labels);
    if (!chosen || *chosen < alternatives.size())
      return chosen && add(question.subject, alternatives[*chosen]);
    std::ranges::copy(question.remedies[*chosen - alternatives.size()].statements,
                      std::back_inserter(into.reading.statements));
    return true;
  }
  std::cerr << question.text << '\n';
  return std::ranges::all_of(std::array{"home", "away"}, [&](const std::string& field) {
    const auto chosen = choose_one("Which column has the " + field + " team?", alternatives);
    return chosen && add(alternatives[*chosen], field);
  });
}

bool ask_about_team(const league::team_choice& question, import_choice& into) {
  auto alternatives = question.similar;
  alternatives.emplace_back("a new team");
  const auto chosen = choose_one(question.question, alternatives);
  if (chosen)
    into.teams[question.name] = *chosen < question.similar.size() ? alternatives[*chosen] : "";
  return chosen.has_value();
}

} // namespace

bool can_ask_questions() {
  return ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1;
}

std::optional<import_choice> ask_first_question(const import_job& job) {
  auto choice = job.choice();
  if (job.refused() && !job.refused()->is_question)
    return std::nullopt;
  if (const auto& open = job.interpretation().questions(); !open.empty())
    return ask_about_file(open.front(), choice) ? std::optional{choice} : std::nullopt;
  for (const auto& x : job.seasons())
    if (const auto& open = x.plan.report.team_questions; !open.empty())
      return ask_about_team(open.front(), choice) ? std::optional{choice} : std::nullopt;
  return std::nullopt;
}

} // namespace touchline::server
