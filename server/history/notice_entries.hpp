// The history entries about a league's notices, its privacy notice and its legal notice.
#pragma once

#include "actors/league/site/site.pb.h"
#include "server/history/change_stream.hpp"

namespace touchline::server {

/// Adds the entry for an event of the site, if it is about a notice. `before` is the state without
/// that event.
void note_notice_event(change_stream& stream, const actors::SiteState& before,
                       const actors::SiteEvent& event);

/// Whether a fact is one that `note_notice_event` adds.
bool is_about_notice(const history_fact& fact);

/// Offers the command that undoes such a fact. `state` is the site as it is now.
void offer_notice_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                       const actors::SiteState& state);

/// What such a fact changed.
phrase notice_sentence(const history_fact& fact);

} // namespace touchline::server
