// Registers the league's effects, and gives them what they need of their node.
#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds deletion.run, retention.run and mail.send, which runs only on nodes that have a section
/// `mail` in their configuration.
void add_effects(application& app);

} // namespace touchline
