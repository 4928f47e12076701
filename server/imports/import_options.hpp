// The options that say how to read a file, shared by the commands and the HTTP route.
#pragma once

#include "server/imports/import_plan.hpp"

#include <optional>
#include <span>
#include <string>

namespace touchline::server {

struct import_option {
  league::topic about;
  const char* help;
};

/// One for each topic.
std::span<const import_option> import_options();

/// `--time-zone` for topic::time_zone.
std::string option_name(league::topic about);

/// Adds an option's value to `into`. If it is not valid, returns what the value must be, as the end
/// of a sentence that begins with the option's name.
std::optional<std::string> add_option_value(league::topic about, const std::string& text,
                                            import_choice& into);

/// The same for NAME=TEAM.
std::optional<std::string> add_team_answer(const std::string& text, import_choice& into);

/// The value of the option that makes this choice: `home=Club A`, `day`.
std::string option_value(league::topic about, const std::string& subject, const std::string& value);

/// The option with its value, quoted for a shell.
std::string option_text(league::topic about, const std::string& subject, const std::string& value);

/// Each remedy's label, with the options or HTTP parameters that apply it.
std::string how_to_apply(const std::vector<league::remedy>& remedies, bool is_http);

/// A sentence that names the options of a command, or the HTTP parameters, that answer a question.
std::string how_to_answer(const league::open_question& question, bool is_http);
std::string how_to_answer(const league::team_choice& question, bool is_http);

} // namespace touchline::server
