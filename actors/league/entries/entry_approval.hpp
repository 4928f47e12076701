// The steps of an approval. See docs/adr/0117-entry-forms.md.
#pragma once

#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/entries/entry_forms.hpp"
#include "touchline/workflow.hpp"

#include <optional>

namespace touchline::actors {

/// Tells the register about an application's team, or releases its place if it has none.
EntrySettle settlement_of(const EntryApplication& entry);

/// A refusal before the team exists leaves nothing behind. After a later one the application is
/// UNFINISHED, and the next approval does the remaining steps.
task<std::optional<refusal>> approve_entry(workflow<EntryApplication>& w, EntryApprove approval);

} // namespace touchline::actors
