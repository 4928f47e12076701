// Flows from the index agree with a pass over all records, at a cost that does not grow with them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/archive_messages.hpp"
#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "nodes/access/remote_store.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "nodes/records/flow_json.hpp"
#include "nodes/records/state_replay.hpp"
#include "storage/streams/memory_store.hpp"
#include "storage/streams/overlaid_store.hpp"
#include "storage/streams/survey_flows.hpp"
#include "tests/support/actors/transfer_league.hpp"
#include "tests/support/storage/archived_records.hpp"

#include <caf/scoped_actor.hpp>

#include <nlohmann/json.hpp>

using namespace touchline;
using namespace touchline::testing;
using namespace touchline::nodes;
using storage::test::value_of;

namespace {

constexpr uint32_t partitions = 3;
constexpr int64_t now_ms = 1'000'000;

/// Counts the rows and records that are read.
class counting_store final : public storage::memory_store {
public:
  storage::result<storage::read_progress> read_stream(
    std::string_view address, uint64_t from, const storage::read_limits& limits,
    const storage::record_visitor& visit) const override {
    if (auto hook = before_reading.extract(std::string{address}))
      hook.mapped()();
    return memory_store::read_stream(address, from, limits, [&](auto position, auto record) {
      ++reads;
      return visit(position, record);
    });
  }

  mutable size_t reads = 0;
  /// What happens once, just before an entity's records are read.
  mutable std::map<std::string, std::function<void()>> before_reading;

protected:
  storage::result<void> scan(storage::table where, scan_step begin,
                             const scan_visitor& visit) const override {
    return memory_store::scan(where, begin, [&](auto key, auto value) {
      ++reads;
      return visit(key, value);
    });
  }
};

/// Answers as the partitions' leaders would.
class local_channel final : public read_channel {
public:
  explicit local_channel(const storage::store& from) : from_{from} {}

  tl::expected<StoreReply, refusal> ask(uint32_t partition, const StoreQuery& query) override {
    const auto is_unknown = is_old && (query.has_flow() || query.has_survey());
    return answer_query(from_, is_unknown ? StoreQuery{} : query, partition, partitions);
  }

  /// Release 0.2.0 has no index.
  bool is_old = false;

private:
  const storage::store& from_;
};

/// Flows of a command and one message, written straight into a store.
struct flow_store {
  enum class ending : uint8_t { handled, undelivered, set_aside, dropped };

  uint64_t append(const std::string& address, Record x, storage::write_batch batch = {}) {
    x.set_position(++last[address]);
    batch.append(address, x.position(), x.SerializeAsString());
    value_of(storage::test::commit(store, batch));
    return x.position();
  }

  void add(const std::string& id, int64_t began_ms, int league, ending end = ending::handled) {
    const auto from = "team-manager/l" + std::to_string(league);
    const auto to = "team/l" + std::to_string(league) + "/ash";
    Record x;
    x.set_handled_ms(began_ms);
    auto& cause = *x.mutable_cause();
    cause.set_message(league % 2 == 0 ? number_of<TeamUpdate> : number_of<TeamCreate>);
    cause.set_id(id);
    cause.set_correlation(id);
    cause.set_time_ms(began_ms);
    cause.set_deadline_ms(began_ms + 10);
    x.add_outgoing()->set_to(to);
    x.mutable_outgoing(0)->set_message(number_of<InfoTeamUpdated>);
    storage::write_batch sent;
    if (end == ending::undelivered)
      sent.set_outbox(from, last[from] + 1);
    cause.set_sequence(append(from, x, std::move(sent)) << 16U);
    if (end == ending::undelivered)
      return;
    x.clear_outgoing();
    cause.clear_id();
    cause.set_message(number_of<InfoTeamUpdated>);
    cause.set_from(from);
    cause.set_causation(id);
    storage::write_batch received;
    if (end != ending::handled)
      x.set_dead_letter(to + '@' + std::to_string(last[to] + 1));
    if (end == ending::set_aside) {
      DeadLetter letter;
      letter.set_id(x.dead_letter());
      letter.set_to(to);
      *letter.mutable_cause() = cause;
      received.put_dead_letter(letter.id(), letter.SerializeAsString());
    }
    append(to, x, std::move(received));
  }

  /// Three flows share each millisecond.
  void add_completed(int first, int count) {
    for (int i = first; i < first + count; ++i)
      add("flow-" + std::to_string(i), 1'000 + i / 3, i % 7);
  }

  /// A command whose answer is deferred, or the record that gives that answer.
  void add_transfer_step(int number, bool is_answer) {
    const std::string address = "transfer-manager/l0";
    const auto id = "transfer-" + std::to_string(number);
    Record x;
    x.set_handled_ms(2'000 + number);
    auto& cause = *x.mutable_cause();
    cause.set_message(number_of<TeamUpdate>);
    cause.set_correlation(id);
    cause.set_time_ms(2'000 + number);
    if (is_answer) {
      cause.set_causation(id);
      x.add_late_answer()->set_id(id);
    } else {
      cause.set_id(id);
      x.set_deferred(true);
    }
    storage::write_batch batch;
    batch.put_command(address, id, last[address] + 1);
    append(address, x, std::move(batch));
  }

  void end_entity(const std::string& address) {
    Record x;
    x.set_ends_entity(true);
    append(address, x);
  }

  void archive(int64_t keep_ids_ms = 0) {
    for (uint32_t i = 0; i < partitions; ++i) {
      auto request = storage::test::small_steps();
      request.owner = actors::index_owner_of(i, partitions);
      request.filter = [i](auto address) { return actors::partition_of(address, partitions) == i; };
      request.now_ms = now_ms;
      request.options.keep_ids_ms = keep_ids_ms;
      request.expires_ids = true;
      storage::test::archive_pass(store, request);
      storage::test::archive_pass(store, request);
    }
  }

  counting_store store;
  std::map<std::string, uint64_t> last;
  local_channel channel{store};
  remote_store remote{channel, partitions};
};

/// Follows `next` to the end, and compares each page with that of a scan. Returns the flows' ids.
std::vector<std::string> check_pages(const storage::store& from, const std::string& state,
                                     size_t limit) {
  std::vector<std::string> ids;
  for (flow_request what{state, limit};;) {
    const auto page = value_of(list_flows(from, what, now_ms));
    BOOST_TEST_REQUIRE(flows_json(page, now_ms)
                       == flows_json(value_of(list_flows_by_scan(from, what, now_ms)), now_ms));
    for (const auto& x : page.flows)
      ids.push_back(x.id);
    if (!page.next)
      return ids;
    what.after = flow_cursor::parse(page.next->text());
  }
}

void check_all_states(const storage::store& from, size_t limit = 17) {
  for (const auto* state : {"", "completed", "running", "overdue", "lost"})
    check_pages(from, state, limit);
}

} // namespace

BOOST_AUTO_TEST_CASE(pages_and_counts_are_those_of_a_scan_however_records_are_archived) {
  flow_store x;
  x.add_completed(0, 50);
  x.add("dropped", 1'005, 1, flow_store::ending::dropped);
  x.add("set-aside", 1'010, 2, flow_store::ending::set_aside);
  x.add("undelivered", 1'012, 8, flow_store::ending::undelivered);
  check_all_states(x.store);
  x.archive();
  check_all_states(x.store);
  // These are merged into existing blocks, and one began before the flows that are there.
  x.add_completed(50, 20);
  x.add("late", 900, 3, flow_store::ending::dropped);
  check_all_states(x.remote);
  x.archive();
  check_all_states(x.remote);
  BOOST_TEST(check_pages(x.store, "completed", 2).size() == 72U);
  BOOST_TEST(check_pages(x.store, "", 1)
               == (std::vector<std::string>{"undelivered", "set-aside", "dropped", "late"}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(ten_times_the_records_cost_no_more_reads) {
  flow_store x;
  const auto costs = [&x] {
    x.archive();
    x.store.reads = 0;
    BOOST_TEST(value_of(list_flows(x.store, {"completed", 5}, now_ms)).flows.size() == 5U);
    const auto list = std::exchange(x.store.reads, 0);
    BOOST_TEST(value_of(read_flow(x.store, "flow-7")).steps.size() == 2U);
    const auto one = std::exchange(x.store.reads, 0);
    BOOST_TEST(value_of(read_flow(x.store, "unknown")).steps.empty());
    BOOST_TEST(x.store.reads <= 2U);
    return std::pair{list, one};
  };
  x.add_completed(0, 440);
  const auto before = costs();
  x.add_completed(440, 4'030);
  const auto after = costs();
  BOOST_TEST(after.first <= before.first * 3 / 2);
  BOOST_TEST(after.second <= before.second * 3 / 2);
}

BOOST_AUTO_TEST_CASE(a_command_that_a_later_block_answers_is_not_surveyed_as_unanswered) {
  flow_store x;
  for (int i = 0; i < 200; ++i)
    x.add_transfer_step(i, false);
  for (int i = 2; i < 200; ++i)
    x.add_transfer_step(i, true);
  x.archive();
  // This answer is not archived.
  x.add_transfer_step(0, true);
  const auto survey = value_of(storage::survey_flows(x.store, {.set_aside = 50}));
  BOOST_TEST(!survey.has_more_set_aside);
  BOOST_TEST_REQUIRE(survey.set_aside().size() == 1U);
  BOOST_TEST(survey.set_aside().begin()->position == 2U);
  check_all_states(x.remote, 120);
  BOOST_TEST(check_pages(x.store, "", 10) == std::vector<std::string>{"transfer-1"},
             boost::test_tools::per_element());
  BOOST_TEST(value_of(storage::survey_flows(x.store, {.set_aside = 1})).has_more_set_aside);
}

BOOST_AUTO_TEST_CASE(an_answer_beyond_the_records_that_a_survey_reads_completes_its_flow) {
  flow_store x;
  x.add_transfer_step(0, false);
  for (int i = 1; i <= static_cast<int>(storage::max_records_to_answer); ++i) {
    x.add_transfer_step(i, false);
    x.add_transfer_step(i, true);
  }
  x.add_transfer_step(0, true);
  x.archive();
  BOOST_TEST(value_of(storage::survey_flows(x.store, {.set_aside = 1'000})).set_aside().size()
             == 1U);
  BOOST_TEST(check_pages(x.store, "", 10).empty());
}

BOOST_AUTO_TEST_CASE(one_flow_does_not_read_the_outboxes_and_dead_letters_of_others) {
  flow_store x;
  x.add("mine", 1'000, 0, flow_store::ending::undelivered);
  for (int i = 1; i <= 500; ++i) {
    x.add("letter-" + std::to_string(i), 1'000, i, flow_store::ending::set_aside);
    x.add("waits-" + std::to_string(i), 1'000, i, flow_store::ending::undelivered);
  }
  x.archive();
  for (const auto* id : {"mine", "waits-499", "letter-77"}) {
    x.store.reads = 0;
    BOOST_TEST(value_of(read_flow(x.store, id)).summary.open.size() == 1U, id);
    BOOST_TEST(x.store.reads < 150U, id);
  }
}

BOOST_AUTO_TEST_CASE(a_stopped_directory_uses_the_index_of_unarchived_records) {
  struct indexed_store final : storage::memory_store {
    storage::result<void> find_recent_flow(std::string_view, size_t,
                                           std::vector<storage::record_range>& out) const override {
      out.push_back({"team/en/indexed", 3, 3});
      return {};
    }
  };
  storage::overlaid_store directory{std::make_shared<indexed_store>()};
  storage::write_batch logged;
  logged.append("team/en/logged", 1, storage::test::record_with({.flow = "goal"}));
  value_of(storage::test::commit(directory, logged));
  BOOST_TEST(
    (value_of(directory.find_flow("goal", 10))
     == std::vector<storage::record_range>{{"team/en/indexed", 3, 3}, {"team/en/logged", 1, 1}}));
}

BOOST_AUTO_TEST_CASE(a_message_to_a_deleted_entity_is_not_open) {
  flow_store x;
  x.add("first", 1'000, 0);
  x.add("late", 1'001, 0, flow_store::ending::undelivered);
  BOOST_TEST(value_of(read_flow(x.store, "late")).summary.open.size() == 1U);
  x.end_entity("team/l0/ash");
  for (int i = 0; i < 2; ++i) {
    BOOST_TEST(value_of(read_flow(x.store, "late")).summary.open.empty());
    BOOST_TEST(value_of(read_open_steps(x.store)).empty());
    x.archive();
  }
}

BOOST_AUTO_TEST_CASE(deleted_entities_leave_nothing_in_the_list_or_the_index) {
  flow_store x;
  x.add_completed(0, 200);
  x.add("dropped", 1'005, 1, flow_store::ending::dropped);
  x.archive();
  x.end_entity("team-manager/l1");
  x.end_entity("team/l1/ash");
  x.archive();
  check_all_states(x.store, 50);
  for (const auto& address : value_of(x.store.addresses({}, {}, 100)))
    x.end_entity(address);
  x.archive();
  BOOST_TEST(storage::test::count_of(storage::test::rows_of(x.store), storage::table::index) == 0U);
}

BOOST_AUTO_TEST_CASE(a_stream_that_continues_after_a_tombstone_is_replayed_to_a_position) {
  flow_store x;
  x.add("old", 1'000, 0);
  x.end_entity("team/l0/ash");
  x.archive();
  for (const auto* id : {"a", "b", "c"})
    x.add(id, 2'000, 0);
  const auto replay = state_replay::begin(x.store, "team/l0/ash", 4);
  BOOST_TEST((*replay)->step().value());
  BOOST_TEST((*replay)->position() == 4U);
  BOOST_TEST(state_replay::begin(x.store, "team/l0/ash", 1).value()->step().error().code
             == NOT_FOUND);
}

BOOST_AUTO_TEST_CASE(flows_whose_ids_have_expired_are_counted_but_not_listed) {
  flow_store x;
  x.add_completed(0, 30);
  x.add("new", now_ms, 0);
  x.archive(1'000);
  const auto page = value_of(list_flows(x.store, {"completed", 10}, now_ms));
  BOOST_TEST_REQUIRE(page.flows.size() == 1U);
  BOOST_TEST(page.flows[0].id == "new");
  BOOST_TEST(!page.next);
  BOOST_TEST(flows_json(page, now_ms)["counts"]
             == flows_json(value_of(list_flows_by_scan(x.store, {}, now_ms)), now_ms)["counts"]);
}

BOOST_AUTO_TEST_CASE(a_leader_without_the_index_is_scanned) {
  flow_store x;
  x.add_completed(0, 10);
  x.channel.is_old = true;
  BOOST_TEST(value_of(read_flow(x.remote, "flow-3")).steps.size() == 2U);
  BOOST_TEST(check_pages(x.remote, "completed", 4).size() == 10U);
}

BOOST_AUTO_TEST_CASE(a_flow_that_moves_on_during_the_listing_is_still_running) {
  flow_store x;
  x.add("moving", now_ms, 1, flow_store::ending::undelivered);
  x.store.before_reading["team/l1/ash"] = [&x] {
    Record handled;
    auto& cause = *handled.mutable_cause();
    cause.set_message(number_of<InfoTeamUpdated>);
    cause.set_correlation("moving");
    cause.set_from("team-manager/l1");
    cause.set_sequence(1U << 16U);
    handled.add_outgoing()->set_to("stats-manager/l1/2026");
    handled.mutable_outgoing(0)->set_message(number_of<InfoTeamUpdated>);
    storage::write_batch sent;
    sent.set_outbox("team/l1/ash", 1);
    x.append("team/l1/ash", handled, std::move(sent));
  };
  const auto page = value_of(list_flows(x.store, {}, now_ms));
  BOOST_TEST_REQUIRE(page.flows.size() == 1U);
  BOOST_TEST(page.flows[0].open.at(0).to == "stats-manager/l1/2026");
}

BOOST_AUTO_TEST_CASE(a_real_season_with_transfers_is_listed_as_a_scan_lists_it) {
  test_node node;
  found(node);
  BOOST_TEST_REQUIRE(node.ask("move", buy("elm", "ash", "ann")).text == "");
  BOOST_TEST_REQUIRE(node.ask("generate", fixture_list({"ash", "elm"})).text == "");
  BOOST_TEST_REQUIRE(node.ask("home", result_create("ash", "elm", 1, 0)).text == "");
  BOOST_TEST_REQUIRE(node.ask("away", result_create("elm", "ash", 1, 1)).text == "");
  BOOST_TEST_REQUIRE(node.settle());
  const auto& store = node.runtime().store();
  const auto move = flow_json(value_of(read_flow(store, "move")), now_ms);
  check_all_states(store, 3);
  const auto& routes = node.runtime().routes();
  const caf::scoped_actor self{routes.here(0)->home_system()};
  for (uint32_t i = 0; i < routes.partitions(); ++i)
    self->request(routes.here(i), caf::infinite, actors::archive_all{})
      .receive([](const answer& x) { BOOST_TEST(x.text == ""); },
               [](const caf::error&) { BOOST_FAIL("the partition did not answer"); });
  check_all_states(store, 3);
  BOOST_TEST(flow_json(value_of(read_flow(store, "move")), now_ms) == move);
  BOOST_TEST(value_of(list_flows(store, {}, now_ms)).counts["Season completed"].by_state[0] == 1U);
}
