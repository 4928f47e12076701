// Lets an effect send commands and reads, as a standing effect must to report its progress.
#pragma once

#include "touchline/effect.hpp"
#include "touchline/entity_access.hpp"

namespace touchline {

/// The client of an attempt, valid on its thread until the effect's function returns. It sends with
/// a node's rights, so no permission is checked, and refuses with UNAVAILABLE once `attempt.stop`
/// is set. Throws std::logic_error on any other thread.
entity_client& client_of(const effect_attempt& attempt);

} // namespace touchline
