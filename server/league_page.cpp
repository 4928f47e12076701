#include "server/league_page.hpp"

namespace touchline {

void add_page(application&) {}

} // namespace touchline
