// Runs the bank in a simulated cluster whose nodes crash, lose their disks and are cut off.
#include "entities.hpp"

#include <touchline/testing.hpp>

#include <iostream>

namespace {

using namespace bank;

constexpr uint64_t seeds = 20;

/// What went wrong with one seed.
std::vector<std::string> run_transfers(uint64_t seed) {
  touchline::testing::simulation cluster{bank_application(), seed};
  cluster.ask<Open>("account: 'ann'").value();
  cluster.ask<Open>("account: 'bob'").value();
  cluster.ask<Deposit>("account: 'ann' cents: 1000").value();
  for (const std::string order : {"transfer: 'now' to: 'bob' cents: 300",
                                  "transfer: 'later' to: 'bob' cents: 200 delay_seconds: 86400",
                                  "transfer: 'cancelled' to: 'bob' cents: 50 delay_seconds: 86400",
                                  "transfer: 'too-much' to: 'bob' cents: 5000",
                                  "transfer: 'refunded' to: 'nobody' cents: 100"})
    cluster.ask<StartTransfer>("account: 'ann' " + order).value();
  cluster.ask<CancelTransfer>("account: 'ann' transfer: 'cancelled'").value();
  cluster.ask<StartTransfer>("account: 'ann' transfer: 'deleted' to: 'bob' cents: 9000").value();
  cluster.run_for(std::chrono::hours{25});
  cluster.ask<DeleteTransfer>("account: 'ann' transfer: 'deleted'").value();

  auto problems = cluster.finish();
  const auto expect = [&problems](bool holds, const char* what) {
    if (!holds)
      problems.emplace_back(what);
  };
  const auto stage = [&cluster](const char* key) { return cluster.state<transfer>(key).stage(); };
  expect(cluster.state<account>("ann").cents() == 500, "Ann does not have 500 cents.");
  expect(cluster.state<account>("bob").cents() == 500, "Bob does not have 500 cents.");
  expect(stage("ann/later") == COMPLETED, "The delayed transfer was not completed.");
  expect(stage("ann/cancelled") == CANCELLED, "The cancelled transfer was not stopped.");
  expect(stage("ann/too-much") == FAILED, "A transfer overdrew the account.");
  expect(stage("ann/refunded") == FAILED, "A transfer to a missing account did not fail.");
  expect(stage("ann/deleted") == UNKNOWN, "The deleted transfer is still there.");
  return problems;
}

/// Whether the schedule pays the branch's rent within a month.
bool pays_rent() {
  touchline::testing::simulation cluster{bank_application(), 1};
  cluster.ask<Open>("account: 'branch'").value();
  cluster.ask<Open>("account: 'landlord'").value();
  cluster.ask<Deposit>("account: 'branch' cents: 250000").value();
  cluster.run_for(std::chrono::days{32});
  return cluster.finish().empty() && cluster.state<account>("landlord").cents() == 250'000;
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test
int main() {
  int status = 0;
  for (const auto& field : touchline::testing::unclassified_fields(bank_application())) {
    std::cerr << field << " needs a `personal` option.\n";
    status = 1;
  }
  for (uint64_t seed = 1; seed <= seeds; ++seed)
    for (const auto& problem : run_transfers(seed)) {
      std::cerr << "seed " << seed << ": " << problem << '\n';
      status = 1;
    }
  if (!pays_rent()) {
    std::cerr << "The rent was not paid.\n";
    status = 1;
  }
  return status;
}
