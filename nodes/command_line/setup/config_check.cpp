#include "nodes/command_line/setup/config_check.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/backup/backup_configuration.hpp"
#include "nodes/command_line/commands/key_command.hpp"
#include "nodes/command_line/setup/file_check.hpp"
#include "nodes/configuration/effect_settings.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/security/certificate_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <iostream>

namespace touchline::nodes {

namespace {

using nlohmann::ordered_json;

/// What says which certificates there have to be: as long as a part of it is wrong, nobody knows.
constexpr std::array certificate_keys{"cluster.name", "cluster.tls", "cluster.tls.ca",
                                      "cluster.tls.certificate", "cluster.tls.key"};

/// Of the certificates, the key of the setting that names the file.
const char* key_of(certificate_finding::file where) {
  switch (where) {
    case certificate_finding::file::ca:
      return "cluster.tls.ca";
    case certificate_finding::file::key:
      return "cluster.tls.key";
    default:
      return "cluster.tls.certificate";
  }
}

std::string with_noun(size_t number, const std::string& one) {
  return std::to_string(number) + ' ' + one + (number == 1 ? "" : "s");
}

std::string protection(const cluster_configuration& cluster) {
  if (cluster.tls)
    return "TLS";
  auto local = std::ranges::all_of(cluster.nodes, [](auto& x) { return is_loopback(x.host); });
  return local ? "no TLS (loopback only)" : "no TLS (exposed to the network)";
}

std::vector<std::string> roles_of(const node_configuration& node) {
  std::vector<std::string> result;
  if (node.front)
    result.emplace_back("front");
  if (node.hosts_partitions)
    result.push_back(data_role());
  return result;
}

// -- for people -----------------------------------------------------------------------------------

void print_cluster(const configuration& config) {
  const auto& cluster = *config.cluster;
  std::cout << "Cluster " << cluster.name << ": " << with_noun(cluster.nodes.size(), "node") << ", "
            << with_noun(config.runtime.partitions, "partition") << ", "
            << with_noun(cluster.replicas, "replica") << " of each"
            << (cluster.replicas > cluster.nodes.size() ? " once enough nodes have joined" : "")
            << ", " << protection(cluster) << ".\n";
  for (auto& node : cluster.nodes) {
    std::cout << "  " << node.name() << "  " << node.address();
    auto separator = "  ";
    for (auto& role : roles_of(node)) {
      std::cout << separator << role;
      separator = ", ";
    }
    std::cout << "  " << node.data_directory.string()
              << (node.zone.empty() ? "" : "  zone " + node.zone) << '\n';
  }
  if (cluster.peers && cluster.peers->own_id != 0)
    std::cout << "This machine runs " << config.node << ".\n";
  if (!cluster.leader_zone.empty())
    std::cout << "Leaders prefer zone " << cluster.leader_zone << ".\n";
}

void print_text(const std::filesystem::path& file, const checked_configuration& checked) {
  for (auto x : checked.mistakes) {
    if (x.warning)
      x.text = "Warning: " + x.text;
    std::cout << located(file, x) << '\n';
  }
  if (!checked.usable()) {
    auto warnings = std::ranges::count_if(checked.mistakes, &mistake::warning);
    auto number = checked.mistakes.size() - static_cast<size_t>(warnings);
    std::cout << with_noun(number, "error") << ".\n";
    return;
  }
  if (checked.config->cluster)
    print_cluster(*checked.config);
  else
    std::cout << "Single node with " << with_noun(checked.config->runtime.partitions, "partition")
              << " and the data directory " << checked.config->data_directory.string() << ".\n";
  if (!checked.config->sets_partitions)
    std::cout
      << "touchline.partitions is not set, so existing data keeps its number of partitions.\n";
  for (auto& summary : checked.summaries)
    std::cout << summary.text << '\n';
}

// -- for machines ---------------------------------------------------------------------------------

ordered_json to_json(const configuration& config) {
  const auto& cluster = *config.cluster;
  ordered_json nodes = ordered_json::array();
  for (auto& node : cluster.nodes) {
    nodes.push_back({{"id", node.id},
                     {"host", node.host},
                     {"port", node.port},
                     {"dataDirectory", node.data_directory.string()},
                     {"roles", roles_of(node)}});
    if (!node.zone.empty())
      nodes.back()["zone"] = node.zone;
  }
  ordered_json out{{"name", cluster.name},
                   {"partitions", config.runtime.partitions},
                   {"replicas", cluster.replicas},
                   {"tls", cluster.tls.has_value()},
                   {"nodes", std::move(nodes)}};
  if (!cluster.leader_zone.empty())
    out["leaderZone"] = cluster.leader_zone;
  return out;
}

void print_json(const std::filesystem::path& file, const checked_configuration& checked) {
  ordered_json mistakes = ordered_json::array();
  for (auto& x : checked.mistakes) {
    mistakes.push_back({{"line", x.line},
                        {"key", x.key},
                        {"severity", x.warning ? "warning" : "mistake"},
                        {"text", x.text}});
    if (!x.variable.empty())
      mistakes.back()["variable"] = x.variable;
  }
  ordered_json result{
    {"file", file.string()}, {"usable", checked.usable()}, {"mistakes", std::move(mistakes)}};
  if (checked.usable() && checked.config->cluster)
    result["cluster"] = to_json(*checked.config);
  if (checked.usable() && !checked.config->cluster)
    result["node"] = {{"partitions", checked.config->runtime.partitions},
                      {"dataDirectory", checked.config->data_directory.string()}};
  if (checked.usable())
    for (auto& summary : checked.summaries)
      result[summary.section] = summary.json;
  std::cout << result.dump(2, ' ', false, ordered_json::error_handler_t::replace) << '\n';
}

/// The node that a server's own file names; none for a file that all nodes share.
std::vector<uint32_t> node_named_in(settings_file file) {
  const auto config = read_configuration(file);
  if (config.cluster && (file.sets("touchline.node") || config.cluster->peers))
    for (auto& node : config.cluster->nodes)
      if (node.name() == config.node)
        return {node.id};
  return {};
}

/// Without their values, which may be secrets.
std::optional<section_summary> summarise_variables(settings_file& file) {
  auto names = file.variables().names();
  for (const auto& x : file.mistakes())
    std::erase(names, x.key);
  if (names.empty())
    return std::nullopt;
  return section_summary{"environment",
                         fmt::format("From the environment: {}.", fmt::join(names, ", ")), names};
}

checked_configuration check_as_service(const std::filesystem::path& path,
                                       std::vector<uint32_t> nodes) {
  auto file = settings_file::read(path);
  if (file && nodes.empty())
    nodes = node_named_in(*file);
  auto checked = check_configuration(path, nodes);
  if (!file || !checked.usable())
    return checked;
  check_service_access(*file, *checked.config, nodes);
  for (auto& x : file->mistakes())
    if (std::ranges::count(checked.mistakes, x) == 0)
      checked.mistakes.push_back(std::move(x));
  std::ranges::stable_sort(checked.mistakes, {}, &mistake::line);
  return checked;
}

} // namespace

bool checked_configuration::usable() const {
  return config && std::ranges::all_of(mistakes, &mistake::warning);
}

void check_certificates(settings_file& file, const cluster_configuration& cluster,
                        const std::vector<uint32_t>& nodes) {
  if (!cluster.tls)
    return;
  std::vector<std::string> said;
  for (auto& node : cluster.nodes) {
    // A node whose id could not be read has none.
    auto wanted = nodes.empty() || std::ranges::find(nodes, node.id) != nodes.end();
    if (node.id == 0 || !wanted)
      continue;
    certificate_files files{cluster.tls->ca, cluster.tls->certificate_of(node.id),
                            cluster.tls->key_of(node.id)};
    for (auto& x : check_certificate(files, node.name(), cluster.name, node.host)) {
      // What is wrong with the authority is found with each node.
      if (std::ranges::find(said, x.text) != said.end())
        continue;
      said.push_back(x.text);
      file.add(key_of(x.where), x.text, x.warning);
    }
  }
}

checked_configuration check_configuration(const std::filesystem::path& path,
                                          const std::vector<uint32_t>& nodes) {
  checked_configuration result;
  auto file = settings_file::read(path);
  if (!file) {
    result.mistakes.push_back(file.error());
    return result;
  }
  result.config = read_configuration(*file);
  if (result.config->cluster) {
    for (auto id : nodes)
      if (!result.config->cluster->find(id))
        file->add("cluster.nodes", "cluster.nodes has no node " + std::to_string(id) + '.', false);
    if (std::ranges::none_of(certificate_keys,
                             [&file](const char* key) { return file->refused(key); }))
      check_certificates(*file, *result.config->cluster, nodes);
  }
  read_backup(*file);
  auto served = front::read_front(*file);
  if (served && result.config->cluster)
    front::check_fronts(*file, *result.config->cluster);
  if (result.config->cluster)
    check_front_certificates(*file, *result.config->cluster, nodes);
  result.summaries = extension<program_extension>().check_settings(*file, *result.config);
  if (auto summary = check_encryption(*file, *result.config))
    result.summaries.push_back(std::move(*summary));
  if (auto summary = check_effect_settings(*file, *result.config))
    result.summaries.push_back(std::move(*summary));
  result.mistakes = file->mistakes();
  if (auto summary = summarise_variables(*file))
    result.summaries.push_back(std::move(*summary));
  return result;
}

int print_configuration_check(const std::filesystem::path& file, const std::vector<uint32_t>& nodes,
                              output_format format) {
  auto checked = check_as_service(file, nodes);
  if (format == output_format::json)
    print_json(file, checked);
  else
    print_text(file, checked);
  return checked.usable() ? 0 : 1;
}

} // namespace touchline::nodes
