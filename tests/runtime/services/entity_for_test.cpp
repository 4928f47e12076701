// Entities of the short form, on a simulated cluster with faults.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/runtime/services/desk_application.hpp"
#include "touchline/testing.hpp"

namespace {

using namespace std::chrono_literals;
using namespace desk;

struct printing_agent : agent {
  static std::optional<standing_effect> wanted_effect(const state&, const std::string&) {
    return standing_effect{Print{}};
  }
};

} // namespace

struct help_desk {
  void check_finish() {
    for (const auto& problem : cluster.finish())
      BOOST_ERROR(problem);
  }

  testing::simulation cluster{desk_application(), 1};
};

BOOST_FIXTURE_TEST_CASE(the_default_reply_is_the_state_after_the_events, help_desk) {
  BOOST_TEST(cluster.ask<Open>("help_ticket: 'a'").value().notes_size() == 1);
  BOOST_TEST(cluster.ask<Open>("help_ticket: 'a'").value().notes_size() == 2);
  BOOST_TEST(cluster.state<ticket>("a").notes_size() == 2);
  check_finish();
}

BOOST_FIXTURE_TEST_CASE(an_explicit_reply_replaces_the_default, help_desk) {
  cluster.ask<Open>("help_ticket: 'a'").value();
  BOOST_TEST(cluster.ask<Close>("help_ticket: 'a'").value().open());
  BOOST_TEST(!cluster.state<ticket>("a").open());
  BOOST_TEST(cluster.ask<AddNotes>("help_ticket: 'a' notes: ['x', 'y']").value().count() == 2);
  BOOST_TEST(cluster.state<ticket>("a").notes_size() == 3);
  check_finish();
}

BOOST_FIXTURE_TEST_CASE(a_read_of_the_state_needs_no_handler_but_may_have_one, help_desk) {
  BOOST_TEST(!cluster.ask<GetTicket>("help_ticket: 'a'").value().open());
  BOOST_TEST(cluster.ask<Peek>("help_ticket: 'a'").error().code == NOT_FOUND);
  cluster.ask<Open>("help_ticket: 'a'").value();
  BOOST_TEST(cluster.ask<GetTicket>("help_ticket: 'a'").value().open());
  BOOST_TEST(cluster.ask<Peek>("help_ticket: 'a'").value().open());
  check_finish();
}

BOOST_FIXTURE_TEST_CASE(a_timer_fires, help_desk) {
  cluster.ask<Remind>("help_ticket: 'a'").value();
  BOOST_TEST(cluster.state<ticket>("a").notes_size() == 0);
  cluster.run_for(2h);
  BOOST_TEST(cluster.state<ticket>("a").ShortDebugString().ends_with(R"(notes: "reminder")"));
  check_finish();
}

BOOST_FIXTURE_TEST_CASE(a_late_answer_passes_on_a_reply_or_a_refusal, help_desk) {
  BOOST_TEST(cluster.ask<Assign>("help_ticket: 'a' agent: 'ann'").value().count() == 1);
  const auto second = cluster.ask<Assign>("help_ticket: 'b' agent: 'ann'");
  BOOST_TEST_REQUIRE(!second);
  BOOST_TEST(second.error().code == CONFLICT);
  check_finish();
}

BOOST_FIXTURE_TEST_CASE(a_deadline_passes, help_desk) {
  cluster.ask<Assign>("help_ticket: 'a' agent: 'ann'").value();
  BOOST_TEST(cluster.ask<GetAgent>("agent: 'ann'").value().busy_until_ms() > 0);
  cluster.run_for(2h);
  BOOST_TEST(cluster.state<agent>("ann").busy_until_ms() == 0);
  check_finish();
}

BOOST_AUTO_TEST_CASE(the_optional_members_reach_the_runtime) {
  const auto app = application{"desk", desk_messages()}.entity<ticket>().entity<printing_agent>();
  const auto& kinds = app.parts().kinds;
  BOOST_TEST(kinds[0].state_revision.value_or(0) == 7U);
  BOOST_TEST(kinds[0].calls == std::vector<uint32_t>{number_of<Take>});
  BOOST_TEST(!kinds[0].has_standing_effect);
  BOOST_TEST(kinds[1].has_standing_effect);
  BOOST_TEST(kinds[1].create()->wanted_effect("ann").has_value());
  BOOST_TEST(!kinds[1].has_timers);
}
