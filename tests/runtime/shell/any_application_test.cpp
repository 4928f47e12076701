// The shell and the readers of records in a process whose application is not the league.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/message_json.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/stored_flows.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/help.hpp"
#include "nodes/shell/history_file.hpp"
#include "storage/streams/memory_store.hpp"
#include "typed_messages.hpp"

#include <cstdlib>
#include <regex>
#include <sstream>

using namespace touchline;
using namespace acme::typed;
using nlohmann::json;

namespace {

struct box {
  static constexpr std::string_view kind = "box";
  using state = Nothing;
  using event = Nothing;
  using messages = message_list<Fill, Seal>;

  static decided<event> decide(const state&, const Fill&, const header&) { return {}; }
  static decided<event> decide(const state&, const Seal&, const header&) { return {}; }
  static decided<event> decide(const state&, const timer_fired&, const header&) { return {}; }
  static void apply(state&, const event&) {}
};

struct installed {
  installed() {
    static const auto mistake
      = nodes::install(application{"boxes", typed_messages()}.entity<box>());
    BOOST_TEST_REQUIRE(!mistake, mistake.value_or(""));
  }
};

/// The message as it is printed, or why it was refused.
json typed(std::vector<std::string> fields) {
  fields.emplace_back("box=a");
  const auto made = nodes::make_message(*catalogue_data::find("box.fill"), fields);
  return made ? to_json(**made) : json(made.error());
}

std::string text_of(const shell::report& x) {
  return print(x, output_format::text, {});
}

std::string help_on(const std::string& topic) {
  return text_of(help_about(shell::all_commands(), topic).value());
}

Record record_of(uint64_t position, uint32_t message) {
  Record out;
  out.set_position(position);
  out.mutable_cause()->set_message(message);
  out.mutable_cause()->set_correlation("flow");
  return out;
}

void set_timer(Record& record, const std::string& name, int64_t due_ms) {
  auto& timer = *record.add_timer();
  timer.set_name(name);
  timer.set_due_ms(due_ms);
}

void append(storage::store& to, const std::string& address, const Record& record) {
  storage::write_batch batch;
  batch.append(address, record.position(), record.SerializeAsString());
  BOOST_TEST_REQUIRE(to.commit({&batch, 1}).has_value());
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(boxes, installed)

BOOST_AUTO_TEST_CASE(every_type_of_field_is_typed_and_printed) {
  const std::vector<std::pair<std::string, std::string>> samples{
    {"int32_value=-1", "-1"},
    {"int64_value=-9223372036854775808", R"("-9223372036854775808")"},
    {"uint32_value=4294967295", "4294967295"},
    {"uint64_value=18446744073709551615", R"("18446744073709551615")"},
    {"sint32_value=-2", "-2"},
    {"sint64_value=-3", R"("-3")"},
    {"fixed32_value=4", "4"},
    {"fixed64_value=5", R"("5")"},
    {"sfixed32_value=-6", "-6"},
    {"sfixed64_value=-7", R"("-7")"},
    {"float_value=0.5", "0.5"},
    {"double_value=-1.25e3", "-1250"},
    {"bool_value=true", "true"},
    {"bytes_value=AP8=", R"("AP8=")"},
    {"chunks=AP8=", R"(["AP8="])"},
    {"colour=dark_red", R"("dark_red")"},
    {R"(counts={"a":1})", R"({"a":1})"},
    {"at=2026-12-23T14:30:00Z", R"("2026-12-23T14:30:00Z")"},
    {"lasts=1.500s", R"("1.500s")"},
    {"wrapped_bool=true", "true"},
    {"wrapped_number=8", R"("8")"},
    {"nothing={}", "{}"}};
  for (const auto& [field, printed] : samples) {
    const json expected{{"box", "a"}, {field.substr(0, field.find('=')), json::parse(printed)}};
    BOOST_TEST(typed({field}) == expected);
  }
  BOOST_TEST(typed({"at=noon"})
             == R"(at must be a time such as 2026-12-23T14:30:00Z, not "noon".)");
  BOOST_TEST(typed({"nothing=1"}).is_string());
  BOOST_TEST(typed({"fixed32_value=-1"}).is_string());
}

BOOST_AUTO_TEST_CASE(the_rules_of_the_league_do_not_apply) {
  const auto made = typed({"price.minor_units=5", "mask=paper", "time_zone=Mars/Base"});
  BOOST_TEST_REQUIRE(made.is_object(), made);
  BOOST_TEST(made["mask"] == "paper");
}

BOOST_AUTO_TEST_CASE(help_names_no_football_and_has_examples_that_parse) {
  auto all = text_of(help_overview(shell::all_commands())) + help_on("messages");
  for (const auto& x : shell::all_commands().all()) {
    all += help_on(x.name);
    BOOST_TEST(shell::all_commands().parse(shell::split_words(x.example).value()).has_value(),
               x.example);
  }
  for (const auto& x : catalogue_data::messages())
    if (nodes::may_be_typed(x))
      all += help_on(x.name);
  const std::regex football{"league|team|season|pyramid|fixture|sponsor|arsenal|touchline ",
                            std::regex::icase};
  std::istringstream lines{all};
  for (std::string line; std::getline(lines, line);)
    BOOST_TEST(!std::regex_search(line, football), line);
  BOOST_TEST(shell::all_commands().find("inspect")->example == "inspect box/KEY");
  BOOST_TEST(shell::all_commands().find("send")->example == "send box.fill box=KEY");
  BOOST_TEST(help_on("box.fill").find("text. The label on the lid.") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_history_file_is_named_after_the_program) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): there is no other thread.
  ::setenv("XDG_STATE_HOME", "/state", 1);
  BOOST_TEST(shell::default_history_path() == "/state/boxes/history");
}

BOOST_AUTO_TEST_CASE(flows_are_listed_with_the_flows_inside_them) {
  storage::memory_store store;
  append(store, "box/a", record_of(1, number_of<Fill>));
  auto sealed = record_of(1, number_of<Seal>);
  sealed.mutable_cause()->set_from("box/a");
  sealed.mutable_cause()->set_causation("flow");
  append(store, "box/b", sealed);
  const auto flow = nodes::read_flows(store).value().at("flow");
  BOOST_TEST(nodes::flow_name(flow.message) == "Outer");
  BOOST_TEST(flow.parts == std::vector<std::string>{"Inner"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(timers_are_in_records_and_in_the_replayed_state) {
  storage::memory_store store;
  auto first = record_of(1, number_of<Fill>);
  set_timer(first, "late", 9'000);
  set_timer(first, "soon", 5'000);
  auto second = record_of(2, number_of<Fill>);
  set_timer(second, "soon", 0);
  append(store, "box/a", first);
  append(store, "box/a", second);
  EntitySnapshot snapshot;
  snapshot.set_position(1);
  *snapshot.mutable_timer() = first.timer();
  storage::write_batch batch;
  batch.put_snapshot("box/a", 1, snapshot.SerializeAsString());
  BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());

  BOOST_TEST(nodes::record_json("box/a", first)["timers"][1].dump()
             == R"({"due_ms":5000,"name":"soon"})");
  BOOST_TEST(nodes::record_json("box/a", second)["timers"].dump()
             == R"([{"name":"soon","removed":true}])");
  const auto running_at = [&store](uint64_t position) {
    const auto replay = nodes::state_replay::begin(store, "box/a", position).value();
    BOOST_TEST(replay->step().value());
    std::string out;
    for (const auto& x : replay->timers())
      out += x.name() + ' ';
    return out;
  };
  BOOST_TEST(running_at(1) == "soon late ");
  BOOST_TEST(running_at(2) == "late ");
}

BOOST_AUTO_TEST_CASE(the_default_check_of_a_store_finds_unreadable_events) {
  storage::memory_store store;
  append(store, "box/a", record_of(1, number_of<Fill>));
  const auto& check = nodes::extension<nodes::tenant_rules>();
  BOOST_TEST(check.problems(store).value().empty());
  auto newer = record_of(2, number_of<Fill>);
  newer.add_event("\x08\x01");
  append(store, "box/a", newer);
  const auto problems = check.problems(store).value();
  BOOST_TEST_REQUIRE(problems.size() == 1u);
  BOOST_TEST(problems[0].starts_with("record 2 of box/a"), problems[0]);
}

BOOST_AUTO_TEST_SUITE_END()
