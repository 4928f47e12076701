#include "nodes/command_line/chosen_cluster.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/configuration/launched_cluster.hpp"
#include "nodes/configuration/settings_environment.hpp"
#include "nodes/security/fallback_socket.hpp"
#include "nodes/shell/words.hpp"
#include "storage/data_directory.hpp"
#include "text/program_name.hpp"

#include <iostream>
#include <system_error>
#include <vector>

#include <fcntl.h>
#include <sys/file.h>

namespace touchline::nodes {

namespace {

/// Other variables, such as the log level, apply to whichever configuration is read.
bool environment_says_where_to_work() {
  auto variables = settings_environment::of_process();
  return !file_in_environment().empty() || variables.find("touchline.data-directory")
         || variables.has_section("cluster");
}

/// A server that was killed leaves its address behind, but not its lock.
bool is_default_directory_served() {
  const configuration defaults;
  if (!find_door(defaults))
    return false;
  const auto path = defaults.data_directory / storage::lock_file_name;
  const storage::file_descriptor lock{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  return (lock && ::flock(lock.get(), LOCK_SH | LOCK_NB) != 0)
         || find_hidden_server(defaults.data_directory);
}

/// "--config A or --config B", with short paths for files below the current folder.
std::string config_options(const std::vector<std::filesystem::path>& files) {
  std::error_code ignored;
  const auto here = std::filesystem::current_path(ignored);
  std::string out;
  for (const auto& file : files) {
    const auto near = file.lexically_relative(here);
    const auto& shown = near.empty() || *near.begin() == ".." ? file : near;
    out += (out.empty() ? "--config " : " or --config ") + shell::as_word(shown.string());
  }
  return out;
}

} // namespace

tl::expected<std::filesystem::path, std::string> choose_launched_cluster() {
  if (environment_says_where_to_work())
    return std::filesystem::path{};
  const auto files = find_launched_clusters();
  if (files.empty())
    return std::filesystem::path{};
  if (is_default_directory_served()) {
    std::cerr << "Not using the cluster that was started from this folder, because a server is "
                 "running on "
              << configuration{}.data_directory.string() << ". To use the cluster, add "
              << config_options(files) << ".\n";
    return std::filesystem::path{};
  }
  if (files.size() > 1)
    return tl::unexpected{"Several clusters were started from this folder. Choose one with "
                          + config_options(files) + '.'};
  std::cerr << "Using the cluster that was started from this folder (" << config_options(files)
            << ").\n";
  return files.front();
}

std::string no_cluster_found() {
  return "This command needs a running cluster. Name it with --config FILE or --connect HOST:PORT, "
         "or run the command as the user, and in the folder, that started `"
         + program_name() + " cluster`.";
}

} // namespace touchline::nodes
