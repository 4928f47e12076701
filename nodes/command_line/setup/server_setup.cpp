#include "nodes/command_line/setup/server_setup.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/access/common_options.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/command_line/setup/config_check.hpp"
#include "nodes/command_line/setup/page_setup.hpp"
#include "nodes/command_line/setup/service_user.hpp"
#include "nodes/command_line/setup/settings_text.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/front/accounts/first_account.hpp"
#include "nodes/security/certificates.hpp"
#include "nodes/security/identity_key.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <system_error>
#include <vector>

#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

/// Apple's systems take no certificate of a server that is good for longer.
constexpr int certificate_days = 825;

/// What a configuration is made of.
struct plan {
  std::string cluster;
  /// Not set if the present file does not set it, because its data may have any number.
  std::optional<uint32_t> partitions = default_cluster_partitions;
  /// The server itself; its data are in "node-ID" below the data directory.
  node_configuration own;
  std::vector<node_configuration> others;
  fs::path data_directory;
  bool is_open = true;
  /// Where browsers find the page.
  host_port page;
};

// -- the text -------------------------------------------------------------------------------------

/// Where to listen to be reached there, whatever addresses this machine has.
host_port listen_for(const host_port& where) {
  if (is_loopback(where.host))
    return where;
  return {where.host.find(':') == std::string::npos ? "0.0.0.0" : "::", where.port};
}

/// Another node is only to be found: what it serves itself its own configuration says.
void write_node(std::ostream& out, const node_configuration& x, bool is_own) {
  out << "    {\n      id = " << x.id << ",\n      host = " << quoted_setting(x.host)
      << ",\n      port = " << x.port;
  if (x.listen)
    out << ",\n      listen = " << quoted_setting(to_string(*x.listen));
  if (!x.zone.empty())
    out << ",\n      zone = " << quoted_setting(x.zone);
  if (!is_own)
    out << ",\n      roles = [" << quoted_setting(x.hosts_partitions ? data_role() : "front")
        << ']';
  out << "\n    }";
}

/// `before` is the configuration that is replaced: what the plan does not cover is taken from it.
std::string text_of(const plan& x, const caf::settings& before) {
  constexpr const char* files = R"(    certificate = "certs/node-{id}.pem"
    key = "certs/node-{id}.key"
  }
)";
  std::ostringstream out;
  const auto& name = program_name();
  out << "# Written by \"" << name << " setup\". ";
  if (this_program().is_packaged)
    out << "See " << name << ".conf(5) for all settings.\n# Check this file with \"" << name
        << " config check\".";
  else
    out << "Check this file with \"" << name << " config check FILE\".";
  out << "\n\ncluster {\n  name = " << quoted_setting(x.cluster)
      << "\n  # Replicas of each partition, once enough nodes have joined.\n  replicas = "
      << caf::get_or(before, "cluster.replicas", int64_t{default_replicas}) << "\n  nodes = [\n";
  for (auto& other : x.others) {
    write_node(out, other, false);
    out << ",\n";
  }
  write_node(out, x.own, true);
  out << "\n  ]\n" << other_settings(before, "cluster", {"name", "replicas", "nodes", "tls"}, 1);
  if (x.is_open)
    out << "\n  tls {\n    ca = \"certs/ca.pem\"\n" << files;
  out << "}\n\nfront {\n  listen = " << quoted_setting(to_string(listen_for(x.page))) << '\n'
      << other_settings(before, "front", {"listen"}, 1);
  if (!caf::get_if(&before, "front.tls"))
    out << "\n  tls {\n" << files;
  out << "}\n\ntouchline {\n  # The node that runs on this server.\n  node = "
      << quoted_setting(x.own.name())
      << "\n  data-directory = " << quoted_setting(x.data_directory.string()) << '\n';
  if (x.partitions)
    out << "  # To change it later, back up and restore the cluster.\n  partitions = "
        << *x.partitions << '\n';
  out << other_settings(before, "touchline", {"node", "data-directory", "partitions"}, 1) << "}\n"
      << other_settings(before, "", {"cluster", "front", "touchline"}, 0);
  return out.str();
}

// -- files ----------------------------------------------------------------------------------------

tl::expected<void, std::string> make_folder(const fs::path& folder) {
  std::error_code failed;
  fs::create_directories(folder, failed);
  if (failed)
    return tl::unexpected{"Cannot create the directory " + folder.string() + ": " + failed.message()
                          + '.'};
  return {};
}

tl::expected<void, std::string> write_text(const fs::path& path, const std::string& text) {
  auto file = whole_file::create(path, true);
  if (!file)
    return tl::unexpected{file.error()};
  if (auto done = file->write(text); !done)
    return done;
  return file->finish();
}

/// Empty when there is no such file.
caf::settings settings_in(const fs::path& file) {
  auto read = settings_file::read_without_environment(file);
  return read ? read->settings() : caf::settings{};
}

/// Takes the place of the configuration when it is right, and returns where the one before is.
tl::expected<fs::path, std::string> replace_configuration(const fs::path& file, const plan& what) {
  auto next = file;
  next += ".new";
  if (auto done = write_text(next, text_of(what, settings_in(file))); !done)
    return tl::unexpected{done.error()};
  std::error_code failed;
  auto checked = check_configuration(next, {what.own.id});
  if (!checked.usable()) {
    fs::remove(next, failed);
    auto wrong = std::ranges::find(checked.mistakes, false, &mistake::warning);
    return tl::unexpected{"The new configuration would be invalid: " + wrong->text};
  }
  fs::path before;
  if (fs::exists(file, failed)) {
    before = file;
    before += ".before";
    fs::rename(file, before, failed);
  }
  if (!failed)
    fs::rename(next, file, failed);
  if (failed)
    return tl::unexpected{"Cannot write " + file.string() + ": " + failed.message() + '.'};
  return before;
}

/// The configuration that is there; nothing when there is none.
tl::expected<std::optional<configuration>, std::string> read_present(const fs::path& file) {
  std::error_code none;
  if (!fs::exists(file, none))
    return std::nullopt;
  auto config = read_configuration(file);
  if (!config)
    return tl::unexpected{config.error()};
  return std::move(*config);
}

std::optional<std::string> check_address(const std::string& host) {
  if (is_host(host) && host != "0.0.0.0" && host != "::")
    return std::nullopt;
  return "\"" + excerpt(host)
         + "\" is not a valid address. Use --address with the host name or IP address that others "
           "use to reach "
           "this server, without a port.";
}

/// Where the league is kept, and is to be.
fs::path data_directory_of(const server_request& request,
                           const std::optional<configuration>& present) {
  if (!request.data_directory.empty())
    return fs::absolute(request.data_directory).lexically_normal();
  return present ? present->data_directory
                 : fs::absolute(request.config_file).parent_path() / configuration{}.data_directory;
}

/// The request, with the ports and the zone that it leaves open as they are now.
server_request with_defaults(server_request request, const std::optional<configuration>& present) {
  if (request.page_port == 0)
    request.page_port = https_port_of(request.config_file);
  if (request.page_port == 0)
    request.page_port = usual_page_port;
  if (present && present->cluster)
    for (const auto& node : present->cluster->nodes) {
      if (node.name() != present->node)
        continue;
      if (request.node_port == 0)
        request.node_port = node.port;
      if (request.zone.empty())
        request.zone = node.zone;
    }
  if (request.node_port == 0)
    request.node_port = usual_node_port;
  return request;
}

/// The server itself, as `plan` has it.
void place(plan& what, uint32_t id, const std::string& host, const server_request& request) {
  what.own.id = id;
  what.own.host = what.is_open ? host : "127.0.0.1";
  what.own.port = request.node_port;
  what.own.zone = request.zone;
  if (auto listen = listen_for({what.own.host, what.own.port}); listen.host != what.own.host)
    what.own.listen = listen;
  what.page = {host, request.page_port};
}

/// Everything but the cluster's authority, which is there or made.
tl::expected<made_server, std::string> make_server(const fs::path& config_file, const plan& what) {
  certificate_request wanted;
  wanted.folder = certificates_beside(config_file);
  wanted.cluster = what.cluster;
  wanted.nodes = {what.own.id};
  wanted.hosts.push_back(what.page.host);
  wanted.clients = {operator_client};
  wanted.role = "operator";
  wanted.days = certificate_days;
  wanted.force = true;
  const auto data = what.data_directory / what.own.name();
  if (auto done = make_folder(what.data_directory); !done)
    return tl::unexpected{done.error()};
  if (auto made = make_certificates(wanted); !made)
    return tl::unexpected{made.error()};
  give_to_owner(wanted.folder / (what.own.name() + ".key"), what.data_directory);
  auto before = replace_configuration(config_file, what);
  if (!before)
    return tl::unexpected{before.error()};
  auto changes = changed_settings(settings_in(*before), settings_in(config_file));
  return made_server{what.own.id,       what.cluster, what.page, {what.own.host, what.own.port},
                     wanted.folder,     data,         *before,   {},
                     std::move(changes)};
}

// -- the first server -----------------------------------------------------------------------------

/// The code is the key's, which the node finds when it begins.
tl::expected<std::string, std::string> invite_first(const made_server& server) {
  if (auto done = make_folder(server.data_directory); !done)
    return tl::unexpected{done.error()};
  auto key = identity_key::open(server.data_directory);
  if (!key)
    return tl::unexpected{key.error().text};
  for (auto& file : {server.data_directory, server.data_directory / identity_key_file})
    give_to_owner(file, server.data_directory.parent_path());
  return front::first_account_link(server.page, true, front::first_account_code(*key));
}

// -- a further one --------------------------------------------------------------------------------

/// The address of this machine from which packets go to another one; empty when none do.
std::string address_towards(const host_port& where) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(where.host.c_str(), std::to_string(where.port).c_str(), &hints, &found) != 0)
    return {};
  std::string out;
  for (auto* x = found; x && out.empty(); x = x->ai_next) {
    // Connecting sends nothing: it only finds the way.
    auto descriptor = ::socket(x->ai_family, x->ai_socktype | SOCK_CLOEXEC, 0);
    sockaddr_storage own{};
    socklen_t size = sizeof own;
    std::array<char, NI_MAXHOST> text{};
    if (descriptor >= 0 && ::connect(descriptor, x->ai_addr, x->ai_addrlen) == 0
        && ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&own), &size) == 0
        && ::getnameinfo(reinterpret_cast<sockaddr*>(&own), size, text.data(), text.size(), nullptr,
                         0, NI_NUMERICHOST)
             == 0)
      out = text.data();
    if (descriptor >= 0)
      ::close(descriptor);
  }
  ::freeaddrinfo(found);
  return out;
}

/// What the cluster says of itself to the operator whose certificate is in the folder.
tl::expected<cluster::ClusterMap, std::string> ask_map(const fs::path& certificates,
                                                       const host_port& member) {
  const auto client = "client-" + std::string{operator_client};
  common_options options;
  options.connect = connection{
    {member},
    {certificates / "ca.pem", certificates / (client + ".pem"), certificates / (client + ".key")},
    {}};
  auto access = connect_for_command(options);
  if (!access)
    return tl::unexpected{access.error().text};
  auto map = read_map(**access);
  if (!map)
    return tl::unexpected{map.error().text};
  return std::move(*map);
}

/// The id that the map has for a node at this address, or one that no node ever had.
uint32_t id_for(const cluster::ClusterMap& map, const std::string& host, uint16_t port) {
  constexpr int incarnation_bits = 32;
  uint32_t highest = 0;
  for (auto& node : map.node()) {
    if (node.host() == host && node.port() == port)
      return node.id();
    highest = std::max(highest, node.id());
  }
  for (auto removed : map.removed())
    highest = std::max(highest, static_cast<uint32_t>(removed >> incarnation_bits));
  return highest + 1;
}

} // namespace

tl::expected<made_server, std::string> found_server(const server_request& request) {
  auto present = read_present(request.config_file);
  if (!present)
    return tl::unexpected{present.error()};
  plan what;
  const auto* known = *present && (*present)->cluster ? &*(*present)->cluster : nullptr;
  if (known && known->nodes.size() > 1)
    return tl::unexpected{request.config_file.string()
                          + " describes a cluster with several nodes. Edit it by hand, or move it "
                            "away to start a new cluster."};
  what.data_directory = data_directory_of(request, *present);
  if (const auto& before = *present; before && before->sets_partitions)
    what.partitions = before->runtime.partitions;
  else if (before)
    what.partitions.reset();
  what.cluster = !request.cluster.empty() ? request.cluster
                 : known                  ? known->name
                                          : this_program().cluster_name;
  if (auto wrong = check_key("The cluster's name", what.cluster))
    return tl::unexpected{*wrong};
  if (auto wrong = check_address(request.address))
    return tl::unexpected{*wrong};
  what.is_open = request.is_open;
  place(what, 1, request.address, with_defaults(request, *present));
  std::error_code none;
  if (known && what.cluster != known->name
      && fs::exists(what.data_directory / what.own.name() / "data.mdb", none))
    return tl::unexpected{"The data in " + what.data_directory.string() + " belongs to the cluster "
                          + known->name + ". Keep that name, or choose another data directory."};
  auto made = make_server(request.config_file, what);
  if (!made)
    return made;
  auto first = invite_first(*made);
  if (!first)
    return tl::unexpected{first.error()};
  made->first_account = *first;
  return made;
}

tl::expected<made_server, std::string> join_server(const server_request& request,
                                                   const host_port& member,
                                                   const std::string& code) {
  auto present = read_present(request.config_file);
  if (!present)
    return tl::unexpected{present.error()};
  const auto certificates = certificates_beside(request.config_file);
  auto cluster = accept_authority(certificates, code);
  if (!cluster)
    return tl::unexpected{cluster.error()};
  certificate_request client;
  client.folder = certificates;
  client.clients = {operator_client};
  client.role = "operator";
  client.force = true;
  if (auto made = make_certificates(client); !made)
    return tl::unexpected{made.error()};
  auto map = ask_map(certificates, member);
  if (!map)
    return tl::unexpected{map.error()};
  plan what;
  what.cluster = *cluster;
  what.partitions = static_cast<uint32_t>(map->placement_size());
  what.data_directory = data_directory_of(request, *present);
  const auto host = request.address.empty() ? address_towards(member) : request.address;
  if (auto wrong = check_address(host))
    return tl::unexpected{*wrong};
  const auto complete = with_defaults(request, *present);
  place(what, id_for(*map, host, complete.node_port), host, complete);
  for (auto& node : map->node())
    if (node.id() != what.own.id) {
      auto& other = what.others.emplace_back();
      other.id = node.id();
      other.host = node.host();
      other.port = static_cast<uint16_t>(node.port());
      other.hosts_partitions = node.hosts();
      other.zone = node.zone();
    }
  return make_server(request.config_file, what);
}

} // namespace touchline::nodes
