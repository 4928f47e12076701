// The table of views against a std::map, with crashes and a full disk.
#include <boost/test/unit_test.hpp>

#include "nodes/application/key_encoding.hpp"
#include "nodes/views/row_table.hpp"
#include "storage/streams/memory_store.hpp"

#include <touchline/view_key.hpp>

#include <random>

using namespace touchline;

namespace {

using row_map = std::map<std::string, std::string>;

bool has_rows(nodes::row_table& table, const row_map& all,
              const nodes::key_range& range = {"k", "l"}) {
  auto next = all.lower_bound(range.from);
  const auto end = all.lower_bound(range.to);
  auto is_same = table.count(range) == static_cast<uint64_t>(std::distance(next, end));
  table.scan(range, [&](std::string_view key, std::string_view value) {
    is_same = is_same && next != end && next->first == key && next->second == value;
    if (is_same)
      ++next;
    return is_same;
  });
  return is_same && next == end && !table.blocks().failure();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_crash_leaves_the_table_as_it_was_when_a_save_began) {
  // NOLINTNEXTLINE(bugprone-random-generator-seed): every run must get the same keys
  std::mt19937 random{1};
  auto owned = std::make_unique<storage::memory_store>();
  auto* disk = owned.get();
  nodes::row_table table{std::move(owned)};
  row_map expected;
  row_map saved;
  int interrupted = 0;
  const auto any_key = [&random] { return 'k' + std::to_string(random() % 6'000); };
  for (unsigned round = 0; round < 40; ++round) {
    for (auto left = round % 5 == 0 ? 6'000 : random() % 200; left > 0; --left) {
      const auto key = any_key();
      if (random() % 40 < round) {
        expected.erase(key);
        table.set(key, std::nullopt);
      } else {
        table.set(key, expected[key] = std::string(random() % (left % 200 == 0 ? 99'999 : 3'000),
                                                   static_cast<char>(left)));
      }
    }
    if (!table.is_saving())
      saved = expected;
    disk->set_disk_full(true);
    BOOST_TEST(table.save_step().has_value() != table.has_unsaved_changes());
    disk->set_disk_full(false);
    BOOST_TEST_REQUIRE(table.save_step().has_value());
    interrupted += table.is_saving() ? 1 : 0;
    BOOST_TEST_REQUIRE(has_rows(table, expected), round);
    for (int i = 0; i < 10; ++i) {
      const auto [from, to] = std::minmax({any_key(), any_key()});
      BOOST_TEST_REQUIRE(has_rows(table, expected, {from, to}), round);
    }
    nodes::row_table recovered{disk->image()};
    BOOST_TEST_REQUIRE(has_rows(recovered, saved), round);
    if (!table.is_saving() && round % 3 == 0) {
      owned = std::make_unique<storage::memory_store>();
      disk = owned.get();
      BOOST_TEST_REQUIRE(table.blocks().move_to(std::move(owned)).has_value());
    }
  }
  BOOST_TEST(interrupted > 5);
  for (const auto& row : expected)
    table.set(row.first, std::nullopt);
  while (table.has_unsaved_changes())
    BOOST_TEST_REQUIRE(table.save_step().has_value());
  BOOST_TEST(table.blocks().size() == 0U);
}

BOOST_AUTO_TEST_CASE(keys_sort_part_by_part) {
  const std::string with_zero{"a\0\1", 3};
  const std::vector<view_key> keys{INT64_MIN, -1,         0U,        255,  256, UINT64_MAX, "", "a",
                                   {"a", -1}, {"a", "z"}, with_zero, "ab", "é"};
  for (std::size_t i = 1; i < keys.size(); ++i) {
    BOOST_TEST(keys[i - 1].bytes().compare(keys[i].bytes()) < 0, i);
    BOOST_TEST(nodes::encoded_key_size(keys[i].bytes() + '\0' + "note/a")
               == keys[i].bytes().size());
  }
  BOOST_TEST(nodes::first_text_of_key(view_key{with_zero, 1}.bytes()).value() == with_zero);
  BOOST_TEST(nodes::describe_key(view_key{"ann", -7, true}.bytes()) == R"("ann" -7 1)");
}
