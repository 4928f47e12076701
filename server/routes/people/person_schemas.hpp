// The bodies of the routes about people, for the OpenAPI document.
#pragma once

#include "nodes/front/api/custom_route.hpp"

namespace touchline::front::person_schemas {

named_schema search();
named_schema list();
named_schema details();
named_schema exported();
named_schema erasure_request();
named_schema erasure_preview();
named_schema erasure_progress();

} // namespace touchline::front::person_schemas
