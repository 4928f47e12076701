// The workflow of one transfer. Address: transfer/PYRAMID/NUMBER.
#pragma once

#include "messages/league/clubs/transfers.hpp"
#include "touchline/workflow.hpp"

namespace touchline::actors {

/// Calls the teams, and reports each result to the transfer manager. The manager keeps the deadline
/// and answers the client; see docs/adr/0019-transfers-as-sagas.md.
task<> run_transfer(workflow<>& w, TransferStart terms);

} // namespace touchline::actors
