// A gateway's views on a real node: changes, restarts, new releases, purges and damage.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/deletion.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/person_survey.hpp"
#include "nodes/front/views/view_keeper.hpp"
#include "nodes/front/views/view_place.hpp"
#include "nodes/views/row_table.hpp"
#include "storage/data_directory.hpp"
#include "storage/encryption/directory_key.hpp"
#include "tests/runtime/views/notes_application.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_folder.hpp"

#include <fstream>
#include <future>

using namespace touchline;
using namespace notes;

namespace {

namespace fs = std::filesystem;

struct viewed_node {
  viewed_node() {
    BOOST_TEST_REQUIRE(nodes::install(notes_application()).value_or("") == "");
    config.data_directory = folder.path() / "data";
    start();
  }

  void start_node() { node = std::move(nodes::embedded_access::start(config).value()); }

  void start() {
    if (!node)
      start_node();
    keeper.emplace(*node, std::make_shared<nodes::view_place>(node->store(),
                                                              node->node().host().store_options()));
    keeper->start();
  }

  void stop() {
    keeper.reset();
    node.reset();
  }

  template <class Message>
  void send(const Message& x) {
    actors::client sender{node->system(), node->routes(), actors::system_clock(), node->sending()};
    if (const auto reply = sender.ask(std::to_string(++commands), x); !reply.ok())
      throw std::runtime_error{reply.text};
  }

  void set(const std::string& key, const std::string& tag, int rank = 0) {
    Note x;
    x.set_note(key);
    x.add_tags(tag);
    x.set_rank(rank);
    x.set_is_visit(tag.empty());
    send(x);
  }

  void remove(const std::string& key) {
    EntityDelete x;
    x.set_kind("note");
    x.set_key(key);
    send(x);
  }

  std::unique_ptr<view_reader> reader() { return keeper->reader({.timeout_ms = 60'000}); }

  std::string list(const view<Note>& of = by_tag, const view_range& range = {}) {
    const auto found = reader()->page(of, range);
    return found ? names_of(found->rows) : found.error().text.text();
  }

  nodes::view_status status(const view<Note>& of) {
    const auto all = keeper->status();
    return *std::ranges::find(all, of.name, &nodes::view_status::name);
  }

  fs::path views() const { return config.data_directory / storage::views_folder; }

  /// Everything in the file, decompressed.
  std::string stored_text() const {
    storage::lmdb_options options;
    options.path = views();
    nodes::row_table table{std::move(storage::lmdb_store::open(options).value())};
    std::string out;
    table.scan({"", "z"}, [&out](std::string_view key, std::string_view value) {
      out.append(key).append(value);
      return true;
    });
    return out;
  }

  testing::temporary_folder folder;
  nodes::configuration config;
  std::atomic<int> commands = 0;
  std::unique_ptr<nodes::embedded_access> node;
  std::optional<front::view_keeper> keeper;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(concurrent_clients_read_their_own_writes, viewed_node) {
  std::vector<std::future<int>> misses;
  for (const std::string name : {"a", "b", "c", "d"})
    misses.push_back(std::async(std::launch::async, [this, name] {
      int count = 0;
      for (int i = 0; i < 60; ++i) {
        set(name + ".x", name, i);
        const auto found = i % 2 == 0 ? list(by_tag, {.prefix = {name, i}})
                                      : list(by_folder, {.prefix = {name, name, i}});
        count += found == name + ".x" ? 0 : 1;
      }
      return count;
    }));
  for (auto& x : misses)
    BOOST_TEST(x.get() == 0);
  remove("b.x");
  BOOST_TEST(list() == "a.x c.x d.x");
  BOOST_TEST(reader()->count(by_folder).value() == 3U);
}

BOOST_FIXTURE_TEST_CASE(a_restart_reads_only_what_has_changed, viewed_node) {
  for (const auto* key : {"a", "b", "c", "d"})
    set(key, "red");
  BOOST_TEST(list() == "a b c d");
  BOOST_TEST(list(by_folder) == "a b c d");
  function_calls = 0;
  set("c", "");
  BOOST_TEST(list() == "a b c d");
  BOOST_TEST(function_calls == 0);
  keeper.reset();
  remove("a");
  set("c", "blue");
  stop();
  start();
  BOOST_TEST(list() == "c b d");
  BOOST_TEST(list(by_folder) == "b c d");
  BOOST_TEST(function_calls == 2);
}

BOOST_FIXTURE_TEST_CASE(added_and_changed_views_cover_existing_entities, viewed_node) {
  // More than one page of a scan.
  constexpr uint64_t many = 1'100;
  for (uint64_t i = 0; i < many; ++i)
    set("f." + std::to_string(i), "red", static_cast<int>(i));
  BOOST_TEST(status(rarely_read).stage == "unused");
  for (const auto& of : {by_tag, by_folder, rarely_read})
    BOOST_TEST(reader()->count(of).value() == many);
  set("f.0", "blue");
  BOOST_TEST(list(rarely_read, {.prefix = "blue"}) == "f.0");
  stop();
  rank_sign = -1;
  actors::install_program_version("0.1.1");
  start_node();
  keeper.emplace(
    *node, std::make_shared<nodes::view_place>(node->store(), node->node().host().store_options()));
  BOOST_TEST(status(by_tag).stage == "building");
  keeper->start();
  BOOST_TEST(testing::eventually(
    [&] { return status(by_tag).stage == "ready" && status(rarely_read).rows == 0; }));
  BOOST_TEST(status(by_tag).rows == many);
  BOOST_TEST(list(by_tag, {.prefix = "red", .limit = 2}) == "f.1099 f.1098");
  // Its revision is the same.
  BOOST_TEST(list(by_folder, {.prefix = {"f", "red"}, .limit = 2}) == "f.1 f.2");
  rank_sign = 1;
}

BOOST_FIXTURE_TEST_CASE(a_failing_entity_is_reported_and_hides_no_others, viewed_node) {
  set("a.bad", "throw");
  set("a.long", std::string(3'000, 'x'));
  set("ab.good", "red");
  const auto one = reader();
  BOOST_TEST(one->count(by_folder, {.prefix = "ab"}).value() == 1U);
  BOOST_TEST(!one->is_incomplete());
  BOOST_TEST(names_of(one->page(by_tag).value().rows) == "ab.good");
  BOOST_TEST(one->is_incomplete());
  BOOST_TEST(list(by_folder, {.prefix = "a"}) == "a.bad? a.long?");
  BOOST_TEST(status(by_tag).problems.at(0) == "note/a.bad: The view's function throws: a bad tag");
  set("a.bad", "red");
  remove("a.long");
  BOOST_TEST(list(by_tag, {.starts_with = "re"}) == "a.bad ab.good");
  BOOST_TEST(status(by_tag).unreadable == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_purge_is_followed_by_a_file_without_the_old_rows, viewed_node) {
  set("kept", "red");
  set("zacharias", "zacharias");
  BOOST_TEST(list() == "kept zacharias");
  keeper.reset();
  BOOST_TEST(stored_text().find("zacharias") != std::string::npos);
  start();
  remove("zacharias");
  BOOST_TEST_REQUIRE(storage::remove_working_copies(config.data_directory).has_value());
  BOOST_TEST(!fs::exists(views()));
  BOOST_TEST(testing::eventually([&] {
    std::ifstream file{views() / "data.mdb"};
    return std::string{std::istreambuf_iterator<char>{file}, {}}.find("block/")
           != std::string::npos;
  }));
  keeper.reset();
  BOOST_TEST(stored_text().find("zacharias") == std::string::npos);
  BOOST_TEST(stored_text().find("kept") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(an_erasure_reaches_the_rows_of_every_entity, viewed_node) {
  // Enough entities for the erasure to share them between threads.
  constexpr uint64_t many = 60;
  for (uint64_t i = 0; i < many; ++i)
    set("f." + std::to_string(i), i % 3 == 0 ? "red" : "Zacharias Quill");
  BOOST_TEST(reader()->count(by_tag, {.prefix = "Zacharias Quill"}).value() == 40U);
  const auto found
    = nodes::survey_person(node->store(), {.tenant = "", .names = {"Zacharias Quill"}}, {}).value();
  BOOST_TEST(found.findings.at(0).count == 40U);
  BOOST_TEST(found.findings.at(0).address == "note/f.1");
  const auto erased = nodes::order_erasure(*node, found.erasure).and_then([this] {
    return finish_erasures(*node);
  });
  BOOST_TEST_REQUIRE((erased ? "" : erased.error().text.text()) == "");
  for (const bool restarts : {false, true}) {
    if (restarts) {
      stop();
      start();
    }
    BOOST_TEST(list(by_tag, {.starts_with = "Zach"}) == "");
    BOOST_TEST(list(by_folder, {.prefix = "f", .starts_with = "Zach"}) == "");
    BOOST_TEST(reader()->count(by_tag, {.prefix = "red"}).value() == 20U);
  }
  keeper.reset();
  BOOST_TEST(stored_text().find("Zacharias") == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(views_that_are_damaged_or_of_other_data_are_rebuilt, viewed_node) {
  set("a", "red");
  BOOST_TEST(list() == "a");
  stop();
  fs::resize_file(views() / "data.mdb", 9'000);
  start();
  BOOST_TEST(list() == "a");
  stop();
  // The same entity at the same position, with another state.
  const auto old_views = views();
  config.data_directory = folder.path() / "other";
  start_node();
  set("a", "blue");
  fs::rename(old_views, views());
  start();
  BOOST_TEST(list(by_tag, {.prefix = "blue"}) == "a");
}

BOOST_FIXTURE_TEST_CASE(keys_and_rows_are_encrypted_with_the_nodes_key, viewed_node) {
  stop();
  const auto key = storage::encryption_key::generate();
  config.encryption.key = {nodes::key_source::kind::fetched, key.to_hex(), "the test"};
  config.data_directory = folder.path() / "encrypted";
  start();
  set("a", "zacharias");
  BOOST_TEST(list() == "a");
  BOOST_TEST(list(by_folder) == "a");
  stop();
  BOOST_TEST(storage::key_id_of(views()).value() == key.id());
  std::ifstream file{views() / "data.mdb"};
  BOOST_TEST(std::string(std::istreambuf_iterator<char>{file}, {}).find("zacharias")
             == std::string::npos);
  function_calls = 0;
  start();
  BOOST_TEST(list() == "a");
  BOOST_TEST(function_calls == 0);
}
