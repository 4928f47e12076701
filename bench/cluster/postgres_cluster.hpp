// A PostgreSQL primary with two standbys on this machine. A transaction commits when the primary
// and one standby have synced it.
#pragma once

#include "bench/cluster/child_process.hpp"
#include "bench/cluster/figures.hpp"

#include <array>
#include <filesystem>
#include <string>
#include <vector>

namespace touchline::bench {

/// Keeps its data in `folder`. If it cannot start, the program ends with a message.
class postgres_cluster {
public:
  explicit postgres_cluster(std::filesystem::path folder);
  postgres_cluster(const postgres_cluster&) = delete;
  postgres_cluster& operator=(const postgres_cluster&) = delete;
  ~postgres_cluster();

  /// Runs pgbench. Each transaction inserts `payload_bytes` under a new id, as a command does.
  load_figures measure_inserts(size_t clients, std::chrono::seconds duration);

private:
  using words = std::vector<std::string>;

  child_process start(const std::string& program, const words& arguments) const;
  void run(const std::string& program, const words& arguments) const;
  words at_primary(const words& arguments) const;
  void start_server(size_t index);

  std::filesystem::path folder_;
  std::filesystem::path programs_;
  std::vector<uint16_t> ports_;
  std::array<child_process, 3> servers_;
};

} // namespace touchline::bench
