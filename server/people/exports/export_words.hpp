// Puts a person's export into words: labels, dates and names in place of keys and codes.
#pragma once

#include "server/people/exports/export_labels.hpp"
#include "server/shared/formats/email_language.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace touchline::people {

/// A label and its value. Either may be empty.
using export_detail = std::pair<std::string, std::string>;

struct export_entry {
  /// Its date and its match, if it has them.
  std::string heading;
  std::vector<export_detail> details;
};

struct export_section {
  std::string title;
  std::vector<export_entry> entries;
};

class export_words {
public:
  explicit export_words(std::string_view tag) : language_{mail::language_tagged(tag)} {}

  const std::string& tag() const { return language_.tag; }

  std::string say(const phrase& what) const { return language_.text_of(what); }
  std::string say(const field_name& what) const { return say(what.to_phrase()); }

  /// "22 November 2026" for "2026-11-22". Any other text is unchanged.
  std::string date(const std::string& text) const;

  /// A text in the reader's language, if the server wrote it and `stored` is its phrase as JSON.
  std::string translated(const std::string& text, const nlohmann::json& stored) const;

  std::string match(const std::string& home, const std::string& away) const;

  /// The words for one of `value_labels`. An unknown enum value is "Other".
  std::string choice(const std::string& value) const;

private:
  const mail::email_language& language_;
};

/// The export's `records` by topic, without repetitions and without the texts of its summary.
std::vector<export_section> record_sections(const nlohmann::json& exported,
                                            const export_words& words);

} // namespace touchline::people
