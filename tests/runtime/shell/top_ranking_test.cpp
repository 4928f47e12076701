// How `top` measures, sorts and groups, and how the samples of several nodes become one.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/load_meter.hpp"
#include "nodes/access/top_report.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"

#include <nlohmann/json.hpp>

using namespace touchline;
using namespace std::chrono_literals;
using cluster::TopQuery;

namespace {

/// Node 1 leads partitions 0 and 10, node 2 leads partition 2, and nobody leads the others.
cluster::TopSample sample_of(const TopQuery& query) {
  const cluster::partition_loads first{
    {0, {{{"team/en/arsenal", 50, 1, 0, 0, 300}, {"team/de/bayern", 5, 9, 0, 0, 100}}}},
    {10, {{{"team-manager/en", 20, 2, 7, 0, 200}}}}};
  const cluster::partition_loads second{
    {2, {{{"team/en/chelsea", 30, 3, 0, 4, 900}, {"audit/cluster", 0, 0, 0, 0, std::nullopt}}}}};
  return cluster::merge_samples(query, {cluster::rank_entities(query, first, 11, 1),
                                        cluster::rank_entities(query, second, 11, 2)});
}

std::string names_of(const TopQuery& query) {
  std::string out;
  const auto sample = sample_of(query);
  for (const auto& row : sample.row())
    out += (out.empty() ? "" : " ") + row.name();
  return out;
}

TopQuery query_of(const std::string& sort, const std::string& group, uint32_t limit) {
  TopQuery out;
  out.set_sort(nodes::parse_top_column(sort).value());
  out.set_grouping(nodes::parse_top_grouping(group).value());
  out.set_limit(limit);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_meter_reports_the_last_full_interval_and_then_forgets_it) {
  actors::load_interval interval{5'000};
  actors::load_meter meter;
  for (int i = 0; i < 10; ++i)
    meter.add(interval, 3ms);
  interval.advance(5'999);
  BOOST_TEST(meter.rates(interval).messages_per_second == 0);
  interval.advance(7'000);
  BOOST_TEST(meter.rates(interval).messages_per_second == 5);
  BOOST_TEST(meter.rates(interval).handler_ms_per_second == 15);
  meter.add(interval, 1ms);
  BOOST_TEST(meter.rates(interval).messages_per_second == 5);
  interval.advance(8'000);
  BOOST_TEST(meter.rates(interval).messages_per_second == 1);
  interval.advance(9'000);
  BOOST_TEST(meter.rates(interval).messages_per_second == 0);
  meter.add(interval, 1ms);
  BOOST_TEST(meter.rates(interval).messages_per_second == 0);
}

BOOST_AUTO_TEST_CASE(every_column_sorts_across_nodes) {
  const std::map<std::string, std::string> first_two{
    {"messages", "team/en/arsenal team/en/chelsea"}, {"time", "team/de/bayern team/en/chelsea"},
    {"mailbox", "team-manager/en team/en/arsenal"},  {"size", "team/en/chelsea team/en/arsenal"},
    {"restarts", "team/en/chelsea team/en/arsenal"}, {"node", "team/en/arsenal team-manager/en"},
    {"partition", "team/en/arsenal team/de/bayern"}, {"name", "audit/cluster team-manager/en"},
    {"actors", "team/en/arsenal team/en/chelsea"}};
  for (const auto column : nodes::top_columns)
    BOOST_TEST(names_of(query_of(std::string{column}, "actor", 2))
                 == first_two.at(std::string{column}),
               column);
  auto reversed = query_of("messages", "actor", 2);
  reversed.set_is_reversed(true);
  BOOST_TEST(names_of(reversed) == "audit/cluster team/de/bayern");
}

BOOST_AUTO_TEST_CASE(totals_include_the_rows_beyond_the_limit) {
  const auto sample = sample_of(query_of("messages", "actor", 1));
  BOOST_TEST(sample.row_size() == 1);
  BOOST_TEST(sample.matching_rows() == 5U);
  BOOST_TEST(sample.total().messages_per_second() == 105);
  BOOST_TEST(sample.total().state_bytes() == 1'500U);
  BOOST_TEST(sample.total().unmeasured() == 1U);
  const std::vector<uint32_t> leaderless{1, 3, 4, 5, 6, 7, 8, 9};
  BOOST_TEST(sample.missing_partition() == leaderless, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(groups_are_added_up_before_they_are_limited) {
  const auto query = query_of("messages", "kind", 1);
  const auto row = nodes::top_json(query, {sample_of(query), {}, {}})["rows"].at(0);
  BOOST_TEST(row == nlohmann::json::parse(R"({"name": "team", "actors": 3, "mailbox": 0,
    "messages_per_second": 85, "handler_ms_per_second": 13, "state_bytes": 1300, "restarts": 4,
    "nodes": [1, 2], "partitions": [0, 2]})"));
  BOOST_TEST(names_of(query_of("messages", "tenant", 2)) == "en de");
  BOOST_TEST(names_of(query_of("name", "partition", 3)) == "0 2 10");
  BOOST_TEST(names_of(query_of("restarts", "node", 3)) == "2 1");
}

BOOST_AUTO_TEST_CASE(a_group_can_be_opened) {
  auto query = query_of("messages", "actor", 10);
  query.set_within(TopQuery::BY_TENANT);
  query.set_within_name("en");
  BOOST_TEST(names_of(query) == "team/en/arsenal team/en/chelsea team-manager/en");
  query.set_within_name("");
  BOOST_TEST(names_of(query) == "audit/cluster");
  BOOST_TEST(
    nodes::top_json(query, {sample_of(query), {}, {}})["rows"][0]["state_bytes"].is_null());
}

BOOST_AUTO_TEST_CASE(idle_actors_are_ordered_by_their_last_message) {
  const cluster::partition_loads loads{
    {0, {{{"team/en/a", 0, 0, 0, 0, 1, 100}, {"team/en/b", 0, 0, 0, 0, 1, 200}}}}};
  const auto query = query_of("messages", "actor", 1);
  BOOST_TEST(
    cluster::merge_samples(query, {cluster::rank_entities(query, loads, 1, 1)}).row(0).name()
    == "team/en/b");
}

BOOST_AUTO_TEST_CASE(too_many_groups_are_reported) {
  cluster::partition_loads loads;
  for (size_t i = 0; i <= cluster::max_top_groups; ++i)
    loads[0].rows.push_back({"team-manager/t" + std::to_string(i), 1, 1, 0, 0, 1});
  const auto query = query_of("messages", "tenant", 5);
  BOOST_TEST(
    cluster::merge_samples(query, {cluster::rank_entities(query, loads, 1, 1)}).is_approximate());
}
