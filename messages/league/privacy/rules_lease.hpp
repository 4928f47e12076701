// How long a gateway may use a league's privacy settings without reading them again.
#pragma once

#include <cstdint>

namespace touchline {

/// A league's rules are used for this many milliseconds after their read began. A command that
/// hides something is answered this much later in a cluster, when no gateway uses the old rules.
inline constexpr int64_t rules_lease_ms = 500;

} // namespace touchline
