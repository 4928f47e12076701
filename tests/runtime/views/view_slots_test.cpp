// Views that are divided among gateways: who builds a slot, who is asked for it, what an index
// keeps, and which records a leader sends.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/record.pb.h"
#include "nodes/access/embedded_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/reads/recent_entries.hpp"
#include "nodes/front/views/gateway_roster.hpp"
#include "nodes/views/index_reader.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/runtime/views/notes_application.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/signing.hpp"

#include <ranges>

using namespace touchline;
using namespace notes;
using nodes::view_slots;

namespace {

constexpr uint64_t own_build = 7;

std::vector<uint32_t> nodes_up_to(uint32_t last) {
  return std::views::iota(1U, last + 1) | std::ranges::to<std::vector>();
}

/// Node 1 of nine.
struct roster_of_nine {
  roster_of_nine() {
    for (uint32_t node = 2; node <= 9; ++node)
      peers.push_back({node, own_build});
    pass(0);
    while (roster.assigned()[slot] || holders.ranking(slot)[3] == 1)
      ++slot;
    ranking = holders.ranking(slot);
  }

  void pass(int64_t ms) { roster.update(peers, now_ms += ms); }

  void announce(uint32_t node, std::optional<uint64_t> build) {
    peers.at(node - 2).build = build;
    pass(0);
  }

  /// 0 for nobody.
  uint32_t asked(const std::set<uint32_t>& refused = {}) const {
    const auto plan = roster.plan_read(view_slots{}.set(slot), refused);
    return plan ? plan->begin()->first : 0;
  }

  bool is_holder(uint32_t node) const {
    return std::ranges::contains(ranking | std::views::take(3), node);
  }

  const nodes::slot_holders holders{nodes_up_to(9)};
  front::gateway_roster roster{1, own_build};
  std::vector<cluster::gateway_peer> peers;
  int64_t now_ms = 1'000;
  /// A slot for which node 1 is neither a holder nor the first to stand in.
  uint32_t slot = 0;
  std::vector<uint32_t> ranking;
};

class held_rows_reader final : public nodes::index_reader {
public:
  explicit held_rows_reader(nodes::view_index& index) : index_reader{index, 60'000} {}

private:
  nodes::view_index::done prepare(const view<void>&, const view_slots&, int64_t) override {
    return {};
  }
};

view_slots slots_of_folders(std::initializer_list<std::string_view> folders) {
  view_slots out;
  for (const auto folder : folders)
    out.set(nodes::slot_of_group({by_folder.name, by_folder.group_of}, folder));
  return out;
}

/// An index that follows no log, over the notes of the folders a, b and c.
struct indexed_notes {
  indexed_notes() {
    BOOST_TEST_REQUIRE(nodes::install(notes_application()).value_or("") == "");
    nodes::configuration config;
    config.data_directory = folder.path() / "data";
    node = std::move(nodes::embedded_access::start(config).value());
    for (const auto* key : {"a.1", "a.2", "b.1", "c.1", "c.2"})
      set(key, std::string{"tag-of-"} + key);
    open();
  }

  void set(const std::string& key, const std::string& tag) const {
    Note x;
    x.set_note(key);
    x.add_tags(tag);
    actors::client{node->system(), node->routes(), actors::system_clock()}.ask(x).value();
    BOOST_TEST_REQUIRE(node->settle(30'000));
  }

  std::unique_ptr<storage::store> file(const std::string& name = "views") const {
    storage::lmdb_options options;
    options.path = folder.path() / name;
    return std::move(storage::lmdb_store::open(options).value());
  }

  void open() {
    if (index)
      BOOST_TEST_REQUIRE(index->save().has_value());
    index.reset();
    index.emplace(nodes::view_index_setup{node->store()}, file());
  }

  void work() {
    while (index->work(nodes::no_view_deadline)) {
    }
  }

  std::string list(const view_slots& slots, const view_range& range = {}) {
    const auto found = held_rows_reader{*index}.read_slots(by_folder.name, range, slots);
    if (!found)
      return "refused";
    std::string out;
    for (const auto& row : found->page.rows)
      out += row.entity + ';';
    return out;
  }

  nodes::view_status status(const view<Note>& of) {
    const auto all = index->status();
    return *std::ranges::find(all, of.name, &nodes::view_status::name);
  }

  testing::temporary_folder folder;
  std::unique_ptr<nodes::embedded_access> node;
  std::optional<nodes::view_index> index;
};

cluster::selectable_record note_record(const std::string& key, bool is_visit) {
  Note event;
  event.set_is_visit(is_visit);
  Record record;
  record.add_event(event.SerializeAsString());
  return {"note/" + key, 1, record.SerializeAsString()};
}

} // namespace

BOOST_AUTO_TEST_CASE(each_slot_has_three_holders_and_a_new_gateway_moves_only_its_own_share) {
  const nodes::slot_holders eight{nodes_up_to(8)};
  const nodes::slot_holders nine{nodes_up_to(9)};
  std::size_t held = nine.slots_of(9).count();
  for (const auto node : eight.members()) {
    const auto own = nine.slots_of(node);
    held += own.count();
    BOOST_TEST(own.count() < nodes::view_slot_count * 38 / 100);
    BOOST_TEST(nodes::includes(eight.slots_of(node), own));
    BOOST_TEST(nodes::includes(nine.slots_of(9), eight.slots_of(node) & ~own));
  }
  BOOST_TEST(held == 3 * nodes::view_slot_count);
  BOOST_TEST(nodes::slot_holders{nodes_up_to(3)}.slots_of(2).all());
  BOOST_TEST((nodes::decoded_slots(nodes::encoded_slots(nine.slots_of(1))) == nine.slots_of(1)));
}

BOOST_FIXTURE_TEST_CASE(a_gateway_that_is_down_keeps_its_slots_for_a_minute, roster_of_nine) {
  const auto own = roster.assigned();
  const auto first = asked();
  announce(first, std::nullopt);
  pass(front::gateway_absence_ms);
  BOOST_TEST((roster.wanted() == own));
  BOOST_TEST((asked() != first && is_holder(asked())));
  pass(1);
  const auto more = roster.assigned();
  BOOST_TEST(more.count() > own.count());
  announce(first, own_build);
  BOOST_TEST((roster.assigned() == own && roster.wanted() == more));
  pass(front::spare_slot_ms + 1);
  BOOST_TEST((roster.wanted() == own));
}

BOOST_FIXTURE_TEST_CASE(gateways_of_other_builds_get_no_slots, roster_of_nine) {
  for (uint32_t node = 4; node <= 9; ++node)
    announce(node, node % 2 == 0 ? 0 : own_build + 1);
  BOOST_TEST(roster.assigned().all());
  // Neither does a node that has joined and has not said what it runs.
  peers.push_back({10});
  pass(1);
  BOOST_TEST(roster.assigned().all());
}

BOOST_FIXTURE_TEST_CASE(nobody_stands_in_for_holders_that_refuse, roster_of_nine) {
  std::set<uint32_t> refused;
  for (int i = 0; i < 3; ++i) {
    BOOST_TEST(is_holder(asked(refused)));
    refused.insert(asked(refused));
  }
  BOOST_TEST(asked(refused) == 0U);
  announce(ranking[0], std::nullopt);
  announce(ranking[1], std::nullopt);
  BOOST_TEST(asked({ranking[2]}) == 0U);
}

BOOST_FIXTURE_TEST_CASE(the_next_gateway_stands_in_for_holders_that_fail, roster_of_nine) {
  announce(ranking[0], std::nullopt);
  announce(ranking[1], std::nullopt);
  roster.note_outcome(ranking[2], false, false);
  // Its gateway may be about to start.
  BOOST_TEST(asked() == ranking[2]);
  pass(front::holder_failure_ms);
  roster.note_outcome(ranking[2], false, false);
  BOOST_TEST(asked() == ranking[3]);
  announce(ranking[0], own_build);
  BOOST_TEST(asked() == ranking[0]);
}

BOOST_FIXTURE_TEST_CASE(a_slot_that_is_needed_is_kept_for_a_while, roster_of_nine) {
  const auto needed = view_slots{}.set(slot);
  roster.need(needed);
  BOOST_TEST((roster.wanted() == (roster.assigned() | needed)));
  pass(front::spare_slot_ms + 1);
  BOOST_TEST((roster.wanted() == roster.assigned()));
}

BOOST_FIXTURE_TEST_CASE(an_index_builds_and_serves_only_the_slots_that_it_holds, indexed_notes) {
  const auto held = slots_of_folders({"a", "c"});
  index->hold(held);
  function_calls = 0;
  work();
  BOOST_TEST(function_calls == 4);
  BOOST_TEST(status(by_tag).stage == "elsewhere");
  BOOST_TEST(list(held) == "note/a.1;note/a.2;note/c.1;note/c.2;");
  BOOST_TEST(list(slots_of_folders({"c"})) == "note/c.1;note/c.2;");
  BOOST_TEST(list(slots_of_folders({"a", "b"})) == "refused");
  held_rows_reader reader{*index};
  BOOST_TEST(!reader.page(by_folder, {.prefix = "b"}).has_value());
  BOOST_TEST(!reader.count(by_tag).has_value());
  BOOST_TEST(reader.count_slots(by_folder.name, {}, slots_of_folders({"a"})).value() == 2U);
  const auto first = reader.read_slots(by_folder.name, {.limit = 2}, held).value();
  BOOST_TEST(first.page.next == to_base64(first.cursors.back()));
  BOOST_TEST(list(held, {.after = first.page.next}) == "note/c.1;note/c.2;");
}

BOOST_FIXTURE_TEST_CASE(a_slot_that_returns_has_the_changes_that_it_missed, indexed_notes) {
  work();
  index->hold(slots_of_folders({"a"}));
  set("b.2", "new");
  open();
  BOOST_TEST((index->held() == slots_of_folders({"a"})));
  index->hold(nodes::all_view_slots());
  BOOST_TEST(list(slots_of_folders({"b"})) == "note/b.2;note/b.1;");
  BOOST_TEST(held_rows_reader{*index}.count(by_tag).value() == 6U);
}

BOOST_FIXTURE_TEST_CASE(a_reader_is_refused_a_slot_that_was_away_since_its_refresh, indexed_notes) {
  held_rows_reader reader{*index};
  BOOST_TEST(reader.count(by_folder).value() == 5U);
  index->hold(slots_of_folders({"a"}));
  work();
  index->hold(nodes::all_view_slots());
  BOOST_TEST(reader.count(by_folder, {.prefix = "a"}).value() == 2U);
  BOOST_TEST(!reader.count(by_folder, {.prefix = "b"}).has_value());
}

BOOST_FIXTURE_TEST_CASE(the_copy_after_a_purge_has_nothing_of_slots_given_up, indexed_notes) {
  work();
  index->note_record("note/b.marked", 1, nullptr);
  index->hold(slots_of_folders({"a"}));
  BOOST_TEST_REQUIRE(index->move_to(file("copy")).has_value());
  index.reset();
  std::string text;
  nodes::row_table{file("copy")}.scan({"a", "z"}, [&text](auto key, auto value) {
    text.append(key).append(value);
    return true;
  });
  BOOST_TEST(text.contains("tag-of-a.1"));
  for (const auto* gone : {"b.1", "b.marked", "c.1"})
    BOOST_TEST(!text.contains(gone), gone);
}

BOOST_FIXTURE_TEST_CASE(a_leader_selects_held_slots_and_observed_changes, indexed_notes) {
  cluster::TailQuery query;
  auto& wanted = *query.mutable_selection();
  wanted.set_build(nodes::view_build());
  wanted.add_view(std::string{by_folder.name});
  wanted.set_slots(nodes::encoded_slots(slots_of_folders({"a"})));
  const auto selects = [&query](cluster::selectable_record x) {
    return cluster::record_selection::of(query, 2).value().includes(x);
  };
  BOOST_TEST(selects(note_record("a.1", true)));
  BOOST_TEST(!selects(note_record("b.1", false)));
  wanted.add_observed_view(std::string{by_folder.name});
  BOOST_TEST(selects(note_record("b.1", false)));
  BOOST_TEST(!selects(note_record("b.1", true)));
  BOOST_TEST(selects({"note/b.1", 1, "not a record"}));
  wanted.clear_observed_view();
  wanted.add_removal_kind("note");
  Record deletion;
  deletion.set_ends_entity(true);
  BOOST_TEST(selects({"note/b.1", 1, deletion.SerializeAsString()}));
  BOOST_TEST(!selects(note_record("b.1", false)));
  wanted.set_build(nodes::view_build() + 2);
  BOOST_TEST(!cluster::record_selection::of(query, 2).has_value());
}

BOOST_AUTO_TEST_CASE(recent_entries_are_limited_in_size_and_age) {
  cluster::recent_entries recent;
  recent.expire(0);
  for (uint64_t index = 1; index <= 3; ++index)
    recent.add(0, index, {{}, cluster::max_recent_entry_bytes * 2 / 5});
  BOOST_TEST((!recent.find(0, 1) && recent.find(0, 2) && recent.find(0, 3)));
  recent.expire(cluster::recent_entry_lifetime_ms);
  BOOST_TEST(recent.bytes() == 0U);
}
