// What a query is about. It has no address of its own, so its route decides.
#pragma once

#include "messages/runtime/catalogue.hpp"

#include <string>

namespace touchline {

/// The address whose publication rules apply to a query. For {league} and {season} in its route,
/// that is the season's table, because the reply may tell of results. Otherwise it is the site of
/// the {pyramid} or {league}. Empty if the route names neither.
std::string query_address(const message_info& info, const google::protobuf::Message& body);

/// Whether a query's route has a field as a parameter. A query without a route names all its
/// fields.
bool is_in_route(const message_info& info, const std::string& field);

inline phrase for_administrators_only() {
  return phrase("route.administrators-only", "Only the league's administrators can do this.");
}

} // namespace touchline
