// Releases up to 0.4.0 did not record what an undo retracts. Their changes to a season count as
// undone when a later one puts back exactly what they replaced, whichever command did that.
//
// This must stay while data of those releases can be opened.
#pragma once

#include "server/history/undo_log.hpp"

namespace touchline::server {

/// The change without a ruling that the next one undoes, if any. One that leaves all values as they
/// were, such as a correction of scorers, undoes another only if `is_undo_command`.
undo_links guess_undo_links(const undo_log& log, const std::vector<touched_subject>& touched,
                            bool is_undo_command);

} // namespace touchline::server
