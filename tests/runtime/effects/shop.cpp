// An application whose effects ask a service that the test plays; see shop_cluster.mjs.
#include "shop_messages.hpp"

#include <touchline/effect.hpp>
#include <touchline/workflow.hpp>

#include <array>
#include <cstdlib>
#include <stdexcept>

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace shop {
namespace {

using namespace std::chrono_literals;
using touchline::effect_attempt;

/// Sends a line and returns the service's answer, or nothing if it is stopped first.
std::string ask_service(const std::string& path, const std::string& line,
                        const std::stop_token& stop) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  pollfd link{::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0), POLLIN, 0};
  std::array<char, 1'000> answer{};
  ssize_t size = 0;
  if (::connect(link.fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0
      && ::write(link.fd, line.data(), line.size()) > 0) {
    while (!stop.stop_requested() && ::poll(&link, 1, 20) <= 0)
      continue;
    size = ::recv(link.fd, answer.data(), answer.size(), MSG_DONTWAIT);
  }
  ::close(link.fd);
  return {answer.data(), static_cast<size_t>(std::max<ssize_t>(size, 0))};
}

/// The order "stubborn" ignores its stop token, and "last-minute" succeeds when it is stopped.
template <class Message>
touchline::result_of_call<Message> call_service(const Message& request,
                                                const effect_attempt& attempt) {
  std::string line = Message::descriptor()->name();
  for (const auto& field : {request.order(), request.customer().name(), attempt.idempotency_key,
                            attempt.setting("api-key"), attempt.setting("currency")})
    line.append("\t").append(field);
  const auto answer = ask_service(attempt.setting("service"), line,
                                  request.order() == "stubborn" ? std::stop_token{} : attempt.stop);
  if (answer == "ok" || request.order() == "last-minute")
    return Receipt{};
  if (answer.starts_with("Declined"))
    return touchline::refuse(touchline::CONFLICT,
                             touchline::phrase{"shop.declined", "{answer}", {{"answer", answer}}});
  throw std::runtime_error{answer};
}

template <class Message>
Message request_for(const Place& place) {
  Message request;
  request.set_order(place.order());
  *request.mutable_customer() = place.customer();
  return request;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives its caller's argument.
touchline::task<> handle_order(touchline::workflow<Order>& w, Place place) {
  w.on_failure([](Order& order, const touchline::refusal& why) {
    order.set_stage("failed");
    order.set_failure(why.text.text());
  });
  // These orders get an empty reply, or none.
  if (place.order() == "blank")
    w.answer(Order{});
  if (place.order() == "blank" || place.order() == "silent")
    co_await w.sleep(24h);
  w.status().set_stage("placed");
  w.answer(w.status());
  // Stands for a release that adds a step without `since`.
  if (std::getenv("CARELESS_RELEASE"))
    co_await w.sleep(1s);
  auto step
    = place.is_free() ? w.call(request_for<Notify>(place)) : w.call(request_for<Pay>(place));
  const auto receipt = co_await step;
  if (!receipt)
    co_return w.fail(receipt.error());
  w.compensate(request_for<Notify>(place));
  w.status().set_stage("accepted");
  const auto shipment = co_await w.signal<Ship>();
  shipment.answer(w.status());
  co_await w.call(request_for<Notify>(place));
  w.status().set_stage("shipped");
}

/// BROKEN_SHELVES stands for a release with a faulty handler.
struct shelf {
  static constexpr std::string_view kind = "shelf";
  using state = Shelf;
  using event = Restock;
  using messages = touchline::message_list<Restock>;

  static touchline::decided<event> decide(const state&, const Restock& restock,
                                          const touchline::header&) {
    if (std::getenv("BROKEN_SHELVES"))
      throw std::runtime_error{"The shelf is broken."};
    return touchline::decision<event>{}.record(restock);
  }

  static void apply(state& stock, const event& restock) { stock.add_items(restock.item()); }
};

} // namespace
} // namespace shop

int main(int argc, char** argv) {
  using namespace std::chrono_literals;
  touchline::application app{"shop", shop_messages()};
  // With NOTIFY_RATE, notifications are limited to five a second.
  const touchline::effect_rate rate{std::getenv("NOTIFY_RATE") ? 5U : 0U, 1s};
  app.workflow<shop::handle_order>("order")
    .entity<shop::shelf>()
    .effect<shop::Pay>(shop::call_service<shop::Pay>,
                       {.concurrency = 2, .timeout = 1h, .first_delay = 1h, .longest_delay = 1h})
    .effect<shop::Notify>(shop::call_service<shop::Notify>, {.timeout = 1s,
                                                             .first_delay = 50ms,
                                                             .longest_delay = 100ms,
                                                             .is_safe_to_repeat = true,
                                                             .rate = rate})
    .setting("service")
    .setting("api-key", {.is_secret = true})
    .setting("currency", {.default_value = "GBP"});
  if (const auto* name = std::getenv("EXTRA_SETTING"))
    app.setting(name);
  return touchline::run(app, argc, argv);
}
