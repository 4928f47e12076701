#include "bench/cluster/costs.hpp"

#include <ctime>
#include <fstream>

#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

namespace touchline::bench {

namespace {

double processor_us(pid_t process) {
  clockid_t clock{};
  timespec used{};
  if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &used) != 0)
    give_up("The processor time of process " + std::to_string(process) + " cannot be read.");
  const auto total = std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
  return std::chrono::duration<double, std::micro>{total}.count();
}

/// The sum of the numbers that follow words ending in `label`.
double sum_in(const std::filesystem::path& file, std::string_view label) {
  std::ifstream in{file};
  double sum = 0;
  for (std::string word; in >> word;)
    if (double value = 0; word.ends_with(label) && in >> value)
      sum += value;
  return sum;
}

double bytes_sent_to_disk() {
  constexpr int written_sectors_field = 7;
  constexpr double sector_bytes = 512;
  struct stat folder {};
  if (::stat(".", &folder) != 0)
    return 0;
  std::ifstream in{"/sys/dev/block/" + std::to_string(major(folder.st_dev)) + ':'
                   + std::to_string(minor(folder.st_dev)) + "/stat"};
  double sectors = 0;
  for (int field = 0; field < written_sectors_field; ++field)
    in >> sectors;
  return sectors * sector_bytes;
}

double counter_in(const cluster::NodeStatus& status, const std::string& name) {
  const auto prefix = name + '=';
  for (const auto& counter : status.counter())
    if (counter.starts_with(prefix))
      return std::stod(counter.substr(prefix.size()));
  return 0;
}

} // namespace

std::vector<costs> read_node_costs(trial_cluster& cluster) {
  std::vector<costs> out(cluster.size());
  for (const auto& status : cluster.statuses()) {
    auto& node = out.at(status.node().id() - 1);
    node.messages = counter_in(status, "messages-received");
    // An LMDB transaction syncs twice.
    node.syncs = counter_in(status, "journal-syncs") + 2 * counter_in(status, "syncs");
  }
  double loopback_bytes = 0;
  std::ifstream{"/sys/class/net/lo/statistics/tx_bytes"} >> loopback_bytes;
  for (uint32_t id = 1; id <= cluster.size(); ++id) {
    auto& node = out[id - 1];
    node.network_bytes = loopback_bytes / cluster.size();
    const auto process = cluster.node(id).id();
    const auto folder = std::filesystem::path{"/proc"} / std::to_string(process);
    node.nodes_us = processor_us(process);
    node.bytes_written
      = sum_in(folder / "io", "write_bytes:") - sum_in(folder / "io", "cancelled_write_bytes:");
    for (const auto& thread : std::filesystem::directory_iterator{folder / "task"})
      node.context_switches += sum_in(thread.path() / "status", "ctxt_switches:");
  }
  return out;
}

costs sum_of(const std::vector<costs>& nodes) {
  costs out;
  for (const auto& node : nodes)
    for (const auto field : cost_fields)
      out.*field += node.*field;
  return out;
}

costs read_costs(trial_cluster& cluster) {
  auto out = sum_of(read_node_costs(cluster));
  out.client_us = processor_us(getpid());
  out.disk_bytes = bytes_sent_to_disk();
  return out;
}

costs costs_per(double count, const costs& before, const costs& after) {
  costs out;
  for (const auto field : cost_fields)
    out.*field = (after.*field - before.*field) / std::max(count, 1.0);
  return out;
}

} // namespace touchline::bench
