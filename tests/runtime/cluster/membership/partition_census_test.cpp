// Counting a partition's entities takes bounded work, and says when it has stopped early.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/access/partition_census.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "storage/streams/memory_store.hpp"

using namespace touchline;
using namespace touchline::nodes;

namespace {

/// Answers as the leader of both partitions of a store does.
struct counted_store final : read_channel {
  /// Returns how many of the new entities are in partition 0.
  uint64_t add(const std::string& kind, uint64_t count) {
    storage::write_batch batch;
    uint64_t own = 0;
    for (uint64_t i = 0; i < count; ++i) {
      const auto address = kind + '/' + std::to_string(i);
      batch.append(address, 1, "record");
      own += actors::partition_of(address, 2) == 0 ? 1U : 0U;
    }
    BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
    return own;
  }

  tl::expected<StoreReply, refusal> ask(uint32_t partition, const StoreQuery& query) override {
    ++pages;
    return answer_query(store, query, partition, 2, bounds);
  }

  storage::memory_store store;
  query_bounds bounds;
  uint32_t pages = 0;
};

} // namespace

BOOST_AUTO_TEST_CASE(a_census_skips_the_rest_of_a_large_kind_and_counts_the_kinds_around_it) {
  counted_store x;
  const auto managers = x.add("team-manager", 40);
  x.add("team", 20 * max_counted_of_kind);
  const auto later = x.add("team0", 10);
  const auto census = take_census(x, 0, actors::address_in_partition("team-manager", 0, 2)).value();
  BOOST_TEST(census.is_complete);
  BOOST_TEST(x.pages <= 3U);
  BOOST_TEST_REQUIRE(census.kinds.size() == 3U);
  BOOST_TEST(census.kinds[0].kind == "team");
  BOOST_TEST(census.kinds[0].entities == max_counted_of_kind);
  BOOST_TEST(census.kinds[0].has_more);
  BOOST_TEST(census.kinds[1].entities == managers - 1);
  BOOST_TEST(!census.kinds[1].has_more);
  BOOST_TEST(census.kinds[2].entities == later);
}

BOOST_AUTO_TEST_CASE(a_census_that_runs_out_of_pages_says_so) {
  counted_store x;
  x.bounds.looked_at = 2;
  x.add("team", 1'000);
  BOOST_TEST(!take_census(x, 0, {}).value().is_complete);
  BOOST_TEST(x.pages == max_census_pages);
}
