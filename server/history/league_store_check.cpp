#include "server/history/league_store_check.hpp"

namespace touchline {

void add_store_check(application&) {}

} // namespace touchline
