// What a load costs the nodes and the client. These counts vary far less between runs than rates.
#pragma once

#include "bench/cluster/trial_cluster.hpp"

#include <array>
#include <vector>

namespace touchline::bench {

/// Totals since the processes started. All but `client_us` and `disk_bytes` are sums over the
/// nodes.
struct costs {
  /// Processor time, in microseconds.
  double nodes_us = 0;
  double client_us = 0;
  double context_switches = 0;
  /// Messages received from other processes, and syncs of the journal and of LMDB. Both are 0 for
  /// programs that do not report them.
  double messages = 0;
  double syncs = 0;
  /// As the kernel counts them for a process: a changed page counts for its whole folio.
  double bytes_written = 0;
  /// What the disk of the working directory received from all processes; 0 if that is unknown.
  double disk_bytes = 0;
  /// Sent over loopback by all processes, with headers. Each node is given an equal share.
  double network_bytes = 0;
};

inline constexpr std::array cost_fields{
  &costs::nodes_us, &costs::client_us,     &costs::context_switches, &costs::messages,
  &costs::syncs,    &costs::bytes_written, &costs::disk_bytes,       &costs::network_bytes};

costs read_costs(trial_cluster& cluster);

/// The same for each node alone, in the order of their ids, and without `client_us` and
/// `disk_bytes`.
std::vector<costs> read_node_costs(trial_cluster& cluster);

costs sum_of(const std::vector<costs>& nodes);

/// The difference between two readings, divided by `count`.
costs costs_per(double count, const costs& before, const costs& after);

} // namespace touchline::bench
