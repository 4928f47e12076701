// Checks that no card is charged twice and no hold is lost while nodes crash and payments fail.
//
//   booking_simulation_test [SEEDS [FIRST_SEED]]
#include "application.hpp"

#include <touchline/testing.hpp>

#include <iostream>
#include <map>
#include <set>

namespace {

using namespace booking;
using namespace std::chrono_literals;
using namespace touchline::testing;

/// A cluster with a show of ten seats, and a payment service. Each booking has a card of its name.
class box_office {
public:
  explicit box_office(uint64_t seed) : cluster{booking_application(), seed} {
    cluster.fake<Charge>(
      [this](const Charge& charge, const effect_attempt& attempt) -> result_of_call<Charge> {
        if (charge.card() == "declined")
          return touchline::refuse(touchline::CONFLICT, "The card was declined.");
        payments_[charge.card()].insert(attempt.idempotency_key);
        return make<Receipt>({.payment = attempt.idempotency_key});
      });
    cluster.fake<Refund>([this](const Refund& refund, const effect_attempt&) {
      refunds_.insert(refund.payment());
      return result_of_call<Refund>{};
    });
    cluster.ask<OpenShow>("show: 'hamlet' seats: 10 cents: 2500").value();
  }

  sent<Hold> hold(const std::string& name) {
    return cluster.send<Hold>("show: 'hamlet' seats: 2 customer: 'ann' booking: '" + name + "'");
  }

  sent<Pay> pay(const std::string& name) {
    return cluster.send<Pay>("booking: '" + name + "' card: '" + name + "'");
  }

  void expect(bool is_true, const std::string& problem) {
    if (!is_true)
      problems.push_back(problem);
  }

  /// A confirmed booking is paid once. Any other is not charged, or is refunded.
  void expect_end(const std::string& name, bool is_confirmed) {
    const auto stage = cluster.status<Booking>("booking/" + name).stage();
    expect(stage == (is_confirmed ? Booking::CONFIRMED : Booking::RELEASED),
           name + " has the wrong stage.");
    const auto& charges = payments_[name];
    expect(charges.size() <= 1, name + " was charged twice.");
    const auto is_paid = !charges.empty() && !refunds_.contains(*charges.begin());
    expect(is_paid == is_confirmed, name + (is_paid ? " was not refunded." : " was not paid for."));
  }

  size_t refunds() const { return refunds_.size(); }

  simulation cluster;
  std::vector<std::string> problems;

private:
  /// The idempotency keys that each card was charged with.
  std::map<std::string, std::set<std::string>> payments_;
  std::set<std::string> refunds_;
};

void run_bookings(box_office& office) {
  auto& cluster = office.cluster;
  for (const auto hold : {office.hold("paid"), office.hold("impatient"), office.hold("declined"),
                          office.hold("undecided"), office.hold("forgotten")})
    office.expect(cluster.wait(hold).has_value(), "A hold was refused.");
  office.expect(!cluster.wait(office.hold("too-late")), "The show was overbooked.");
  office.expect(cluster.state<show>("hamlet").holds_size() == 5, "A hold was lost.");
  office.expect(cluster.ask<ListShows>("").value().total() == 0, "A full show is on offer.");

  const auto paid = office.pay("paid");
  const auto first_click = office.pay("impatient");
  const auto second_click = office.pay("impatient");
  const auto declined = office.pay("declined");
  const auto undecided = office.pay("undecided");
  // Depending on the seed, this arrives before, during or after the payment.
  cluster.run_for(100ms);
  const auto is_cancelled = cluster.ask<Cancel>("booking: 'undecided'").has_value();
  office.expect(cluster.wait(paid).has_value(), "A payment was refused.");
  const auto is_first = cluster.wait(first_click).has_value();
  office.expect(cluster.wait(second_click).has_value() != is_first,
                "Exactly one of two payments must succeed.");
  office.expect(!cluster.wait(declined), "A declined card was accepted.");
  office.expect(cluster.wait(undecided).has_value() != is_cancelled,
                "Either the payment or the cancellation must succeed.");

  cluster.run_for(1h);
  office.expect_end("paid", true);
  office.expect_end("impatient", true);
  office.expect_end("undecided", !is_cancelled);
  for (const auto* name : {"declined", "forgotten", "too-late"})
    office.expect_end(name, false);
  const auto seats = cluster.state<show>("hamlet");
  office.expect(seats.holds().empty(), "A hold was never released.");
  office.expect(seats.sold() == (is_cancelled ? 4 : 6) && seats.available() + seats.sold() == 10,
                "The seats do not add up.");
  const auto offers = cluster.ask<ListShows>("").value();
  office.expect(offers.total() == 1 && offers.shows(0).available() == seats.available(),
                "The free seats are not on offer.");
  office.expect(cluster.ask<ListBookings>("customer: 'ann'").value().bookings_size() == 6,
                "A booking is not listed.");
  office.expect(cluster.ask<GetSpending>("customer: 'ann'").value().cents()
                  == seats.sold() * 2'500L,
                "The spending does not add up.");

  cluster.run_for(30 * 24h);
  office.expect(cluster.progress("booking/paid").stage == workflow_stage::expired,
                "A finished booking did not expire.");
  office.expect(cluster.ask<ListBookings>("customer: 'ann'").value().bookings().empty(),
                "An expired booking is still listed.");
  for (const auto& problem : cluster.finish())
    office.problems.push_back(problem);
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test
int main(int argc, char** argv) {
  const uint64_t seeds = argc > 1 ? std::stoull(argv[1]) : 10;
  const uint64_t first = argc > 2 ? std::stoull(argv[2]) : 1;
  const auto unclassified = unclassified_fields(booking_application());
  for (const auto& field : unclassified)
    std::cerr << field << " needs a `personal` option.\n";
  size_t refunds = 0;
  for (auto seed = first; seed < first + seeds; ++seed) {
    box_office office{seed};
    if (seed % 5 == 0)
      office.cluster.crash({.times = always});
    run_bookings(office);
    refunds += office.refunds();
    if (office.problems.empty())
      continue;
    std::cerr << office.cluster.trace();
    for (const auto& problem : office.problems)
      std::cerr << "seed " << seed << ": " << problem << '\n';
    return 1;
  }
  std::cout << seeds << " seeds passed, with " << refunds << " refunds.\n";
  return unclassified.empty() ? 0 : 1;
}
