// The clubs' accounts, their summary and spreadsheet, and bank statements.
#pragma once

#include "touchline/application.hpp"

namespace touchline::server {

void add_money_queries(application& app);

} // namespace touchline::server
