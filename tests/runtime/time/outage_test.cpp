// Timers on simulated clusters that are switched off, and start with a right or a wrong clock.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "alarm_messages.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/simulation/clock_trial.hpp"
#include "touchline/workflow.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <random>

namespace {

using namespace alarms;
using namespace touchline;

constexpr int64_t minute = 60'000;
constexpr int64_t hour = 60 * minute;
constexpr int64_t day = 24 * hour;
constexpr int64_t year = 365 * day;

Note note_of(const std::string& key, const std::string& line) {
  Note x;
  x.set_alarm(key);
  x.set_line(line);
  return x;
}

Lines one_line(const std::string& line) {
  Lines x;
  x.add_lines(line);
  return x;
}

/// A note "NAME@TIME" starts a timer, and "NAME+DELAY" one that counts from the note. The name says
/// what the timer does, and is written down when it fires.
struct alarm_clock {
  static constexpr std::string_view kind = "alarm";
  using state = Lines;
  using event = Lines;
  using messages = message_list<Note, Read>;

  static void apply(state& all, const event& added) { all.MergeFrom(added); }

  static decided<event> decide(const state& all, const Read&, const header&) {
    return decision<event>{}.answer_with(all);
  }

  static decided<event> decide(const state&, const Note& x, const header& head) {
    decision<event> out;
    const auto& line = x.line();
    const auto at = line.find_first_of("@+");
    if (at == std::string::npos)
      return line == "drop" ? out.delete_entity() : out.record(one_line(line));
    const auto name = line.substr(0, at);
    const auto due_ms = std::stoll(line.substr(at + 1)) + (line[at] == '+' ? head.time_ms : 0);
    return name == "purge" ? out.start_irreversible_timer(name, due_ms)
                           : out.start_timer(name, due_ms);
  }

  static decided<event> decide(const state&, const timer_fired& timer, const header& head) {
    decision<event> out;
    const auto is_trusted = head.earliest_ms() == head.time_ms;
    if (timer.name == "delete" || (timer.name == "delete-if-sure" && is_trusted))
      return out.delete_entity();
    if (timer.name == "wait-until-sure" && !is_trusted)
      return out.start_timer(timer.name, head.earliest_ms() + hour / 2);
    if (timer.name == "drop-other")
      out.send(note_of("other", "drop"));
    return out.record(one_line(timer.name));
  }
};

task<> nap(workflow<>& w, Nap start) {
  const std::chrono::milliseconds time{minute};
  co_await (start.nap() == "sure" ? w.irreversible_sleep(time) : w.sleep(time));
  w.send(note_of("naps", start.nap()));
}

class outages {
public:
  explicit outages(uint32_t nodes) : cluster_{options_of(nodes)} {
    BOOST_TEST_MESSAGE("seed " << seed_);
    pass(0);
  }

  ~outages() { BOOST_TEST(cluster_.problems().empty(), "problems with seed " << seed_); }

  int64_t now_ms() { return cluster_.node(1).clock().now_ms(); }

  void note(const std::string& key, const std::string& line) {
    BOOST_TEST_REQUIRE(client_.ask(note_of(key, line)).ok());
  }

  void set(const std::string& key, const std::string& name, int64_t in_ms) {
    note(key, fmt::format("{}@{}", name, now_ms() + in_ms));
  }

  void start_nap(const std::string& key) {
    Nap start;
    start.set_nap(key);
    BOOST_TEST_REQUIRE(client_.ask(start).ok());
  }

  std::string lines(const std::string& key) {
    Read read;
    read.set_alarm(key);
    Lines found;
    found.ParseFromString(client_.ask(read).body);
    return fmt::format("{}", fmt::join(found.lines(), " "));
  }

  /// The clocks of the first `count` nodes move meanwhile.
  void stop_for(int64_t ms, uint32_t count = UINT32_MAX) {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
      cluster_.crash(node);
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) {
      cluster_.node(node).clock().jump(node <= count ? ms : 0);
      cluster_.start(node);
    }
    pass(0);
  }

  void jump(int64_t ms) {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
      cluster_.node(node).clock().jump(ms);
    pass(0);
  }

  /// Running time, and then enough for what is due, also for a message that is delivered again.
  void pass(int64_t ms) {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
      cluster_.node(node).clock().leap(ms);
    cluster_.run_for(8 * simulated::second);
  }

private:
  simulated::cluster_options options_of(uint32_t nodes) const {
    spdlog::set_level(spdlog::level::off);
    const auto app
      = application{"alarms", alarm_messages()}.entity<alarm_clock>().workflow<nap>("nap").schedule(
        "daily", note_of("daily", "run"), "0 3 * * *");
    BOOST_TEST_REQUIRE(nodes::install(app).value_or("") == "");
    simulated::cluster_options out;
    out.seed = seed_;
    out.nodes = nodes;
    out.doubts_clocks = true;
    return out;
  }

  uint64_t seed_ = std::random_device{}();
  simulated::simulated_cluster cluster_;
  simulated::clock_client client_{cluster_};
};

BOOST_AUTO_TEST_CASE(overdue_timers_fire_after_a_plausible_outage_and_wait_after_a_longer_one) {
  for (const auto nodes : {1U, 3U})
    for (const auto gap : {7 * minute, 29 * day, 31 * day, year}) {
      BOOST_TEST_INFO_SCOPE(nodes << " nodes, off for " << gap / minute << " minutes");
      outages x{nodes};
      x.set("a", "overdue", gap / 2);
      x.set("a", "later", gap + (2 * day));
      x.start_nap("plain");
      x.start_nap("sure");
      x.stop_for(gap);
      const auto is_plausible = gap < 30 * day;
      BOOST_TEST(x.lines("a") == (is_plausible ? "overdue" : ""));
      BOOST_TEST(x.lines("naps") == (is_plausible ? "plain" : ""));
      BOOST_TEST(x.lines("daily") == (gap == 29 * day ? "run" : ""));
      x.pass(day);
      BOOST_TEST(x.lines("a") == "overdue");
      BOOST_TEST(x.lines("naps").size() == std::string{"plain sure"}.size());
    }
}

BOOST_AUTO_TEST_CASE(irreversible_work_waits_without_holding_up_other_timers) {
  for (const auto is_right : {true, false}) {
    BOOST_TEST_INFO_SCOPE("the clock is " << (is_right ? "right" : "wrong"));
    outages x{3};
    const std::vector<std::string> names{"purge", "delete", "delete-if-sure", "wait-until-sure"};
    for (const auto& name : names) {
      x.set(name, name, 2 * day);
      x.set(name, "ring", 3 * day);
    }
    x.note("other", "alive");
    x.set("a", "drop-other", 2 * day);
    x.stop_for(10 * day);
    x.stop_for(0);
    for (const auto& name : names) {
      x.note(name, "new+1000");
      x.pass(0);
      BOOST_TEST(x.lines(name) == "ring new");
    }
    BOOST_TEST(x.lines("other") == "alive");
    if (!is_right) {
      x.jump(-10 * day);
      x.pass(day);
      BOOST_TEST(x.lines("purge") == "ring new");
      BOOST_TEST(x.lines("delete") == "ring new");
      BOOST_TEST(x.lines("other") == "alive");
    }
    x.pass(day + minute);
    x.pass(minute);
    BOOST_TEST(x.lines("purge") == "ring new purge");
    BOOST_TEST(x.lines("wait-until-sure") == "ring new wait-until-sure");
    for (const auto* deleted : {"delete", "delete-if-sure", "other"})
      BOOST_TEST(x.lines(deleted) == "", deleted << " is deleted");
  }
}

BOOST_AUTO_TEST_CASE(a_delay_that_starts_after_an_outage_keeps_its_length) {
  for (const auto correction : {int64_t{0}, -9 * day}) {
    outages x{1};
    x.stop_for(10 * day);
    x.note("a", fmt::format("delay+{}", hour));
    x.jump(correction);
    x.pass(50 * minute);
    BOOST_TEST(x.lines("a") == "");
    x.pass(10 * minute);
    BOOST_TEST(x.lines("a") == "delay");
  }
}

BOOST_AUTO_TEST_CASE(neither_a_jump_nor_the_start_of_one_wrong_node_fires_a_timer) {
  outages x{3};
  x.set("a", "ring", day);
  x.stop_for(2 * day, 1);
  BOOST_TEST(x.lines("a") == "");
  x.stop_for(-2 * day, 1);
  x.jump(2 * day);
  BOOST_TEST(x.lines("a") == "");
  x.stop_for(minute);
  BOOST_TEST(x.lines("a") == "");
}

BOOST_AUTO_TEST_CASE(timers_go_on_after_one_has_fired_under_a_trusted_but_wrong_clock) {
  outages x{1};
  const auto date = fmt::format("date@{}", x.now_ms() + (5 * day));
  x.note("a", date);
  x.jump(3 * year);
  x.pass(day);
  x.note("a", "ahead+1000");
  x.pass(0);
  x.jump(-3 * year);
  x.pass(day);
  x.note("a", "soon+1000");
  // The wrong clock has used up this very deadline.
  x.note("a", date);
  x.pass(0);
  BOOST_TEST(x.lines("a") == "date ahead soon");
  x.pass(3 * day);
  BOOST_TEST(x.lines("a") == "date ahead soon date");
}

} // namespace
