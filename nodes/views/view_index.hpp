// The rows of all views, and what has to be read to bring them up to date.
// See docs/adr/0101-views.md.
#pragma once

#include "nodes/views/stored_view.hpp"
#include "nodes/views/view_status.hpp"

#include <array>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <set>

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::nodes {

/// A changed entity is read after this time, unless a reader needs it earlier. By then a single
/// server has written it to its store, and a burst of changes costs one read.
inline constexpr int64_t view_refresh_ms = 2'000;

inline constexpr int64_t no_view_deadline = INT64_MAX;

/// For a reader of views that cannot be brought up to date.
inline refusal views_unavailable() {
  return {UNAVAILABLE,
          phrase("view.unavailable", "The server cannot update its lists. Try again in a moment.")};
}

/// What an index needs from its owner. The functions may be empty.
struct view_index_setup {
  const storage::store& entities;
  /// Waits until `entities` has a committed record, and returns whether it does.
  std::function<bool(const std::string& address, uint64_t position)> wait_for = {};
  /// See `front::view_observer`.
  std::function<void(std::string_view name, std::string_view group)> on_change = {};
  /// If there are any, other entities are ignored, so their partitions need not answer.
  std::set<std::string> only = {};
};

/// Thread safe. Entities are read on the callers' threads, outside the lock.
class view_index {
public:
  using done = tl::expected<void, refusal>;
  /// The last entry that has been noted in the log of each partition.
  using cursors = std::map<uint32_t, uint64_t>;

  /// What `refresh` has brought up to date.
  struct ticket {
    uint64_t generation = 0;
    view_slots slots = {};
  };

  /// Continues with the rows that `saved` has.
  view_index(view_index_setup setup, std::unique_ptr<storage::store> saved);

  /// Forgets all rows, and continues with the store that `open` returns.
  void reset(const std::function<std::unique_ptr<storage::store>()>& open);

  /// Why the rows cannot be used until `reset`.
  std::optional<storage::storage_error> failure();

  /// Whether the entities still have the newest record that rows were made from. They do not after
  /// their store has been replaced by an older or a different one.
  tl::expected<bool, refusal> has_same_history();

  /// Makes all calls that read entities fail soon.
  void close() { is_closed_ = true; }

  // -- changes ------------------------------------------------------------------------------------

  /// The active views of which it holds any slot. Their entities' records must be noted.
  std::vector<std::string> held_views();

  /// Builds only these slots from now on, and removes the rows of the others in the background. At
  /// first it holds those that it held when it was saved, or all. The store must have all records
  /// that will not be noted.
  void hold(const view_slots& slots);
  view_slots held();

  /// Starts to keep a lazy view. The store must have all records that will not be noted.
  void activate(std::string_view name);

  /// `record` is null if it cannot be parsed. False if there is no room, which leaves a gap.
  bool note_record(const std::string& address, uint64_t position, const Record* record);

  /// Records were not noted, but the store has them. Its positions are compared with the views'.
  void note_gap();

  /// The same as a precaution, for which readers of a whole view do not wait.
  void recheck();

  /// They are saved with the rows.
  void note_cursors(cursors reached);
  cursors noted_cursors();

  // -- reading ------------------------------------------------------------------------------------

  /// Applies all that has been noted so far to the held part of a view, or to a group.
  tl::expected<ticket, refusal> refresh(std::string_view name, const view_scope& scope,
                                        int64_t deadline_ms);

  /// Calls `use` under the lock. Fails unless `slots` have been held, without a reset, since the
  /// ticket was issued.
  done read(std::string_view name, const ticket& issued, const view_slots& slots,
            const std::function<void(const stored_view&, row_table&)>& use);

  std::vector<view_status> status();
  /// Nothing if that would have to wait for the lock.
  std::optional<std::vector<view_status>> status_if_idle();
  /// An estimate for the saved rows.
  uint64_t uncompressed_bytes();
  uint64_t entities_read() const noexcept { return entities_read_; }
  uint64_t scans_begun() const noexcept { return scans_begun_; }

  // -- upkeep, on one thread ----------------------------------------------------------------------

  /// Scans, and reads the entities that are due, until a time. True if there is more to do.
  bool work(int64_t until_ms);

  /// Saves the changes, if there are any or if the index has been closed.
  done save();

  /// Applies all that has been noted so far, and moves the rows to an empty store.
  done move_to(std::unique_ptr<storage::store> target);

private:
  using lock = std::unique_lock<std::mutex>;

  enum class scan_need : uint8_t {
    none,
    /// The logs continue where the rows were saved, so readers of the whole view do not wait.
    precaution,
    required,
  };

  struct kept_view {
    stored_view stored;
    /// Each with a slash, in order. Empty for a view that was removed or has not been activated.
    std::vector<std::string> kinds = {};
    scan_need scan = scan_need::required;
    /// How far the scan has come, and the groups that readers have scanned ahead of it.
    std::string scanned_to = {};
    std::set<std::string> scanned_groups = {};
    /// The entities and the marks that have yet to be checked for slots that are no longer held.
    key_range unswept_entities = {};
    key_range unswept_marks = {};
    /// The mark after which `work` continues.
    std::string worked_to = {};
    /// False if `work` need not look at the marks.
    bool has_due_marks = true;
    bool has_warned = false;
    bool is_building = true;
    /// Readers of the whole view that are waiting, and whether the last one timed out.
    uint32_t readers = 0;
    bool is_slow = false;
  };

  /// One view's part in the update of an entity.
  struct marked_view {
    kept_view* kept;
    /// Null if the view no longer has such entities.
    const detail::view_source* source;
    std::string mark;
    std::optional<derived_rows> derived = {};
  };

  /// Keeps other threads from doing the same work, and releases the lock meanwhile.
  class claim;

  kept_view& named(std::string_view name) { return views_.find(name)->second; }
  bool holds(const kept_view& x, std::string_view address) const {
    return holds_all_ || held_[x.stored.slot_of(address)];
  }
  bool holds_any(const kept_view& x) const { return (held_ & x.stored.slots()).any(); }
  uint64_t saved_version(const kept_view& x) const;
  void store_slots(const view_slots& slots);
  void begin_sweep(kept_view& x) const;
  bool sweep_page(kept_view& x);
  void load();
  void begin_epoch();
  void begin_scan(kept_view& x, scan_need need);
  void store_view(const kept_view& x);
  void end_build(kept_view& x);
  void mark(kept_view& x, const std::string& address, const stale_mark& with);
  std::optional<std::string> first_mark(const key_range& range, int64_t due_ms);
  done wait_for_turn(lock& guard, const std::string& task, int64_t deadline_ms);
  done save_step(lock& guard);
  done make_room(lock& guard, std::size_t times_full);

  tl::expected<std::string, refusal> scan_page(lock& guard, kept_view& x, const std::string& prefix,
                                               const std::string& after, bool marks_new = true);
  done continue_scan(lock& guard, kept_view& x, int64_t deadline_ms);
  done scan_prefix(lock& guard, kept_view& x, const std::string& prefix, bool marks_new,
                   int64_t deadline_ms);
  done scan_group(lock& guard, kept_view& x, const std::string& group, int64_t deadline_ms);
  done update(lock& guard, kept_view& x, const std::string& mark_key, int64_t deadline_ms);
  tl::expected<viewed_entity, refusal> derive(const std::string& address, const stale_mark& newest,
                                              std::vector<marked_view>& marked);
  void store_rows(const std::string& address, uint64_t position, marked_view& x);
  void note_newest(const std::string& address, const viewed_entity& entity);
  done catch_up(lock& guard, kept_view& x, const view_scope& scope, scan_need tolerated,
                int64_t deadline_ms);
  done update_known(lock& guard, kept_view& x);
  view_status status_of(const kept_view& x);
  std::vector<view_status> status_of_all();

  const view_index_setup setup_;
  std::atomic<bool> is_closed_ = false;
  std::atomic<uint64_t> entities_read_ = 0;
  std::atomic<uint64_t> scans_begun_ = 0;

  std::mutex mutex_;
  std::condition_variable released_;
  std::optional<row_table> table_;
  /// No entry is ever removed, so references outlive the lock.
  std::map<std::string, kept_view, std::less<>> views_;
  /// In the order in which they are built.
  std::vector<kept_view*> order_;
  std::multiset<std::string> claimed_;
  cursors cursors_;
  /// What was read from the entities in an earlier epoch is discarded.
  uint64_t epoch_ = 0;
  view_slots held_;
  bool holds_all_ = true;
  /// Grows with each reset and each change of `held_`.
  uint64_t generation_ = 0;
  /// By slot, the generation in which it was last reset, gained or given up.
  std::array<uint64_t, view_slot_count> changed_in_{};
};

} // namespace touchline::nodes
