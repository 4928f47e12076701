// The languages in which emails and unsubscribe pages are written.
#pragma once

#include "text/translation.hpp"

#include <string>
#include <string_view>

namespace touchline::mail {

/// English, or the language of one of the page's files web/texts/NAME/server.json.
struct email_language {
  /// "de": the value of "@language" in that file.
  std::string tag = "en";
  translation patterns = {};

  std::string text_of(const phrase& what) const { return patterns.text_of(what); }

  /// The note that a translated text ends with. Empty for English.
  std::string translation_note() const;
};

/// English for an empty or unknown tag. Safe to call from any thread.
const email_language& language_tagged(std::string_view tag);

} // namespace touchline::mail
