// Reads and checks the fields of the requests about people.
#pragma once

#include "server/people/person_erasure.hpp"
#include "server/routes/route_groups.hpp"

#include <nlohmann/json.hpp>

#include <set>
#include <string>

namespace touchline::front {

/// The parameters of the query or the fields of the body, checked against the route's description.
tl::expected<nlohmann::json, problem> read_people_fields(const http_request& request,
                                                         const route_description& route);

/// The ids in `include`.
tl::expected<std::set<std::string>, refusal> included_texts(const nlohmann::json& fields);

struct wanted_erasure {
  /// The person, together with the duplicates in `with`.
  people::person who;
  people::erasure_request request;
};

tl::expected<wanted_erasure, refusal> read_erasure_fields(const nlohmann::json& fields,
                                                          const people::people_directory& directory,
                                                          const people::person& who);

} // namespace touchline::front
