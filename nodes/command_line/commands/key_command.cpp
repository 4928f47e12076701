#include "nodes/command_line/commands/key_command.hpp"

#include "nodes/command_line/standard_output.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/security/storage_keys.hpp"
#include "storage/private_files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <memory>

namespace touchline::nodes {

namespace {

int create_key(const std::string& path) {
  if (std::error_code ignored; path != "-" && std::filesystem::exists(path, ignored))
    return fail(path
                + " already exists. Choose another name, because data cannot be read without "
                  "their key.");
  const auto key = storage::encryption_key::generate();
  auto file = whole_file::create(path, false, storage::private_file_mode);
  if (!file)
    return fail(file.error());
  const auto written = file->write(key.to_hex() + '\n').and_then([&] { return file->finish(); });
  if (!written)
    return fail(written.error());
  if (path == "-")
    return 0;
  return print_result(fmt::format(
    "Created the key {} in {}. Keep a copy in a safe place: the data cannot be read without it.\n",
    key.id(), path));
}

void check_key_file(settings_file& file, const key_source& source, const configuration& config) {
  namespace fs = std::filesystem;
  if (source.from != key_source::kind::file)
    return;
  std::error_code unknown;
  const auto permissions = fs::status(source.value, unknown).permissions();
  if (!unknown && (permissions & fs::perms::others_read) != fs::perms::none)
    file.warn(source.origin, "can be read by every user; restrict it with chmod 600");
  const auto holds_key = [&source](const fs::path& directory) {
    return source.value.starts_with((directory / "").string());
  };
  if (config.cluster
        ? std::ranges::any_of(config.cluster->nodes, holds_key, &node_configuration::data_directory)
        : holds_key(config.data_directory))
    file.warn(source.origin,
              "is inside the data directory, so every copy of the data includes its key");
}

} // namespace

void add_key_command(CLI::App& app, chosen_command& chosen) {
  auto* key = app.add_subcommand("key", "Manage the keys that encrypt data directories");
  key->require_subcommand(1);
  auto* create = key->add_subcommand("create", "Create an encryption key");
  create->footer(
    "Name the file in touchline.encryption.key-file, or in the environment variable "
    "TOUCHLINE_KEY_FILE. A server then encrypts its data directory when it next starts. To rotate "
    "the key, also name the previous one in old-key-file or TOUCHLINE_OLD_KEY_FILE.");
  const auto path = std::make_shared<std::string>();
  create->add_option("FILE", *path, "File to create, or - for standard output")->required();
  create->callback([&chosen, path] { chosen = [path] { return create_key(*path); }; });
}

std::optional<section_summary> check_encryption(settings_file& file, const configuration& config) {
  for (const auto& source : {config.encryption.key, config.encryption.old_key}) {
    if (source && file.refused(source->origin))
      return std::nullopt;
    if (source)
      check_key_file(file, *source, config);
  }
  const auto keys = load_storage_keys(config.encryption);
  if (!keys) {
    const auto& why = keys.error();
    file.add(why.origin,
             why.is_outside_service ? why.origin + " can only be checked inside the service."
                                    : why.text,
             why.is_outside_service);
    return std::nullopt;
  }
  if (!keys->current && keys->old.empty())
    return std::nullopt;
  std::vector<std::string> old;
  for (const auto& key : keys->old)
    old.push_back(key.id());
  auto text = keys->current ? "Encryption: key " + keys->current_id() : "Encryption: off";
  if (!old.empty())
    text += fmt::format(", old key {}", fmt::join(old, ", "));
  return section_summary{
    "encryption", text + '.', {{"keyId", keys->current_id()}, {"oldKeyIds", old}}};
}

} // namespace touchline::nodes
