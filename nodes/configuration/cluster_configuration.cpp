#include "nodes/configuration/cluster_configuration.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/configuration/zone_settings.hpp"
#include "text/counted.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>

#include <arpa/inet.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

constexpr int64_t an_hour_ms = 3'600'000;

/// The address in an IPv6 address that holds an IPv4 address, or what it is.
std::string_view without_mapping(std::string_view host) {
  constexpr std::string_view mapped = "::ffff:";
  return host.starts_with(mapped) ? host.substr(mapped.size()) : host;
}

bool stands_for_every_address(const std::string& host) {
  in_addr four{};
  in6_addr six{};
  return (inet_pton(AF_INET, host.c_str(), &four) == 1 && four.s_addr == INADDR_ANY)
         || (inet_pton(AF_INET6, host.c_str(), &six) == 1 && IN6_IS_ADDR_UNSPECIFIED(&six));
}

// -- one node -------------------------------------------------------------------------------------

void read_host(settings_section& from, node_configuration& out) {
  out.host = from.text("host");
  if (!is_host(out.host))
    from.refuse("host", "must be a host name or an IP address, without a port or brackets, not \""
                          + excerpt(out.host) + '"');
  else if (stands_for_every_address(out.host))
    from.refuse("host", "must be the address at which other nodes reach this one, not " + out.host
                          + "; to bind to all addresses, use listen");
}

void read_listen(settings_section& from, node_configuration& out) {
  if (!from.has("listen"))
    return;
  auto text = from.text("listen");
  if (from.refused("listen"))
    return;
  if (auto where = parse_host_port(text))
    out.listen = std::move(*where);
  else
    from.refuse("listen", "must be an address of this machine with a port, such as "
                          "\"0.0.0.0:7401\", not \""
                            + excerpt(text) + '"');
}

void read_roles(settings_section& from, node_configuration& out) {
  const std::set<std::string> known_roles{"data", data_role(), "front"};
  auto roles = from.texts_or("roles", {"data", "front"});
  std::ranges::replace(roles, data_role(), "data");
  for (auto& role : roles) {
    if (known_roles.contains(role))
      continue;
    auto nearest = nearest_name(role, known_roles);
    from.refuse("roles", "contains the unknown role \"" + excerpt(role) + "\"; "
                           + (nearest ? "the closest match is \"" + *nearest + '"'
                                      : R"(the roles are "data" and "front")"));
  }
  out.hosts_partitions = std::ranges::find(roles, "data") != roles.end();
  out.front = std::ranges::find(roles, "front") != roles.end();
  if (roles.empty())
    from.refuse("roles", R"(must have "data", "front" or both)");
}

node_configuration read_node(settings_section& from, const std::filesystem::path& data_directory) {
  node_configuration out;
  out.id = static_cast<uint32_t>(from.number("id", 1, max_node_id));
  read_host(from, out);
  out.port = static_cast<uint16_t>(from.number("port", 1, 65'535));
  // What could not be read is not compared with what other nodes have.
  if (from.refused("id"))
    out.id = 0;
  if (from.refused("port"))
    out.port = 0;
  read_listen(from, out);
  out.data_directory = data_directory / out.name();
  from.optional_path("data-directory", out.data_directory);
  read_roles(from, out);
  out.zone = read_zone(from, "zone");
  from.refuse_others();
  return out;
}

// -- nodes among one another ----------------------------------------------------------------------

/// Two hosts that may be one machine: a name and an address of it are not recognised.
bool same_machine(const std::string& a, const std::string& b) {
  return a == b || (is_loopback(a) && is_loopback(b));
}

bool is_within(const std::filesystem::path& inner, const std::filesystem::path& outer) {
  auto apart = std::ranges::mismatch(outer, inner);
  return apart.in1 == outer.end() || (std::next(apart.in1) == outer.end() && apart.in1->empty());
}

void compare_nodes(const node_configuration& earlier, const std::string& earlier_name,
                   const node_configuration& later, settings_section& section) {
  auto taken = [&](const char* key, const std::string& value) {
    section.refuse(key, "is " + value + ", which is already used by " + earlier_name);
  };
  if (later.id == earlier.id && later.id != 0)
    taken("id", std::to_string(later.id));
  if (!same_machine(later.host, earlier.host))
    return;
  if (later.host == earlier.host && later.port == earlier.port && later.port != 0)
    taken("port", std::to_string(later.port) + " at " + later.host);
  else if (later.listen && later.listen == earlier.listens_on())
    taken("listen", to_string(*later.listen));
  // Without a directory of its own it follows from the id, which was looked at.
  if (!section.has("data-directory") && later.id == earlier.id)
    return;
  const auto& mine = later.data_directory;
  const auto& other = earlier.data_directory;
  if (mine == other)
    taken("data-directory", mine.string());
  else if (is_within(mine, other))
    section.refuse("data-directory",
                   "is inside the data directory of " + earlier_name + ", " + other.string());
  else if (is_within(other, mine))
    section.refuse("data-directory",
                   "contains the data directory of " + earlier_name + ", " + other.string());
}

void read_nodes(settings_section& from, const std::filesystem::path& data_directory,
                cluster_configuration& out) {
  auto sections = from.sections("nodes");
  if (sections.empty())
    from.refuse("nodes", "must be a list of at least one node");
  if (sections.size() > max_cluster_nodes) {
    from.refuse("nodes", "has " + std::to_string(sections.size())
                           + " nodes; a cluster can have at most "
                           + std::to_string(max_cluster_nodes));
    return;
  }
  for (auto& x : sections) {
    auto node = read_node(x, data_directory);
    for (size_t i = 0; i < out.nodes.size(); ++i)
      compare_nodes(out.nodes[i], sections[i].name(), node, x);
    out.nodes.push_back(std::move(node));
  }
}

/// Labels of Kubernetes may have capitals and underscores.
std::string read_own_zone(settings_section& from) {
  auto zone = from.text_or("zone", {});
  std::ranges::transform(zone, zone.begin(), [](unsigned char x) {
    return x == '_' ? '-' : static_cast<char>(std::tolower(x));
  });
  return check_key("it", zone) ? read_zone(from, "zone") : zone;
}

void read_peer_pattern(settings_file& file, settings_section from, const std::string& zone,
                       const std::filesystem::path& data_directory, cluster_configuration& out) {
  peer_pattern peers{from.text("host")};
  if (peers.host_of(1) == peers.host || !is_host(peers.host_of(1)))
    from.refuse(
      "host",
      "must be a host name that contains {id} or {ordinal}, such as \"node-{id}.example.org\"");
  peers.count = static_cast<uint32_t>(from.number("count", 1, max_cluster_nodes));
  from.optional_number("port", 1, 65'535, peers.port);
  const auto name = settings_section::of_file(file, "touchline").text_or("node", {});
  peers.own_id = name.empty() ? peers.id_of_this_machine() : peer_pattern::id_of_name(name);
  node_configuration node;
  node.port = peers.port;
  // A pod's own name may not resolve yet, or may still have its previous address.
  if (!is_ip_address(peers.host_of(1)))
    node.listen = host_port{"0.0.0.0", peers.port};
  read_listen(from, node);
  from.refuse_others();
  for (node.id = 1; node.id <= max_cluster_nodes; ++node.id) {
    // A member above the count must still run, to hand over its replicas.
    if (node.id > peers.count && node.id != peers.own_id)
      continue;
    node.host = peers.host_of(node.id);
    node.data_directory = data_directory / node.name();
    node.zone = peers.own_id == 0 || peers.own_id == node.id ? zone : "";
    out.nodes.push_back(node);
  }
  out.peers = std::move(peers);
}

void read_replicas(settings_section& from, cluster_configuration& out) {
  auto hosts = std::ranges::count_if(out.nodes, &node_configuration::hosts_partitions);
  out.replicas = static_cast<uint32_t>(std::clamp<int64_t>(hosts, 1, int64_t{default_replicas}));
  // The number is fixed when the cluster is created, and such a cluster is expected to grow.
  if (out.peers)
    out.replicas = default_replicas;
  from.optional_number("replicas", 1, max_replicas, out.replicas);
  if (out.nodes.empty())
    return;
  auto text = std::to_string(out.replicas);
  if (hosts == 0)
    from.refuse("nodes", R"(has no node with the role "data", so no node can hold partitions)");
  // Three may be wanted before there are so many: the others join later.
  else if (!out.peers && hosts < int64_t{out.replicas} && out.replicas > default_replicas)
    from.refuse("replicas", "is " + text + ", but the cluster has only "
                              + counted(static_cast<uint64_t>(hosts), "node")
                              + R"( with the role "data")");
  else if (out.replicas % 2 == 0)
    from.warn("replicas", "is " + text
                            + ", an even number, which tolerates no more node failures than "
                            + std::to_string(out.replicas - 1));
}

// -- times and bounds -----------------------------------------------------------------------------

void read_times(settings_section& from, cluster_configuration& out) {
  from.optional_time("election-timeout", 50, 60'000, out.election_timeout_ms);
  from.optional_time("heartbeat", 5, 10'000, out.heartbeat_ms);
  from.optional_time("install-timeout", 100, an_hour_ms, out.install_timeout_ms);
  from.optional_time("connection-timeout", 50, 60'000, out.connection_timeout_ms);
  from.optional_time("reconnect-min", 1, 60'000, out.reconnect_min_ms);
  from.optional_time("reconnect-max", 1, 60'000, out.reconnect_max_ms);
  from.optional_time("request-deadline", 100, an_hour_ms, out.request_deadline_ms);
  from.optional_time("drain-timeout", 100, an_hour_ms, out.drain_timeout_ms);
  // One late heartbeat must not be taken for a dead leader or a dead peer.
  constexpr int64_t heartbeats = 5;
  auto too_long = [&](const char* timeout, int64_t ms) {
    if (out.heartbeat_ms * heartbeats > ms)
      from.refuse("heartbeat", "is " + std::to_string(out.heartbeat_ms)
                                 + "ms; it must be at most a fifth of " + timeout + ", which is "
                                 + std::to_string(ms) + "ms");
  };
  too_long("election-timeout", out.election_timeout_ms);
  too_long("connection-timeout", out.connection_timeout_ms);
  if (out.reconnect_min_ms > out.reconnect_max_ms)
    from.refuse("reconnect-min", "must not be more than reconnect-max");
  if (out.request_deadline_ms < 2 * out.election_timeout_ms)
    from.warn("request-deadline", "is less than twice election-timeout, so requests may time out "
                                  "before a new leader is elected");
}

void read_limits(settings_section from, cluster_limits& out) {
  constexpr int64_t kib = 1'024;
  constexpr int64_t mib = 1'024 * kib;
  from.optional_number("window-messages", 1, 65'536, out.window_messages);
  from.optional_number("window-bytes", 64 * kib, 1'024 * mib, out.window_bytes);
  from.optional_number("append-bytes", 4 * kib, 64 * mib, out.append_bytes);
  from.optional_number("kept-entries", 16, 100'000'000, out.kept_entries);
  from.optional_number("cached-bytes", 64 * kib, 1'024 * mib, out.cached_bytes);
  from.optional_number("journal-bytes", 0, 1'024 * mib, out.journal_bytes);
  from.optional_number("chunk-bytes", 4 * kib, 64 * mib, out.chunk_bytes);
  for (auto& [key, bytes] :
       {std::pair{"append-bytes", out.append_bytes}, std::pair{"chunk-bytes", out.chunk_bytes}})
    if (bytes > out.window_bytes)
      from.refuse(key, "is " + std::to_string(bytes) + "; it must not be more than window-bytes, "
                         + std::to_string(out.window_bytes));
  from.refuse_others();
}

// -- who may listen in ----------------------------------------------------------------------------

void read_tls(settings_section from, cluster_configuration& out) {
  tls_configuration tls;
  tls.ca = from.path("ca");
  tls.certificate = from.path("certificate");
  tls.key = from.path("key");
  auto shared = [&out](const std::filesystem::path& path) {
    return !out.peers && out.nodes.size() > 1 && !path.empty()
           && path.string().find("{id}") == std::string::npos;
  };
  if (shared(tls.certificate))
    from.refuse("certificate", "must contain {id}, which stands for the node's id, because each "
                               "node has its own certificate");
  if (shared(tls.key))
    from.refuse(
      "key",
      "must contain {id}, which stands for the node's id, because each node has its own key");
  from.refuse_others();
  out.tls = std::move(tls);
}

/// Everything between nodes that can be read or written by others is encrypted and signed, or
/// somebody has said that it need not be.
void check_exposure(settings_section& from, std::vector<settings_section> nodes,
                    const cluster_configuration& out) {
  constexpr auto option = "unsafe-plain-text-beyond-loopback";
  const auto remedy = "create certificates with `" + program_name()
                      + " certs` and add them to cluster.tls, or set cluster." + option
                      + " = true if nobody else can access the network";
  std::set<size_t> exposed;
  for (size_t i = 0; i < out.nodes.size(); ++i)
    if (!nodes[i].refused("host") && !is_loopback(out.nodes[i].host))
      exposed.insert(i);
    else if (out.nodes[i].listen && !is_loopback(out.nodes[i].listen->host) && !out.tls
             && !out.unsafe_plain_text_beyond_loopback)
      nodes[i].refuse("listen", "is not a loopback address, and cluster.tls is not set; " + remedy);
  for (size_t i = 0; i < out.nodes.size() && !exposed.empty(); ++i) {
    auto& host = out.nodes[i].host;
    if (is_loopback(host))
      nodes[i].warn("host", "is " + host + ", which nodes on other machines cannot reach");
    else if (exposed.contains(i) && !out.tls && !out.unsafe_plain_text_beyond_loopback)
      nodes[i].refuse("host", "is not a loopback address, and cluster.tls is not set; " + remedy);
  }
  if (out.unsafe_plain_text_beyond_loopback && out.tls)
    from.warn(option, "has no effect when cluster.tls is set");
  else if (out.unsafe_plain_text_beyond_loopback)
    from.warn(option, exposed.empty()
                        ? "has no effect, as all nodes are on loopback"
                        : "is true, so anyone on the network can read and change all data");
}

} // namespace

std::string with_node_id(std::string pattern, uint32_t node) {
  constexpr std::string_view mark = "{id}";
  for (auto at = pattern.find(mark); at != std::string::npos; at = pattern.find(mark))
    pattern.replace(at, mark.size(), std::to_string(node));
  return pattern;
}

std::string data_role() {
  return extension<program_extension>().data_role();
}

std::string node_name(uint32_t id) {
  return "node-" + std::to_string(id);
}

std::string peer_pattern::host_of(uint32_t id) const {
  constexpr std::string_view mark = "{ordinal}";
  auto out = with_node_id(host, id);
  for (auto at = out.find(mark); at != std::string::npos; at = out.find(mark))
    out.replace(at, mark.size(), std::to_string(id - 1));
  return out;
}

uint32_t peer_pattern::id_of_name(const std::string& name) {
  for (uint32_t id = 1; id <= max_cluster_nodes; ++id)
    if (node_name(id) == name)
      return id;
  return 0;
}

uint32_t peer_pattern::id_of_this_machine() const {
  std::array<char, max_host_bytes + 1> buffer{};
  if (::gethostname(buffer.data(), max_host_bytes) != 0)
    return 0;
  const auto first_label = [](const std::string& name) { return name.substr(0, name.find('.')); };
  if (first_label(host_of(1)) == first_label(host_of(2)))
    return 0;
  for (uint32_t id = 1; id <= max_cluster_nodes; ++id)
    if (first_label(host_of(id)) == first_label(buffer.data()))
      return id;
  return 0;
}

std::string node_configuration::address() const {
  return to_string(host_port{host, port});
}

std::filesystem::path tls_configuration::certificate_of(uint32_t node) const {
  return with_node_id(certificate.string(), node);
}

std::filesystem::path tls_configuration::key_of(uint32_t node) const {
  return with_node_id(key.string(), node);
}

const node_configuration* cluster_configuration::find(uint32_t id) const {
  auto at = std::ranges::find(nodes, id, &node_configuration::id);
  return at == nodes.end() ? nullptr : &*at;
}

bool is_ip_address(const std::string& host) {
  in_addr four{};
  in6_addr six{};
  return inet_pton(AF_INET, host.c_str(), &four) == 1
         || inet_pton(AF_INET6, host.c_str(), &six) == 1;
}

bool is_host(const std::string& host) {
  if (host.find(':') != std::string::npos)
    return is_ip_address(host);
  return !host.empty() && host.size() <= max_host_bytes && std::ranges::all_of(host, [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '.';
  });
}

bool is_loopback(std::string_view host) {
  in_addr four{};
  in6_addr six{};
  constexpr uint32_t loopback_net = 127;
  if (inet_pton(AF_INET, std::string{without_mapping(host)}.c_str(), &four) == 1)
    return ntohl(four.s_addr) >> 24U == loopback_net;
  if (inet_pton(AF_INET6, std::string{host}.c_str(), &six) == 1)
    return IN6_IS_ADDR_LOOPBACK(&six);
  return host == "localhost";
}

cluster_configuration read_cluster(settings_file& file, const std::filesystem::path& data_directory,
                                   bool unsafe_plain_text) {
  auto from = settings_section::of_file(file, "cluster");
  cluster_configuration out;
  out.name = from.text("name");
  if (auto wrong = check_key("it", out.name))
    from.refuse("name", "must be 1 to 64 lower-case letters, digits, hyphens or dots");
  const auto peers = from.optional_section("peers");
  if (from.has("peers"))
    read_peer_pattern(file, peers, read_own_zone(from), data_directory, out);
  else
    read_nodes(from, data_directory, out);
  if (out.peers && from.has("nodes"))
    from.refuse("nodes", "cannot be used together with cluster.peers; remove one of them");
  if (!out.peers && from.has("zone"))
    from.refuse("zone", "needs cluster.peers; with cluster.nodes, give each node its own zone");
  from.optional_flag("may-create", out.may_create);
  from.optional_flag("balance-by-load", out.balance_by_load);
  from.optional_number("balance-threshold", 1, 100'000'000, out.balance_threshold);
  read_replicas(from, out);
  out.leader_zone = read_zone(from, "leader-zone");
  zone_layout zones{out.replicas, out.leader_zone};
  for (const auto& node : out.nodes)
    zones.nodes.push_back({node.zone, node.hosts_partitions});
  // With a pattern, a node knows only its own zone.
  if (!out.peers)
    check_zones(from, zones, file.sets("touchline.node"));
  read_times(from, out);
  read_limits(from.optional_section("limits"), out.limits);
  from.optional_flag("unsafe-plain-text-beyond-loopback", out.unsafe_plain_text_beyond_loopback);
  out.unsafe_plain_text_beyond_loopback |= unsafe_plain_text;
  auto tls = from.optional_section("tls");
  if (from.has("tls"))
    read_tls(std::move(tls), out);
  check_exposure(from, out.peers ? std::vector(out.nodes.size(), peers) : from.sections("nodes"),
                 out);
  from.refuse_others();
  return out;
}

} // namespace touchline::nodes
