// What a load costs the nodes and the client. These counts vary far less between runs than rates.
#pragma once

#include "bench/cluster/trial_cluster.hpp"

namespace touchline::bench {

/// Totals since the processes started. All but `client_us` are sums over the nodes.
struct costs {
  /// Processor time, in microseconds.
  double nodes_us = 0;
  double client_us = 0;
  double context_switches = 0;
  /// Messages received from other processes, and syncs of the journal and of LMDB. Both are 0 for
  /// programs that do not report them.
  double messages = 0;
  double syncs = 0;
  /// As the kernel counts them.
  double bytes_written = 0;
};

costs read_costs(trial_cluster& cluster);

/// The difference between two readings, divided by `count`.
costs costs_per(double count, const costs& before, const costs& after);

} // namespace touchline::bench
