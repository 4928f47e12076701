// When a node or a client relays, through whom, and which links it reports as broken.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/peers/link_map.hpp"

#include <array>

using namespace touchline::cluster;

namespace {

using relayed_nodes = std::vector<relayed_node>;

/// One process of a cluster of five nodes.
struct linked_process {
  explicit linked_process(uint32_t self) : links{self} {}

  /// Connects directly to a node that has direct connections to `others`.
  void meet(uint32_t node, const std::vector<uint32_t>& others) {
    link_map peer{node};
    News empty;
    empty.mutable_links();
    for (const auto other : others) {
      peer.connected(other, 0);
      peer.hear(other, empty, now_ms);
    }
    News news;
    peer.introduce(news);
    links.connected(node, 0);
    links.hear(node, news, now_ms);
  }

  relayed_nodes after(int64_t ms) {
    return links.look(std::array{1U, 2U, 3U, 4U, 5U}, now_ms += ms);
  }

  link_map links;
  int64_t now_ms = 1'000;
};

} // namespace

BOOST_AUTO_TEST_CASE(the_higher_node_relays_a_lost_connection_first) {
  for (const auto self : {1U, 3U}) {
    const auto other = 4 - self;
    linked_process x{self};
    x.meet(2, {1, 3});
    x.meet(other, {2, self});
    BOOST_TEST(x.after(60'000).empty());
    x.links.lost(other, x.now_ms);
    BOOST_TEST(x.after((self == 3 ? relay_delay_ms : lower_relay_delay_ms) - 1).empty());
    BOOST_TEST((x.after(1) == relayed_nodes{{other, 2}}));
  }
}

BOOST_AUTO_TEST_CASE(a_node_that_starts_has_time_to_connect_directly) {
  linked_process x{3};
  x.meet(2, {3});
  x.after(60'000);
  x.meet(2, {1, 3});
  BOOST_TEST(x.after(node_relay_wait_ms - 1).empty());
  BOOST_TEST(x.links.broken(x.now_ms).empty());
  BOOST_TEST((x.after(1) == relayed_nodes{{1, 2}}));
}

BOOST_AUTO_TEST_CASE(attempts_take_turns_among_relays_and_slow_down) {
  linked_process x{0};
  x.meet(2, {1});
  x.meet(3, {1});
  const auto first = x.after(client_relay_wait_ms).at(0).via;
  BOOST_TEST(x.after(min_relay_attempt_ms).at(0).via != first);
  BOOST_TEST(x.after(min_relay_attempt_ms).empty());
  for (int i = 0; i < 100; ++i)
    BOOST_TEST(x.after(max_relay_attempt_ms).size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_link_is_broken_until_it_is_direct_again_or_its_node_is_down) {
  linked_process x{3};
  x.meet(2, {1, 3});
  x.after(0);
  x.after(broken_link_ms);
  BOOST_TEST((x.links.broken(x.now_ms) == relayed_nodes{{1, 0}}));
  x.links.connected(1, 2);
  BOOST_TEST(x.after(max_relay_attempt_ms).empty());
  BOOST_TEST((x.links.broken(x.now_ms) == relayed_nodes{{1, 2}}));
  auto repaired = x.links;
  repaired.connected(1, 0);
  BOOST_TEST(repaired.broken(x.now_ms).empty());
  x.links.lost(1, x.now_ms);
  x.meet(2, {3});
  BOOST_TEST(x.after(max_relay_attempt_ms).empty());
  BOOST_TEST(x.links.broken(x.now_ms).empty());
}

BOOST_AUTO_TEST_CASE(older_releases_and_relayed_connections_are_not_used_for_relaying) {
  linked_process x{3};
  x.links.connected(4, 0);
  x.links.hear(4, News{}, x.now_ms);
  x.meet(2, {1});
  x.links.connected(2, 5);
  BOOST_TEST(!x.links.can_relay_to(4));
  BOOST_TEST(!x.links.can_relay_to(2));
  BOOST_TEST(x.after(60'000).empty());
}
