#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds the league's extensions of nodes/records and nodes/backup: the audit of teams and money,
/// the parts of flows, the rules for written messages, and `restore --league`.
void add_record_rules(application& app);

} // namespace touchline
