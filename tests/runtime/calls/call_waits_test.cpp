// Calls that wait for an overloaded receiver.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/client.hpp"
#include "actors/runtime/entities/record_parts.hpp"
#include "gate_messages.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/testing.hpp"
#include "touchline/workflow.hpp"

#include <fmt/format.h>

#include <random>
#include <set>

namespace {

using namespace std::chrono_literals;
using namespace gates;
using namespace touchline;

constexpr auto password = "open sesame";
constexpr int max_held = 16;

/// The deliveries that the gate's handler has refused.
std::set<std::string> refused_deliveries;

struct gate {
  static constexpr std::string_view kind = "gate";
  using state = Gate;
  using event = Gate;
  using messages = message_list<Enter, Control>;

  static decided<Gate> decide(const Gate& now, const Enter& enter, const header& head) {
    if (head.time_ms < now.opens_ms()) {
      refused_deliveries.insert(head.message_id());
      return refuse(OVERLOADED, "The gate is closed.");
    }
    if (enter.password() != password)
      return refuse(FORBIDDEN, "The password is wrong.");
    decision<Gate> out;
    if (enter.name().empty() && now.held_size() >= max_held)
      return out.defer();
    auto& change = out.events.emplace_back();
    change.add_held(head.id);
    change.set_log(enter.name().empty() ? "" : enter.name() + ';');
    return out.defer();
  }

  static decided<Gate> decide(const Gate& now, const Control& control, const header&) {
    decision<Gate> out;
    for (int i = 0; i < control.release(); ++i)
      out.answer_later(now.held(i), google::protobuf::Empty{});
    out.events.emplace_back().set_released(control.release());
    out.events.back().set_opens_ms(control.opens_ms());
    out.ends_entity = control.ends();
    return out;
  }

  static void apply(Gate& now, const Gate& change) {
    now.mutable_held()->DeleteSubrange(0, change.released());
    now.mutable_held()->MergeFrom(change.held());
    now.mutable_log()->append(change.log());
    if (change.held().empty())
      now.set_opens_ms(change.opens_ms());
  }
};

Enter entry_of(const std::string& name) {
  Enter enter;
  enter.set_name(name);
  enter.set_password(password);
  return enter;
}

/// Two of them fill a workflow's queue.
Note large_note(const std::string& inbox) {
  Note note;
  note.set_key(inbox);
  note.set_text(std::string(max_waiting_signal_bytes / 2, 'x'));
  return note;
}

/// Logs the results of calls that have a name.
struct caller_base {
  using state = Caller;
  using event = Caller;
  using calls = message_list<Enter, Note>;

  static decision<Caller> follow(const Plan& plan) {
    decision<Caller> out;
    out.ends_entity = plan.ends();
    if (plan.alarm_ms() != 0)
      out.events.emplace_back().set_alarm_ms(plan.alarm_ms());
    for (int i = 0; i <= plan.further_calls() && !plan.ends(); ++i) {
      call_options options{plan.name() + (i == 0 || plan.name().empty() ? "" : std::to_string(i))};
      if (plan.timeout_minutes() != 0)
        options.timeout
          = plan.timeout_minutes() < 0 ? no_timeout : plan.timeout_minutes() * 60'000ms;
      if (plan.inbox().empty())
        out.call(entry_of(options.tag), options);
      else
        out.call(large_note(plan.inbox()), options);
    }
    return out;
  }

  template <class Message>
  static decided<Caller> decide(const Caller&, const replied<Message>& reply, const header&) {
    decision<Caller> out;
    if (!reply.tag.empty())
      out.events.emplace_back().set_log(fmt::format(
        "{}={};", reply.tag, ErrorCode_Name(reply.result ? OK : reply.result.error().code)));
    return out;
  }

  static void apply(Caller& now, const Caller& change) {
    now.mutable_log()->append(change.log());
    if (change.has_alarm_ms())
      now.set_alarm_ms(change.alarm_ms());
  }
};

struct caller : caller_base {
  static constexpr std::string_view kind = "caller";
  using messages = message_list<Dial>;
  using caller_base::decide;

  static decided<Caller> decide(const Caller&, const Dial& dial, const header&) {
    return follow(dial.plan());
  }
};

/// A caller with `deadline_ms`. It logs every deadline that it gets.
struct alarm_clock : caller_base {
  static constexpr std::string_view kind = "clock";
  using messages = message_list<Wind>;
  using caller_base::decide;

  static int64_t deadline_ms(const Caller& now) { return now.alarm_ms(); }

  static decided<Caller> decide(const Caller&, const Wind& wind, const header&) {
    return follow(wind.plan());
  }

  static decided<Caller> decide(const Caller& now, const deadline_passed& passed, const header&) {
    Caller rung;
    rung.set_log(passed.deadline_ms == now.alarm_ms() ? "ring;" : "false alarm;");
    rung.set_alarm_ms(0);
    return decision<Caller>{}.record(rung);
  }
};

task<> visit_gate(workflow_for<Visit>& w, Visit start) {
  co_await w.require(entry_of(start.key()), no_timeout);
}

task<> visit_as_released(workflow<>& w, OldVisit start) {
  const auto entered = co_await w.call(entry_of(start.key()), no_timeout);
  if (!entered)
    co_return w.fail(entered.error());
}

/// Takes a signal each day.
task<> run_inbox(workflow<>& w, OpenInbox) {
  for (int day = 0; day < 4; ++day) {
    co_await w.sleep(24h);
    co_await w.signal<Note>();
  }
}

const application& gates_application() {
  static const auto app = application{"gates", gate_messages()}
                            .entity<gate>()
                            .entity<caller>()
                            .entity<alarm_clock>()
                            .workflow<visit_gate>("visit")
                            .workflow<visit_as_released>("old-visit")
                            .workflow<run_inbox>("inbox");
  return app;
}

Dial filling_dial() {
  Dial dial;
  dial.set_key("filler");
  dial.mutable_plan()->set_further_calls(max_open_calls - 1);
  dial.mutable_plan()->set_timeout_minutes(-1);
  return dial;
}

using stage = testing::workflow_stage;

/// Seed 0 has one node and no faults.
struct world : testing::simulation {
  explicit world(uint64_t seed = 0)
    : simulation{gates_application(), seed, {.nodes = seed == 0 ? 1U : 3U, .faults = seed != 0}} {
    refused_deliveries.clear();
  }

  template <class Message>
  void tell(const std::string& fields) {
    BOOST_TEST_REQUIRE(ask<Message>(fields).has_value());
    settle();
  }

  void fill_gate() {
    BOOST_TEST_REQUIRE(ask(filling_dial()).has_value());
    settle();
  }

  void close_gate(std::chrono::milliseconds time) {
    tell<Control>(fmt::format("opens_ms: {}", now_ms() + time.count()));
  }

  std::string entered() { return state<gate>("g").log(); }
  std::string log(const std::string& key) { return state<caller>(key).log(); }
  void check_finish() {
    for (const auto& problem : finish())
      BOOST_ERROR(problem);
  }
};

BOOST_AUTO_TEST_CASE(calls_without_a_chosen_timeout_wait_and_get_in_oldest_first) {
  world x;
  x.fill_gate();
  x.tell<Dial>("key: 'a' plan { name: 'chosen' timeout_minutes: 60 }");
  x.tell<Dial>("key: 'a' plan { name: 'default' }");
  x.tell<OldVisit>("key: 'workflow'");
  x.tell<Dial>("key: 'a' plan { name: 'endless' timeout_minutes: -1 }");
  x.run_for(50min);
  BOOST_TEST(x.log("a") == "chosen=OVERLOADED;");
  BOOST_TEST(x.entered() == "");
  x.unload();
  x.tell<Control>("release: 1");
  BOOST_TEST(x.entered() == "default;");
  x.tell<Control>("release: 15");
  BOOST_TEST(x.entered().size() == std::string{"default;workflow;endless;"}.size());
  x.tell<Control>("release: 3");
  x.run_for(72h);
  BOOST_TEST(x.log("a") == "chosen=OVERLOADED;default=OK;endless=OK;");
  BOOST_TEST((x.progress("old-visit/workflow").stage == stage::completed));
  BOOST_TEST(x.state<gate>("g").held().empty());
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(a_call_that_ends_while_it_waits_never_arrives_and_gives_up_its_place) {
  world x;
  x.fill_gate();
  x.tell<Dial>("key: 'late' plan { name: 'late' }");
  x.tell<Dial>("key: 'failed' plan { name: 'failed' timeout_minutes: -1 }");
  x.tell<Dial>("key: 'deleted' plan { name: 'deleted' timeout_minutes: -1 }");
  x.tell<Visit>("key: 'cancelled'");
  x.tell<Dial>("key: 'a' plan { name: 'patient' further_calls: 1 timeout_minutes: -1 }");
  x.tell<EffectsFail>("kind: 'caller' key: 'failed' call: 1");
  x.tell<Dial>("key: 'deleted' plan { ends: true }");
  BOOST_TEST(x.cancel("visit/cancelled").has_value());
  x.run_for(2h);
  BOOST_TEST(x.log("late") == "late=DEADLINE_EXCEEDED;");
  BOOST_TEST(x.log("failed") == "failed=CONFLICT;");
  BOOST_TEST((x.progress("visit/cancelled").stage == stage::cancelled));
  x.tell<Control>("release: 1");
  BOOST_TEST(x.entered() == "patient;");
  x.tell<Control>("release: 10");
  x.run_for(72h);
  BOOST_TEST(x.entered() == "patient;patient1;");
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(the_deletion_of_a_receiver_ends_the_calls_that_wait_for_it) {
  world x;
  x.close_gate(1'000h);
  for (const auto* key : {"a", "b", "c"})
    x.tell<Visit>(fmt::format("key: '{}'", key));
  x.run_for(1h);
  x.tell<Control>("ends: true");
  for (const std::string key : {"a", "b", "c"})
    BOOST_TEST(x.progress("visit/" + key).failure.contains("gate/g"));
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(only_a_workflow_for_waits_after_a_handlers_own_refusal) {
  world x;
  x.close_gate(3h);
  x.tell<Dial>("key: 'a' plan { name: 'entity' timeout_minutes: -1 }");
  x.tell<OldVisit>("key: 'old'");
  x.tell<Visit>("key: 'new'");
  BOOST_TEST(x.log("a") == "entity=OVERLOADED;");
  BOOST_TEST(x.progress("old-visit/old").failure == "The gate is closed.");
  x.run_for(2h);
  BOOST_TEST(x.entered() == "");
  // The gate opens without any record, so only a retry finds out.
  x.run_for(1h + 6min);
  BOOST_TEST(x.entered() == "new;");
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(waiting_calls_take_effect_once_despite_faults_and_crashes) {
  for (uint64_t seed = 0; seed < 6; ++seed) {
    world x{seed};
    x.close_gate(1'000h);
    if (seed == 0)
      x.crash({.times = testing::always});
    for (const auto* key : {"a", "b", "c", "d"})
      x.tell<Visit>(fmt::format("key: '{}'", key));
    x.run_for(1min);
    x.tell<Control>("opens_ms: 0");
    x.run_for(48h);
    auto entered = x.entered();
    std::ranges::sort(entered);
    BOOST_TEST(entered == ";;;;abcd");
    x.tell<Control>("release: 4");
    for (const std::string key : {"a", "b", "c", "d"})
      BOOST_TEST((x.progress("visit/" + key).stage == stage::completed));
    x.check_finish();
  }
}

BOOST_AUTO_TEST_CASE(a_call_waits_for_room_in_a_workflows_signal_queue) {
  world x;
  x.tell<OpenInbox>("key: 'i'");
  x.tell<Dial>("key: 'a' plan { name: 'n' inbox: 'i' further_calls: 2 timeout_minutes: -1 }");
  x.tell<Dial>("key: 'a' plan { name: 'chosen' inbox: 'i' timeout_minutes: 5 }");
  BOOST_TEST(x.log("a") == "n=OK;n1=OK;chosen=OVERLOADED;");
  x.run_for(25h);
  BOOST_TEST(x.log("a") == "n=OK;n1=OK;chosen=OVERLOADED;n2=OK;");
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(an_entity_with_a_deadline_retries_its_call_and_gets_only_its_own_deadline) {
  world x;
  x.tell<OpenInbox>("key: 'i'");
  x.tell<Dial>("key: 'a' plan { inbox: 'i' further_calls: 1 }");
  x.tell<Wind>(fmt::format("key: 'c' plan {{ name: 'n' inbox: 'i' alarm_ms: {} }}",
                           x.now_ms() + std::chrono::milliseconds{1min}.count()));
  x.run_for(50s);
  BOOST_TEST(x.state<alarm_clock>("c").log() == "");
  x.unload();
  x.run_for(20s);
  BOOST_TEST(x.state<alarm_clock>("c").log() == "ring;");
  x.crash({.at = testing::crash_point::after_commit,
           .entity = "clock",
           .message = actors::deadline_passed_number});
  x.run_for(30min);
  BOOST_TEST(x.crashes() == 1U, "the call was not retried");
  BOOST_TEST(x.cancel("inbox/i").has_value());
  x.run_for(1h);
  BOOST_TEST(x.state<alarm_clock>("c").log() == "ring;n=CONFLICT;");
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(many_calls_retry_rarely_and_all_get_in_when_there_is_room) {
  constexpr size_t visits = 200;
  world x;
  x.close_gate(1'000h);
  for (size_t i = 0; i < visits; ++i)
    x.send<Visit>(fmt::format("key: '{}'", i));
  x.run_for(6h);
  BOOST_TEST(refused_deliveries.size() > visits);
  BOOST_TEST(refused_deliveries.size() < 20 * visits);
  x.tell<Control>("opens_ms: 0");
  BOOST_TEST(std::ranges::count(x.entered(), ';') == visits);
  x.check_finish();
}

BOOST_AUTO_TEST_CASE(three_days_of_waiting_cost_few_retries_for_each_of_many_calls) {
  std::mt19937_64 chance{1}; // NOLINT(bugprone-random-generator-seed): the test is repeatable.
  for (const auto is_unlisted : {false, true}) {
    constexpr uint32_t calls = 10'000;
    CallOverload overload;
    overload.set_others(calls - 1);
    overload.set_is_unlisted(is_unlisted);
    uint32_t retries = 0;
    std::chrono::milliseconds longest{0};
    for (uint32_t i = 0; i < calls; ++i)
      for (auto waited = 0ms; waited < 72h; ++retries) {
        const auto delay = actors::retry_delay(waited, overload, chance());
        longest = std::max(longest, delay);
        waited += delay;
      }
    BOOST_TEST(retries < 15 * calls);
    BOOST_TEST((longest <= actors::max_call_retry_delay));
  }
}

BOOST_AUTO_TEST_CASE(a_large_request_is_retried_less_often) {
  const auto retries_of = [](size_t bytes) {
    CallOverload overload;
    overload.mutable_request()->mutable_body()->resize(bytes);
    uint64_t retries = 0;
    for (auto waited = 0ms; waited < 72h; ++retries)
      waited += actors::retry_delay(waited, overload, retries * 0x9e37'79b9'7f4a'7c15U);
    return retries;
  };
  BOOST_TEST(retries_of(100) > 800U);
  BOOST_TEST(retries_of(1U << 20U) < 80U);
}

/// A real node, for its records and metrics.
struct single_node {
  single_node() {
    BOOST_TEST_REQUIRE(!nodes::install(gates_application()));
    nodes::cluster_node_setup setup;
    setup.config.data_directory = folder.path() / "data";
    node = nodes::cluster_node::start(setup).value();
    client.emplace(node->system(), runtime().routes(), actors::system_clock(),
                   actors::client_options{});
  }

  actors::runtime& runtime() const { return node->runtime(); }

  template <class Message>
  void tell(const Message& message) {
    BOOST_TEST_REQUIRE(client->ask(std::to_string(++commands), message).ok());
    BOOST_TEST_REQUIRE(runtime().settle(120'000));
  }

  void dial(const std::string& key, const std::string& name, int calls = 1) {
    Dial message;
    message.set_key(key);
    message.mutable_plan()->set_name(name);
    message.mutable_plan()->set_further_calls(calls - 1);
    tell(message);
  }

  std::vector<Record> records_of(const std::string& address) const {
    std::vector<Record> all;
    runtime().store().read_stream(address, 1, {.max_records = 10'000, .max_bytes = 1U << 30U},
                                  [&](uint64_t, std::string_view bytes) {
                                    return all.emplace_back().ParseFromString(std::string{bytes});
                                  });
    return all;
  }

  testing::temporary_folder folder;
  std::unique_ptr<nodes::cluster_node> node;
  std::optional<actors::client> client;
  int commands = 0;
};

EntityReply reply_in(const Record& record) {
  EntityReply reply;
  BOOST_TEST_REQUIRE(reply.ParseFromString(record.outgoing(0).body()));
  return reply;
}

BOOST_FIXTURE_TEST_CASE(nothing_new_is_stored_before_the_upgrade_is_finished, single_node) {
  const revision_pair before{current_revision(), touchline_0_4};
  runtime().routes().set_revisions(before);
  tell(filling_dial());
  dial("a", "early");
  const auto refused = records_of("caller/a");
  BOOST_TEST(!refused.at(0).calls().opened(0).has_flow());
  BOOST_TEST(refused.at(1).calls().ended().code() == OVERLOADED);
  const auto last = records_of("gate/g").back();
  BOOST_TEST(!reply_in(last).has_overload());
  BOOST_TEST(!last.has_calls());
  BOOST_TEST(runtime().metrics().call_waits->value() == 0);

  runtime().routes().set_revisions(current_revisions());
  dial("a", "late");
  BOOST_TEST(runtime().metrics().call_waits->value() == 1);
}

BOOST_FIXTURE_TEST_CASE(erasure_and_redaction_reach_a_waiting_request, single_node) {
  tell(filling_dial());
  dial("a", "Jane Doe");
  const auto has_password = [](const auto& x) { return x.SerializeAsString().contains(password); };
  const auto erase = [](const message_part& part) {
    return part.edit([](const auto&, std::string& value) {
      const auto is_password = value == password;
      if (is_password)
        value.clear();
      return is_password;
    });
  };
  auto waiting = records_of("caller/a").at(1);
  auto returned = records_of("gate/g").at(max_open_calls);
  BOOST_TEST(!has_password(*redacted(reply_in(returned)).message));
  for (auto [address, record] : {std::pair{"caller/a", &waiting}, {"gate/g", &returned}}) {
    BOOST_TEST(has_password(*record));
    actors::record_parts parts{address, {erase, [](Personal, std::string&) { return false; }}};
    parts.visit(*record);
    BOOST_TEST(!has_password(*record));
  }
}

BOOST_FIXTURE_TEST_CASE(calls_wait_beyond_a_full_list_and_a_deletion_invites_all_on_it,
                        single_node) {
  constexpr int calls_each = 128;
  constexpr int callers = actors::max_listed_calls / calls_each + 1;
  const auto& metrics = runtime().metrics();
  tell(filling_dial());
  for (int i = 0; i < callers; ++i)
    dial(std::to_string(i), "", calls_each);
  BOOST_TEST(metrics.call_waits->value() == callers * calls_each);
  BOOST_TEST(metrics.call_list_overflows->value() >= calls_each);
  Control ending;
  ending.set_ends(true);
  tell(ending);
  BOOST_TEST(std::cmp_greater_equal(metrics.call_retries->value(), actors::max_listed_calls));
  const auto has_ended = [](const Record& x) { return x.calls().ended().code() == NOT_FOUND; };
  BOOST_TEST(std::ranges::count_if(records_of(fmt::format("caller/{}", callers - 2)), has_ended)
             == calls_each);
}

} // namespace
