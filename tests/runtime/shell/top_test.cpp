// `top`, `actors --sort`, `supervisors` and `metrics` on a real cluster, in a terminal and in
// scripts.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "nodes/access/connect_access.hpp"
#include "tests/support/pseudo_terminal.hpp"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <thread>

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string hot_actor = "sponsor-manager/league-77";
/// Ends every frame of both views.
const std::string frame_end = "q quit";
const std::string escape_key = "\033";
const std::string down_key = "\033[B";
const std::string right_key = "\033[C";

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// The selected line of a frame.
std::string selected_line(const std::string& frame) {
  const auto at = frame.rfind("\n> ");
  return at == std::string::npos ? "" : frame.substr(at + 3, frame.find('\n', at + 1) - at - 3);
}

/// Three nodes with one entity for each of many leagues, all of which stay in memory.
class crowded_cluster {
public:
  explicit crowded_cluster(int entities, const std::string& cluster_lines = {})
    : nodes_{{.cluster_lines = cluster_lines,
              .node_lines = "max-active-entities = 50000\nidle-timeout = 1h\nsnapshot-every = 8"}},
      entities_{entities} {
    nodes_.start_all();
    access_ = nodes::connect_access(nodes_.connection(), {}).value();
    auto client = make_client();
    int created = 0;
    for (int i = 0; i < entities; ++i)
      client.post("create/" + std::to_string(i), sponsor<SponsorCreate>(i, 0),
                  [&created](const answer& x) { created += x.ok() ? 1 : 0; });
    client.finish();
    BOOST_TEST_REQUIRE(created == entities);
  }

  real_cluster& nodes() { return nodes_; }

  /// Half of the commands go to `hot_actor`, and the others to every entity in turn. Returns once
  /// the commands that created the entities are no longer counted.
  void start_load() {
    load_ = std::jthread{[this](const std::stop_token& stop) {
      auto client = make_client();
      for (int i = 0; !stop.stop_requested(); ++i)
        client.ask_until("update/" + std::to_string(i),
                         sponsor<SponsorUpdate>(i % 2 == 0 ? 77 : i / 2 % entities_, i),
                         [&stop] { return stop.stop_requested(); });
    }};
    std::this_thread::sleep_for(std::chrono::seconds{2});
  }

  void stop_load() { load_ = {}; }

  pseudo_terminal open_shell(std::vector<std::string> arguments = {}) const {
    arguments.insert(arguments.begin(), "shell");
    return pseudo_terminal{nodes_.connected(arguments), {{"XDG_STATE_HOME", home_ / "state"}}};
  }

  std::string text(const std::string& command, const std::string& format = "text") const {
    const auto x = nodes_.ask({"shell", "--yes", "-c", command, "--format", format});
    BOOST_TEST_REQUIRE(x.status == 0, command + ": " + x.err);
    return x.out;
  }

  nlohmann::json json(const std::string& command) const {
    return nlohmann::json::parse(text(command, "json"));
  }

private:
  template <class Message>
  static Message sponsor(int league, int version) {
    Message out;
    out.set_league("league-" + std::to_string(league));
    out.set_sponsor("shirts");
    out.set_name("Kestrel " + std::to_string(version) + std::string(league == 5 ? 60 : 0, 'x'));
    out.mutable_amount_per_season()->set_minor_units(1);
    out.mutable_amount_per_season()->set_currency("GBP");
    return out;
  }

  actors::client make_client() const {
    return {access_->system(), access_->routes(), actors::system_clock(), {.window = 1'024}};
  }

  real_cluster nodes_;
  temporary_folder home_;
  int entities_;
  std::unique_ptr<nodes::cluster_access> access_;
  std::jthread load_;
};

/// Reads frames until one satisfies the condition.
template <class Condition>
std::string frame_where(pseudo_terminal& shell, const Condition& is_wanted) {
  std::string frame;
  BOOST_TEST_REQUIRE(eventually([&] { return is_wanted(frame = shell.wait_for(frame_end)); }),
                     frame);
  return frame;
}

std::string frame_with(pseudo_terminal& shell, const std::string& text) {
  return frame_where(shell, [&text](const std::string& x) { return contains(x, text); });
}

} // namespace

BOOST_AUTO_TEST_CASE(top_finds_one_hot_actor_among_100_000_within_two_refreshes) {
  // A new leader would start with no entities in memory.
  crowded_cluster crowd{100'000, "election-timeout = 4s\nconnection-timeout = 12s"};
  crowd.start_load();
  auto shell = crowd.open_shell();
  shell.wait_for("/node-");
  shell.type("top sponsor-manager/*" + enter);
  // On a slow machine, frames that announce the wait come between the refreshes.
  const auto next_refresh = [&shell] {
    return frame_where(shell, [](const auto& x) { return !contains(x, "No answer from"); });
  };
  auto frame = next_refresh();
  if (!selected_line(frame).starts_with(hot_actor + ' '))
    frame = next_refresh();
  BOOST_TEST_REQUIRE(selected_line(frame).starts_with(hot_actor + ' '), frame);
  BOOST_TEST(contains(frame, "100000 actors in memory"), frame);

  shell.type(enter);
  const auto first = frame_with(shell, "sponsor.update  from outside");
  BOOST_TEST(contains(first, hot_actor + ", record "), first);
  BOOST_TEST(contains(first, "\"Kestrel "), first);
  const auto newest_message = [](const std::string& x) {
    const auto at = x.rfind("  #");
    return at == std::string::npos ? 0 : std::stoull(x.substr(at + 3));
  };
  frame_where(shell, [&](const auto& x) { return newest_message(x) > newest_message(first); });

  shell.type("q");
  shell.wait_for(hot_actor);
  shell.wait_for("/node-");
  shell.type(ctrl_d);
  BOOST_TEST(shell.wait_for_end() == 0);
}

BOOST_AUTO_TEST_CASE(keys_sort_group_and_filter_and_top_outlives_a_node) {
  crowded_cluster crowd{200};
  crowd.start_load();
  auto shell = crowd.open_shell({"-c", "top sponsor-manager/*"});
  const auto select = [&shell](const std::string& keys, const std::string& name) {
    shell.type(keys);
    return frame_where(shell, [&](auto& x) { return selected_line(x).starts_with(name + ' '); });
  };
  select("", hot_actor);
  BOOST_TEST(contains(select("g", "sponsor-manager"), "1,2,3"));
  select("g", "league-77");
  BOOST_TEST(contains(select(enter, hot_actor), "in tenant league-77"));
  select(escape_key, "league-77");
  select("ggg", hot_actor);
  select("/league-19" + std::string{"x\177"} + "9" + enter, "sponsor-manager/league-199");
  select(escape_key, hot_actor);

  const auto row = crowd.json("top --limit 1")["rows"].at(0);
  const auto killed = row["nodes"].at(0).get<uint32_t>();
  crowd.nodes().kill(killed);
  frame_where(shell, [](const std::string& x) {
    return contains(x, "not responding") && selected_line(x).starts_with(hot_actor + ' ');
  });

  // Without a quorum, an actor's view says that it is old, and the keys still work.
  shell.type(enter);
  frame_with(shell, "Latest messages");
  const auto hung = killed % 3 + 1;
  crowd.nodes().pause(hung);
  frame_with(shell, "so this is out of date");
  shell.type(escape_key);
  frame_with(shell, "Top of trial");
  crowd.nodes().resume(hung);

  crowd.stop_load();
  shell.type("/sponsor-manager/league-1?" + enter + "\033[D");
  frame_with(shell, "by name");
  shell.type(right_key + right_key + right_key + right_key + down_key);
  frame_with(shell, "▼State");

  // The terminal is usable afterwards, however the program ends.
  shell.send(SIGTERM);
  BOOST_TEST(shell.wait_for_end() == 128 + SIGTERM);
  BOOST_TEST(shell.written().ends_with("\033[?25h\033[?1049l"));
}

BOOST_AUTO_TEST_CASE(scripts_get_one_sample_and_sorted_actors) {
  crowded_cluster crowd{1'500};
  BOOST_TEST(eventually([&] {
    return crowd.json("top sponsor-manager/* --sort size")["rows"].at(0)["name"]
           == "sponsor-manager/league-5";
  }));
  crowd.start_load();
  const auto sample = crowd.json("top sponsor-manager/* --limit 3");
  BOOST_TEST(sample["rows"].size() == 3U);
  BOOST_TEST(sample["matching_rows"] == 1'500);
  const auto& hot = sample["rows"][0];
  BOOST_TEST(hot["name"] == hot_actor);
  BOOST_TEST(hot["messages_per_second"] > 0);
  BOOST_TEST(hot["handler_ms_per_second"] > 0);
  BOOST_TEST(hot["nodes"][0] == crowd.nodes().leader(hot["partitions"][0].get<uint32_t>()));
  BOOST_TEST(contains(crowd.text("top sponsor-manager/*"), "the first 20 of 1500 rows"));
  BOOST_TEST(contains(crowd.text("top --group node", "csv"), "name,actors,messages_per_second,"));
  const auto wrong = crowd.nodes().ask({"shell", "-c", "top --sort speed"});
  BOOST_TEST(wrong.status == 1);
  BOOST_TEST(contains(wrong.err, "messages, time, mailbox"), wrong.err);

  // The hot actor is on the second page of the cluster's answer.
  const auto longest = crowd.json("actors sponsor-manager/* --sort position --limit 2");
  BOOST_TEST(longest["actors"].at(0)["address"] == hot_actor);
  BOOST_TEST(longest["matching"] == 1'500);
  BOOST_TEST(crowd.json("actors sponsor-manager/* --reverse")["actors"].at(0)["address"]
             == "sponsor-manager/league-999");

  crowd.stop_load();
  BOOST_TEST(eventually(
    [&] { return crowd.json("top sponsor-manager/*")["total"]["messages_per_second"] == 0; }));
  // Each of those questions made the nodes read the list of operators.
  BOOST_TEST(crowd.json("top audit/*")["rows"].at(0)["messages_per_second"] == 0);
}

BOOST_AUTO_TEST_CASE(supervisors_and_metrics_fit_on_a_screen_and_json_keeps_every_row) {
  crowded_cluster crowd{400};
  crowd.start_load();
  BOOST_TEST(eventually([&] { return crowd.json("inspect " + hot_actor)["position"] > 8; }));
  crowd.stop_load();
  BOOST_TEST(std::ranges::count(crowd.text("supervisors"), '\n') < 10);
  const auto kinds = crowd.json("supervisors")["nodes"][0]["partitions"][0]["kinds"];
  BOOST_TEST(std::ranges::any_of(kinds, [](const auto& x) { return x["active"] == 0; }));
  BOOST_TEST(contains(crowd.text("supervisors 2"), " sponsor-manager\n"));
  BOOST_TEST(crowd.nodes().ask({"shell", "-c", "supervisors 9"}).status == 1);

  crowd.text("restart " + hot_actor);
  BOOST_TEST(eventually([&] {
    return contains(crowd.text("supervisors"), "restarted by an operator; loaded from snapshot ");
  }));
  BOOST_TEST(crowd.json("top --sort restarts")["rows"].at(0)["name"] == hot_actor);

  BOOST_TEST(contains(crowd.text("restart sponsor-manager --dry-run"), "Use * as a wildcard"));
  BOOST_TEST(crowd.json("restart sponsor-manager --dry-run")["incomplete"] == false);

  // That many failures would restart their partitions.
  std::vector<std::string> script{"shell", "--yes"};
  for (int i = 100; i < 400; ++i)
    script.insert(script.end(), {"-c", "restart sponsor-manager/league-" + std::to_string(i)});
  const auto restarted = crowd.nodes().ask(script);
  BOOST_TEST(restarted.status == 0, restarted.err);
  const auto tree = crowd.json("supervisors");
  for (const auto& node : tree["nodes"])
    for (const auto& partition : node["partitions"])
      BOOST_TEST(partition["restarts"] == 0);

  const auto summary = crowd.text("metrics");
  BOOST_TEST(std::ranges::count(summary, '\n') < 24);
  const auto line = summary.substr(summary.find("Actor restarts") + 14);
  BOOST_TEST(std::stoi(line) == 301, summary);
  BOOST_TEST(crowd.json("metrics")["metrics"].size() > 1'000U);
  BOOST_TEST(std::ranges::count(crowd.text("metrics", "csv"), '\n') > 1'000);
}
