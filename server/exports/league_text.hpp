// All exports of tables and fixtures. Prefer the header of the one format that you need.
#pragma once

#include "server/exports/accept_header.hpp"
#include "server/exports/league_csv.hpp"
#include "server/exports/league_icalendar.hpp"
#include "server/exports/league_xlsx.hpp"
