// The parts of a replica that look after its log and its members, each on its own.
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/parts/follower_watch.hpp"
#include "nodes/cluster/replicas/parts/history_keeper.hpp"
#include "nodes/cluster/replicas/parts/log_purger.hpp"
#include "nodes/cluster/replicas/parts/log_shrinker.hpp"
#include "nodes/cluster/replicas/parts/member_placement.hpp"
#include "nodes/cluster/replicas/parts/stored_log.hpp"
#include "tests/runtime/cluster/replica_surroundings.hpp"

#include <boost/test/unit_test.hpp>

#include <utility>
#include <vector>

using namespace touchline;
using namespace touchline::cluster;

namespace {

/// A stored log of ten entries.
struct ten_entries : replica_surroundings {
  ten_entries() { append(1, 10, 1); }

  void append(uint64_t first, size_t count, uint64_t term) {
    consensus::effects fx;
    fx.hard = {term, id(1)};
    if (first < log.extent().end())
      fx.truncate_from = first;
    fx.first_index = first;
    fx.append.assign(count, {term, consensus::entry_type::command, consensus::bytes("entry")});
    store_now(log.record(fx, schedule, time));
  }

  std::pair<uint64_t, uint64_t> stored_range() const {
    const auto range = kept_entries(store, 0).value();
    return {range.first, range.last};
  }

  apply_schedule schedule{options, 0, 1, 1};
  stored_log log{options, store, 0, 1};
};

/// A log of 100 entries, each of which is larger than the old entries that a replica keeps.
struct large_log {
  large_log() { log.reset(1, std::vector<uint32_t>(100, uint32_t{2} << 20)); }

  shrink_step step(int64_t now_ms, uint64_t applied = 100) {
    return shrinker.next_step(log, applied, needs, false, now_ms);
  }

  replica_options options;
  log_extent log{options};
  log_shrinker shrinker{options, 1};
  follower_needs needs;
};

struct ordered_purge : replica_surroundings {
  ordered_purge() { node.ordered = 1; }

  purge_action action(bool leads, uint64_t applied, uint64_t first_entry = 1) {
    return purger
      .next_step(leads ? leader() : follower(), leads, applied, first_entry, needs, time.ms)
      .action;
  }

  void store_marker(uint64_t index) {
    store_now(storage::write_batch::decode(purger.marker_batch({1, index})).value());
  }

  purge_state node;
  follower_needs needs;
  log_purger purger{node, store, 0, 1};
};

/// The cluster prefers node 2 as the leader.
struct second_preferred : replica_surroundings {
  second_preferred() {
    placement.place({{id(2), id(1), id(3)}}, true);
    placement.note_leadership_won(time.ms);
  }

  uint32_t due_after(int64_t ms, bool offers_snapshot = false) {
    return placement.due_leader(leader(), offers_snapshot, time.ms += ms).value_or(0);
  }

  member_placement placement{options, network, 0};
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(stored_log_, ten_entries)

BOOST_AUTO_TEST_CASE(the_store_and_the_extent_change_together) {
  append(6, 2, 2);
  BOOST_TEST((stored_range() == std::pair<uint64_t, uint64_t>{1, 7}));
  BOOST_TEST(field(vote_field) == encode_vote({2, id(1)}));
  storage::write_batch batch;
  log.cut_before(4, batch);
  store_now(batch);
  BOOST_TEST((stored_range() == std::pair<uint64_t, uint64_t>{4, 7}));
  BOOST_TEST((log.extent().first() == 4 && log.extent().end() == 8));
}

BOOST_AUTO_TEST_CASE(loading_removes_leftovers_but_not_a_snapshot_that_is_being_installed) {
  storage::write_batch piece;
  piece.put_staged("0", 1, "piece");
  store_now(piece);
  replica_state state;
  state.install = pending_install{};
  BOOST_TEST(log.load(state).empty());
  state.install.reset();
  state.leftover_from = 9;
  state.leftover_to = 10;
  store_now(log.load(state));
  BOOST_TEST(stored_range().second == 8U);
  BOOST_TEST(!store.read_staged("0", 1).value());
}

BOOST_AUTO_TEST_CASE(a_cut_keeps_what_a_follower_wants) {
  options.trailing_entries = 2;
  stored_log short_log{options, store, 0, 1};
  short_log.extent().reset(1, std::vector<uint32_t>(10, 1));
  BOOST_TEST(!short_log.due_cut(10, {}, false));
  BOOST_TEST(short_log.due_cut(10, {}, true).value().from == 9U);
  BOOST_TEST(short_log.due_cut(10, {.wanted = {5}}, true).value().from == 5U);
}

BOOST_AUTO_TEST_CASE(a_compaction_leaves_indexes_for_further_cuts_and_passes_a_purge_marker) {
  const auto first_kept = [](compaction_point x) { return x.index + 1 - x.trailing; };
  BOOST_TEST(log.compaction_for({4, further_cuts::none}, 10).index == 10U);
  BOOST_TEST(log.compaction_for({4, further_cuts::one}, 10).index == 9U);
  BOOST_TEST(log.compaction_for({4, further_cuts::several}, 10).index == 4U);
  BOOST_TEST(first_kept(log.compaction_for({4, further_cuts::one}, 10)) == 4U);
  storage::write_batch batch;
  put_marker(batch, 0, 1, {1, 6});
  store_now(batch);
  BOOST_TEST(first_kept(log.compaction_for({4, further_cuts::one}, 10)) == 7U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(history_keeper_, replica_surroundings)

BOOST_AUTO_TEST_CASE(each_commit_index_is_stored_once) {
  log_histories published;
  history_keeper keeper{true, 0, published};
  storage::write_batch first;
  storage::write_batch second;
  keeper.add_commit_index(leader(), first);
  keeper.add_commit_index(leader(), second);
  store_now(first);
  BOOST_TEST(field(committed_field) == encode_applied(leader().commit_index()));
  BOOST_TEST(second.empty());
}

BOOST_AUTO_TEST_CASE(a_new_leadership_is_published_at_once_and_later_commits_are_not) {
  log_histories published;
  history_keeper keeper{true, 0, published};
  keeper.publish_new_leadership(leader());
  const auto committed = leader().commit_index();
  commit("second");
  keeper.publish_new_leadership(leader());
  BOOST_TEST(published.all().at(0).log.committed == committed);
  keeper.publish(leader());
  BOOST_TEST(published.all().at(0).log.committed == committed + 1);
}

BOOST_AUTO_TEST_CASE(a_snapshot_from_another_history_is_noticed) {
  log_histories published;
  const history_keeper keeper{true, 0, published};
  Reply piece;
  BOOST_TEST(!keeper.is_contradicted_by(snapshot_history(piece), follower()));
  piece.mutable_content()->set_at_end(true);
  keeper.add_history(leader(), piece);
  auto source = snapshot_history(piece);
  BOOST_TEST_REQUIRE(source.committed == leader().commit_index());
  BOOST_TEST(!keeper.is_contradicted_by(source, follower()));
  ++source.leaderships.back().term;
  BOOST_TEST(keeper.is_contradicted_by(source, follower()));
}

BOOST_AUTO_TEST_CASE(a_single_server_keeps_no_history) {
  log_histories published;
  history_keeper keeper{false, 0, published};
  storage::write_batch batch;
  keeper.add_commit_index(leader(), batch);
  keeper.add_history(leader(), batch);
  keeper.publish_new_leadership(leader());
  BOOST_TEST((batch.empty() && published.all().empty()));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(follower_watch_, replica_surroundings)

BOOST_AUTO_TEST_CASE(a_leader_keeps_entries_for_connected_members) {
  const follower_watch watch{network};
  const auto before = leader().last_index();
  group.silent = {id(3)};
  commit("second");
  const auto connected = watch.needs(leader(), true, time.ms);
  BOOST_TEST(connected.wanted == (std::vector<uint64_t>{before + 1, before}));
  BOOST_TEST((connected.are_all_connected && !connected.is_progress_unknown));
  network.away = {3};
  const auto away = watch.needs(leader(), true, time.ms);
  BOOST_TEST(away.wanted == std::vector<uint64_t>{before + 1});
  BOOST_TEST((!away.are_all_connected && away.is_progress_unknown));
  const auto following = watch.needs(follower(), false, time.ms);
  BOOST_TEST((following.wanted.empty() && !following.are_all_connected));
  BOOST_TEST(!following.is_progress_unknown);
}

BOOST_AUTO_TEST_CASE(an_offered_snapshot_outlasts_a_short_absence) {
  group.silent = {id(3)};
  commit("second");
  commit("third");
  const auto index = leader().commit_index();
  consensus::effects fx;
  BOOST_TEST_REQUIRE(leader().compact(index, 0, group.now, fx).has_value());
  group.silent.clear();
  group.pass(uint64_t{2} * group.options.election_timeout_ms);
  follower_watch watch{network};
  BOOST_TEST(watch.needs(leader(), true, time.ms).offered == index);
  watch.note_piece_served(time.ms);
  network.away = {3};
  const auto end_ms = time.ms + follower_watch::max_absence_ms;
  BOOST_TEST(watch.needs(leader(), true, end_ms - 1).offered == index);
  BOOST_TEST(watch.needs(leader(), true, end_ms).offered == 0U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(log_shrinker_, large_log)

BOOST_AUTO_TEST_CASE(entries_age_only_while_every_member_is_connected) {
  const auto idle_ms = options.idle_log_ms;
  BOOST_TEST(!step(0).cut);
  needs.are_all_connected = false;
  BOOST_TEST(!step(idle_ms).cut);
  needs.are_all_connected = true;
  BOOST_TEST(!step(2 * idle_ms - 1).cut);
  const auto all = step(2 * idle_ms).cut.value();
  BOOST_TEST((all.from == 100 && all.further == further_cuts::none));
  needs.wanted = {40};
  const auto some = step(2 * idle_ms).cut.value();
  BOOST_TEST((some.from == 40 && some.further == further_cuts::one));
}

BOOST_AUTO_TEST_CASE(a_request_waits_for_readers_and_ends_when_the_space_is_free) {
  BOOST_TEST(shrinker.request(log.end(), 0));
  BOOST_TEST(!shrinker.request(log.end(), 0));
  BOOST_TEST(!step(options.shrink_wait_ms - 1).is_requested);
  BOOST_TEST(!step(options.shrink_wait_ms, 99).is_requested);
  BOOST_TEST(!shrinker.note_cleaned());
  const auto due = step(options.shrink_wait_ms);
  BOOST_TEST((due.is_requested && due.cut));
  shrinker.note_cleaning();
  BOOST_TEST(shrinker.is_cleaning());
  BOOST_TEST(shrinker.note_cleaned());
  BOOST_TEST(!shrinker.abandon());
  BOOST_TEST(shrinker.request(log.end(), 0));
  BOOST_TEST(shrinker.abandon());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(log_purger_, ordered_purge)

BOOST_AUTO_TEST_CASE(a_leader_proposes_one_marker_after_it_has_applied_what_was_committed) {
  const auto committed = leader().commit_index();
  BOOST_TEST((action(false, committed) == purge_action::wait));
  BOOST_TEST((action(true, committed - 1) == purge_action::wait));
  const auto step = purger.next_step(leader(), true, committed, 1, needs, time.ms);
  BOOST_TEST((step.action == purge_action::propose_marker));
  BOOST_TEST((step.marker.number == 1 && step.marker.index == leader().last_index()));
  BOOST_TEST((action(true, committed) == purge_action::wait));
}

BOOST_AUTO_TEST_CASE(only_a_leader_delays_the_cut_and_longer_for_a_slow_follower) {
  store_marker(5);
  BOOST_TEST((action(false, 5) == purge_action::wait));
  BOOST_TEST((action(false, 6) == purge_action::cut_log));
  BOOST_TEST((action(true, 6) == purge_action::wait));
  time.ms += log_purger::min_wait_ms;
  BOOST_TEST((action(true, 6) == purge_action::cut_log));
  needs.wanted = {5};
  BOOST_TEST((action(true, 6) == purge_action::wait));
  time.ms += log_purger::max_wait_ms;
  BOOST_TEST((action(true, 6) == purge_action::cut_log));
}

BOOST_AUTO_TEST_CASE(a_purge_is_complete_when_its_last_write_is_durable) {
  store_marker(5);
  BOOST_TEST((action(false, 6, 5) == purge_action::cut_log));
  BOOST_TEST((action(false, 6, 6) == purge_action::finish));
  BOOST_TEST(!purger.last_write(1).value().empty());
  BOOST_TEST((!purger.has_work() && !purger.is_purged()));
  purger.abandon();
  BOOST_TEST(purger.has_work());
  BOOST_TEST(purger.last_write(1).has_value());
  purger.note_last_write_durable();
  BOOST_TEST((purger.is_purged() && !purger.has_work()));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(member_placement_, second_preferred)

BOOST_AUTO_TEST_CASE(the_preferred_leader_must_be_ready_for_a_while) {
  BOOST_TEST(due_after(options.balance_ms - 1) == 0U);
  BOOST_TEST(due_after(1, true) == 0U);
  BOOST_TEST(due_after(options.balance_ms - 1) == 0U);
  BOOST_TEST(due_after(1) == 2U);
}

BOOST_AUTO_TEST_CASE(a_new_pin_or_a_new_group_skips_the_wait) {
  placement.place({{id(3), id(1), id(2)}, {}, {3}}, true);
  BOOST_TEST(due_after(1) == 3U);
  BOOST_TEST(due_after(1) == 0U);
  placement.note_new_group(time.ms);
  BOOST_TEST(due_after(1) == 3U);
}

BOOST_AUTO_TEST_CASE(members_change_one_at_a_time) {
  BOOST_TEST((placement.next_step(leader()).move == member_move::none));
  placement.place({{id(1), id(2), id(3), id(4), id(5)}}, true);
  const auto step = placement.next_step(leader());
  BOOST_TEST_REQUIRE((step.move == member_move::change));
  group.silent = {id(2), id(3)};
  BOOST_TEST(group.change(id(1), step.members));
  BOOST_TEST((placement.next_step(leader()).move == member_move::wait));
  placement.note_members_changed(time.ms);
  BOOST_TEST(placement.upkeep_pause_ms(time.ms) == options.step_ms);
  BOOST_TEST(placement.upkeep_pause_ms(time.ms + options.upkeep_ms) == options.upkeep_ms);
}

BOOST_AUTO_TEST_CASE(a_member_that_stays_behind_is_noticed_and_does_not_take_over) {
  group.silent = {id(2)};
  commit("second");
  BOOST_TEST(!placement.watch_lag(leader(), time.ms));
  BOOST_TEST(placement.watch_lag(leader(), time.ms + lag_patience_ms));
  BOOST_TEST(placement.behind() == std::vector<uint32_t>{2});
  BOOST_TEST(due_after(lag_patience_ms) == 0U);
}

BOOST_AUTO_TEST_CASE(a_successor_must_be_connected) {
  network.away = {2};
  BOOST_TEST(placement.successor(leader(), 0).value() == id(3));
  const auto refused = placement.successor(leader(), 2);
  BOOST_TEST((!refused && refused.error().code == UNAVAILABLE));
}

BOOST_AUTO_TEST_SUITE_END()
