// Who gets an email about an item.
#pragma once

#include "actors/league/mail_manager/letter_maker.hpp"

#include <string>

namespace touchline::actors {

/// Queues the scheduled items that are due by `deadline_ms`.
void release_scheduled(const MailManagerState& state, int64_t deadline_ms, const header& head,
                       letter_maker& letters, decision<MailManagerEvent>& result);

/// Prepares a queued email for its sender. Items that the account may no longer read are removed,
/// and a notice gets its text. `pyramid` is the queue's key.
void resolve_items(const MailManagerState& state, const std::string& pyramid, MailLetter& letter);

} // namespace touchline::actors
