#include "actors/runtime/entities/erasure_ledger.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

template <class Pending>
auto find_erasure(Pending& pending, const std::string& id) {
  return std::ranges::find_if(pending, [&id](const auto& x) { return x.subject().id() == id; });
}

} // namespace

decided<ErasureEvent> erasure_ledger::decide(const state& ledger, const ErasureOrder& message,
                                             const header& head) {
  const auto& subject = message.erasure().subject();
  if (subject.id().empty() || subject.replacement().empty()
      || (subject.person_ids().empty() && subject.names().empty()))
    return refuse(INVALID_ARGUMENT,
                  "An erasure needs an id, a replacement text, and the person's ids or names.");
  if (find_erasure(ledger.pending(), subject.id()) != ledger.pending().end())
    return decision<event>{};
  if (ledger.pending_size() >= max_pending_erasures)
    return refuse(OVERLOADED, phrase("erasure.too-many",
                                     "Too many erasures are in progress. Try again later."));
  event change;
  auto& erasure = *change.mutable_ordered();
  erasure = message.erasure();
  erasure.set_stage(ERASURE_ORDERED);
  erasure.mutable_subject()->clear_details();
  erasure.mutable_subject()->clear_other_groups();
  if (erasure.ordered_ms() == 0)
    erasure.set_ordered_ms(head.time_ms);
  return decision<event>{}.record(std::move(change));
}

/// Two workers may finish the same stage, so a stage that has been reached is not an error.
decided<ErasureEvent> erasure_ledger::decide(const state& ledger, const ErasureAdvance& message,
                                             const header&) {
  const auto erasure = find_erasure(ledger.pending(), message.id());
  if (erasure == ledger.pending().end() || erasure->stage() >= message.stage())
    return decision<event>{};
  event change;
  *change.mutable_advanced() = message;
  return decision<event>{}.record(std::move(change));
}

decided<ErasureEvent> erasure_ledger::decide(const state& ledger, const ErasureList&,
                                             const header&) {
  return decision<event>{}.answer_with(ledger);
}

void erasure_ledger::apply(state& ledger, const event& change) {
  auto& pending = *ledger.mutable_pending();
  if (change.has_ordered()) {
    *pending.Add() = change.ordered();
    return;
  }
  const auto erasure = find_erasure(pending, change.advanced().id());
  if (erasure == pending.end())
    return;
  erasure->set_stage(change.advanced().stage());
  if (erasure->stage() == ERASURE_COMPLETE) {
    pending.erase(erasure);
    ledger.set_completed(ledger.completed() + 1);
  }
}

} // namespace touchline::actors
