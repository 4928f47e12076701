// Everything that is stored about one person: for giving them a copy, and before erasing them.
#pragma once

#include "nodes/erasure/subject.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A survey lists this many different findings, and counts the others.
inline constexpr size_t max_person_findings = 20'000;

enum class finding_kind : uint8_t {
  /// A message with the person's id or name. The value is a JSON object of its plain fields.
  record,
  /// Text that mentions the person, and that erasure strikes.
  text,
  /// Text with only a part of the name. Erasure keeps it, unless that part is in `mentions`.
  possible_text,
  /// The name within a key or the name of something else, such as a user name. Erasure keeps it.
  kept,
  /// A command that the person's account sent. The value is its name in the catalogue.
  action,
};

/// One stored value, however often it occurs.
struct person_finding {
  finding_kind kind = finding_kind::record;
  /// For a record, its type, such as "Card". For text, its field, such as "Fixture.reason".
  std::string what;
  std::string value;
  /// The nearest group; may be empty.
  std::string group;
  /// The entity with the earliest occurrence, and the catalogue message that caused it.
  std::string address;
  std::string message;
  /// When it was first and last written, in milliseconds since 1970.
  int64_t first_ms = 0;
  int64_t last_ms = 0;
  uint64_t count = 0;
  /// For a record: it has no id, so it could be a namesake's.
  bool is_by_name = false;
  /// For a kept value: the class of its field.
  Personal personal = UNCLASSIFIED;
};

struct person_survey {
  /// Ready for `order_erasure`, once the caller has added `entities` and `ordered_by`.
  Erasure erasure;
  std::set<std::string> names;
  /// Dates of birth and contacts, including earlier ones.
  std::set<std::string> details;
  /// Oldest first. Empty if nothing is stored about the person.
  std::vector<person_finding> findings;
  /// Occurrences beyond `max_person_findings`.
  uint64_t omitted = 0;
};

/// Reads all of the tenant's records. `people` comes from `read_sightings`.
storage::result<person_survey> survey_person(const storage::store& from, const person_query& query,
                                             std::span<const person_sighting> people);

/// The same with the findings of only these entities. Names and details are complete.
storage::result<person_survey> survey_person(const storage::store& from, const person_query& query,
                                             std::span<const person_sighting> people,
                                             const tenant_entities& entities);

/// The erasure alone, which reads nothing.
Erasure erasure_of(const person_query& query, std::span<const person_sighting> people);

} // namespace touchline::nodes
