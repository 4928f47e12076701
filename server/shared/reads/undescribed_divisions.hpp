// Finds the divisions that pyramid.update has not described: those of older releases, and those
// that an import or fixturelist.generate made. Cups are found in the same way.
// Commands need this because they have no stored views; see
// server/shared/structure/league_structure.hpp.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "server/shared/reads/optional_reads.hpp"

namespace touchline::server {

/// Divisions of one league that are found in the store.
inline constexpr size_t max_stored_divisions = 4'096;

/// The keys under which a tenant's divisions and cups may have seasons in the store. Blocks.
tl::expected<std::vector<std::string>, refusal> stored_competitions(entity_access& access,
                                                                    const std::string& pyramid);

/// Adds the divisions of the league's tenant that it does not list, and takes its missing settings
/// from the first of them. Adds its cups, and those of the leagues that have joined it. With
/// `only`, it looks at no other keys. Blocks.
tl::expected<void, refusal> add_undescribed_divisions(entity_access& access, optional_reads& reads,
                                                      League& described,
                                                      const std::vector<std::string>* only
                                                      = nullptr);

} // namespace touchline::server
