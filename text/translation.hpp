// Phrases (touchline/phrase.hpp) in another language.
#pragma once

#include "touchline/phrase.hpp"

#include <map>
#include <string>
#include <string_view>

namespace touchline {

/// The patterns of one language, by code.
class translation {
public:
  /// English.
  translation() = default;

  /// `json` is an object from code to pattern. "@and" is the word before the last item of a list.
  /// Anything else in it is ignored.
  explicit translation(std::string_view json);

  /// A phrase whose code has no pattern here stays English.
  std::string text_of(const phrase& what) const;

private:
  std::map<std::string, std::string> patterns_;
};

} // namespace touchline
