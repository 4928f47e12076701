#include "nodes/front/front_configuration.hpp"

#include "nodes/configuration/cluster_configuration.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/configuration/settings_section.hpp"

#include <map>

namespace touchline::front {

namespace {

using nodes::settings_section;

constexpr int64_t an_hour_ms = 3'600'000;

void read_limits(settings_section from, front_configuration& out) {
  constexpr int64_t kib = 1'024;
  constexpr int64_t mib = 1'024 * kib;
  auto& server = out.server.limits;
  from.optional_number("threads", 0, 256, out.server.threads);
  from.optional_number("connections", 1, 100'000, server.connections);
  from.optional_number("header-bytes", kib, mib, server.header_bytes);
  from.optional_number("body-bytes", kib, 64 * mib, server.body_bytes);
  from.optional_time("idle", 100, an_hour_ms, server.idle_ms);
  from.optional_time("request", 100, an_hour_ms, server.request_ms);
  from.optional_time("response", 100, an_hour_ms, server.response_ms);
  from.optional_number("under-way", 1, 65'536, out.client.under_way);
  from.optional_time("answer", 100, an_hour_ms, out.client.request_ms);
  from.optional_number("requests-per-second", 1, 1'000'000, out.rate.per_second);
  from.optional_number("burst", 1, 1'000'000, out.rate.burst);
  from.optional_number("streams", 0, 100'000, out.events.streams);
  from.optional_number("streams-per-caller", 1, 100'000, out.events.streams_per_caller);
  from.optional_number("stream-bytes", 4 * kib, 64 * mib, out.events.waiting_bytes);
  from.refuse_others();
}

void read_events(settings_section from, event_options& out) {
  from.optional_time("poll", 10, 60'000, out.poll_ms);
  from.optional_time("heartbeat", 100, an_hour_ms, out.heartbeat_ms);
  from.optional_time("slow", 100, an_hour_ms, out.slow_ms);
  from.refuse_others();
}

void read_webhooks(settings_section from, webhook_options& out) {
  for (const auto& text : from.texts_or("hosts", {}))
    if (!out.hosts.add(text))
      from.refuse("hosts", "must list hosts, such as hooks.example.org, hooks.example.org:8443 or "
                           "http://intranet:8080, not \""
                             + excerpt(text) + '"');
  from.optional_time("timeout", 100, 30'000, out.timeout_ms);
  from.optional_time("first-retry", 10, an_hour_ms, out.first_retry_ms);
  from.optional_number("attempts", 1, 1'000, out.attempts);
  from.optional_path("ca", out.ca);
  if (std::error_code ignored; !out.ca.empty() && !std::filesystem::exists(out.ca, ignored))
    from.refuse("ca", "is " + out.ca.string() + ", which does not exist or cannot be read");
  from.refuse_others();
}

void read_proxies(settings_section& from, network_list& out) {
  for (auto& text : from.texts_or("trusted-proxies", {}))
    if (!out.add(text))
      from.refuse("trusted-proxies",
                  "must list at most " + std::to_string(max_networks)
                    + " IP addresses or networks, such as 127.0.0.1 or 10.0.0.0/8, not \""
                    + excerpt(text) + '"');
}

void read_public_address(settings_section& from, std::string& out) {
  out = from.text_or("public-address", "");
  if (out.empty())
    return;
  if (out.ends_with('/'))
    out.pop_back();
  const bool has_scheme = out.starts_with("https://") || out.starts_with("http://");
  const auto host = has_scheme ? out.substr(out.find("//") + 2) : std::string{};
  if (host.empty() || host.find_first_of("/?# ") != std::string::npos)
    from.refuse("public-address",
                "must be an address without a path, such as https://league.example.org");
}

void read_breaker(settings_section from, breaker_options& out) {
  from.optional_number("failures", 1, 1'000, out.failures);
  from.optional_time("open", 10, an_hour_ms, out.open_ms);
  from.refuse_others();
}

void read_tls(settings_section from, uint32_t node, front_configuration& out) {
  constexpr int64_t two_years_ms = 2 * 365 * 24 * an_hour_ms;
  out.server.certificate = nodes::with_node_id(from.path("certificate").string(), node);
  out.server.key = nodes::with_node_id(from.path("key").string(), node);
  from.optional_time("hsts", 0, two_years_ms, out.hsts_ms);
  from.refuse_others();
}

/// What a front takes from outside the section `front`, and so also needs without that section.
void read_other_sections(const nodes::settings_file& file, front_configuration& out) {
  out.sends_mail = file.settings().contains("mail");
  // From a copy, because reading the node's configuration reports the same mistakes.
  auto copy = file;
  auto node = settings_section::of_file(copy, "touchline");
  out.application = nodes::extension<nodes::program_extension>().read_settings(copy, node);
}

} // namespace

std::optional<front_configuration> read_front(nodes::settings_file& file, uint32_t node) {
  if (!file.settings().contains("front"))
    return std::nullopt;
  auto from = settings_section::of_file(file, "front");
  front_configuration out;
  auto listen = nodes::parse_host_port(
    nodes::with_node_id(from.text_or("listen", to_string(out.server.listen)), node));
  if (listen)
    out.server.listen = *listen;
  else
    from.refuse(
      "listen",
      "must be HOST:PORT, such as 127.0.0.1:808{id}, where {id} is replaced by the node ID");
  from.optional_time("token-memory", 0, 60'000, out.token_memory_ms);
  constexpr int64_t a_week_ms = an_hour_ms * 24 * 7;
  from.optional_time("max-staleness", 0, a_week_ms, out.max_staleness_ms);
  from.optional_time("unready", 0, an_hour_ms, out.unready_ms);
  from.optional_time("drain", 0, an_hour_ms, out.drain_ms);
  from.optional_flag("public-reads", out.public_reads);
  from.optional_flag("unsafe-plain-http-beyond-loopback", out.unsafe_plain_http_beyond_loopback);
  read_other_sections(file, out);
  read_limits(from.optional_section("limits"), out);
  read_breaker(from.optional_section("breaker"), out.breaker);
  read_events(from.optional_section("events"), out.events);
  read_webhooks(from.optional_section("webhooks"), out.webhooks);
  read_proxies(from, out.trusted_proxies);
  read_public_address(from, out.public_address);
  auto tls = from.optional_section("tls");
  if (from.has("tls"))
    read_tls(std::move(tls), node, out);
  if (auto wrong = check_exposure(out); wrong && !from.refused("listen"))
    file.refuse_sentence("front.listen", *wrong);
  from.refuse_others();
  // The section is gone if it consisted only of unknown variables.
  if (!file.settings().contains("front"))
    return std::nullopt;
  return out;
}

front_configuration read_front_or(nodes::settings_file& file, front_configuration defaults) {
  read_other_sections(file, defaults);
  return read_front(file).value_or(defaults);
}

void check_fronts(nodes::settings_file& file, const nodes::cluster_configuration& cluster) {
  std::map<std::string, uint32_t> taken;
  for (auto& node : cluster.nodes) {
    if (!node.front || file.refused("front.listen"))
      continue;
    auto served = read_front(file, node.id);
    if (!served)
      return;
    const auto& server = served->server;
    auto where = to_string(server.listen);
    if (auto [at, added] = taken.emplace(node.host + ' ' + where, node.id); !added)
      file.add(
        "front.listen",
        "front.listen is " + where + " for both node " + std::to_string(at->second) + " and node "
          + std::to_string(node.id)
          + ", which run on the same host. Include {id} in the port to give each node its own.",
        false);
    if (2 * (served->unready_ms + served->drain_ms) > cluster.drain_timeout_ms && taken.size() == 1
        && !file.refused("cluster.drain-timeout"))
      file.add("front.drain",
               "front.unready and front.drain add up to more than half of cluster.drain-timeout, "
               "so the node may be stopped before it has transferred leadership of its partitions.",
               true);
  }
}

std::optional<std::string> check_exposure(const front_configuration& config) {
  const auto& x = config.server;
  if (x.certificate.empty() != x.key.empty())
    return "HTTPS needs both a certificate and its private key.";
  if (x.certificate.empty() && !nodes::is_loopback(x.listen.host)
      && !config.unsafe_plain_http_beyond_loopback)
    return x.listen.host
           + " is not a loopback address and no certificate is set, so anyone on the network could "
             "read passwords and tokens. Set a certificate and its key, or use "
             "unsafe-plain-http-beyond-loopback if something else encrypts the traffic.";
  return std::nullopt;
}

} // namespace touchline::front
