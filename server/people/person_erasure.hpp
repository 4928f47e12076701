// Erasing one person from a league and from the leagues that have joined it.
#pragma once

#include "server/people/mention_edits.hpp"
#include "server/people/people_directory.hpp"
#include "server/people/person_query.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {
class league_access;
struct person_survey;
} // namespace touchline::nodes

namespace touchline::storage {
class store;
} // namespace touchline::storage

namespace touchline::people {

/// Everything that is stored about a person in all of the league's tenants, as one survey without
/// its `erasure`. `also` has further words for which free text is struck. It reads all of the
/// league's records, or with a `type` only the entities that have such a message about the person.
tl::expected<nodes::person_survey, refusal> survey(const storage::store& from,
                                                   const people_directory& directory,
                                                   const person& who,
                                                   const std::vector<std::string>& also = {},
                                                   std::string_view type = {});

struct erasure_request {
  /// Further words for which free text is struck, such as a nickname.
  std::vector<std::string> also = {};
  /// Who ordered it. The account is empty for an automatic erasure or a local command.
  origin by = {};
  /// Mentions without a choice get their suggested action.
  mention_choices choices = {};
};

/// Whether erasures can keep or shorten single texts, which needs a finished upgrade.
tl::expected<bool, refusal> can_edit_texts(nodes::league_access& access);

/// The person's mentions, each with the action that this request takes.
tl::expected<mention_list, refusal> planned_mentions(const storage::store& from,
                                                     const people_directory& directory,
                                                     const person& who,
                                                     const erasure_request& request, bool can_edit);

struct ordered_erasure {
  /// The id of the erasure in each tenant.
  std::vector<std::string> ids;
  /// The names of teams that could not release the player, because of the minimum squad size or a
  /// transfer in progress. They keep a "Removed player" in their squad.
  std::vector<std::string> unreleased;
};

/// Releases the person from squads and future appointments, suspends their own accounts, and orders
/// one erasure for each tenant. Running nodes carry those out; `finish_erasures` waits for that.
/// One directory can serve many calls. Needs a finished upgrade, and is safe to repeat: the
/// choices of an erasure that is under way stay in force.
tl::expected<ordered_erasure, refusal> erase_person(nodes::league_access& access,
                                                    const people_directory& directory,
                                                    const person& who,
                                                    const erasure_request& request = {});

/// The erasures, complete or not, that were ordered in these tenants for a name or a directory's
/// id.
tl::expected<std::vector<Erasure>, refusal> erasures_of(const storage::store& from,
                                                        const std::vector<std::string>& tenants,
                                                        const std::string& name,
                                                        const std::string& id);

/// How far the erasure of the person with a directory's id is. NOT_FOUND if none was ordered.
tl::expected<ErasureStage, refusal> erasure_stage(nodes::league_access& access,
                                                  const std::vector<std::string>& tenants,
                                                  const std::string& id);

} // namespace touchline::people
