#include "nodes/front/views/view_keeper.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/access/written_records.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/cluster/reads/paced_tail.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/views/record_interests.hpp"
#include "nodes/front/views/routed_reader.hpp"
#include "nodes/front/views/view_place.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "nodes/views/index_reader.hpp"
#include "storage/streams/memory_store.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <thread>

namespace touchline::front {

namespace {

/// The least time between two saves. A crash loses only work, which the next start repeats.
constexpr int64_t view_save_ms = 5'000;
constexpr std::chrono::milliseconds view_retry_pause{20};
constexpr std::chrono::milliseconds view_poll_pause{view_poll_ms};

int64_t view_keeper_ms() {
  return actors::system_clock().steady_ms();
}

} // namespace

class view_keeper::implementation {
public:
  class fresh_reader;

  implementation(nodes::league_access& access, std::shared_ptr<const nodes::view_place> place,
                 std::unique_ptr<view_peers> peers)
    : access_{access},
      place_{std::move(place)},
      peers_{std::move(peers)},
      confirmed_(access.routes().partitions()),
      index_{{access.store(), std::bind_front(&implementation::wait_for_record, this),
              std::bind_front(&record_interests::tell_observers, &interests_)},
             open_store()} {}

private:
  friend class view_keeper;

  /// The last round of reading the logs that reached the end of a partition's, and when it began.
  struct confirmation {
    uint64_t round = 0;
    std::atomic<int64_t> began_ms = 0;
  };

  /// What a reader waits for: a round after the given one, or one that began after the given time.
  struct demand {
    uint64_t round = 0;
    int64_t since_ms = nodes::no_view_deadline;
    std::vector<std::string> addresses = {};
  };

  /// What must be built for a reader.
  struct needed_rows {
    std::string_view lazy_view = {};
    nodes::view_slots slots = {};
  };

  std::unique_ptr<storage::store> open_store() const;
  bool wait_for_record(const std::string& address, uint64_t position) const;
  void wait_for_store() const;

  bool is_met(const demand& wanted) const;
  bool wait_for_logs(const demand& wanted, const needed_rows& rows, int64_t deadline_ms);
  bool admit_reader(const demand& wanted, const needed_rows& rows, int64_t deadline_ms);
  void follow();
  void adjust_slots(std::unique_lock<std::mutex>& guard);
  std::set<uint32_t> read_logs();
  void start_following(const cluster::log_cursors& from);
  void rebuild(std::string_view reason);

  void maintain();
  nodes::view_index::done replace_file();

  nodes::league_access& access_;
  const std::shared_ptr<const nodes::view_place> place_;
  /// Null without a node.
  const std::unique_ptr<view_peers> peers_;
  record_interests interests_;
  std::atomic<bool> is_closed_ = false;
  std::atomic<uint64_t> round_ = 0;
  std::atomic<uint64_t> waiting_ = 0;
  std::atomic<uint64_t> refused_ = 0;
  std::atomic<uint64_t> failed_saves_ = 0;
  std::atomic<uint64_t> rebuilds_ = 0;
  std::atomic<uint64_t> served_ = 0;
  std::atomic<uint64_t> records_ = 0;

  std::mutex mutex_;
  std::condition_variable demanded_;
  std::condition_variable answered_;
  std::condition_variable closed_;
  bool has_demand_ = false;
  /// The last round that missed a partition.
  uint64_t failed_round_ = 0;
  std::vector<confirmation> confirmed_;
  /// The lazy views that have been read, and whether they are active yet.
  std::map<std::string_view, bool> lazy_views_;
  /// The slots that the index holds, and whose records are followed.
  nodes::view_slots held_;
  /// For the metrics, which must not wait for the index.
  std::vector<nodes::view_status> last_status_;

  nodes::view_index index_;
  /// Used by `following_` only.
  std::optional<cluster::log_follower> follower_;
  bool has_checked_history_ = false;
  bool has_missed_partition_ = false;
  std::thread following_;
  std::thread maintaining_;
};

class view_keeper::implementation::fresh_reader final : public nodes::index_reader {
public:
  /// It relies on a round after `round`.
  fresh_reader(implementation& keeper, view_freshness wanted, uint64_t round)
    : index_reader{keeper.index_, wanted.timeout_ms},
      keeper_{keeper},
      wanted_{round, view_keeper_ms() - wanted.max_age_ms, std::move(wanted.addresses)} {}

private:
  nodes::view_index::done prepare(const view<void>& of, const nodes::view_slots& slots,
                                  int64_t deadline_ms) override {
    if (keeper_.peers_)
      keeper_.peers_->with_roster([&slots](gateway_roster& x) { x.need(slots); });
    if (keeper_.admit_reader(wanted_, {of.is_lazy ? of.name : "", slots}, deadline_ms))
      return {};
    return refuse(UNAVAILABLE, records_unavailable());
  }

  implementation& keeper_;
  const demand wanted_;
};

std::unique_ptr<storage::store> view_keeper::implementation::open_store() const {
  if (place_) {
    auto opened = place_->open();
    if (opened)
      return std::move(*opened);
    spdlog::warn("holding the views in memory for now: {}", opened.error().text);
  }
  return std::make_unique<storage::memory_store>();
}

/// An erased account loses even its tombstone, so its position may never be seen.
bool view_keeper::implementation::wait_for_record(const std::string& address,
                                                  uint64_t position) const {
  if (nodes::wait_for_position(access_, address, position))
    return true;
  if (is_closed_ || !access_.wait_until_readable(view_timeout_ms))
    return false;
  const auto last = access_.store().last_position(address);
  return last && (*last == 0 || *last >= position);
}

/// A scan of a store that lags behind the logs would miss changes for good.
void view_keeper::implementation::wait_for_store() const {
  while (!is_closed_ && !access_.wait_until_readable(nodes::entity_wait_ms))
    std::this_thread::sleep_for(view_retry_pause);
}

// -- the logs -------------------------------------------------------------------------------------

bool view_keeper::implementation::is_met(const demand& wanted) const {
  const auto is_recent = [&wanted](const confirmation& x) {
    return x.round > wanted.round || (x.round > 0 && x.began_ms > wanted.since_ms);
  };
  if (wanted.addresses.empty())
    return std::ranges::all_of(confirmed_, is_recent);
  return std::ranges::all_of(wanted.addresses, [&](const std::string& address) {
    return is_recent(confirmed_[access_.routes().index_of(address)]);
  });
}

/// Readers that wait together share one round.
bool view_keeper::implementation::wait_for_logs(const demand& wanted, const needed_rows& rows,
                                                int64_t deadline_ms) {
  std::unique_lock guard{mutex_};
  while (!is_closed_) {
    const bool is_kept = (rows.lazy_view.empty() || lazy_views_[rows.lazy_view])
                         && nodes::includes(held_, rows.slots);
    if (is_kept && is_met(wanted))
      return true;
    const bool has_failed = failed_round_ > wanted.round;
    if (view_keeper_ms() > deadline_ms)
      return false;
    if ((wanted.addresses.empty() || has_failed) && access_.partition_without_leader())
      return false;
    // A round that began after the reader was created needs no successor unless it fails.
    if (round_ == wanted.round || has_failed || !is_kept) {
      has_demand_ = true;
      demanded_.notify_one();
    }
    answered_.wait_for(guard, view_retry_pause);
  }
  return false;
}

bool view_keeper::implementation::admit_reader(const demand& wanted, const needed_rows& rows,
                                               int64_t deadline_ms) {
  ++waiting_;
  const bool is_ready = wait_for_logs(wanted, rows, deadline_ms);
  --waiting_;
  refused_ += is_ready ? 0 : 1;
  return is_ready;
}

/// Between two rounds, so that a scan finds whatever the earlier filter left out.
void view_keeper::implementation::adjust_slots(std::unique_lock<std::mutex>& guard) {
  const auto wanted
    = peers_ ? peers_->with_roster(&gateway_roster::wanted) : nodes::all_view_slots();
  if (wanted == held_)
    return;
  held_ &= wanted;
  guard.unlock();
  wait_for_store();
  index_.hold(wanted);
  start_following(follower_->cursors());
  guard.lock();
  held_ = wanted;
}

void view_keeper::implementation::follow() {
  start_following(index_.noted_cursors());
  std::unique_lock guard{mutex_};
  while (!is_closed_) {
    has_demand_ = false;
    adjust_slots(guard);
    for (auto& [name, is_active] : lazy_views_) {
      if (is_active)
        continue;
      guard.unlock();
      wait_for_store();
      index_.activate(name);
      start_following(follower_->cursors());
      guard.lock();
      is_active = true;
    }
    const auto round = ++round_;
    const auto began_ms = view_keeper_ms();
    guard.unlock();
    const auto reached = read_logs();
    guard.lock();
    for (const auto partition : reached) {
      confirmed_.at(partition).round = round;
      confirmed_.at(partition).began_ms = began_ms;
    }
    answered_.notify_all();
    if (reached.size() < confirmed_.size()) {
      failed_round_ = round;
      closed_.wait_for(guard, view_retry_pause);
    }
    demanded_.wait_for(guard, view_poll_pause, [this] { return is_closed_ || has_demand_; });
  }
}

void view_keeper::implementation::start_following(const cluster::log_cursors& from) {
  follower_.emplace(
    cluster::paced_tail{[this](const cluster::TailQuery& query) { return access_.tail(query); }},
    interests_.filter_with(index_.held_views(), index_.held()), from);
}

/// Returns the partitions whose records have all been noted.
std::set<uint32_t> view_keeper::implementation::read_logs() {
  if (const auto failure = index_.failure())
    rebuild(failure->text);
  if (!has_checked_history_) {
    wait_for_store();
    const auto is_same = index_.has_same_history();
    if (!is_same)
      return {};
    has_checked_history_ = true;
    interests_.tell_watchers({}, nullptr);
    if (!*is_same) {
      rebuild("they were made from other data");
      follower_->seek({});
    }
  }
  auto has_gap = follower_->cursors().empty();
  Record record;
  const auto note = [&](const cluster::TailRecord& x) {
    ++records_;
    const bool is_valid = record.ParseFromString(x.record());
    // The scan that follows a gap finds the later changes too.
    has_gap
      = has_gap || !index_.note_record(x.address(), x.position(), is_valid ? &record : nullptr);
    interests_.tell_watchers(x.address(), is_valid ? &record : nullptr);
  };
  auto progress = follower_->catch_up({note, [&has_gap] { has_gap = true; },
                                       [this] { rebuild("a partition's log has been replaced"); },
                                       [this] { return is_closed_.load(); }});
  if (has_gap && !follower_->cursors().empty()) {
    wait_for_store();
    index_.note_gap();
    interests_.tell_watchers({}, nullptr);
  }
  // A partition that returns may have been recovered from an older copy, whose log has grown since.
  if (progress && std::exchange(has_missed_partition_, !progress->behind.empty())
      && !has_missed_partition_) {
    wait_for_store();
    if (index_.has_same_history().value_or(true))
      index_.recheck();
    else
      rebuild("a partition has lost records");
  }
  index_.note_cursors(follower_->cursors());
  return progress ? std::move(progress->caught_up) : std::set<uint32_t>{};
}

void view_keeper::implementation::rebuild(std::string_view reason) {
  spdlog::warn("rebuilding the views: {}", reason);
  wait_for_store();
  index_.reset([this] {
    ++rebuilds_;
    if (place_)
      place_->remove();
    return open_store();
  });
  interests_.tell_watchers({}, nullptr);
}

// -- the background -------------------------------------------------------------------------------

void view_keeper::implementation::maintain() {
  auto save_ms = view_keeper_ms() + view_save_ms;
  for (auto is_failing = false; !is_closed_;) {
    const bool has_begun
      = std::ranges::any_of(confirmed_, [](const confirmation& x) { return x.began_ms > 0; });
    const bool is_busy = has_begun && index_.work(view_keeper_ms() + view_poll_ms);
    if (const auto began_ms = view_keeper_ms(); began_ms >= save_ms) {
      const auto saved = index_.save().and_then([this] { return replace_file(); });
      failed_saves_ += saved ? 0 : 1;
      if (!std::exchange(is_failing, !saved) && !saved && !is_closed_)
        spdlog::warn("saving the views will be retried: {}", saved.error().text.text());
      // Saving takes at most a tenth of the time.
      save_ms = view_keeper_ms()
                + std::clamp(9 * (view_keeper_ms() - began_ms), view_save_ms, 12 * view_save_ms);
    }
    std::unique_lock guard{mutex_};
    if (!is_busy)
      closed_.wait_for(guard, view_poll_pause, [this] { return is_closed_.load(); });
  }
}

/// The new file is created before the logs are read. An earlier purge's erasures are therefore
/// applied before any row is copied, and a later purge removes the new file too.
nodes::view_index::done view_keeper::implementation::replace_file() {
  if (!place_ || place_->has_file() || !place_->may_keep() || access_.partition_without_leader())
    return {};
  if (place_->free_bytes() < index_.uncompressed_bytes() + storage::archiving_room_bytes)
    return refuse(UNAVAILABLE, "The disk has no room for a copy of the views.");
  const uint64_t rebuilds = rebuilds_;
  auto empty = place_->open();
  if (!empty)
    return refuse(UNAVAILABLE, empty.error().text);
  auto moved = wait_for_logs({round_}, {}, view_keeper_ms() + view_timeout_ms)
                 ? index_.move_to(std::move(*empty))
                 : tl::unexpected{nodes::views_unavailable()};
  // After a rebuild meanwhile, the file with the name is not the one in use.
  if (!moved || rebuilds != rebuilds_)
    place_->remove();
  return moved;
}

// -- the interface --------------------------------------------------------------------------------

view_keeper::view_keeper(nodes::league_access& access,
                         std::shared_ptr<const nodes::view_place> place, caf::actor_system* node,
                         const cluster::gateway_link* link)
  : implementation_{std::make_unique<implementation>(
    access, std::move(place),
    node && link ? std::make_unique<view_peers>(*node, *link) : nullptr)} {}

view_keeper::~view_keeper() {
  close();
}

void view_keeper::observe(std::string_view view, observed_groups groups, view_observer added) {
  implementation_->interests_.observers.push_back({std::string{view}, groups, std::move(added)});
}

void view_keeper::watch(std::vector<std::string> kinds, record_watcher added,
                        watched_records records) {
  implementation_->interests_.watchers.push_back({std::move(kinds), records, std::move(added)});
}

void view_keeper::start() {
  auto& x = *implementation_;
  x.following_ = std::thread{&implementation::follow, &x};
  x.maintaining_ = std::thread{&implementation::maintain, &x};
}

void view_keeper::close() {
  auto& x = *implementation_;
  {
    const std::lock_guard guard{x.mutex_};
    x.is_closed_ = true;
  }
  x.index_.close();
  for (auto* waiting : {&x.demanded_, &x.answered_, &x.closed_})
    waiting->notify_all();
  if (!x.following_.joinable())
    return;
  x.following_.join();
  x.maintaining_.join();
  if (x.place_ && x.place_->has_file())
    if (const auto saved = x.index_.save(); !saved)
      spdlog::warn("{}", saved.error().text.text());
}

std::unique_ptr<view_reader> view_keeper::reader(view_freshness wanted) {
  auto& x = *implementation_;
  auto own = std::make_unique<implementation::fresh_reader>(x, wanted, x.round_);
  if (!x.peers_)
    return own;
  return make_routed_reader({*x.peers_, x.access_, x.is_closed_}, std::move(own),
                            std::move(wanted));
}

cluster::Reply view_keeper::serve(const cluster::SlotRead& read) {
  auto& x = *implementation_;
  ++x.served_;
  // A ticket from before a restart is safe too, because all rounds since then are recent enough.
  const auto round = std::min<uint64_t>(read.ticket() - 1, x.round_);
  implementation::fresh_reader own{x,
                                   {.addresses = {read.address().begin(), read.address().end()},
                                    .timeout_ms = std::min(read.timeout_ms(), max_slot_read_ms)},
                                   round};
  auto rows = read_slot_rows(
    own, read.view(),
    read.slots().empty() ? std::nullopt : std::optional{nodes::decoded_slots(read.slots())});
  cluster::Reply out;
  if (rows) {
    rows->set_ticket(round + 1);
    *out.mutable_gateway()->mutable_rows() = std::move(*rows);
  } else {
    out.mutable_gateway()->set_code(static_cast<uint32_t>(rows.error().code));
    out.mutable_gateway()->set_text(rows.error().text.text());
  }
  return out;
}

bool view_keeper::catch_up(int64_t timeout_ms) {
  auto& x = *implementation_;
  return x.admit_reader({x.round_}, {}, view_keeper_ms() + timeout_ms);
}

bool view_keeper::holds(std::string_view view, std::string_view group) const {
  const auto slot = nodes::slot_of_group(nodes::find_view(view)->of, group);
  const std::lock_guard guard{implementation_->mutex_};
  return implementation_->held_[slot];
}

int64_t view_keeper::confirmed_ms(const std::string& address) const {
  return implementation_->confirmed_[implementation_->access_.routes().index_of(address)].began_ms;
}

std::vector<nodes::view_status> view_keeper::status() const {
  return implementation_->index_.status();
}

void view_keeper::show_metrics(caf::actor_system& system) const {
  auto& x = *implementation_;
  // The metrics are collected on the HTTP thread, which must not wait for a save.
  auto current = x.index_.status_if_idle();
  const std::lock_guard guard{x.mutex_};
  if (current)
    x.last_status_ = std::move(*current);
  const auto sum = [&x](const auto& part) {
    uint64_t out = 0;
    for (const auto& each : x.last_status_)
      out += std::invoke(part, each);
    return out;
  };
  nodes::show_gauge(system, "front-model-entries", "Rows in the gateway's views.",
                    sum(&nodes::view_status::rows));
  nodes::show_gauge(system, "front-model-stale-keys", "Entities that the views have yet to read.",
                    sum(&nodes::view_status::pending));
  nodes::show_gauge(system, "front-model-queries-waiting",
                    "Readers of views that wait for the logs to be read.", x.waiting_);
  nodes::show_total(system, "front-model-queries-refused",
                    "Readers of views that were refused because the logs could not be read.",
                    x.refused_);
  nodes::show_total(system, "front-model-builds",
                    "Times that the views were built, or checked after a gap in a log.",
                    x.index_.scans_begun());
  nodes::show_total(system, "front-model-updates", "Entities that the views have read.",
                    x.index_.entities_read());
  nodes::show_gauge(system, "front-views-building", "Views that are being built or checked.",
                    sum([](auto& y) { return y.stage == "building" || y.stage == "checking"; }));
  nodes::show_gauge(system, "front-view-unreadable-entities",
                    "Entities whose rows are missing from a view.",
                    sum(&nodes::view_status::unreadable));
  nodes::show_total(system, "front-view-saves-failed", "Attempts to save the views that failed.",
                    x.failed_saves_);
  nodes::show_gauge(system, "front-view-slots",
                    "Slots of the views, out of 1,024, that the gateway builds.", x.held_.count());
  nodes::show_total(system, "front-view-records",
                    "Records and digests that the gateway has got from the logs for its views.",
                    x.records_);
  nodes::show_total(system, "front-view-reads-sent", "Reads of views sent to other gateways.",
                    x.peers_ ? x.peers_->sent.load() : 0);
  nodes::show_total(system, "front-view-reads-failed",
                    "Reads of views that another gateway refused or did not answer.",
                    x.peers_ ? x.peers_->failed.load() : 0);
  nodes::show_total(system, "front-view-reads-served",
                    "Reads of views answered for other gateways.", x.served_);
}

} // namespace touchline::front
