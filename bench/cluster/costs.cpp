#include "bench/cluster/costs.hpp"

#include <ctime>
#include <fstream>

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

double counter_in(const cluster::NodeStatus& status, const std::string& name) {
  const auto prefix = name + '=';
  for (const auto& counter : status.counter())
    if (counter.starts_with(prefix))
      return std::stod(counter.substr(prefix.size()));
  return 0;
}

} // namespace

costs read_costs(trial_cluster& cluster) {
  costs out;
  for (const auto& status : cluster.statuses()) {
    out.messages += counter_in(status, "messages-received");
    // An LMDB transaction syncs twice.
    out.syncs += counter_in(status, "journal-syncs") + 2 * counter_in(status, "syncs");
  }
  out.client_us = processor_us(getpid());
  for (uint32_t id = 1; id <= trial_cluster::size; ++id) {
    const auto process = cluster.node(id).id();
    const auto folder = std::filesystem::path{"/proc"} / std::to_string(process);
    out.nodes_us += processor_us(process);
    out.bytes_written
      += sum_in(folder / "io", "write_bytes:") - sum_in(folder / "io", "cancelled_write_bytes:");
    for (const auto& thread : std::filesystem::directory_iterator{folder / "task"})
      out.context_switches += sum_in(thread.path() / "status", "ctxt_switches:");
  }
  return out;
}

costs costs_per(double count, const costs& before, const costs& after) {
  costs out;
  for (const auto field : {&costs::nodes_us, &costs::client_us, &costs::context_switches,
                           &costs::messages, &costs::syncs, &costs::bytes_written})
    out.*field = (after.*field - before.*field) / std::max(count, 1.0);
  return out;
}

} // namespace touchline::bench
