// Readers of an entity's history run under the handler guard.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/supervision/handler_guard.hpp"
#include "nodes/records/stream_follower.hpp"
#include "tests/support/storage/fixtures.hpp"
#include "tests/support/temporary_folder.hpp"

#include <cstdlib>
#include <stdexcept>

using namespace touchline;

namespace {

struct counted_events {
  struct state {
    uint64_t count = 0;
  };
  using event = Timer;
  static void apply(state& x, const event&) { ++x.count; }
};

/// A stream of more than one page, with one event in each record.
struct long_stream {
  long_stream() {
    storage::write_batch batch;
    Record record;
    record.add_event();
    for (uint64_t position = 1; position <= length; ++position) {
      record.set_position(position);
      batch.append(address, position, record.SerializeAsString());
    }
    BOOST_TEST_REQUIRE(store->commit({&batch, 1}).has_value());
  }

  /// The number of events, or the error.
  std::string replay(const std::function<void()>& at_record_7) const {
    uint64_t last = 0;
    const auto done = nodes::replay_history<counted_events>(
      *store, address, [&](const auto& state, const Record& record) {
        last = state.count;
        if (record.position() == 7)
          at_record_7();
      });
    return done ? std::to_string(last) : done.error().text;
  }

  const std::string address = "team/en/ash";
  const uint64_t length = storage::read_limits{}.max_records + 1;
  touchline::testing::temporary_folder folder;
  std::unique_ptr<storage::store> store = storage::test::open_store(folder.path());
};

} // namespace

BOOST_FIXTURE_TEST_CASE(an_exception_in_a_reader_is_an_error_that_names_the_record, long_stream) {
  BOOST_TEST(replay([] {}) == std::to_string(length));
  BOOST_TEST(replay([] { throw std::runtime_error{"a bug"}; })
             == "`apply` throws on record 7 of team/en/ash: a bug");
}

BOOST_FIXTURE_TEST_CASE(a_blocked_entity_is_read_after_a_trial_run, long_stream) {
  actors::runtime_options options;
  options.blocked_entities = {address};
  const auto guard = actors::handler_guard::create({}, options);
  const auto why = replay([] { std::abort(); });
  BOOST_TEST(why.starts_with("`apply` on record 7 of team/en/ash crashed"), why);
  // The reader's fault does not keep the entity itself from being loaded.
  actors::handler_call load{address, actors::load_key(address)};
  BOOST_CHECK_NO_THROW(guard->try_first(load, [] {}));
  BOOST_TEST(replay([] {}) == std::to_string(length));
}
