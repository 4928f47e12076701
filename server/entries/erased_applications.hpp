// An erasure frees its applicant's places and deletes their applications. Release 0.4.0 did
// neither, and the restore of an older backup only deletes them. This finishes those erasures.
#pragma once

#include "messages/league/entries/entry_forms.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/view.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Frees the places of a league's erased or deleted applications, and deletes the erased ones.
/// It can cause emails, so only commands call it. Whatever fails is left to the next call. Blocks.
void end_erased_applications(entity_client& client, view_reader& views, const std::string& pyramid);

/// Like `read_entry_forms`, but with the counts that `end_erased_applications` would leave.
tl::expected<std::vector<EntryForm>, refusal> read_forms_without_erased(view_reader& views,
                                                                        const std::string& pyramid,
                                                                        int64_t now_ms);

} // namespace touchline::server
