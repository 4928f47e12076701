#include "nodes/command_line/setup/page_setup.hpp"

#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/setup/service_user.hpp"
#include "nodes/command_line/setup/settings_text.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/security/server_certificate.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include <sys/stat.h>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

std::string whole_text_of(const fs::path& file) {
  std::ostringstream out;
  out << std::ifstream{file, std::ios::binary}.rdbuf();
  return out.str();
}

/// Replaces a file in one step. The new one gets `mode`, and the owner of `owned_like`.
tl::expected<void, std::string> install_text(const fs::path& path, const std::string& text,
                                             fs::perms mode, const fs::path& owned_like) {
  // Nobody else may open a key, not even while it is empty.
  const auto mask = ::umask(S_IRWXG | S_IRWXO);
  auto file = whole_file::create(path, true);
  ::umask(mask);
  if (!file)
    return tl::unexpected{file.error()};
  auto written = file->write(text).and_then([&file] { return file->written_so_far(); });
  if (!written)
    return tl::unexpected{written.error()};
  std::error_code ignored;
  fs::permissions(*written, mode, ignored);
  give_to_owner(*written, owned_like);
  return file->finish();
}

/// Replaces the string that a key has in a file's text. False when it is not on the key's line.
bool replace_setting(std::string& text, const settings_file& file, const std::string& key,
                     const std::string& value) {
  const auto* present = caf::get_if<std::string>(&file.settings(), key);
  if (!present)
    return false;
  size_t begin = 0;
  for (size_t line = 1; line < file.line_of(key); ++line)
    begin = text.find('\n', begin) + 1;
  const auto old_value = quoted_setting(*present);
  const auto at = text.find(old_value, text.find(key.substr(key.rfind('.') + 1), begin));
  if (at >= text.find('\n', begin))
    return false;
  text.replace(at, old_value.size(), quoted_setting(value));
  return true;
}

tl::expected<void, std::string> install_certificate(const page_request& request,
                                                    const fs::path& folder,
                                                    const fs::path& data_directory) {
  for (auto& found : check_server_certificate(request.certificate, request.key))
    if (!found.warning)
      return tl::unexpected{found.text};
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  // A certificate's file may have the key in it too.
  constexpr auto mode = fs::perms::owner_read | fs::perms::owner_write;
  return install_text(folder / "page.key", whole_text_of(request.key), mode, data_directory)
    .and_then([&] {
      return install_text(folder / "page.pem", whole_text_of(request.certificate), mode,
                          data_directory);
    });
}

} // namespace

uint16_t https_port_of(const fs::path& config_file) {
  auto file = settings_file::read_without_environment(config_file);
  const auto served = file ? front::read_front(*file) : std::nullopt;
  return served && !served->server.certificate.empty() ? served->server.listen.port : 0;
}

tl::expected<std::vector<std::string>, std::string> change_page(const fs::path& config_file,
                                                                const page_request& request) {
  auto file = settings_file::read_without_environment(config_file);
  if (!file)
    return tl::unexpected{problem_in(config_file, file.error())};
  const auto config = read_configuration(*file);
  const auto served = front::read_front(*file);
  if (auto wrong = file->first_problem())
    return tl::unexpected{*wrong};
  if (!served || served->server.certificate.empty())
    return tl::unexpected{config_file.string() + " does not serve HTTPS yet. Run " + program_name()
                          + " setup --address NAME first."};

  std::map<std::string, std::string> wanted;
  if (request.port != 0)
    wanted["front.listen"] = to_string(host_port{served->server.listen.host, request.port});
  if (!request.certificate.empty()) {
    wanted["front.tls.certificate"] = "certs/page.pem";
    wanted["front.tls.key"] = "certs/page.key";
  }
  const auto before = whole_text_of(config_file);
  auto text = before;
  for (auto& [key, value] : wanted)
    if (!replace_setting(text, *file, key, value))
      return tl::unexpected{"Cannot change " + key + " automatically. Set it to "
                            + quoted_setting(value) + " in " + config_file.string() + '.'};

  if (!request.certificate.empty())
    if (auto done
        = install_certificate(request, certificates_beside(config_file), config.data_directory);
        !done)
      return tl::unexpected{done.error()};
  if (text == before)
    return {};
  std::error_code ignored;
  if (auto done = install_text(config_file, text, fs::status(config_file, ignored).permissions(),
                               config_file);
      !done)
    return tl::unexpected{done.error()};
  const auto after = settings_file::read_without_environment(config_file);
  if (!after)
    return tl::unexpected{problem_in(config_file, after.error())};
  return changed_settings(file->settings(), after->settings());
}

} // namespace touchline::nodes
