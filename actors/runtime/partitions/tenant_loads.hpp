// Writes the records of a tenant that is being loaded, and keeps other messages away from its
// entities meanwhile; see tenant_loader.hpp.
#pragma once

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/partitions/commit_queue.hpp"
#include "actors/runtime/partitions/entity_table.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/partitions/pending_outcome.hpp"

namespace touchline::actors {

/// A batch of loaded records, with what the partition has to take over from it.
struct pending_load {
  std::string id;
  outside_caller from;
  uint64_t ticket = 0;
  std::vector<storage::outbox_mark> marks = {};
  std::vector<storage::entity_deadline> deadlines = {};
  /// The entities that are complete with this batch.
  std::vector<std::string> entities = {};
};

/// What a load means for one message.
struct load_verdict {
  /// The message must not reach its entity: it is refused, or its batch has been submitted.
  bool is_taken = false;
  std::optional<refusal> refused = {};
  /// Entities that have to leave memory before the batch can be written.
  std::vector<std::string> to_unload = {};
};

/// The tenant locks of one partition, and the one batch that it may be writing.
class tenant_loads {
public:
  tenant_loads(const partition_scope& scope, commit_queue& commits, const entity_table& entities)
    : scope_{scope},
      commits_{commits},
      entities_{entities} {}

  /// Reads the locks from the store.
  storage::result<void> recover();

  /// Takes the new locks, if this committed record has changed them.
  void note_record(const pending_outcome& entry);

  /// Whether this is the address of the partition's loader.
  bool is_loader(const std::string& address) const { return address == loader_address_; }

  /// The lock on the tenant of an address; null if there is none.
  const TenantLocks::Lock* lock_of(const std::string& address) const;

  /// Checks a message on its way to an entity. If it is a valid batch, submits it and takes the
  /// message's caller.
  load_verdict screen(const header& head, waiting_message& message);

  bool is_writing() const noexcept { return load_.has_value(); }

  /// The batch that was being written, once it is in the store; otherwise null.
  const pending_load* applied_load() const noexcept {
    return load_ && load_->ticket <= commits_.applied() ? &*load_ : nullptr;
  }

  /// Removes that batch, so that the next one can be written.
  pending_load take_load() { return *std::exchange(load_, std::nullopt); }

  /// Answers the waiting caller, because the partition has failed.
  void refuse_all(const refusal& why);

private:
  std::optional<refusal> begin(const std::string& id, const TenantLoad& message,
                               outside_caller& from, std::vector<std::string>& to_unload);
  tl::expected<bool, refusal> check(const storage::write_batch& batch, const std::string& job,
                                    std::vector<std::string>& to_unload) const;

  partition_scope scope_;
  commit_queue& commits_;
  const entity_table& entities_;
  std::string loader_address_;
  /// The committed state of this partition's loader.
  TenantLocks locks_;
  std::optional<pending_load> load_;
};

} // namespace touchline::actors
