// Checks that nothing is booked, released, refunded or invoiced twice, and that the courier's limit
// holds. Every seed has an upgrade with a rollback, a restore, a crash and failing services.
//
//   parcels_cluster_test EARLIER_PROGRAM PROGRAM [SEEDS [FIRST_SEED]]
#include "ledger.hpp"

#include <google/protobuf/util/json_util.h>
#include <touchline/cluster_testing.hpp>

#include <functional>
#include <iostream>

namespace {

using namespace parcels;
using namespace std::chrono_literals;
using namespace touchline::testing;
using touchline::make;

/// 1 February 2027, when the depots are billed.
constexpr int64_t month_end_ms = 1'801'440'000'000;
constexpr int64_t timeout_ms = 120'000;

void expect(bool is_true, const std::string& problem) {
  if (!is_true)
    throw std::runtime_error{problem};
}

template <class Message>
Message parse(const std::string& json) {
  Message out;
  expect(google::protobuf::util::JsonStringToMessage(json, &out).ok(), "Unexpected JSON: " + json);
  return out;
}

std::string json_of(const google::protobuf::Message& message) {
  std::string json;
  expect(google::protobuf::util::MessageToJsonString(message, &json).ok(), "Invalid message.");
  return json;
}

/// One seed. Its functions throw if they find a problem.
class trial {
public:
  trial(const cluster_options& options, uint64_t seed)
    : nodes_{options.nodes},
      dice_{seed},
      cluster_{options, seed} {
    cluster_.fake("services.example", 80, [this](const http_request& x) { return serve(x); });
    token_
      = cluster_.run({"token", "create", "shop", "--allow",
                      "parcel.ship,parcel.scan,parcel.get,order.place,order.cancel,depot.get"});
    token_.erase(token_.find('\n'));
  }

  void run() {
    // This gives the depot something to be billed for.
    ship("first");
    scan("first");
    for (const auto& [name, take] : choose_steps()) {
      history += name + '\n';
      take();
      cluster_.wait_for_service();
      work();
    }
    ship("last");
    scan("last");
    check();
  }

  /// The steps so far, and the requests to the services.
  std::string history;

private:
  using named_step = std::pair<std::string, std::function<void()>>;

  /// The seed's next choice, from a linear congruential generator.
  uint32_t below(size_t limit) {
    dice_ = (dice_ * 6'364'136'223'846'793'005U) + 1'442'695'040'888'963'407U;
    return static_cast<uint32_t>((dice_ >> 33U) % limit);
  }

  // -- the operator and the faults ----------------------------------------------------------------

  std::vector<named_step> choose_steps() {
    const auto node = below(nodes_) + 1;
    std::vector<named_step> steps{
      {"upgrade one node", [this, node] { cluster_.upgrade(crash(node)); }},
      {"roll back", [this, node] { cluster_.roll_back(maybe_crash(node)); }}};
    for (uint32_t next = 1; next <= nodes_; ++next)
      steps.emplace_back("upgrade", [this, next] { cluster_.upgrade(maybe_crash(next)); });
    steps.emplace_back("finish the upgrade", [this] {
      cluster_.wait_for_service();
      may_screen_ = true;
      cluster_.finish_upgrade();
    });

    // The restore comes after the rollback, with the earlier release, or at the end.
    const auto is_early = below(3) == 0;
    const auto restore_at = is_early ? 2 : static_cast<uint32_t>(steps.size());
    steps.insert(steps.begin() + restore_at, {"restore", [this, is_early] { restore(is_early); }});
    steps.insert(steps.begin() + below(restore_at + 1), {"back up", [this] { back_up(); }});
    if (nodes_ > 1)
      steps.insert(steps.begin() + below(steps.size()), {"isolate a node", [this] { isolate(); }});
    return steps;
  }

  /// Kills a node while it works, instead of letting the next step stop it.
  uint32_t crash(uint32_t node) {
    cluster_.kill(node, 1us * (below(200'000) + 1));
    cluster_.run_for(1ms * (250 + below(500)));
    return node;
  }

  uint32_t maybe_crash(uint32_t node) { return below(2) == 0 ? crash(node) : node; }

  void isolate() {
    const auto node = below(nodes_) + 1;
    for (const auto is_broken : {true, false}) {
      for (uint32_t other = 1; other <= nodes_; ++other)
        if (other != node)
          cluster_.set_link(node, other, {.is_broken = is_broken});
      cluster_.run_for(is_broken ? 1ms * below(1'500) : 0ms);
    }
  }

  void back_up() {
    cluster_.back_up();
    since_backup_.clear();
  }

  /// The month ends between the backup and the restore, so the billing run is repeated too.
  void restore(bool is_earlier) {
    cluster_.run_for(1ms * (month_end_ms - cluster_.now_ms()));
    wait_until("The depot was not billed.", [&] { return !services_.actions("invoice").empty(); });
    if (is_earlier)
      cluster_.restore_earlier();
    else
      cluster_.restore();
    // The restored cluster need not know the bookings that were made after the backup.
    bookings_to_release_.clear();
    cluster_.wait_for_service();
    cluster_.run({"shell", "--yes", "--command", "effects resume"});
    for (const auto& lost : since_backup_)
      send(lost);
  }

  // -- the clients --------------------------------------------------------------------------------

  /// Begins something that a later step ends, so that workflows are open across every step.
  void work() {
    if (!unfinished_.empty() && below(2) == 0) {
      unfinished_.back()();
      unfinished_.pop_back();
    }
    const auto name = std::to_string(stages_.size());
    const auto choice = below(4);
    if (choice == 0) {
      ship("lost-" + name, 1);
    } else if (choice == 1) {
      place_order(name);
      unfinished_.emplace_back([this, name] { command("DELETE", "orders/" + name); });
    } else {
      ship("scanned-" + name);
      unfinished_.emplace_back([this, name] { scan("scanned-" + name); });
    }
  }

  Ship parcel(const std::string& name, uint32_t scan_seconds = 0) {
    stages_[name] = Parcel::REFUNDED;
    return make<Ship>(
      {.parcel = name, .depot = "north", .cents = 500, .scan_seconds = scan_seconds});
  }

  void ship(const std::string& name, uint32_t scan_seconds = 0) {
    command("PUT", "parcels/" + name, json_of(parcel(name, scan_seconds)));
  }

  void scan(const std::string& name) {
    stages_[name] = Parcel::SCANNED;
    command("POST", "parcels/" + name + "/scans", "{}");
  }

  void place_order(const std::string& name) {
    command("PUT", "orders/" + name,
            json_of(make<PlaceOrder>({.parcels = {parcel("a-" + name), parcel("b-" + name)}})));
  }

  void command(const std::string& method, const std::string& path, const std::string& body = {}) {
    const auto id = "command-" + std::to_string(++commands_);
    send(since_backup_.emplace_back(
      method, "/v1/" + path, std::map<std::string, std::string>{{"idempotency-key", id}}, body));
  }

  /// Tries the nodes until the answer is final.
  std::string send(http_request request) {
    request.headers["authorization"] = "Bearer " + token_;
    const auto name = request.method + ' ' + request.target;
    history += name + '\n';
    http_response response;
    wait_until(name + " was not answered.", [&] {
      response = cluster_.request(below(nodes_) + 1, request);
      return !std::set{0, 429, 503, 504}.contains(response.status);
    });
    expect(response.status < 300, name + " returned " + response.body);
    return response.body;
  }

  void wait_until(const std::string& problem, const std::function<bool()>& is_done) {
    for (const auto end_ms = cluster_.now_ms() + timeout_ms; !is_done(); cluster_.run_for(250ms))
      expect(cluster_.now_ms() < end_ms, problem);
  }

  // -- the couriers, the payment service and customs ----------------------------------------------

  /// One request in 16 fails, and another one loses its response.
  http_response serve(const http_request& request) {
    const auto fate = below(16);
    history += "  " + std::to_string(cluster_.now_ms()) + ' ' + request.target + ' ' + request.body
               + (fate < 2 ? " fails\n" : "\n");
    if (request.target == "/courier")
      services_.note_courier_request(cluster_.now_ms());
    if (fate == 0)
      return {500};
    const auto action = action_of(request);
    services_.act(action, request.headers.at("idempotency-key"));
    if (action.starts_with("book "))
      bookings_to_release_.insert(action.substr(action.find(' ') + 1));
    if (action.starts_with("release "))
      bookings_to_release_.erase(action.substr(action.find(' ') + 1));
    if (fate == 1)
      return {};
    return {200, request.target == "/courier" ? json_of(make<Booking>({.booking = action})) : "{}"};
  }

  std::string action_of(const http_request& request) const {
    if (request.target == "/courier")
      return ledger::action_of(parse<CourierRequest>(request.body));
    if (request.target == "/refunds")
      return "refund " + parse<Refund>(request.body).parcel();
    if (request.target == "/invoices")
      return "invoice " + parse<Invoice>(request.body).depot();
    expect(may_screen_, "A parcel was screened before the upgrade was finished.");
    return "screen " + parse<GetParcel>(request.body).parcel();
  }

  // -- the result ---------------------------------------------------------------------------------

  void check() {
    for (const auto& finish : unfinished_)
      finish();
    int64_t scanned = 0;
    for (const auto& [name, stage] : stages_) {
      Parcel status;
      wait_until(name + " has the wrong stage, or was not refunded.", [&] {
        status = parse<Parcel>(send({.target = "/v1/parcels/" + name}));
        return status.stage() == stage && (stage == Parcel::SCANNED || is_undone(name));
      });
      if (stage != Parcel::SCANNED)
        continue;
      ++scanned;
      expect(status.booking() == "book " + name + "/hare", name + " has the wrong booking.");
      expect(!services_.has("refund " + name) && !services_.has("release " + name + "/hare"),
             name + " was scanned, but also released or refunded.");
    }
    wait_until("The depot's count is wrong.", [&] {
      return parse<Depot>(send({.target = "/v1/depots/north"})).parcels() == scanned;
    });
    expect(services_.has("screen last"), "The new release does not screen parcels.");
    for (const auto& problem : services_.problems())
      throw std::runtime_error{problem};
  }

  bool is_undone(const std::string& name) const {
    return services_.has("refund " + name) && !bookings_to_release_.contains(name + "/hare")
           && !bookings_to_release_.contains(name + "/tortoise");
  }

  uint32_t nodes_;
  uint64_t dice_;
  ledger services_;
  /// As "parcel/courier".
  std::set<std::string> bookings_to_release_;
  bool may_screen_ = false;
  std::string token_;
  uint64_t commands_ = 0;
  /// The clients repeat these after the restore, under the same ids.
  std::vector<http_request> since_backup_;
  std::vector<std::function<void()>> unfinished_;
  /// How each parcel must end.
  std::map<std::string, Parcel::Stage> stages_;
  /// It is destroyed first, because its fake uses the other members.
  program_cluster cluster_;
};

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test
int main(int argc, char** argv) {
  constexpr int skipped = 77;
  if (!program_cluster::is_supported())
    return skipped;
  if (argc < 3) {
    std::cerr << "Usage: parcels_cluster_test EARLIER_PROGRAM PROGRAM [SEEDS [FIRST_SEED]]\n";
    return 2;
  }
  const uint64_t seeds = argc > 3 ? std::stoull(argv[3]) : 11;
  const uint64_t first = argc > 4 ? std::stoull(argv[4]) : 1;
  cluster_options options{.program = argv[2],
                          .earlier_program = argv[1],
                          .settings = R"(touchline { partitions = 2 }
                                  effects { services-url = "http://services.example" })",
                          .start_ms = month_end_ms - 240'000};
  uint64_t failures = 0;
  for (auto seed = first; seed < first + seeds; ++seed) {
    // Three nodes take several times as long as one.
    options.nodes = seed % 10 == 1 ? 3 : 1;
    trial x{options, seed};
    try {
      x.run();
    } catch (const std::runtime_error& problem) {
      std::cerr << x.history << "seed " << seed << ": " << problem.what() << '\n';
      ++failures;
    }
  }
  std::cout << seeds - failures << " of " << seeds << " seeds passed.\n";
  return failures == 0 ? 0 : 1;
}
