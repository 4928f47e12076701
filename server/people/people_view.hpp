// The view of what each entity's records say about people. States are not enough for that, because
// an export or erasure must also find former players, earlier names and replaced texts.
#pragma once

#include "server/people/people_rows.pb.h"
#include "server/shared/structure/league_view.hpp"

#include <optional>
#include <string>

namespace touchline::storage {
class store;
} // namespace touchline::storage

namespace touchline::nodes {
struct entity_remains;
} // namespace touchline::nodes

namespace touchline::server {

inline constexpr view<PeopleRow> people_view{"people", league_group};

/// Reads all of the entity's records.
tl::expected<EntityPeople, refusal> read_entity_people(const storage::store& from,
                                                       const std::string& address,
                                                       const nodes::entity_remains& remains);

/// The same from the view, which has no remains. Nothing unless it has them with this hash.
std::optional<EntityPeople> viewed_people(view_reader& views, const std::string& tenant,
                                          const std::string& address, uint64_t hash);

/// The part of a season's state that a person's page shows: the name, dates and teams of a fixture
/// manager, or the scorers of a stats manager. It is in the row {"outline", address}. Without that
/// row or `views`, this reads the whole state from the store.
tl::expected<void, refusal> read_outline(const storage::store& from, view_reader* views,
                                         const std::string& address,
                                         google::protobuf::Message& state);

/// Call it after the entities have been added.
void add_people_view(application& app);

} // namespace touchline::server
