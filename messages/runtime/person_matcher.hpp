// Recognises one person in messages by fingerprints, and removes them.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "messages/runtime/personal_fields.hpp"
#include "messages/runtime/pseudonym.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// What replaces a text that mentions an erased person.
inline constexpr std::string_view struck_text = "[…]";

/// The hashes of a text's words. They are computed once for any number of people.
class hashed_words {
public:
  explicit hashed_words(std::string_view text);

  /// The fingerprint of the whole text.
  Fingerprint fingerprint(std::string_view salt) const;

  /// Whether the text has these words next to each other.
  bool contains(const Fingerprint& wanted, std::string_view salt) const;

  /// Whether it has these words and no others.
  bool equals(const Fingerprint& wanted, std::string_view salt) const;

private:
  /// The sums of the first 0, 1, 2, ... hashes.
  std::vector<uint64_t> sums_;
};

/// Whether an id is one of the subject's, or a user name whose pseudonym is.
bool has_person_id(const ErasureSubject& subject, std::string_view id);

/// Whether an erasure deletes the entity, which it may list under a pseudonym.
bool deletes_entity(const Erasure& erasure, std::string_view address);

/// Whether the subject is meant: by their id, or by their name without a namesake's id or group.
bool identifies(const ErasureSubject& subject, const person_reference& person);

/// Whether a text has the subject's name, one of their details or one of their `mentions`.
bool mentions(const ErasureSubject& subject, const hashed_words& text);

/// Whether erasure strikes a field of this class that mentions the person.
bool is_struck_class(Personal kind);

/// Removes people from messages. Applying it again changes nothing.
class person_redactor {
public:
  explicit person_redactor(const EntityRedact& request);

  const account_renamer& renamer() const noexcept { return renamer_; }

  /// Returns whether it changed the part.
  bool redact(const message_part& part) const;

  /// The same for a text of a class for which `is_struck_class` holds.
  bool redact(Personal kind, std::string& text) const;

  /// Whether an id is that of one of the people.
  bool is_erased_id(const std::string& id) const;

private:
  bool is_mentioned(std::string_view text) const;
  bool is_known_detail(std::string_view text) const;

  std::vector<ErasureSubject> subjects_;
  bool keeps_identified_;
  account_renamer renamer_;
};

} // namespace touchline
