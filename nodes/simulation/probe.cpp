#include "nodes/simulation/probe.hpp"

#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <utility>

namespace touchline::simulated {

std::shared_ptr<probe> make_probe(const simulated_cluster& cluster, const workload& clients,
                                  const std::string& id) {
  constexpr int64_t start_ms = 1'700'000'000'000;
  auto command = clients.independent_command(id);
  auto address
    = catalogue_data::addresses_of(*catalogue_data::find(command.number), *command.body).front();
  return std::make_shared<probe>(
    probe{id, std::move(address), std::move(command), start_ms + cluster.now_us() / millisecond});
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void send_probe(simulated_cluster& cluster, const std::shared_ptr<probe>& x) {
  if (x->acknowledged_us || x->is_abandoned)
    return;
  header head;
  head.id = head.correlation = x->id;
  head.to = x->address;
  head.time_ms = x->time_ms;
  const auto node
    = x->node != 0 ? x->node : static_cast<uint32_t>(cluster.chance().between(1, cluster.nodes()));
  cluster.send(node, head, x->command.number, x->command.body, [&cluster, x](const answer& y) {
    if (y.ok() && !x->acknowledged_us)
      x->acknowledged_us = cluster.now_us();
  });
  cluster.after(200 * millisecond, [&cluster, x] { send_probe(cluster, x); });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

bool await_probes(simulated_cluster& cluster, const probes& sent, int64_t limit_us) {
  const auto is_acknowledged = [](auto& x) { return x->acknowledged_us.has_value(); };
  const auto are_all
    = cluster.run_until([&] { return std::ranges::all_of(sent, is_acknowledged); }, limit_us);
  for (const auto& x : sent)
    x->is_abandoned = true;
  return are_all;
}

} // namespace touchline::simulated
