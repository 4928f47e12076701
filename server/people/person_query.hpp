// A person in the terms of the runtime's erasure.
#pragma once

#include "nodes/erasure/person_survey.hpp"
#include "server/people/people_directory.hpp"

#include <string>
#include <vector>

namespace touchline::people {

/// How the runtime recognises the person in one tenant.
nodes::person_query query_for(const std::string& tenant, const person& who,
                              const std::vector<std::string>& also);

/// What can matter for the person in one tenant.
nodes::person_traces traces_of(const people_directory& directory, const std::string& tenant,
                               const person& who, const std::vector<std::string>& also = {});

/// "Removed player" or "Removed person".
std::string replacement_for(const person& who);

} // namespace touchline::people
