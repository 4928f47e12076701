// person list, show, export and erase.
#pragma once

#include "server/people/people_directory.hpp"
#include "server/shared/terminal/command_setup.hpp"

#include <string>
#include <vector>

namespace touchline::server {

struct person_arguments {
  std::string league;
  std::string name;
  std::string id;
  std::string file = "-";
  std::string file_format;
  std::string language;
  bool overwrite = false;
  bool only_duplicates = false;
  /// The ids of mentions.
  std::vector<std::string> included;
  std::vector<std::string> keep;
  std::vector<std::string> remove_name;
  std::vector<std::string> remove;
  std::vector<std::string> also;
  bool keeps_duplicates = false;
  bool is_confirmed = false;
};

void add_person_commands(CLI::App& app, nodes::arguments& args, command_action& chosen);

/// The one person whom the options mean. NOT_FOUND for nobody, and CONFLICT with a list for
/// several.
tl::expected<people::person, refusal> choose_person(const people::people_directory& directory,
                                                    const person_arguments& args);

int erase_person_command(const nodes::common_options& options, const person_arguments& args);

/// Users' text without the control characters that a terminal would obey, except line ends.
std::string terminal_text(std::string text);

} // namespace touchline::server
