// A person's applications from entry forms, which are in their copy and are deleted with them.
#pragma once

#include "messages/league/entries/entry_applications.hpp"
#include "messages/runtime/workflows.hpp"
#include "server/people/people_directory.hpp"
#include "touchline/entity_access.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::people {

struct stored_application {
  std::string tenant;
  std::string address;
  EntryApplication details;
  /// When it was sent, in milliseconds since 1970.
  int64_t sent_ms = 0;
  /// False if it could be a namesake's, because it has only the person's name.
  bool is_certain = false;

  /// Whether an erasure leaves it alone. Only its email address can tell it from the person's own.
  bool is_kept() const { return !is_certain && !details.applicant().mail().empty(); }
};

/// The application in the state of its workflow.
EntryApplication application_in(const WorkflowState& state);

/// The applications that have the person's name, oldest first.
tl::expected<std::vector<stored_application>, refusal> applications_of(
  stored_entities from, const people_directory& directory, const person& who);

/// A message to the league, or the reason for a rejection.
struct application_text {
  /// False if all applications that have it could be a namesake's.
  bool is_certain = false;
  /// An application that an erasure keeps has it.
  bool is_kept = false;
  /// The same text is stored outside these applications too.
  bool is_shared = false;
};

/// The texts of a tenant's applications. Adds the traces that have them to `traces`.
std::map<std::string, application_text> application_texts(
  const people_directory& directory, const std::string& tenant,
  const std::vector<stored_application>& applications, nodes::person_traces& traces);

/// Passes the places of undecided applications to the waiting list, after which they cannot be
/// approved. They are deleted later, because the erasure needs the contact details in them.
tl::expected<void, refusal> release_places(entity_access& access,
                                           std::vector<stored_application> applications,
                                           const origin& by);

} // namespace touchline::people
