// From an address to the partition that leads it now.
#pragma once

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/revision_pair.hpp"

#include <caf/actor.hpp>

#include <atomic>
#include <mutex>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// Where each partition is reached: at its actor in this process, or, when another node leads it,
/// through the actor of the connection to that node. A supervisor sets the former, whoever knows
/// the cluster the latter. Thread safe.
class router {
public:
  explicit router(uint32_t partitions) : handles_(partitions), elsewhere_(partitions) {}

  uint32_t partitions() const noexcept { return static_cast<uint32_t>(handles_.size()); }

  uint32_t index_of(std::string_view address) const { return partition_of(address, partitions()); }

  /// Where the partition at `index` is reached; null while nobody is known to lead it.
  caf::actor at(uint32_t index) const {
    std::shared_lock guard{mutex_};
    return handles_[index] ? handles_[index] : elsewhere_[index];
  }

  /// The actor of the partition at `index` when it lives in this process, else null.
  caf::actor here(uint32_t index) const {
    std::shared_lock guard{mutex_};
    return handles_[index];
  }

  /// Where the partition that an address belongs to is reached.
  caf::actor find(std::string_view address) const { return at(index_of(address)); }

  /// The partition lives in this process, or, with null, no more.
  void set(uint32_t index, caf::actor handle) { exchange(handles_, index, std::move(handle)); }

  /// The partition is reached through `handle` unless it lives in this process.
  void set_elsewhere(uint32_t index, caf::actor handle) {
    exchange(elsewhere_, index, std::move(handle));
  }

  /// The revisions that the cluster uses; older than this program's until an upgrade is finished.
  revision_pair revisions() const noexcept { return revisions_.load(); }
  void set_revisions(revision_pair x) noexcept { revisions_.store(x); }

  /// Whether a node of the cluster runs another version of the program than this one.
  bool has_mixed_versions() const noexcept { return has_mixed_versions_.load(); }
  void set_has_mixed_versions(bool x) noexcept { has_mixed_versions_.store(x); }

  /// Whether the cluster uses store format 7, and so may archive records and delete entities.
  bool uses_archive() const noexcept { return uses_archive_.load(); }
  void set_uses_archive(bool x) noexcept { uses_archive_.store(x); }

  /// Why this node is not ready and refuses commands, as a sentence; empty when it takes them.
  std::string suspension() const {
    if (!is_suspended_.load())
      return {};
    const std::shared_lock guard{mutex_};
    return suspension_;
  }
  void set_suspension(std::string why) {
    const std::unique_lock guard{mutex_};
    is_suspended_.store(!why.empty());
    suspension_ = std::move(why);
  }

  /// Grows whenever a handle changes.
  uint64_t version() const noexcept { return version_.load(); }

private:
  void exchange(std::vector<caf::actor>& handles, uint32_t index, caf::actor handle) {
    std::unique_lock guard{mutex_};
    if (handles[index] == handle)
      return;
    // The last reference to an actor must not go while the lock is held: its end may ask for
    // routes.
    std::swap(handles[index], handle);
    version_.fetch_add(1);
    guard.unlock();
  }

  mutable std::shared_mutex mutex_;
  std::vector<caf::actor> handles_;
  std::vector<caf::actor> elsewhere_;
  std::atomic<uint64_t> version_ = 0;
  std::atomic<revision_pair> revisions_{{UINT32_MAX, UINT32_MAX}};
  std::atomic<bool> has_mixed_versions_ = false;
  std::atomic<bool> uses_archive_ = false;
  std::atomic<bool> is_suspended_ = false;
  std::string suspension_;
};

} // namespace touchline::actors
