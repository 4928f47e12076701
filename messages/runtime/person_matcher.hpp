// Recognises one person in messages by fingerprints, and removes them.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "messages/runtime/personal_fields.hpp"
#include "messages/runtime/pseudonym.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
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

/// Whether a text has the subject's full name.
bool has_full_name(const ErasureSubject& subject, const hashed_words& text);

/// A value of a text field. Names and details count as different values for each `holder`, which is
/// the id beside them, so that an edit never reaches a namesake.
struct held_text {
  Personal kind = FREE_TEXT;
  std::string_view holder;
  std::string_view text;
};

/// The `hash` of a `TextEdit` for this value.
uint64_t edit_hash(const ErasureSubject& subject, const held_text& value);

/// A range of bytes in a text: its begin and its end.
using text_cut = std::pair<size_t, size_t>;

/// The value with `struck_text` in place of each cut. If all of it is cut, a name becomes the
/// subject's replacement, and a detail or a derived text becomes empty.
std::string without_cuts(const ErasureSubject& subject, const held_text& value,
                         std::vector<text_cut> cuts);

/// What an erasure leaves of a value that is not the subject's own and has no edit. Nothing if it
/// leaves the value alone.
std::optional<std::string> default_redaction(const ErasureSubject& subject, const held_text& value,
                                             const hashed_words& words);

/// Removes people from messages. Applying it again changes nothing. The subjects must be in the
/// order of their erasures, because an edit refers to the text that earlier erasures left.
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
  bool redact_value(Personal kind, std::string_view holder, std::string& text) const;
  bool is_known_detail(std::string_view text) const;

  std::vector<ErasureSubject> subjects_;
  /// The cuts of each subject's edits, by their hash.
  std::vector<std::map<uint64_t, std::vector<text_cut>>> edits_;
  bool keeps_identified_;
  account_renamer renamer_;
};

} // namespace touchline
