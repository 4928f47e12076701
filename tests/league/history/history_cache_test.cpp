// How much of the store a page of history reads, and that a cached reader agrees with a new one.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/team_manager/team_manager.pb.h"
#include "server/history/league_history.hpp"
#include "server/history/minute_book.hpp"
#include "server/shared/reads/known_seasons.hpp"
#include "storage/streams/memory_store.hpp"

using namespace touchline;
using boost::test_tools::per_element;

namespace {

constexpr auto season_address = "fixture-manager/mill/2026";

class counting_store : public storage::memory_store {
public:
  storage::result<storage::read_progress> read_stream(
    std::string_view address, uint64_t from, const storage::read_limits& limits,
    const storage::record_visitor& visit) const override {
    return memory_store::read_stream(address, from, limits, [&](uint64_t at, auto bytes) {
      ++records_;
      return visit(at, bytes);
    });
  }

  storage::result<std::optional<std::string>> read_record(std::string_view address,
                                                          uint64_t position) const override {
    ++records_;
    return memory_store::read_record(address, position);
  }

  /// The records that were read since the last call.
  size_t take_count() { return std::exchange(records_, 0); }

private:
  mutable size_t records_ = 0;
};

struct stored_league {
  stored_league() {
    league.set_pyramid("mill");
    league.add_divisions()->set_league("mill");
  }

  void add(const std::string& address, const google::protobuf::Message& event, bool ends = false) {
    Record record;
    record.set_position(++positions[address]);
    record.set_handled_ms(++now_ms);
    record.add_event(event.SerializeAsString());
    record.set_ends_entity(ends);
    storage::write_batch batch;
    batch.append(address, record.position(), record.SerializeAsString());
    BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
  }

  void bury(const std::string& address) {
    storage::write_batch batch;
    batch.put_tombstone(address, positions[address], "ended");
    BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
  }

  void fine(int team, int64_t amount, bool ends = false) {
    actors::TeamEvent event;
    event.mutable_fined()->mutable_amount()->set_minor_units(amount);
    event.mutable_fined()->mutable_amount()->set_currency("GBP");
    add("team/mill/t" + std::to_string(team), event, ends);
  }

  void create_season(const std::string& address, uint32_t matches) {
    actors::FixtureManagerEvent event;
    auto& list = *event.mutable_generated();
    list.add_teams()->set_team("ash");
    list.add_teams()->set_team("elm");
    for (uint32_t number = 1; number <= matches; ++number) {
      auto& match = *list.add_fixtures();
      match.set_number(number);
      match.set_home("ash");
      match.set_away("elm");
    }
    add(address, event);
  }

  /// One record that postpones the matches from `first` to `last`.
  void postpone(uint32_t first, uint32_t last) {
    actors::FixtureManagerEvent event;
    for (auto number = first; number <= last; ++number) {
      auto& match = *event.mutable_changed()->add_fixtures();
      match.set_number(number);
      match.set_home("ash");
      match.set_away("elm");
      match.set_state(POSTPONED);
    }
    add(season_address, event);
  }

  LeagueHistory page(server::history_reader& from, uint32_t limit, const std::string& after = {}) {
    HistoryRequest request;
    request.set_season("2026");
    request.set_limit(limit);
    request.set_after(after);
    auto out = server::read_league_history(from, league, request);
    BOOST_TEST_REQUIRE(out.has_value());
    return *out;
  }

  std::vector<std::string> all(server::history_reader& from, uint32_t limit) {
    std::vector<std::string> out;
    for (std::string after;;) {
      const auto found = page(from, limit, after);
      for (const auto& entry : found.entries())
        out.push_back(entry.ShortDebugString());
      after = found.next();
      if (after.empty())
        return out;
    }
  }

  std::vector<std::string> fresh() {
    server::history_reader other{store};
    return all(other, server::max_league_history_entries);
  }

  counting_store store;
  server::history_reader reader{store};
  League league;
  std::map<std::string, uint64_t> positions;
  int64_t now_ms = 1'000'000;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_page_reads_only_new_records, stored_league) {
  create_season("fixture-manager/mill/2025", 2);
  for (int i = 1; i <= 300; ++i)
    fine(i % 7, i);
  create_season(season_address, 5);
  const auto first = page(reader, 50);
  BOOST_TEST(store.take_count() == 301u);
  BOOST_TEST(page(reader, 50, first.next()).entries_size() == 50);
  BOOST_TEST(all(reader, 50).size() == 301u);
  BOOST_TEST(store.take_count() == 0u);
  postpone(1, 1);
  fine(3, 5);
  BOOST_TEST(page(reader, 50).entries(1).kind() == HistoryEntry::MATCH_POSTPONED);
  BOOST_TEST(store.take_count() == 2u);
}

BOOST_FIXTURE_TEST_CASE(paged_and_incremental_reads_agree_with_a_fresh_one, stored_league) {
  server::history_reader without_room{store, 0};
  create_season(season_address, 30);
  for (uint32_t i = 1; i <= 30; ++i) {
    // Some fines undo earlier ones, and sometimes the clock is set back.
    fine(static_cast<int>(i % 2), i % 3 == 0 ? -10 : 10);
    now_ms -= i % 7 == 0 ? 9 : 0;
    postpone(i, i);
    const auto expected = fresh();
    BOOST_TEST(expected.size() == (2 * i) + 1);
    BOOST_TEST(all(reader, 7) == expected, per_element());
    BOOST_TEST(all(without_room, 20) == expected, per_element());
  }
  BOOST_TEST(
    std::ranges::count(page(reader, 100).entries(), HistoryEntry::UNDONE, &HistoryEntry::state)
    > 0);
}

BOOST_FIXTURE_TEST_CASE(a_league_larger_than_the_cache_replays_only_the_streams_of_a_page,
                        stored_league) {
  constexpr size_t max_bytes = 20'000;
  server::history_reader small{store, max_bytes};
  for (int team = 0; team < 1'100; ++team)
    fine(team, 1);
  page(small, 10);
  BOOST_TEST(store.take_count() == 1'100u);
  BOOST_TEST(small.cache().cached_bytes() <= max_bytes);
  page(small, 10, page(small, 10).next());
  BOOST_TEST(store.take_count() <= 22u);
  BOOST_TEST(all(small, 200).size() == 1'100u);
}

BOOST_FIXTURE_TEST_CASE(a_deleted_or_reloaded_entity_loses_its_earlier_entries, stored_league) {
  for (int team = 0; team < 3; ++team)
    fine(team, 1);
  fine(0, 2, true);
  BOOST_TEST(all(reader, 10).size() == 4u);
  // The reader has seen the end of team 0, and not those of the others.
  fine(1, 2, true);
  fine(2, 2, true);
  for (const auto* address : {"team/mill/t0", "team/mill/t1", "team/mill/t2"})
    bury(address);
  fine(0, 3);
  fine(1, 3);
  BOOST_TEST(fresh().size() == 2u);
  BOOST_TEST(all(reader, 10) == fresh(), per_element());
}

BOOST_FIXTURE_TEST_CASE(a_page_of_minutes_can_end_inside_a_record, stored_league) {
  create_season(season_address, 9);
  postpone(1, 5);
  postpone(6, 9);
  std::vector<uint32_t> matches;
  for (server::minute_filter wanted{.limit = 3};;) {
    const auto found = server::read_minutes(reader, season_address, wanted).value();
    for (auto x = found.minutes.rbegin(); x != found.minutes.rend(); ++x)
      matches.push_back(x->match);
    if (!found.next)
      break;
    wanted.before = *found.next;
  }
  BOOST_TEST(matches == (std::vector<uint32_t>{9, 8, 7, 6, 5, 4, 3, 2, 1, 0}), per_element());
  BOOST_TEST(store.take_count() == 3u);
}

BOOST_FIXTURE_TEST_CASE(finding_the_newest_seasons_reads_no_older_ones, stored_league) {
  for (int year = 1927; year <= 2026; ++year)
    create_season("fixture-manager/mill/" + std::to_string(year), 1);
  actors::FixtureManagerEvent removal;
  removal.set_removed(true);
  add(season_address, removal);
  using keys = std::vector<std::string>;
  BOOST_TEST(*server::newest_seasons_of(store, "mill", 2) == (keys{"2024", "2025"}), per_element());
  BOOST_TEST(*server::newest_seasons_of(store, "mill", 1, "1990") == keys{"1989"}, per_element());
  BOOST_TEST(store.take_count() == 4u);
}
