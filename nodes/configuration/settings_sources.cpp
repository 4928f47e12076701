// Combines a configuration file with the environment, which takes all of the program's sections.
#include "actors/runtime/runtime.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/program_extension.hpp"

#include <algorithm>
#include <iterator>

namespace touchline::nodes {

std::vector<std::string> named_sections() {
  std::vector<std::string> out{"cluster", "front", "backup"};
  if (!installed_application().settings.empty())
    out.emplace_back("effects");
  std::ranges::move(extension<program_extension>().sections(), std::back_inserter(out));
  out.emplace_back("caf");
  return out;
}

tl::expected<settings_file, mistake> settings_file::read(const std::filesystem::path& file) {
  if (file.empty() && !is_configured_by_environment())
    return tl::unexpected{mistake{0, "",
                                  "There is no configuration. Name a file with --config or in "
                                    + variable_of_setting("config")
                                    + ", or put the settings in the environment."}};
  actors::register_message_types();
  const auto path = file.empty() ? file_in_environment() : file;
  auto result = path.empty() ? settings_file{} : read_without_environment(path);
  if (!result)
    return result;
  result->variables_ = settings_environment::of_process();
  if (result->variables_.names().empty())
    return result;
  for (const auto& section : named_sections())
    if (result->variables_.has_section(section))
      result->settings_.emplace(section, caf::settings{});
  // Only its reader can tell whether a section's variables are settings, so a trial comes first.
  auto trial = *result;
  read_configuration(trial);
  result->settings_ = trial.settings_;
  std::ranges::copy_if(trial.mistakes_, std::back_inserter(result->mistakes_),
                       [](const mistake& x) { return !x.variable.empty() && x.key == x.variable; });
  return result;
}

} // namespace touchline::nodes
