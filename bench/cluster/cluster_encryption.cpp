// What encryption at rest costs: durable commands a second with and without it, on one node and on
// three. Both are measured in turn in every run, and the medians are compared.
//
//   bench_cluster_encryption [SECONDS [RUNS]]
#include "actors/runtime/client.hpp"
#include "bench/bench_node.hpp"
#include "bench/cluster/trial_cluster.hpp"
#include "storage/encryption/directory_key.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <map>

using namespace touchline;
using namespace touchline::bench;

namespace {

constexpr std::array<size_t, 2> client_counts{64, 256};
constexpr size_t commands_in_flight = 4'096;

/// The rates of all runs, by load.
using rates = std::map<std::string, std::vector<double>>;

void check_key(const std::string& found, const std::string& wanted) {
  if (found != wanted)
    give_up("A node does not use the key that is being measured.");
}

double measure_one_node(const std::filesystem::path& folder, std::chrono::seconds duration) {
  const auto node = start_node(folder);
  actors::client client{node->system(),
                        node->runtime().routes(),
                        actors::system_clock(),
                        {.window = commands_in_flight}};
  const auto check = [](const answer& x) {
    if (!x.ok())
      give_up("A command was refused.");
  };
  for (int league = 0; league < leagues; ++league) {
    const auto model = update_command(league, 0);
    SponsorCreate create;
    create.set_league(model.league());
    create.set_sponsor(model.sponsor());
    create.set_name("Kestrel Assurance");
    *create.mutable_amount_per_season() = model.amount_per_season();
    client.post("create/" + std::to_string(league), create, check);
  }
  client.finish();
  const auto begin = steady::now();
  uint64_t sent = 0;
  for (; steady::now() - begin < duration; ++sent)
    client.post("update/" + std::to_string(sent),
                update_command(static_cast<int>(sent % leagues), sent), check);
  client.finish();
  return static_cast<double>(sent) / seconds_since(begin);
}

void measure(std::chrono::seconds duration, const std::string& key_id, rates& out) {
  const scratch_folder folder;
  const auto alone = folder.path() / "alone";
  out["One node, 4,096 in flight"].push_back(measure_one_node(alone, duration));
  check_key(storage::key_id_of(alone).value_or("?"), key_id);
  trial_cluster cluster{folder.path() / "cluster"};
  for (const auto& node : cluster.statuses())
    check_key(node.key_id(), key_id);
  cluster.create_leagues();
  measure_commands(cluster, client_counts.front(), std::chrono::milliseconds{duration} / 4);
  for (const auto clients : client_counts) {
    const auto load = measure_commands(cluster, clients, duration);
    if (load.failed > 0)
      give_up(fmt::format("{} commands failed. The last error was: {}", load.failed, load.why));
    out[fmt::format("Three nodes, {:3} clients", clients)].push_back(load.per_second);
  }
}

double middle_of(std::vector<double> values) {
  std::ranges::sort(values);
  return values[values.size() / 2];
}

} // namespace

int main(int argc, char** argv) {
  const std::chrono::seconds duration{count_argument(argc, argv, 1, 4)};
  const auto runs = count_argument(argc, argv, 2, 5);
  const scratch_folder folder;
  const auto key = storage::encryption_key::generate();
  const auto key_file = std::filesystem::absolute(folder.path() / "storage.key");
  std::ofstream{key_file} << key.to_hex();
  rates plain;
  rates encrypted;
  for (int turn = 0; turn < 2 * runs; ++turn) {
    // The runs alternate in which of the two goes first.
    const auto encrypts = (turn + turn / 2) % 2 == 1;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread runs between two measurements
    ::setenv("TOUCHLINE_KEY_FILE", encrypts ? key_file.c_str() : "", 1);
    measure(duration, encrypts ? key.id() : "", encrypts ? encrypted : plain);
  }
  fmt::print("{:28}{:>10}{:>11}{:>7}  (aim: at least 0.90)\n", "Commands a second", "Plain",
             "Encrypted", "Ratio");
  for (const auto& [load, values] : plain) {
    const auto without = middle_of(values);
    const auto with = middle_of(encrypted[load]);
    fmt::print("{:28}{:10.0f}{:11.0f}{:7.2f}\n", load, without, with, with / without);
  }
}
