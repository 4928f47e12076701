// Feeds on a real node: their order, their collector, and records that are gone.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/subscriptions/feed.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/deletion.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/front/subscriptions/subscription_events.hpp"
#include "nodes/subscriptions/feed_collector.hpp"
#include "nodes/subscriptions/feed_records.hpp"
#include "nodes/subscriptions/feed_scan.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/entity_access.hpp"

#include <memory>
#include <string>
#include <vector>

using namespace touchline;
using namespace touchline::nodes;

namespace {

using entry_names = std::vector<std::string>;

StreamEnd end_at(const std::string& address, uint64_t position) {
  StreamEnd out;
  out.set_address(address);
  out.set_position(position);
  return out;
}

class feed_node {
public:
  feed_node() {
    configuration config;
    config.data_directory = folder_.path() / "data";
    access = embedded_access::start(config).value();
    client = std::make_unique<actors::client>(access->system(), access->routes(),
                                              actors::system_clock());
  }

  FeedExtended extend(const std::vector<StreamEnd>& ends) {
    return extend_feed(*client, feed, ends).value();
  }

  std::vector<feed_entry> entries(uint64_t after = 0, size_t limit = 10'000) {
    BOOST_TEST(access->settle(30'000));
    const auto end = read_feed_end(access->store(), feed).value();
    return read_feed(access->store(), feed, end, after, limit).value();
  }

  entry_names names(uint64_t after = 0, size_t limit = 10'000) {
    entry_names out;
    for (const auto& x : entries(after, limit))
      out.push_back(x.address + '@' + std::to_string(x.position));
    return out;
  }

  void create_team(const std::string& league, const std::string& team) {
    TeamCreate message;
    message.set_league(league);
    message.set_team(team);
    message.set_name(team);
    client->ask(message).value();
    BOOST_TEST(access->settle(30'000));
  }

  void collect(feed_collector& collector) const {
    WantedFeeds wanted;
    wanted.add_feeds(feed);
    BOOST_TEST_REQUIRE(testing::eventually([&] {
      const auto has_more = collector.collect(wanted);
      BOOST_TEST_MESSAGE((has_more ? "" : has_more.error().text.text()));
      return has_more == false;
    }));
  }

private:
  testing::temporary_folder folder_;

public:
  const std::string feed = feed_key("en");
  std::shared_ptr<embedded_access> access;
  std::unique_ptr<actors::client> client;
};

/// A gateway that cannot read the privacy rules of one entity.
class unsure_hooks : public front::gateway_hooks {
public:
  front::entity_view view_of(const std::string& address) override {
    const bool is_assumed = address == unreadable;
    return {[is_assumed](const Grant&) { return !is_assumed; },
            [](const Grant&, google::protobuf::Message&) { return false; }, is_assumed};
  }

  std::string unreadable;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_feed_adds_each_record_once_and_in_order, feed_node) {
  BOOST_TEST(extend({end_at("a", 2), end_at("b", 1), end_at("a", 1), end_at("a", 3)}).length()
             == 4U);
  BOOST_TEST(extend({end_at("a", 3), end_at("b", 2)}).length() == 5U);
  BOOST_TEST(extend({end_at("b", 2)}).length() == 5U);
  BOOST_TEST(names() == (entry_names{"a@1", "a@2", "b@1", "a@3", "b@2"}),
             boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_feed_can_be_read_from_every_position, feed_node) {
  for (uint64_t i = 1; i <= 40; ++i)
    extend({end_at("a", i), end_at("b", i * i / 20)});
  const auto all = names();
  BOOST_TEST_REQUIRE(all.size() == 120U);
  for (size_t after = 0; after <= all.size(); ++after) {
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(after);
    const entry_names expected{first, first + std::min<std::ptrdiff_t>(9, all.end() - first)};
    BOOST_TEST(names(after, 9) == expected, boost::test_tools::per_element());
  }
}

BOOST_AUTO_TEST_CASE(a_full_feed_says_so_and_keeps_following_its_entities) {
  FeedState state;
  const auto extend = [&state](const std::string& address, uint64_t position) {
    FeedExtend message;
    *message.add_ends() = end_at(address, position);
    const auto decided = actors::feed::decide(state, message, {}).value();
    for (const auto& change : decided.events)
      actors::feed::apply(state, change);
  };
  for (uint64_t i = 1; i < actors::max_feed_entities; ++i)
    (*state.mutable_positions())[i] = UINT32_MAX;
  extend("last", 1);
  BOOST_TEST(!state.is_full());
  extend("too-many", 1);
  extend("last", 2);
  BOOST_TEST(state.is_full());
  BOOST_TEST(state.length() == 2U);
  BOOST_TEST(state.ByteSizeLong() < storage::max_value_bytes);
}

BOOST_FIXTURE_TEST_CASE(a_new_collector_finds_what_was_committed_without_one, feed_node) {
  const auto count = [this](const char* name) { return std::ranges::count(names(), name); };
  {
    feed_collector first{access};
    collect(first);
    create_team("en", "followed");
    create_team("england", "other");
    collect(first);
    BOOST_TEST(first.scans() == 1U);
    BOOST_TEST(count("team/en/followed@1") == 1);
  }
  create_team("en", "missed");
  feed_collector second{access};
  collect(second);
  BOOST_TEST(count("team/en/followed@1") == 1);
  BOOST_TEST(count("team/en/missed@1") == 1);
  BOOST_TEST(count("team/england/other@1") == 0);
}

BOOST_FIXTURE_TEST_CASE(a_deleted_entity_leaves_only_the_record_of_its_deletion, feed_node) {
  create_team("en", "gone");
  EntityDelete order;
  order.set_kind("team");
  order.set_key("en/gone");
  BOOST_TEST_REQUIRE(client->ask("delete", order).ok());
  BOOST_TEST_REQUIRE(testing::eventually(
    [this] { return access->store().read_tombstone("team/en/gone").value().has_value(); }));
  feed_collector collector{access};
  collect(collector);
  auto page = entries();
  std::erase_if(page, [](const auto& x) { return x.address != "team/en/gone"; });
  BOOST_TEST_REQUIRE(page.size() >= 2U);
  feed_records records{*access, page};
  for (const auto& entry : page) {
    Record record;
    record.ParseFromString(records.take(entry).value());
    BOOST_TEST(record.ends_entity() == (&entry == &page.back()));
    BOOST_TEST(record.event().empty());
  }
}

BOOST_FIXTURE_TEST_CASE(records_that_a_restore_lost_are_passed_over_and_added_again, feed_node) {
  create_team("en", "oak");
  const auto last = access->store().last_position("team/en/oak").value();
  extend({end_at("team/en/oak", last + 1)});
  std::vector page{entries().back()};
  BOOST_TEST(!feed_records(*access, page).take(page[0]).has_value());
  page[0].added_ms -= lost_record_ms;
  BOOST_TEST(feed_records(*access, page).take(page[0]).value().empty());

  feed_collector collector{access};
  collect(collector);
  const auto length = collector.feeds().at(feed).length;
  BOOST_TEST(extend({end_at("team/en/oak", last + 1)}).length() == length + 1);
}

BOOST_FIXTURE_TEST_CASE(a_page_ends_before_an_event_whose_rules_cannot_be_read, feed_node) {
  for (const auto* team : {"ash", "elm", "oak"}) {
    create_team("en", team);
    extend({end_at(std::string{"team/en/"} + team, 1)});
  }
  front::gateway services{*access, access->key().value(), {}, {}};
  unsure_hooks hooks;
  const auto page_after = [&](uint64_t position) {
    return front::read_events(services, hooks, {}, feed, {}, position, 10);
  };
  hooks.unreadable = "team/en/elm";
  BOOST_TEST(page_after(0).value().position == 1U);
  BOOST_TEST(page_after(1).error().code == UNAVAILABLE);
  hooks.unreadable.clear();
  BOOST_TEST(page_after(1).value().events.size() == 2U);
  services.close();
}
