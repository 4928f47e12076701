// The environment variables that override settings. Readers ask for them by the setting's path,
// because a name alone does not tell which of its underscores separate sections.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// "TOUCHLINE_FRONT_PUBLIC_READS" for "front.public-reads". The prefix is the program's name, and
/// the section `touchline` is left out.
std::string variable_of_setting(const std::string& key);

/// The top-level sections of this program other than `touchline`.
std::vector<std::string> named_sections();

/// The file in TOUCHLINE_CONFIG; empty for none.
std::filesystem::path file_in_environment();

/// Whether the environment names a configuration file, or may hold a setting.
bool is_configured_by_environment();

/// A variable that no reader has asked for.
struct unknown_variable {
  std::string name;
  /// The variable that was probably meant.
  std::optional<std::string> nearest;
  /// False if it may have a purpose other than a setting.
  bool is_mistake = false;
};

/// The variables with the program's prefix, and which of them have been read.
class settings_environment {
public:
  /// Leaves out empty variables, Kubernetes' service links, and variables with another purpose.
  static settings_environment of_process();

  /// The names of the variables, in alphabetical order.
  std::vector<std::string> names() const;

  /// The value of a setting, or null. Its variable counts as known from then on.
  const std::string* find(const std::string& key);

  /// Whether a variable begins like those of a section. The section counts as known from then on.
  bool has_section(const std::string& key);

  /// The variable that sets `key`, or the list that it is part of; empty for none.
  std::string origin_of(const std::string& key) const;

  /// Call it once the whole of this top-level section has been read.
  std::vector<unknown_variable> unknown_in(const std::string& section) const;

private:
  unknown_variable classify(const std::string& name) const;

  std::map<std::string, std::string> values_;
  std::set<std::string> known_;
  std::set<std::string> section_prefixes_;
};

} // namespace touchline::nodes
