#include "nodes/security/storage_keys.hpp"

#include "nodes/security/command_output.hpp"
#include "nodes/security/readable_file.hpp"
#include "text/program_name.hpp"

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <vector>

namespace touchline::nodes {

namespace {

std::string environment_variable(const char* name) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody changes the environment
  const auto* value = std::getenv(name);
  return value ? value : "";
}

void override_key_source(std::optional<key_source>& source, const char* variable) {
  if (auto file = environment_variable(variable); !file.empty())
    source = key_source{key_source::kind::file, std::move(file), variable};
}

void override_key_sources(encryption_settings& settings) {
  override_key_source(settings.key, "TOUCHLINE_KEY_FILE");
  override_key_source(settings.old_key, "TOUCHLINE_OLD_KEY_FILE");
}

tl::expected<std::string, key_error> read_key_text(const key_source& source,
                                                   const encryption_settings& settings,
                                                   const std::function<bool()>& stop = {}) {
  if (source.from == key_source::kind::fetched)
    return source.value;
  if (source.from == key_source::kind::command)
    return command_output(source.value, settings.command_folder, settings.command_timeout_ms,
                          max_key_text_bytes, stop)
      .map_error([&source](const std::string& what) {
        return key_error{source.origin, "The command in " + source.origin + ' ' + what
                                          + ". Check that it prints the encryption key."};
      });
  std::filesystem::path file = source.value;
  if (source.from == key_source::kind::credential) {
    const auto folder = environment_variable("CREDENTIALS_DIRECTORY");
    if (folder.empty())
      return tl::unexpected{key_error{
        source.origin,
        source.origin + " names the systemd credential " + source.value
          + ", but this process has no credentials. Add LoadCredential to the service. Outside the "
            "service, name the key file in TOUCHLINE_KEY_FILE.",
        true}};
    file = folder / file;
  }
  if (const auto why = why_unreadable(file))
    return tl::unexpected{
      key_error{source.origin, "The key in " + source.origin + " cannot be loaded. " + *why + '.'}};
  std::ifstream in{file, std::ios::binary};
  std::string text(max_key_text_bytes + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(in.gcount()));
  return text;
}

/// One key on each line. Empty if anything else is there.
std::vector<storage::encryption_key> parse_keys(std::string text) {
  if (text.size() > max_key_text_bytes)
    return {};
  // Editors on Windows write UTF-8 or UTF-16 with a byte order mark.
  for (const std::string_view mark : {"\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"})
    if (text.starts_with(mark))
      text.erase(0, mark.size());
  std::erase(text, '\0');
  std::vector<storage::encryption_key> keys;
  std::istringstream words{text};
  for (std::string word; words >> word;) {
    const auto key = storage::encryption_key::from_hex(word);
    if (!key)
      return {};
    keys.push_back(*key);
  }
  return keys;
}

tl::expected<std::vector<storage::encryption_key>, key_error> load_keys(
  const key_source& source, const encryption_settings& settings) {
  auto keys = read_key_text(source, settings).map(parse_keys);
  if (!keys || !keys->empty())
    return keys;
  const auto place = source.from == key_source::kind::file ? " (" + source.value + ')' : "";
  return tl::unexpected{
    key_error{source.origin, source.origin + place
                               + " does not give a valid encryption key. A key is 64 hexadecimal "
                                 "digits, as written by \""
                               + program_name() + " key create\"."}};
}

} // namespace

tl::expected<storage::store_keys, key_error> load_storage_keys(encryption_settings settings) {
  override_key_sources(settings);
  storage::store_keys out;
  if (const auto& source = settings.key) {
    const auto keys = load_keys(*source, settings);
    if (!keys)
      return tl::unexpected{keys.error()};
    if (keys->size() > 1)
      return tl::unexpected{
        key_error{source->origin,
                  source->origin + " gives several keys. Keep one, and make the others old keys."}};
    out.current = keys->front();
  }
  if (const auto& source = settings.old_key) {
    auto keys = load_keys(*source, settings);
    if (!keys)
      return tl::unexpected{keys.error()};
    out.old = std::move(*keys);
  }
  return out;
}

tl::expected<void, key_error> run_key_commands(encryption_settings& settings,
                                               const std::function<bool()>& stop) {
  override_key_sources(settings);
  for (auto* const slot : {&settings.key, &settings.old_key}) {
    auto& source = *slot;
    if (!source || source->from != key_source::kind::command)
      continue;
    auto text = read_key_text(*source, settings, stop);
    if (!text)
      return tl::unexpected{text.error()};
    key_source fetched{key_source::kind::fetched, std::move(*text), source->origin};
    // A pipeline whose first command fails can succeed, and print nothing.
    if (const auto keys = load_keys(fetched, settings); !keys)
      return tl::unexpected{keys.error()};
    source = std::move(fetched);
  }
  return {};
}

} // namespace touchline::nodes
