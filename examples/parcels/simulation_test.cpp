// Checks parcels, orders and billing while nodes crash and the couriers fail.
//
//   parcels_simulation_test [SEEDS [FIRST_SEED]]
#include "application.hpp"
#include "ledger.hpp"

#include <touchline/testing.hpp>

#include <iostream>

namespace {

using namespace parcels;
using namespace std::chrono_literals;
using namespace touchline::testing;
using touchline::effect_attempt;
using touchline::make;
using touchline::result_of_call;
using names = std::set<std::string>;

/// A cluster with couriers and a payment service. The hare refuses the parcel "bulky".
class shipper {
public:
  explicit shipper(uint64_t seed) : cluster{parcels_application(), seed} {
    cluster.fake<CourierRequest>(
      [this](const CourierRequest& x,
             const effect_attempt& attempt) -> result_of_call<CourierRequest> {
        services.note_courier_request(cluster.now_ms());
        if (ledger::action_of(x) == "book bulky/hare")
          return touchline::refuse(touchline::CONFLICT, "The parcel is too large.");
        services.act(ledger::action_of(x), attempt.idempotency_key);
        return Booking{};
      });
    cluster.fake<Refund>([this](const Refund& x, const effect_attempt& attempt) {
      services.act("refund " + x.parcel(), attempt.idempotency_key);
      return result_of_call<Refund>{};
    });
    cluster.fake<Invoice>([this](const Invoice& x, const effect_attempt& attempt) {
      services.act("invoice " + x.depot() + ' ' + std::to_string(x.cents()),
                   attempt.idempotency_key);
      return result_of_call<Invoice>{};
    });
  }

  static Ship parcel(const std::string& name) {
    return make<Ship>({.parcel = name, .depot = "north", .cents = 500});
  }

  void place(const std::string& name, const names& parcels) {
    auto order = make<PlaceOrder>({.order = name});
    for (const auto& x : parcels)
      *order.add_parcels() = parcel(x);
    cluster.ask(order).value();
  }

  void expect(bool is_true, const std::string& what) {
    if (!is_true)
      problems.push_back("Expected that " + what + '.');
  }

  ledger services;
  simulation cluster;
  std::vector<std::string> problems;
};

void ship_for_a_month(shipper& x) {
  auto& cluster = x.cluster;
  for (const auto* name : {"quick", "slow", "lost"})
    cluster.ask(shipper::parcel(name)).value();
  x.place("o", {"a", "b"});
  x.place("hasty", {"c"});
  x.expect(cluster.ask<CancelOrder>("order: 'hasty'").value().refunded() == 1,
           "c is cancelled at once");
  cluster.run_for(1h);
  cluster.ask<Scan>("parcel: 'quick'").value();
  cluster.ask<Scan>("parcel: 'a'").value();
  const auto order = cluster.ask<CancelOrder>("order: 'o'").value();
  x.expect(order.cancelled() && order.scanned() == 1 && order.refunded() == 1,
           "only b is cancelled");

  cluster.run_for(72h);
  x.expect(cluster.ask<ListLate>("depot: 'north'").value().total() == 2, "two parcels are late");
  cluster.ask<Scan>("parcel: 'slow'").value();
  x.expect(cluster.status<Parcel>("parcel/slow").courier() == "tortoise",
           "another courier is booked");
  x.expect(x.services.actions("release slow") == names{"release slow/hare"},
           "the slow courier is released");

  cluster.run_for(32 * 24h);
  x.expect(cluster.ask<ListLate>("depot: 'north'").value().total() == 0, "no parcel is late");
  x.expect(cluster.ask<GetDepot>("depot: 'north'").value().parcels() == 3,
           "three parcels are counted");
  x.expect(x.services.actions("refund") == names{"refund b", "refund c", "refund lost"},
           "b, c and lost are refunded");
  x.expect(x.services.actions("invoice") == names{"invoice north 1500"}, "the depot is billed");
}

/// The chosen key would hide a second call from the courier, so this counts the calls themselves.
void release_each_slow_courier_once(shipper& x) {
  simulation cluster{parcels_application(), 1, {.faults = false}};
  std::vector<std::string> calls;
  cluster.fake<CourierRequest>([&](const CourierRequest& request, const effect_attempt&) {
    calls.push_back(ledger::action_of(request));
    return Booking{};
  });
  cluster.fake<Refund>([&](const Refund&, const effect_attempt&) {
    calls.emplace_back("refund");
    return result_of_call<Refund>{};
  });
  cluster.ask(shipper::parcel("p")).value();
  cluster.run_for(7 * 24h);
  x.expect(calls
             == std::vector<std::string>{"book p/hare", "release p/hare", "book p/tortoise",
                                         "release p/tortoise", "refund"},
           "each slow courier is released once");
}

/// The order has more parcels than the couriers accept in a second.
void cancel_as_an_operator(shipper& x, std::chrono::milliseconds delay) {
  const names parcels{"bulky", "d", "e", "f", "g", "h", "i"};
  x.place("large", parcels);
  x.cluster.run_for(delay);
  x.expect(x.cluster.cancel("order/large").has_value(), "the cancellation is accepted");
  x.cluster.run_for(1h);
  const auto order = x.cluster.status<Order>("order/large");
  x.expect(order.cancelled() && order.refunded() == parcels.size(), "the order is refunded");
  for (const auto& name : parcels) {
    x.expect(x.cluster.progress("parcel/" + name).stage == workflow_stage::cancelled
               && x.services.has("refund " + name),
             name + " is cancelled with its order");
    for (const auto* courier : {"/hare", "/tortoise"})
      x.expect(!x.services.has("book " + (name + courier))
                 || x.services.has("release " + (name + courier)),
               name + courier + " is released");
  }
  if (x.services.has("book bulky/tortoise"))
    x.expect(!x.services.has("release bulky/hare"), "a courier that has refused is not released");
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test
int main(int argc, char** argv) {
  const uint64_t seeds = argc > 1 ? std::stoull(argv[1]) : 10;
  const uint64_t first = argc > 2 ? std::stoull(argv[2]) : 1;
  for (auto seed = first; seed < first + seeds; ++seed) {
    shipper x{seed};
    if (seed % 5 == 0)
      x.cluster.crash({.times = always});
    ship_for_a_month(x);
    cancel_as_an_operator(x, seed % 2 == 0 ? 300ms : 10min);
    if (seed == first)
      release_each_slow_courier_once(x);
    for (const auto& found : {x.services.problems(), x.cluster.finish()})
      x.problems.insert(x.problems.end(), found.begin(), found.end());
    if (x.problems.empty())
      continue;
    std::cerr << x.cluster.trace();
    for (const auto& problem : x.problems)
      std::cerr << "seed " << seed << ": " << problem << '\n';
    return 1;
  }
  std::cout << seeds << " seeds passed.\n";
}
