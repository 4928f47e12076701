// What a connection sends when, without a connection.
#include "nodes/cluster/peers/peer_outbox.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <deque>
#include <string>
#include <utility>
#include <vector>

using namespace touchline::cluster;

namespace {

constexpr size_t kibibyte = 1'024;

/// A way that takes `delay_ms` in each direction, and carries so much.
struct slow_way {
  int64_t delay_ms = 150;
  int64_t bytes_per_ms = 1'250;

  struct message {
    uint64_t number = 0;
    int64_t arrives_ms = 0;
  };
  std::deque<message> under_way;
  int64_t free_ms = 0;

  void send(uint64_t number, size_t bytes, int64_t now_ms) {
    free_ms = std::max(free_ms, now_ms) + static_cast<int64_t>(bytes) / bytes_per_ms;
    under_way.push_back({number, free_ms + delay_ms});
  }
};

void add_consensus(peer_outbox& to, uint32_t partition, const std::string& bytes) {
  to.place_consensus(partition, bytes.size()).consensus.push_back({partition, 1, bytes});
}

/// What leaves now, put together, in the order in which it arrives.
std::vector<wire_batch> leaving(peer_outbox& from, piece_collector& to, bool in_pieces) {
  std::vector<wire_batch> out;
  for (auto next = from.next(in_pieces, 0); next; next = from.next(in_pieces, 0)) {
    if (auto* whole = std::get_if<wire_batch>(&*next)) {
      out.push_back(std::move(*whole));
      continue;
    }
    std::optional<wire_batch> whole;
    BOOST_TEST_REQUIRE(to.take(std::get<wire_piece>(*next), whole));
    if (whole)
      out.push_back(std::move(*whole));
  }
  return out;
}

} // namespace

BOOST_AUTO_TEST_SUITE(outbox_of_a_connection)

BOOST_AUTO_TEST_CASE(what_is_under_way_follows_what_the_way_carries) {
  constexpr size_t piece = 128 * kibibyte;
  for (int64_t bytes_per_ms : {1'250, 125'000}) {
    slow_way way;
    way.bytes_per_ms = bytes_per_ms;
    sending_window window{256, 8'192 * kibibyte};
    size_t carried = 0;
    int64_t longest_queue_ms = 0;
    constexpr int64_t settled_ms = 10'000;
    constexpr int64_t end_ms = 40'000;
    for (int64_t now = 0; now < end_ms; ++now) {
      while (!way.under_way.empty() && way.under_way.front().arrives_ms + way.delay_ms <= now) {
        window.confirm(way.under_way.front().number, now);
        way.under_way.pop_front();
        carried += now > settled_ms ? piece : 0;
      }
      while (window.is_open(piece))
        way.send(window.send(piece, now), piece, now);
      if (now > settled_ms)
        longest_queue_ms = std::max(longest_queue_ms, way.free_ms - now);
    }
    // Most of what can be carried is, within the limit, and hardly anything waits on the way.
    auto possible = std::min<int64_t>(bytes_per_ms, int64_t{8'192 * kibibyte} / 300);
    BOOST_TEST(static_cast<int64_t>(carried) > possible * (end_ms - settled_ms) * 7 / 10);
    BOOST_TEST(longest_queue_ms < 600);
  }
}

BOOST_AUTO_TEST_CASE(a_way_that_becomes_longer_is_used_as_before) {
  sending_window window{256, 8'192 * kibibyte};
  int64_t now = 0;
  auto send_all = [&](int64_t took_ms) {
    uint64_t last = 0;
    while (window.is_open(64 * kibibyte))
      last = window.send(64 * kibibyte, now);
    now += took_ms;
    window.confirm(last, now);
  };
  for (int i = 0; i < 10; ++i)
    send_all(10);
  BOOST_TEST(window.limit() == 8'192 * kibibyte);
  for (int i = 0; i < 20; ++i)
    send_all(400);
  BOOST_TEST(window.limit() == 8'192 * kibibyte);
}

BOOST_AUTO_TEST_CASE(what_piles_up_leaves_together) {
  peer_outbox outbox{{}};
  piece_collector collector;
  outbox.place(100).requests.push_back({1, "a"});
  outbox.place(100).replies.push_back({2, "b"});
  add_consensus(outbox, 0, "c");
  auto sent = leaving(outbox, collector, true);
  BOOST_TEST_REQUIRE(sent.size() == 1u);
  BOOST_TEST(sent[0].number == 1u);
  BOOST_TEST(
    (sent[0].requests.size() == 1 && sent[0].replies.size() == 1 && sent[0].consensus.size() == 1));
  BOOST_TEST(outbox.waiting_bytes() == 0u);
}

BOOST_AUTO_TEST_CASE(what_is_long_leaves_in_pieces_and_signs_of_life_overtake_it) {
  peer_outbox outbox{{}};
  piece_collector collector;
  const std::string entries(3'000 * kibibyte, 'x');
  add_consensus(outbox, 0, entries);
  auto sent = leaving(outbox, collector, true);
  // The window is full, and the rest waits.
  BOOST_TEST(sent.empty());
  add_consensus(outbox, 1, "a sign of life");
  add_consensus(outbox, 0, "behind its own entries");
  outbox.place_consensus(0, 100, true).consensus.push_back({0, 1, "may overtake them"});
  sent = leaving(outbox, collector, true);
  BOOST_TEST_REQUIRE(sent.size() == 1u);
  BOOST_TEST(sent[0].consensus.at(0).bytes == "a sign of life");
  BOOST_TEST(sent[0].consensus.at(1).bytes == "may overtake them");
  std::vector<std::string> rest;
  for (uint64_t confirmed = 1; outbox.waiting_bytes() > 0; ++confirmed) {
    BOOST_TEST_REQUIRE(confirmed < 100u);
    outbox.confirm(confirmed, 0);
    for (auto& batch : leaving(outbox, collector, true))
      for (auto& message : batch.consensus)
        rest.push_back(message.bytes);
  }
  BOOST_TEST_REQUIRE(rest.size() == 2u);
  BOOST_TEST((rest[0] == entries));
  BOOST_TEST(rest[1] == "behind its own entries");
}

BOOST_AUTO_TEST_CASE(a_request_does_not_wait_for_entries_and_snapshots) {
  peer_outbox outbox{{}};
  piece_collector collector;
  const std::string bulk(3'000 * kibibyte, 'x');
  add_consensus(outbox, 0, bulk);
  outbox.place_bulk(bulk.size()).replies.push_back({1, bulk});
  BOOST_TEST(leaving(outbox, collector, true).empty());
  outbox.place(100).requests.push_back({2, "status"});
  outbox.confirm(1, 0);
  const auto sent = leaving(outbox, collector, true);
  BOOST_TEST_REQUIRE(sent.size() == 1U);
  BOOST_TEST(sent[0].requests.size() == 1U);
}

BOOST_AUTO_TEST_CASE(both_queues_arrive_whole_and_in_order_although_both_are_cut) {
  peer_outbox outbox{{}};
  piece_collector collector;
  constexpr uint64_t count = 20;
  for (uint64_t i = 0; i < count; ++i) {
    const std::string bytes(i % 3 == 0 ? 200 * kibibyte : 5 * kibibyte, 'x');
    outbox.place_consensus(0, bytes.size()).consensus.push_back({0, i, bytes});
    outbox.place(bytes.size()).requests.push_back({i, bytes});
  }
  uint64_t entries = 0;
  uint64_t requests = 0;
  for (uint64_t confirmed = 0; outbox.waiting_bytes() > 0; ++confirmed) {
    BOOST_TEST_REQUIRE(confirmed < 1'000U);
    outbox.confirm(confirmed, 0);
    for (const auto& batch : leaving(outbox, collector, true)) {
      for (const auto& x : batch.consensus)
        BOOST_TEST(x.to == entries++);
      for (const auto& x : batch.requests)
        BOOST_TEST(x.number == requests++);
    }
  }
  BOOST_TEST(entries == count);
  BOOST_TEST(requests == count);
}

BOOST_AUTO_TEST_CASE(a_new_connection_on_a_fast_network_never_waits_for_a_delayed_receipt) {
  peer_outbox outbox{{}};
  receipt_schedule receipts;
  add_consensus(outbox, 0, std::string(3'000 * kibibyte, 'x'));
  std::optional<uint64_t> receipt = 0;
  while (receipt) {
    outbox.confirm(*std::exchange(receipt, std::nullopt), 0);
    while (const auto next = outbox.next(true, 0))
      if (const auto& x = std::get<wire_piece>(*next); receipts.note(x.number, x.bytes.size()))
        receipt = receipts.take();
  }
  BOOST_TEST(outbox.waiting_bytes() == 0U);
}

BOOST_AUTO_TEST_CASE(who_takes_no_pieces_gets_it_whole) {
  peer_outbox outbox{{}};
  piece_collector collector;
  const std::string entries(3'000 * kibibyte, 'x');
  add_consensus(outbox, 0, entries);
  auto sent = leaving(outbox, collector, false);
  BOOST_TEST_REQUIRE(sent.size() == 1u);
  BOOST_TEST((sent[0].consensus.at(0).bytes == entries));
}

BOOST_AUTO_TEST_CASE(what_cannot_be_put_together_is_refused) {
  piece_collector collector;
  std::optional<wire_batch> whole;
  BOOST_TEST(!collector.take({1, true, "no batch"}, whole));
}

BOOST_AUTO_TEST_SUITE_END()
