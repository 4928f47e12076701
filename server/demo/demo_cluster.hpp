// The three node processes of the cluster demo.
#pragma once

#include "server/demo/demo_ports.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

#include <sys/types.h>

namespace touchline::nodes {
struct configuration;
} // namespace touchline::nodes

namespace touchline::demo {

/// How long a killed node stays down.
inline constexpr std::chrono::seconds node_downtime{15};

/// Runs the nodes under the launcher, in a forked process that reports on standard error when one
/// dies or is restarted. If this process is killed, that one stops the nodes and deletes the
/// folder.
class demo_cluster {
public:
  /// Writes a configuration into `folder` and starts the nodes without waiting for them. The
  /// process must not have other threads yet.
  static tl::expected<std::unique_ptr<demo_cluster>, std::string> start(
    const std::filesystem::path& folder);

  demo_cluster(const demo_cluster&) = delete;
  demo_cluster& operator=(const demo_cluster&) = delete;

  /// Kills the nodes and waits until they have gone.
  ~demo_cluster();

  const nodes::configuration& config() const noexcept { return *config_; }
  const demo_ports& ports() const noexcept { return ports_; }
  std::filesystem::path config_file() const { return folder_ / "cluster.conf"; }
  std::filesystem::path log_file() const { return folder_ / "cluster.log"; }

  /// Whether the launcher has ended, so that no node will run again.
  bool has_ended() const;

private:
  demo_cluster(std::filesystem::path folder, demo_ports ports);

  [[noreturn]] void run_launcher(pid_t parent) const noexcept;

  std::filesystem::path folder_;
  demo_ports ports_;
  std::unique_ptr<const nodes::configuration> config_;
  pid_t launcher_ = -1;
};

} // namespace touchline::demo
