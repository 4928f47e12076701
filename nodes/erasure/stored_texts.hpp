// The texts in a tenant's records that can mention somebody, and where each was written.
#pragma once

#include "messages/runtime/person_matcher.hpp"
#include "nodes/erasure/trace_index.hpp"

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Where a text is stored.
struct text_place {
  std::string address;
  /// The nearest group; may be empty.
  std::string group;
  /// The field `number` of the text's message; 0 if it has none.
  uint32_t number = 0;

  friend auto operator<=>(const text_place&, const text_place&) = default;
};

/// The first occurrence of a text.
struct text_source {
  text_place place;
  /// The type of the text's message, such as "Fixture". Empty for an error.
  std::string type;
  /// Such as "Fixture.reason", or "error".
  std::string field;
  /// The name of the catalogue message that caused it.
  std::string message;
  /// The account that began the flow. Empty for a local command or a background job.
  std::string account;
  int64_t time_ms = 0;
};

/// One value of a text field, however often it occurs.
struct stored_text {
  /// DOCUMENT_TEXT if any occurrence of a free text has that class.
  Personal kind = FREE_TEXT;
  /// For a name or a detail, the id beside it.
  std::string holder;
  std::string text;
  hashed_words words{{}};
  text_source source;
  /// When it was last written, how often, and where. A name or detail has only its first place.
  int64_t last_ms = 0;
  uint64_t count = 0;
  std::set<text_place> places;
  /// The people whose records have the text in a field, such as the reason for their suspension.
  std::set<person_sighting> about;
  /// The derived texts that are stored beside it.
  std::set<std::string> forms;

  held_text value() const { return {kind, holder, text}; }
};

/// The free texts, names and details of some traces.
std::vector<stored_text> texts_of(std::span<const indexed_trace* const> traces);

} // namespace touchline::nodes
