#include "nodes/command_line/setup/installed_file.hpp"

#include "nodes/command_line/serving/launcher.hpp"
#include "nodes/configuration/settings_environment.hpp"
#include "text/program_name.hpp"

#include <system_error>

namespace touchline::nodes {

namespace {

std::filesystem::path prefix() {
  return std::filesystem::path{own_program()}.parent_path().parent_path();
}

} // namespace

std::filesystem::path installed_file(const std::filesystem::path& name) {
  auto file = prefix() / "share" / program_name() / name;
  std::error_code none;
  return std::filesystem::exists(file, none) ? file : std::filesystem::path{};
}

std::filesystem::path installed_configuration() {
  const auto below = prefix();
  // An upgrade replaces the whole folder of a self-contained archive, so no settings are kept
  // there.
  const bool is_system_wide = below == "/usr" || !installed_file("self-contained").empty();
  return (is_system_wide ? std::filesystem::path{"/"} : below) / "etc" / program_name()
         / (program_name() + ".conf");
}

std::filesystem::path fallback_configuration() {
  std::error_code ignored;
  const auto file = installed_configuration();
  return file_in_environment().empty() && std::filesystem::exists(file, ignored)
           ? file
           : std::filesystem::path{};
}

} // namespace touchline::nodes
