#include "nodes/backup/backup_schedule.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/erasure/erasure_file.hpp"
#include "nodes/backup/new_backup.hpp"
#include "nodes/cluster/health/backup_age.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/records/flow_text.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds between_looks{1'000};

/// After a failure.
constexpr std::int64_t patience_ms = 60'000;

} // namespace

backup_schedule::backup_schedule(caf::actor_system& system, actors::runtime& runtime,
                                 backup_connector connect, backup_configuration what,
                                 cluster::job_board* jobs)
  : system_{system},
    runtime_{runtime},
    connect_{std::move(connect)},
    what_{std::move(what)},
    time_{runtime.time()},
    started_ms_{time_.steady_ms()},
    attempts_{system,
              jobs,
              {.name = "backup", .retries = {patience_ms, std::min(patience_ms, what_.every_ms)}}},
    thread_{[this] { run(); }} {}

backup_schedule::~backup_schedule() {
  {
    std::lock_guard guard{mutex_};
    ending_ = true;
  }
  woken_.notify_all();
  thread_.join();
}

void backup_schedule::run() {
  std::unique_lock guard{mutex_};
  while (!ending_) {
    guard.unlock();
    look();
    guard.lock();
    woken_.wait_for(guard, between_looks, [this] { return ending_.load(); });
  }
}

/// The folder is read when the backup that is known is too old: another node may have made one.
void backup_schedule::look() {
  const auto mark = erasure_mark();
  if ((is_due() || mark != seen_mark_) && attempts_.may_try()) {
    const auto done = back_up_if_due();
    if (done) {
      seen_mark_ = mark;
      attempts_.clear();
    }
    // Another writer is no failure: the next look finds its backup.
    if (!done && done.error().cause != backup_error::kind::other_writer && !ending_) {
      attempts_.fail({}, "the scheduled backup to " + what_.folder, done.error().text);
      ++failures_;
    }
  }
  if (!is_due() && mark == seen_mark_)
    attempts_.clear();
  show_metrics();
}

bool backup_schedule::is_due() const {
  return !newest_ || time_.steady_ms() - newest_->seen_ms >= what_.every_ms
         || is_due_or_misdated(newest_->date_ms + what_.every_ms, time_.now_ms(), what_.every_ms);
}

/// A date in the future says nothing, so the age is then that of the last backup with a known time.
std::int64_t backup_schedule::age_ms() const {
  const auto now_ms = time_.now_ms();
  if (newest_ && !is_future_dated(newest_->date_ms, now_ms))
    return std::max(now_ms - newest_->date_ms, time_.steady_ms() - newest_->seen_ms);
  return reached_ms_ && *reached_ms_ <= now_ms ? now_ms - *reached_ms_
                                               : time_.steady_ms() - started_ms_;
}

/// The node's clock follows its cluster, so it is better than the machine's.
backup_result<backup_series> backup_schedule::judged(backup_result<backup_series> series) const {
  if (series)
    judge_dates(series->usable, time_.now_ms());
  return series;
}

void backup_schedule::note_newest(const std::vector<stored_backup>& series) {
  if (series.empty())
    return;
  reached_ms_ = reached_ms(series);
  const auto& head = series.back().head;
  if (!newest_ || newest_->number != head.number())
    newest_ = {head.number(), date_of(head), time_.steady_ms()};
  if (is_future_dated(date_of(head), time_.now_ms())
      && std::exchange(reported_number_, head.number()) != head.number())
    spdlog::warn(
      "backup {} in {} is dated in the future, at {} UTC, so a clock is or was wrong; it "
      "does not count as fresh",
      head.number(), what_.folder, time_text(date_of(head)));
}

/// If the leaders' clocks keep disagreeing with this one, every backup would be due again at once.
void backup_schedule::note_own(const BackupHead& head, std::int64_t began_ms) {
  const auto own_ms = time_.now_ms() - (time_.steady_ms() - began_ms);
  const auto disagrees
    = is_future_dated(own_ms, date_of(head)) || is_future_dated(date_of(head), time_.now_ms());
  const auto keeps_disagreeing = std::exchange(has_disagreed_, disagrees) && disagrees;
  newest_ = {head.number(), keeps_disagreeing || !disagrees ? own_ms : date_of(head), began_ms};
}

/// Changes whenever the list of erasures may have changed.
std::uint64_t backup_schedule::erasure_mark() const {
  const auto group = cluster::group_of(runtime_.routes().index_of(actors::erasure_ledger_address));
  if (const auto groups = runtime_.store().groups();
      groups && std::ranges::count(*groups, group) > 0)
    return runtime_.store().last_position(actors::erasure_ledger_address).value_or(0);
  return static_cast<std::uint64_t>(time_.steady_ms() / erasure_poll_interval_ms);
}

backup_result<void> backup_schedule::back_up_if_due() {
  optional_key key;
  if (!what_.key.empty()) {
    auto read = backup_key::read(what_.key);
    if (!read)
      return backup_failure(read.error());
    key = *read;
  }
  const auto access = connect_(stop_);
  if (!access)
    return backup_failure(access.error().text);
  if (!*access)
    return {};
  const auto source = source_of(**access);
  if (!source)
    return backup_failure(source.error());
  const auto erasures = erasures_of(*source);
  if (!erasures)
    return tl::unexpected{erasures.error()};
  if (auto seen = seen_erasures_; !is_due() && !add_erasures(seen, *erasures))
    return {};
  const auto warn_of_versions = [this] {
    if (!std::exchange(has_reported_versions_, true))
      spdlog::warn("{}", delete_marker_warning(what_.folder));
  };
  const auto opened = backup_place::open(
    what_.folder, {stop_, [this] { ++retries_; }, warn_of_versions}, &indexes_);
  if (!opened)
    return tl::unexpected{opened.error()};
  auto& place = **opened;
  auto series = judged(begin_next_backup(place, key));
  if (!series)
    return tl::unexpected{series.error()};
  if (auto same = check_same_cluster(place, series->usable, source->birth); !same)
    return same;
  if (auto sound = check_now_and_then(place, *series, key); !sound)
    return sound;
  note_newest(series->usable);
  if (!is_due() && !series->usable.empty()
      && !has_missed_erasure(series->usable.back().head, *erasures))
    return keep_erasures(place, source->birth, *erasures, key).map([&] {
      seen_erasures_ = *erasures;
    });
  const auto began_ms = time_.steady_ms();
  const auto made = make_backup(*source, place, series->usable, key, stop_);
  if (!made)
    return tl::unexpected{made.error()};
  note_own(made->head, began_ms);
  seen_erasures_ = *erasures;
  spdlog::info("backup {} has {} new records: {}", made->head.number(), made->head.records(),
               made->file.filename().string());
  series->usable.push_back(*made);
  judge_dates(series->usable, time_.now_ms());
  if (!plan_merge(series->usable) && series->leftovers.empty())
    return {};
  if (const auto merged = merge_and_clean(place, key);
      !merged && merged.error().cause != backup_error::kind::other_writer && !ending_)
    spdlog::error("could not merge the old backups in {}: {}", what_.folder, merged.error().text);
  return {};
}

/// A new backup is useless after a damaged one. Backups in a bucket would have to be downloaded.
backup_result<void> backup_schedule::check_now_and_then(const backup_place& place,
                                                        const backup_series& series,
                                                        const optional_key& key) {
  // In a folder, this also guards the leftovers that a merged backup replaces.
  if (!place.is_local() || (time_.steady_ms() < next_check_ms_ && series.leftovers.empty()))
    return {};
  next_check_ms_ = 0;
  if (auto sound = check_checksums(series.usable, key, stop_); !sound)
    return backup_failure(sound.error());
  if (!series.usable.empty())
    next_check_ms_ = time_.steady_ms() + backup_check_interval_ms;
  return {};
}

std::optional<merge_plan> backup_schedule::plan_merge(
  const std::vector<stored_backup>& series) const {
  const auto now = time_.read();
  // A clock that is behind takes right dates for future ones, and a merge would store that mistake.
  if (now.doubt.behind_ms != 0 && series.size() < max_unmerged_backups)
    return std::nullopt;
  std::optional<merge_plan> out;
  const auto kept_ms = what_.expire_after_days * backup_day_ms;
  // An expiry rewrites the whole first backup, so it is done once a day at most.
  if (const auto old_ms = kept_ms > 0 ? time_of_age(series, kept_ms) : std::nullopt)
    out = plan_expiry(series, std::min(*old_ms, now.earliest_ms() - kept_ms), backup_day_ms);
  if (series.size() <= 2 * std::size_t{what_.keep})
    return out;
  const auto expiry = out.value_or(merge_plan{});
  return merge_plan{std::max(expiry.count, series.size() - what_.keep), expiry.earliest_ms};
}

backup_result<void> backup_schedule::merge_and_clean(backup_place& place, const optional_key& key) {
  auto series = judged(read_complete_series(place, key));
  if (const auto plan = series ? plan_merge(series->usable) : std::nullopt) {
    const auto first = series->usable.front().name;
    auto merged = merge_old_backups(place, series->usable, *plan, key, stop_);
    series = read_complete_series(place, key);
    if (merged)
      spdlog::info("merged {} old backups into one", plan->count);
    // In a shared bucket another node may have merged and deleted them meanwhile.
    else if (!series || series->usable.empty() || series->usable.front().name == first)
      return merged;
  }
  if (!series)
    return tl::unexpected{series.error()};
  if (series->leftovers.empty())
    return {};
  if (const auto& merged = series->usable.front(); !place.is_local() && merged.name != verified_) {
    // Another node may have replaced it already. The next backup looks again.
    if (!place.download({merged}))
      return {};
    if (auto sound = check_merged_backup(merged, key, stop_); !sound)
      return sound;
    verified_ = merged.name;
  }
  const auto removed = remove_leftovers(place, *series, key);
  if (!removed && !has_reported_leftovers_ && !ending_)
    spdlog::warn(
      "could not delete the merged backups in {}; backups and restores are not affected: {}",
      what_.folder, removed.error().text);
  has_reported_leftovers_ = !removed;
  return {};
}

void backup_schedule::show_metrics() const {
  constexpr std::int64_t second_ms = 1'000;
  cluster::show_backup_age(system_, static_cast<std::uint64_t>(age_ms() / second_ms),
                           static_cast<std::uint64_t>(what_.every_ms / second_ms), failures_,
                           retries_);
}

} // namespace touchline::nodes
