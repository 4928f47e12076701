// A view with 100 rows for each entity, under random keys. Run it twice: first to fill an empty
// folder, and then without ENTITIES to measure a restart.
//
//   bench_views FOLDER PORT [ENTITIES]
#include "bench_view_messages.hpp"

#include <touchline/node.hpp>
#include <touchline/query.hpp>

#include <deque>
#include <fstream>
#include <iostream>
#include <random>
#include <thread>

namespace {

using namespace orders;
using namespace std::chrono_literals;

constexpr uint32_t products = 100'000;
constexpr touchline::view<Order> by_product{"by-product"};

struct order {
  static constexpr std::string_view kind = "order";
  using state = Order;
  using event = Order;
  using messages = touchline::message_list<Order>;

  static touchline::decided<Order> decide(const Order&, const Order& x, const touchline::header&) {
    return touchline::decision<Order>{}.record(x);
  }
  static void apply(Order& current, const Order& x) { current = x; }
};

touchline::rows<Order> rows_by_product(const std::string& key, const Order& x) {
  Order row;
  row.set_order(key);
  touchline::rows<Order> out;
  for (const auto product : x.products())
    out.push_back({product, row});
  return out;
}

template <class Function>
double seconds_of(const Function& run) {
  const auto began = std::chrono::steady_clock::now();
  run();
  return std::chrono::duration<double>{std::chrono::steady_clock::now() - began}.count();
}

void place_orders(touchline::client& client, unsigned long count) {
  // NOLINTNEXTLINE(bugprone-random-generator-seed): every run must get the same keys
  std::mt19937 random{1};
  std::deque<std::future<touchline::client_result<Order>>> replies;
  for (unsigned long i = 1; i <= count; ++i) {
    Order x;
    x.set_order(std::to_string(i));
    while (x.products_size() < 100)
      x.add_products(static_cast<uint32_t>(random() % products));
    for (replies.push_back(client.ask_async(x)); replies.size() > (i < count ? 256 : 0);
         replies.pop_front())
      replies.front().get().value();
  }
}

uint64_t rows_when_built(touchline::client& client) {
  for (int attempts = 1;; ++attempts) {
    const auto all = client.ask(ListOrders{});
    if (all || attempts == 200)
      return all.value().total();
    std::cerr << all.error().text.text() << '\n';
    std::this_thread::sleep_for(1s);
  }
}

} // namespace

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: bench_views FOLDER PORT [ENTITIES]\n";
    return 2;
  }
  const auto folder = std::filesystem::absolute(argv[1]);
  std::filesystem::create_directories(folder);
  std::ofstream{folder / "orders.conf"} << "touchline {\n  data-directory = " << folder / "data"
                                        << "\n}\nfront {\n  listen = \"127.0.0.1:" << argv[2]
                                        << "\"\n}\n";
  touchline::application app{"orders", bench_view_messages()};
  app.entity<order>().view(by_product, "order", rows_by_product).list<ListOrders>(by_product);

  std::optional<touchline::node> node;
  uint64_t count = 0;
  const auto until_first_page = seconds_of([&] {
    node.emplace(std::move(touchline::node::start(app, {folder / "orders.conf"}).value()));
    place_orders(node->client(), argc > 3 ? std::stoul(argv[3]) : 0);
    count = rows_when_built(node->client());
  });
  std::cout << count << " rows; first page after " << until_first_page << " s\n";
  std::cout << "1,000 pages of random products: " << seconds_of([&node] {
    // NOLINTNEXTLINE(bugprone-random-generator-seed): every run must get the same keys
    std::mt19937 random{2};
    ListOrders list;
    for (int i = 0; i < 1'000; ++i) {
      list.set_product(static_cast<uint32_t>(random() % products));
      node->client().ask(list).value();
    }
  }) << " s\n";
  std::cout << "counting all rows: " << seconds_of([&node] { rows_when_built(node->client()); })
            << " s\n";
  std::ifstream status{"/proc/self/status"};
  for (std::string line; std::getline(status, line);)
    if (line.starts_with("Rss"))
      std::cout << line << '\n';
}
