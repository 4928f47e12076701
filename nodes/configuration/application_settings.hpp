// The hook for an application's own settings in the configuration file.
#pragma once

#include "nodes/configuration/settings_section.hpp"

#include <nlohmann/json.hpp>

#include <any>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace touchline::nodes {

struct configuration;

/// What `config check` prints about a section of a usable file.
struct section_summary {
  std::string section;
  /// One line.
  std::string text;
  nlohmann::ordered_json json;
};

/// Settings, such as "cluster.tls.key", with the files that they name.
using named_files = std::vector<std::pair<std::string, std::filesystem::path>>;

/// Pass a derived class to `application::extend<application_settings>`. By default an application
/// has no settings of its own, and anything that the runtime does not know is refused.
class application_settings {
public:
  virtual ~application_settings() = default;

  /// The names of the application's top-level sections.
  virtual std::vector<std::string> sections() const { return {}; }

  /// Reads the application's sections, and its keys in `node`, the section `touchline`. Mistakes
  /// are recorded in the file. The result becomes `configuration::application`.
  virtual std::any read(settings_file& /*file*/, settings_section& /*node*/) const { return {}; }

  /// Further checks for `config check`, which records mistakes in the file and prints the result.
  virtual std::vector<section_summary> check(settings_file&, const configuration&) const {
    return {};
  }

  /// The files that a node must be able to read.
  virtual named_files files(const configuration&) const { return {}; }

  /// The name of the node role that hosts partitions.
  virtual std::string data_role() const { return "data"; }
};

} // namespace touchline::nodes
