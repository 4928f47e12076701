#include "messages/runtime/person_matcher.hpp"

#include "text/words.hpp"

#include <algorithm>
#include <utility>

#include <xxhash.h>

namespace touchline {

namespace {

using fingerprints = google::protobuf::RepeatedPtrField<Fingerprint>;

uint64_t salted(uint64_t sum, std::string_view salt) {
  return XXH3_64bits_withSeed(salt.data(), salt.size(), sum);
}

bool equals_any(const hashed_words& text, const fingerprints& wanted, std::string_view salt) {
  return std::ranges::any_of(wanted, [&](const auto& x) { return text.equals(x, salt); });
}

bool contains_any(const hashed_words& text, const fingerprints& wanted, std::string_view salt) {
  return std::ranges::any_of(wanted, [&](const auto& x) { return text.contains(x, salt); });
}

bool lists(const google::protobuf::RepeatedPtrField<std::string>& values, std::string_view x) {
  return !x.empty() && std::ranges::find(values, x) != values.end();
}

} // namespace

hashed_words::hashed_words(std::string_view text) : sums_(1) {
  for (const auto& word : folded_words(text))
    sums_.push_back(sums_.back() + XXH3_64bits(word.data(), word.size()));
}

Fingerprint hashed_words::fingerprint(std::string_view salt) const {
  Fingerprint out;
  out.set_hash(salted(sums_.back(), salt));
  out.set_words(static_cast<uint32_t>(sums_.size() - 1));
  return out;
}

bool hashed_words::contains(const Fingerprint& wanted, std::string_view salt) const {
  for (size_t end = wanted.words(); end > 0 && end < sums_.size(); ++end)
    if (salted(sums_[end] - sums_[end - wanted.words()], salt) == wanted.hash())
      return true;
  return false;
}

bool hashed_words::equals(const Fingerprint& wanted, std::string_view salt) const {
  return sums_.size() - 1 == wanted.words() && contains(wanted, salt);
}

bool has_person_id(const ErasureSubject& subject, std::string_view id) {
  return !id.empty() && std::ranges::any_of(subject.person_ids(), [&](const std::string& own) {
    return own == id || (is_pseudonym(own) && own == pseudonym_of(id, subject.id()));
  });
}

bool deletes_entity(const Erasure& erasure, std::string_view address) {
  const auto prefix = account_address({});
  return lists(erasure.entities(), address)
         || (address.starts_with(prefix)
             && lists(erasure.entities(),
                      account_address(
                        pseudonym_of(address.substr(prefix.size()), erasure.subject().id()))));
}

bool identifies(const ErasureSubject& subject, const person_reference& person) {
  if (has_person_id(subject, person.id))
    return true;
  if (person.name.empty() || lists(subject.other_ids(), person.id)
      || (person.id.empty() && lists(subject.other_groups(), person.group)))
    return false;
  const hashed_words name{person.name};
  return equals_any(name, subject.names(), subject.id())
         || (person.id.empty() && equals_any(name, subject.mentions(), subject.id()));
}

bool mentions(const ErasureSubject& subject, const hashed_words& text) {
  return contains_any(text, subject.names(), subject.id())
         || contains_any(text, subject.mentions(), subject.id())
         || contains_any(text, subject.details(), subject.id());
}

bool is_struck_class(Personal kind) {
  return kind == FREE_TEXT || kind == DOCUMENT_TEXT || kind == DERIVED_TEXT;
}

person_redactor::person_redactor(const EntityRedact& request)
  : subjects_{request.subjects().begin(), request.subjects().end()},
    keeps_identified_{request.keeps_identified()},
    renamer_{request} {}

bool person_redactor::redact(const message_part& part) const {
  const auto subject = std::ranges::find_if(
    subjects_, [&part](const auto& x) { return identifies(x, part.person()); });
  const auto is_erased = subject != subjects_.end() && !keeps_identified_;
  const auto is_anonymous = part.id().empty() && part.name().empty();
  return part.edit([&](const classified_field& field, std::string& value) {
    if (field.personal != EMBEDDED_MESSAGE && renamer_.rename(value))
      return true;
    if (field.personal == PERSON_NAME)
      return is_erased && std::exchange(value, subject->replacement()) != subject->replacement();
    if (field.personal != PERSON_DETAIL)
      return is_struck_class(field.personal) && redact(field.personal, value);
    const auto is_cleared = is_erased || (is_anonymous && is_known_detail(value));
    if (is_cleared)
      value.clear();
    return is_cleared;
  });
}

bool person_redactor::redact(Personal kind, std::string& text) const {
  if (!is_mentioned(text))
    return false;
  std::string kept;
  for (size_t start = 0; kind == DOCUMENT_TEXT && start <= text.size();) {
    const auto end = std::min(text.find('\n', start), text.size());
    const auto line = std::string_view{text}.substr(start, end - start);
    kept.append(is_mentioned(line) ? struck_text : line).append(end < text.size() ? "\n" : "");
    start = end + 1;
  }
  // A name can continue on the next line.
  if (kind == FREE_TEXT || is_mentioned(kept))
    kept = struck_text;
  text = std::move(kept);
  return true;
}

bool person_redactor::is_erased_id(const std::string& id) const {
  return std::ranges::any_of(subjects_, [&id](const auto& x) { return has_person_id(x, id); });
}

bool person_redactor::is_mentioned(std::string_view text) const {
  const hashed_words words{text};
  return std::ranges::any_of(subjects_, [&words](const auto& x) { return mentions(x, words); });
}

bool person_redactor::is_known_detail(std::string_view text) const {
  const hashed_words words{text};
  return std::ranges::any_of(subjects_,
                             [&](const auto& x) { return equals_any(words, x.details(), x.id()); });
}

} // namespace touchline
