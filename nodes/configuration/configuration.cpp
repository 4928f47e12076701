#include "nodes/configuration/configuration.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "nodes/configuration/program_extension.hpp"

#include <caf/config_value.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace touchline::nodes {

namespace {

using actors::restart_policy;
using actors::runtime_options;

void read_limits(settings_section from, runtime_options& out) {
  from.optional_number("commands-in-flight", 1, 8'192, out.max_in_flight_commands);
  from.optional_number("outbox-messages", 1, 10'000'000, out.max_outbox_messages);
  from.optional_number("waiting-messages", 16, 10'000'000, out.max_waiting_messages);
  from.optional_number("delivery-window", 1, 65'536, out.delivery_window);
  from.refuse_others();
}

constexpr int64_t a_day_ms = 86'400'000;

void read_policy(settings_section from, restart_policy& out) {
  from.optional_number("intensity", 0, 10'000, out.intensity);
  from.optional_time("period", 1, a_day_ms, out.period_ms);
  from.optional_time("backoff-min", 1, a_day_ms, out.backoff_min_ms);
  from.optional_time("backoff-max", 1, a_day_ms, out.backoff_max_ms);
  from.refuse_others();
}

void read_supervision(settings_section from, runtime_options& out) {
  from.optional_number("handler-attempts", 1, 1'000, out.handler_attempts);
  from.optional_time("handler-timeout", 100, a_day_ms, out.handler_timeout_ms);
  out.blocked_entities = from.texts_or("blocked-entities", {});
  for (const auto& pattern : out.blocked_entities)
    if (!actors::installed_kinds().find(kind_of(pattern)) || kind_of(pattern) == pattern
        || pattern.size() > max_pattern_bytes)
      from.refuse("blocked-entities",
                  "must list addresses such as \"KIND/KEY\" or \"KIND/*\", and \""
                    + excerpt(pattern) + "\" is not one of this program");
  read_policy(from.optional_section("entities"), out.entities);
  read_policy(from.optional_section("partitions"), out.partitions_policy);
  from.refuse_others();
}

void read_archive(settings_section from, storage::archive_options& out) {
  constexpr int64_t most_days = 36'500;
  from.optional_time("after", 1, most_days * a_day_ms, out.after_ms);
  out.keep_ids_ms = from.number_or("keep-ids-days", 0, most_days, 0) * a_day_ms;
  from.refuse_others();
}

void read_node(settings_file& file, configuration& out) {
  auto from = settings_section::of_file(file, "touchline");
  auto& runtime = out.runtime;
  from.optional_path("data-directory", out.data_directory);
  out.node = from.text_or("node", out.node);
  if (check_key("", out.node))
    from.refuse("node",
                "must be a quoted name of 1 to 64 lower-case letters, digits, hyphens or dots");
  if (file.settings().contains("cluster"))
    runtime.partitions = default_cluster_partitions;
  out.sets_partitions = from.has("partitions");
  from.optional_number("partitions", 1, 256, runtime.partitions);
  from.optional_number("snapshot-every", 1, 1'000'000, runtime.snapshot_every);
  from.optional_time("idle-timeout", 1, a_day_ms, runtime.idle_ms);
  from.optional_number("max-active-entities", 16, 10'000'000, runtime.max_active_entities);
  from.optional_time("clock-trust-delay", 0, 30 * a_day_ms, runtime.clock_trust_delay_ms);
  from.optional_time("plausible-outage", 0, 366 * a_day_ms, runtime.plausible_outage_ms);
  out.encryption = read_encryption(from.optional_section("encryption"), file.folder());
  read_archive(from.optional_section("archive"), runtime.archive);
  read_limits(from.optional_section("limits"), runtime);
  read_supervision(from.optional_section("supervision"), runtime);
  read_log(from.optional_section("log"), out.log);
  read_tracing(from.optional_section("tracing"), out.tracing);
  out.application = extension<program_extension>().read_settings(file, from);
  from.refuse_others();
}

/// Reads the section `effects`, but not the files that it names: a client needs no credentials.
void read_effects_section(settings_file& file, configuration& out) {
  const auto& declared = installed_application().settings;
  if (declared.empty())
    return;
  auto from = settings_section::of_file(file, "effects");
  for (const auto& setting : declared) {
    const auto& name = setting.name;
    const auto file_key = name + "-file";
    if (auto value = from.text_or(name, ""); !value.empty())
      out.effect_values[name] = std::move(value);
    std::filesystem::path path;
    from.optional_path(file_key, path);
    if (!path.empty())
      out.effect_files[name] = std::move(path);
    if (from.has(name) && from.has(file_key))
      from.refuse(file_key,
                  "cannot be used together with " + from.path_of(name) + "; remove one of them");
  }
  from.refuse_others();
}

void refuse_other_sections(settings_file& file) {
  auto listed = named_sections();
  listed.insert(listed.begin(), "touchline");
  const std::set<std::string> known{listed.begin(), listed.end()};
  std::erase(listed, "caf");
  for (auto& [name, value] : file.settings()) {
    if (known.contains(name))
      continue;
    auto nearest = nearest_name(name, known);
    file.refuse(
      name, "is not a known section; "
              + (nearest ? "the closest match is " + *nearest
                         : fmt::format("the sections are {} and caf", fmt::join(listed, ", "))));
  }
}

/// CAF knows more keys than these, and takes what it cannot use for what is not there: without a
/// worker a node would neither begin nor end.
caf::settings read_caf(settings_file& file) {
  auto from = settings_section::of_file(file, "caf");
  constexpr int64_t most_threads = 1'024;
  constexpr int64_t most_messages = 1'000'000'000;
  auto scheduler = from.optional_section("scheduler");
  scheduler.number_or("max-threads", 1, most_threads, 1);
  scheduler.number_or("max-throughput", 1, most_messages, 1);
  auto policy = scheduler.text_or("policy", "sharing");
  if (policy != "sharing" && policy != "stealing" && !scheduler.refused("policy"))
    scheduler.refuse("policy", "must be \"sharing\" or \"stealing\"");
  auto out = from.entries();
  for (const std::string key : {"scheduler.max-threads", "scheduler.max-throughput",
                                "scheduler.policy", "middleman.workers"})
    if (const auto* value = file.override_of(from.path_of(key), setting_form::as_in_file))
      caf::put(out, key, *value);
  file.refuse_other_variables(from.name());
  return out;
}

} // namespace

configuration read_configuration(settings_file& file, bool unsafe_plain_text) {
  configuration result;
  result.data_directory = file.absolute(result.data_directory);
  refuse_other_sections(file);
  read_node(file, result);
  read_effects_section(file, result);
  if (file.settings().contains("cluster"))
    result.cluster = read_cluster(file, result.data_directory, unsafe_plain_text);
  const auto has_pattern = result.cluster && result.cluster->peers;
  if (has_pattern && result.cluster->peers->own_id != 0)
    result.node = node_name(result.cluster->peers->own_id);
  const auto& log = result.log.file;
  if (result.cluster && !has_pattern && result.cluster->nodes.size() > 1 && !log.empty()
      && log.string().find("{id}") == std::string::npos)
    file.refuse(
      "touchline.log.file",
      "must contain {id}, which stands for the node's id, because each node has its own log");
  result.caf = read_caf(file);
  return result;
}

tl::expected<configuration, std::string> read_configuration(const std::filesystem::path& path) {
  auto file = settings_file::read(path);
  if (!file)
    return tl::unexpected{problem_in(path, file.error())};
  auto result = read_configuration(*file);
  if (auto wrong = file->first_problem())
    return tl::unexpected{*wrong};
  return result;
}

} // namespace touchline::nodes
