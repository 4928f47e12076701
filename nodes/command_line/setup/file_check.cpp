#include "nodes/command_line/setup/file_check.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/backup/backup_configuration.hpp"
#include "nodes/command_line/setup/service_user.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/security/readable_file.hpp"
#include "nodes/security/server_certificate.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <utility>

namespace touchline::nodes {

namespace {

bool is_to_check(const node_configuration& node, const std::vector<uint32_t>& nodes) {
  // A node whose id could not be read has none.
  return node.id != 0 && (nodes.empty() || std::ranges::find(nodes, node.id) != nodes.end());
}

/// The file is a copy: reading its sections again must not add mistakes twice.
named_files files_of_node(settings_file file, const configuration& config,
                          const node_configuration& node) {
  named_files out{{"touchline.data-directory", node.data_directory / "data.mdb"},
                  {"touchline.data-directory", node.data_directory / identity_key_file}};
  if (const auto& tls = config.cluster->tls) {
    out.emplace_back("cluster.tls.ca", tls->ca);
    out.emplace_back("cluster.tls.certificate", tls->certificate_of(node.id));
    out.emplace_back("cluster.tls.key", tls->key_of(node.id));
  }
  if (const auto served = front::read_front(file, node.id); served && node.front) {
    out.emplace_back("front.tls.certificate", served->server.certificate);
    out.emplace_back("front.tls.key", served->server.key);
  }
  for (const auto& source : {config.encryption.key, config.encryption.old_key})
    if (source && source->from == key_source::kind::file)
      out.emplace_back(source->origin, source->value);
  if (const auto backups = read_backup(file, node.id))
    out.emplace_back("backup.key", backups->key);
  for (const auto& [name, path] : config.effect_files)
    out.emplace_back("effects." + name + "-file", path);
  std::ranges::move(extension<program_extension>().files(config), std::back_inserter(out));
  return out;
}

} // namespace

void check_front_certificates(settings_file& file, const cluster_configuration& cluster,
                              const std::vector<uint32_t>& nodes) {
  std::set<std::string> reported;
  for (auto& node : cluster.nodes) {
    auto copy = file;
    const auto served = front::read_front(copy, node.id);
    if (!node.front || !is_to_check(node, nodes) || !served || served->server.certificate.empty()
        || served->server.key.empty())
      continue;
    for (auto& x : check_server_certificate(served->server.certificate, served->server.key))
      if (reported.insert(x.text).second)
        file.add(x.where == certificate_finding::file::key ? "front.tls.key"
                                                           : "front.tls.certificate",
                 x.text, x.warning);
  }
}

void check_service_access(settings_file& file, const configuration& config,
                          const std::vector<uint32_t>& nodes) {
  if (!config.cluster)
    return;
  named_files files;
  for (auto& node : config.cluster->nodes)
    if (is_to_check(node, nodes))
      std::ranges::move(files_of_node(file, config, node), std::back_inserter(files));
  const auto own_path = file.absolute(file.path().filename());
  const as_service_user user{config.data_directory};
  // Only a warning: it may be a draft that is yet to be installed.
  if (is_access_denied(own_path))
    file.add("", why_unreadable(own_path).value_or("") + '.', true);
  for (auto& [key, path] : files)
    if (!file.refused(key) && is_access_denied(path))
      file.add(key, why_unreadable(path).value_or("") + '.', false);
}

} // namespace touchline::nodes
