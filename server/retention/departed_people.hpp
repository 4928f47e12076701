// Who has left a league and has nothing outstanding there.
#pragma once

#include "server/people/people_directory.hpp"

#include <vector>

namespace touchline::server {

/// The people who have left, the earliest first. It omits anyone with a suspension to serve, a
/// transfer that is not complete or a match to referee, and anyone who is a likely duplicate of a
/// person in the league. The pointers are into `directory`.
tl::expected<std::vector<const people::person*>, refusal> departed_people(
  const storage::store& from, const people::people_directory& directory);

} // namespace touchline::server
