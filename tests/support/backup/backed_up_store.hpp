// A store whose records a test writes, with its backups and restores in the test's own process.
#pragma once

#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/merge_old.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "nodes/backup/new_backup.hpp"
#include "nodes/backup/restore/archived_copy.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/backup/restore/league_rebuild.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "storage/streams/memory_store.hpp"
#include "tests/support/cluster/real_cluster.hpp"

#include <functional>
#include <limits>
#include <memory>
#include <string>
#include <vector>

namespace touchline::testing {

inline bool never_stop() {
  return false;
}

template <class T, class Error>
T succeeded(tl::expected<T, Error> x) {
  if constexpr (std::is_same_v<Error, std::string>)
    BOOST_TEST_REQUIRE(x.has_value(), (x ? "" : x.error()));
  else
    BOOST_TEST_REQUIRE(x.has_value(), (x ? "" : x.error().text));
  if constexpr (!std::is_void_v<T>)
    return std::move(*x);
}

class function_channel final : public nodes::read_channel {
public:
  using answer = std::function<nodes::StoreReply(uint32_t, const nodes::StoreQuery&)>;

  explicit function_channel(answer f) : answer_{std::move(f)} {}

  tl::expected<nodes::StoreReply, refusal> ask(uint32_t partition,
                                               const nodes::StoreQuery& query) override {
    return answer_(partition, query);
  }

private:
  answer answer_;
};

inline uint64_t tombstone_position(const storage::store& from, const std::string& address) {
  return succeeded(from.read_tombstone(address)).value_or(storage::tombstone{}).position;
}

/// Writes the next record of an entity, which answers the command "ADDRESS-POSITION".
inline void write_record(storage::store& to, const std::string& address, int64_t handled_ms,
                         const std::function<void(Record&)>& change = {}) {
  Record x;
  x.set_position(std::max(succeeded(to.last_position(address)), tombstone_position(to, address))
                 + 1);
  x.set_handled_ms(handled_ms);
  x.mutable_cause()->set_id(address + '-' + std::to_string(x.position()));
  if (change)
    change(x);
  storage::write_batch batch;
  batch.append(address, x.position(), x.SerializeAsString());
  succeeded(to.commit({&batch, 1}));
}

/// Archives everything, and replaces ended entities by their tombstones.
inline void archive_everything(storage::store& store, uint32_t partitions) {
  storage::memory_store unused;
  succeeded(nodes::copy_archived(store, unused, partitions, never_stop));
}

inline void ending(Record& x) {
  x.set_ends_entity(true);
}

/// Shows whatever a test sets.
struct set_clock final : actors::clock {
  int64_t now_ms() const override { return reading.now_ms; }
  int64_t steady_ms() const override { return 0; }
  clock_reading read() const override { return reading; }

  clock_reading reading;
};

/// A backup has the date of the latest record, unless a test sets `time`.
struct backed_up_store {
  static constexpr uint32_t partitions = 2;

  void write(const std::string& address, int64_t handled_ms,
             const std::function<void(Record&)>& change = {}) {
    time.reading.now_ms = std::max(time.reading.now_ms, handled_ms);
    write_record(store, address, handled_ms, change);
  }

  void remove(const std::string& address, int64_t handled_ms) {
    write(address, handled_ms, ending);
    archive_everything(store, partitions);
  }

  /// `answer` takes the place of the store's own answers.
  nodes::backup_result<nodes::stored_backup> try_backup(function_channel::answer answer = {}) {
    if (!answer)
      answer = [this](uint32_t partition, const auto& query) { return ask(partition, query); };
    const auto place = succeeded(nodes::backup_place::open(backups, {}));
    const auto earlier = succeeded(nodes::begin_next_backup(*place, {}));
    const nodes::backup_source source{.reads = std::make_shared<function_channel>(answer),
                                      .partitions = partitions,
                                      .birth = 1,
                                      .cluster = "trial",
                                      .is_in_use = is_in_use,
                                      .layout = nodes::backup_layout,
                                      .time = &time};
    return nodes::make_backup(source, *place, earlier.usable, {}, never_stop);
  }

  nodes::BackupHead back_up(function_channel::answer answer = {}) {
    return succeeded(try_backup(std::move(answer))).head;
  }

  nodes::StoreReply ask(uint32_t partition, const nodes::StoreQuery& query) const {
    auto reply = nodes::answer_query(store, query, partition, partitions);
    if (reply.has_entities())
      reply.mutable_entities()->set_time_ms(time.now_ms());
    return reply;
  }

  std::vector<nodes::stored_backup> series() const {
    const auto place = succeeded(nodes::backup_place::open(backups, {}));
    return succeeded(nodes::read_complete_series(*place, {})).usable;
  }

  void merge(const nodes::merge_plan& plan) const {
    const auto place = succeeded(nodes::backup_place::open(backups, {}));
    const auto before = succeeded(nodes::begin_next_backup(*place, {}));
    succeeded(nodes::merge_old_backups(*place, before.usable, plan, {}, never_stop));
  }

  std::unique_ptr<storage::memory_store> restore(int64_t until_ms
                                                 = std::numeric_limits<int64_t>::max()) {
    succeeded(nodes::check_backups(series(), {}, never_stop));
    const auto records
      = succeeded(nodes::merged_backups::open(series(), nodes::backup_section::records, {}));
    storage::memory_store rebuilt;
    storage::memory_store notes;
    restored = succeeded(nodes::rebuild_league(*records, {.until_ms = until_ms}, rebuilt, notes));
    auto out = std::make_unique<storage::memory_store>();
    succeeded(nodes::copy_archived(rebuilt, *out, partitions, never_stop));
    return out;
  }

  work_folder folder;
  std::string backups = folder / "backups";
  storage::memory_store store;
  set_clock time;
  bool is_in_use = false;
  nodes::rebuilt_league restored;
};

} // namespace touchline::testing
