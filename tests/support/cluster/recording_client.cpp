#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/access/connect_access.hpp"

#include <map>

namespace touchline::testing {

namespace {

/// While nobody waits for them, so that a machine with few processors has some for the cluster.
constexpr std::chrono::milliseconds between_commands{15};

const real_cluster& started(real_cluster& cluster) {
  cluster.start_all();
  return cluster;
}

} // namespace

used_cluster::used_cluster() : writer{started(cluster), "probe"} {
  constexpr size_t some_commands = 20;
  BOOST_TEST_REQUIRE(writer.gets(some_commands));
}

recording_client::recording_client(const real_cluster& cluster, std::string name)
  : cluster_{cluster},
    name_{std::move(name)},
    thread_{[this] { run(); }} {}

void recording_client::stop() {
  stopping_ = true;
  if (thread_.joinable())
    thread_.join();
}

void recording_client::abandon() {
  abandoning_ = true;
  stop();
}

bool recording_client::gets(size_t more, std::chrono::milliseconds patience) const {
  const auto wanted = count_ + more;
  awaited_ = wanted;
  return eventually([&] { return count_ >= wanted; }, patience);
}

void recording_client::run() {
  auto access = nodes::connect_access(cluster_.connection(), {});
  if (!access) {
    refusals_.insert(access.error().text);
    return;
  }
  actors::client client{(*access)->system(), (*access)->routes(), actors::system_clock()};
  TeamCreate create;
  create.set_league(name_);
  create.set_team("rovers");
  create.set_name("Rovers");
  if (auto made = client.ask(name_ + "-create", create); !made.ok()) {
    refusals_.insert(made.text);
    return;
  }
  for (int i = 1; !stopping_; ++i) {
    TeamUpdate update;
    update.set_league(name_);
    update.set_team("rovers");
    update.set_stadium("Ground " + std::to_string(i));
    auto id = name_ + '-' + std::to_string(i);
    auto began = std::chrono::steady_clock::now();
    const auto reply = client.ask_until(id, update, [this] { return abandoning_.load(); });
    if (!reply)
      return;
    auto took = std::chrono::steady_clock::now() - began;
    longest_ = std::max(longest_, std::chrono::duration_cast<std::chrono::milliseconds>(took));
    if (reply->ok()) {
      acknowledged_.insert(std::move(id));
      ++count_;
    } else {
      refusals_.insert(reply->text);
    }
    if (count_ >= awaited_)
      std::this_thread::sleep_for(between_commands);
  }
}

void recording_client::ends_sound(size_t more) {
  BOOST_TEST(gets(more), last_words(cluster_, cluster_.nodes()));
  stop();
  for (auto& why : refusals_)
    BOOST_TEST(false, "a command was not carried out: " << why);
  BOOST_TEST_MESSAGE("the slowest answer came after " << longest_.count() << " ms");
  check_records();
}

void recording_client::check_records() const {
  std::map<std::string, int> recorded;
  for (auto& record : cluster_.history(entity()))
    ++recorded[record["id"].get<std::string>()];
  size_t missing = 0;
  for (auto& id : acknowledged_)
    missing += recorded.contains(id) ? 0U : 1U;
  BOOST_TEST(missing == 0u, missing << " of " << acknowledged_.size()
                                    << " acknowledged commands are not in the records");
  for (auto& [id, times] : recorded)
    BOOST_TEST(times == 1, id << " was recorded " << times << " times");
}

} // namespace touchline::testing
