#include "application.hpp"

#include <curl/curl.h>
#include <google/protobuf/util/json_util.h>
#include <touchline/effect.hpp>
#include <touchline/query.hpp>
#include <touchline/workflow.hpp>

using namespace parcels;
using namespace touchline;
using namespace std::chrono_literals;

// -- depots ---------------------------------------------------------------------------------------

struct depot : entity_for<DepotService, Depot, Depot> {
  static outcome<Count> decide(const state&, const Count& count) {
    return record(make<Depot>({.parcels = 1, .unbilled_cents = count.cents()}));
  }

  static outcome<CloseMonth> decide(const state& totals, const CloseMonth&) {
    return record(make<Depot>({.unbilled_cents = -totals.unbilled_cents()})).answer_with(totals);
  }

  static void apply(state& totals, const event& added) {
    totals.set_parcels(totals.parcels() + added.parcels());
    totals.set_unbilled_cents(totals.unbilled_cents() + added.unbilled_cents());
  }
};

// -- workflows ------------------------------------------------------------------------------------

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives its caller's arguments

/// Tries each courier in turn, and refunds the parcel unless one of them scans it in time.
task<> ship_parcel(workflow_for<Ship>& w, Ship ship) {
  if (ship.depot().empty() || ship.cents() <= 0)
    co_return w.fail(INVALID_ARGUMENT, "A parcel needs a depot and a price.");
  w.status() = make<Parcel>({.parcel = ship.parcel(), .depot = ship.depot()});
  w.on_failure([](Parcel& status, const refusal&) { status.set_stage(Parcel::REFUNDED); });
  w.compensate(make<Refund>({.parcel = ship.parcel(), .cents = ship.cents()}));
  w.answer(w.status());
#ifdef RELEASE_2
  if (w.since(2))
    co_await w.require(make<Screen>({.parcel = ship.parcel()}));
#endif
  const auto timeout = ship.scan_seconds() != 0 ? ship.scan_seconds() * 1s : 72h;
  for (const std::string courier : {"hare", "tortoise"}) {
    // The release is added first, because a cancellation can abandon a booking that has been made.
    const auto release = w.compensate(make<CourierRequest>({ship.parcel(), courier, true}));
    const auto booked = co_await w.call(make<CourierRequest>({ship.parcel(), courier, false}));
    if (!booked) {
      release.dismiss();
      continue;
    }
    w.status().set_stage(Parcel::BOOKED);
    w.status().set_courier(courier);
    w.status().set_booking(booked->booking());
    if (const auto scan = co_await w.signal<Scan>(timeout)) {
      w.commit();
      w.status().set_stage(Parcel::SCANNED);
      scan.answer();
      co_await w.call(make<Count>({.depot = ship.depot(), .cents = ship.cents()}), no_timeout);
      co_return;
    }
    w.status().set_late(true);
    co_await release.run();
  }
  co_return w.fail(CONFLICT, "No courier has collected the parcel.");
}

/// A cancellation reaches the parcels that have not been scanned, and their results still count.
task<> run_order(workflow_for<PlaceOrder>& w, PlaceOrder order) {
  w.on_failure([](Order& status, const refusal&) { status.set_cancelled(true); });
  std::vector<child_workflow<Ship>> children;
  for (const auto& ship : order.parcels())
    children.push_back(w.start(ship));
  w.answer(w.status());
  for (const auto results = co_await w.all(children); const auto& result : results)
    if (result)
      w.status().set_scanned(w.status().scanned() + 1);
    else
      w.status().set_refunded(w.status().refunded() + 1);
}

task<> run_billing(workflow_for<Bill>& w, Bill bill) {
  for (const auto& name : bill.depots()) {
    const auto month = co_await w.call(make<CloseMonth>({.depot = name}), no_timeout);
    if (month && month->unbilled_cents() != 0)
      co_await w.call(make<Invoice>({name, bill.period(), month->unbilled_cents()}));
  }
}

// NOLINTEND(performance-unnecessary-value-param)

// -- effects --------------------------------------------------------------------------------------

static size_t collect(char* bytes, size_t, size_t count, void* response) {
  static_cast<std::string*>(response)->append(bytes, count);
  return count;
}

/// Posts a message as JSON. The service acts once for each idempotency key, so every unclear
/// outcome can be retried.
template <class Effect>
result_of_call<Effect> post(const char* path, const Effect& call, const effect_attempt& attempt) {
  const auto key = "Idempotency-Key: " + attempt.idempotency_key;
  const std::shared_ptr<CURL> curl{curl_easy_init(), curl_easy_cleanup};
  const std::shared_ptr<curl_slist> header{curl_slist_append({}, key.c_str()), curl_slist_free_all};
  std::string body, response;
  if (!curl || !header || !google::protobuf::util::MessageToJsonString(call, &body).ok())
    return try_again("The request could not be prepared.");
  curl_easy_setopt(curl.get(), CURLOPT_URL, (attempt.setting("services-url") + path).c_str());
  curl_easy_setopt(curl.get(), CURLOPT_NOPROXY, "127.0.0.1");
  curl_easy_setopt(curl.get(), CURLOPT_HTTPHEADER, header.get());
  curl_easy_setopt(curl.get(), CURLOPT_POSTFIELDS, body.c_str());
  curl_easy_setopt(curl.get(), CURLOPT_WRITEFUNCTION, collect);
  curl_easy_setopt(curl.get(), CURLOPT_WRITEDATA, &response);
  curl_easy_setopt(curl.get(), CURLOPT_TIMEOUT_MS, static_cast<long>(attempt.timeout.count()));
  curl_easy_setopt(curl.get(), CURLOPT_NOSIGNAL, 1L);
  if (const auto code = curl_easy_perform(curl.get()); code != CURLE_OK)
    return try_again(curl_easy_strerror(code));
  long status = 0;
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status == 409)
    return refuse(CONFLICT, response);
  reply_of<Effect> reply;
  if (status != 200 || !google::protobuf::util::JsonStringToMessage(response, &reply).ok())
    return try_again("Unexpected response, HTTP " + std::to_string(status) + ": " + response);
  return reply;
}

// -- the application ------------------------------------------------------------------------------

application parcels_application() {
  application app{"parcels", parcels_messages()};
  app.version("1.0.0").setting("services-url").entity<depot>().workflow<run_billing>();
  app.workflow<ship_parcel>({.cancelled_by = number_of<CancelParcel>});
  app.workflow<run_order>({.cancelled_by = number_of<CancelOrder>, .cancel_timeout = no_timeout});
  // With these keys, work that is repeated after a restore does not book, refund or invoice again.
  effect_options courier{.timeout = 10s, .rate = {5, 1s}, .key = "{parcel}/{courier}/{release}"};
  app.effect<CourierRequest>(std::bind_front(post<CourierRequest>, "/courier"), courier);
  app.effect<Refund>(std::bind_front(post<Refund>, "/refunds"), {.key = "{parcel}"});
  app.effect<Invoice>(std::bind_front(post<Invoice>, "/invoices"), {.key = "{depot}/{period}"});
  constexpr view<Parcel> late_parcels{"late-parcels"};
  app.view(late_parcels, "parcel", [](const std::string& key, const Parcel& parcel) {
    const bool is_late = parcel.late() && parcel.stage() == Parcel::BOOKED;
    return is_late ? rows<Parcel>{{{parcel.depot(), key}, parcel}} : rows<Parcel>{};
  });
  app.list<ListLate>(late_parcels);
  const char* cron = std::getenv("BILLING_CRON");
  app.schedule("billing", make<Bill>({"{date}T{time}", {"north", "south"}}),
               cron ? cron : "@monthly");
#ifdef RELEASE_2
  app.version("1.1.0").revision(2, "1.1.0");
  app.effect<Screen>(std::bind_front(post<Screen>, "/screenings"), {.key = "{parcel}"});
#endif
  return app;
}
