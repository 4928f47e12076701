// Reads the unfinished work of a partition from the store, when it opens or has loaded a tenant.
#pragma once

#include "actors/runtime/partitions/deadline_notifier.hpp"
#include "actors/runtime/partitions/effect_reports.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"

namespace touchline::actors {

/// Adds the messages of all the partition's entities that may not have been acknowledged.
storage::result<void> recover_outbox(const partition_scope& scope, outbox& messages);

/// The same for one entity. A damaged stream is logged and skipped.
storage::result<void> recover_messages_of(const partition_scope& scope,
                                          const storage::outbox_mark& mark, outbox& messages);

/// Reads the next `recovery_page_rows` stored deadlines, if any are unread. Adds those of the
/// partition's entities, and notes which have pending effects.
storage::result<void> recover_deadlines(const partition_scope& scope, deadline_notifier& deadlines,
                                        effect_reports& effects);

/// The same for an entity that has just been loaded with its tenant.
void recover_deadline(const storage::entity_deadline& row, deadline_notifier& deadlines,
                      effect_reports& effects);

/// Adds the partition's dead letters.
storage::result<void> recover_letters(const partition_scope& scope, letter_deadlines& letters);

} // namespace touchline::actors
