// How a reversal treats write-offs until an upgrade to revision 5 is finished.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

namespace touchline::actors {

/// Before revision 5: replaces write-offs with smaller ones if reversing `charge` has left a team
/// in credit.
void replace_write_offs(const MoneyEntry& charge, bookkeeper& books);

} // namespace touchline::actors
