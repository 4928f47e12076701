// Checks that bookings go on, and that no card is charged twice, while a cluster is upgraded,
// restored, resized and switched off.
//
//   booking_cluster_test EARLIER_PROGRAM PROGRAM [SEEDS [FIRST_SEED]]
#include "booking_messages.hpp"

#include <google/protobuf/util/json_util.h>
#include <touchline/cluster_testing.hpp>

#include <iostream>
#include <set>

namespace {

using namespace booking;
using namespace touchline::testing;

template <class Message>
Message parse(const std::string& json) {
  Message out;
  if (!google::protobuf::util::JsonStringToMessage(json, &out).ok())
    throw std::runtime_error{"Unexpected JSON: " + json};
  return out;
}

/// Piece N holds a seat as booking N, and pays for booking N - 1 with card N - 1. So a workflow is
/// open across every step of the trial.
class box_office : public workload {
public:
  void set_up(program_cluster& cluster) override {
    cluster.fake("payments.example", 80, [this](const http_request& request) {
      const auto& key = request.headers.at("idempotency-key");
      charges_[std::stoull(parse<Charge>(request.body).card())].insert(key);
      return http_response{200, R"({"payment": "paid"})"};
    });
    token_ = cluster.run(
      {"token", "create", "kiosk", "--allow", "show.open,show.get,booking.hold,booking.pay"});
    token_.erase(token_.find('\n'));
    // The seats are held for longer than any trial lasts.
    ask(cluster, 1, "PUT", "shows/hamlet", R"({"seats": 100000, "cents": 1, "hold_seconds": 3e9})")
      .value();
  }

  outcome work(program_cluster& cluster, uint32_t node, uint64_t number) override {
    const auto held = ask(cluster, node, "PUT", "bookings/" + std::to_string(number),
                          R"({"show": "hamlet", "seats": 1, "customer": "ann"})");
    if (!held || number == 1)
      return held.map([](const auto&) {});
    const auto open = std::to_string(number - 1);
    return ask(cluster, node, "POST", "bookings/" + open + "/payment",
               R"({"customer": "ann", "card": ")" + open + R"("})")
      .map([](const std::string& json) {
        if (parse<Booking>(json).stage() != Booking::CONFIRMED)
          throw std::runtime_error{"A paid booking is not confirmed: " + json};
      });
  }

  outcome check(program_cluster& cluster, uint32_t node, uint64_t count) override {
    const auto paid = count == 0 ? 0 : count - 1;
    for (uint64_t card = 1; card <= paid; ++card)
      if (charges_[card].size() != 1)
        throw std::runtime_error{"Card " + std::to_string(card) + " was not charged exactly once."};
    return ask(cluster, node, "GET", "shows/hamlet").map([&](const std::string& json) {
      const auto seats = parse<Show>(json);
      if (seats.sold() != paid || seats.holds().size() != count - paid
          || (count > 0 && !seats.holds().contains(std::to_string(count))))
        throw std::runtime_error{"After " + std::to_string(count) + " bookings, the show is "
                                 + json};
    });
  }

  /// The operator refunds the payments that the restored cluster does not know.
  void after_restore(program_cluster& cluster, uint64_t count) override {
    charges_.erase(charges_.lower_bound(count), charges_.end());
    cluster.run({"shell", "--yes", "--command", "effects resume"});
  }

private:
  tl::expected<std::string, std::string> ask(program_cluster& cluster, uint32_t node,
                                             const std::string& method, const std::string& path,
                                             const std::string& body = {}) const {
    http_request request{method, "/v1/" + path, {{"authorization", "Bearer " + token_}}, body};
    if (method != "GET")
      request.headers["idempotency-key"] = std::to_string(std::hash<std::string>{}(path));
    const auto response = cluster.request(node, request);
    const auto text
      = method + ' ' + path + " returned " + std::to_string(response.status) + ' ' + response.body;
    if (std::set{0, 429, 503, 504}.contains(response.status))
      return tl::unexpected{text};
    if (response.status >= 300)
      throw std::runtime_error{text};
    return response.body;
  }

  std::string token_;
  /// The idempotency keys with which each card was charged.
  std::map<uint64_t, std::set<std::string>> charges_;
};

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test
int main(int argc, char** argv) {
  constexpr int skipped = 77;
  if (!program_cluster::is_supported())
    return skipped;
  if (argc < 3) {
    std::cerr << "Usage: booking_cluster_test EARLIER_PROGRAM PROGRAM [SEEDS [FIRST_SEED]]\n";
    return 2;
  }
  const uint64_t seeds = argc > 3 ? std::stoull(argv[3]) : 6;
  const uint64_t first = argc > 4 ? std::stoull(argv[4]) : 1;
  const trial_options options{.cluster
                              = {.program = argv[2], .earlier_program = argv[1], .settings = R"(
      touchline { partitions = 2 }
      effects {
        payments-url = "http://payments.example"
        payments-key = "test-key"
      })"},
                              .make_workload = [] { return std::make_unique<box_office>(); }};
  for (auto seed = first; seed < first + seeds; ++seed)
    if (const auto result = run_trial(options, seed); !result.problem.empty()) {
      std::cerr << result.report;
      return 1;
    }
  std::cout << seeds << " seeds passed.\n";
}
