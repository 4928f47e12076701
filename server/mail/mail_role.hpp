// Mail beside a node of a cluster.
#pragma once

#include "nodes/cluster/companion.hpp"
#include "nodes/configuration/mail_settings.hpp"

#include <optional>

namespace touchline::mail {

/// What a node runs beside itself where the configuration has a section `mail`: somebody who sends,
/// and `other` as before. Without the section, `other` alone.
nodes::companion_start mail_beside_node(const std::optional<nodes::mail_settings>& settings,
                                        nodes::companion_start other);

} // namespace touchline::mail
