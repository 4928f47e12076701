#include "text/phrase_format.hpp"

#include "text/text_direction.hpp"
#include "text/trimmed.hpp"

#include <unicode/locid.h>
#include <unicode/plurrule.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <memory>
#include <string_view>

namespace touchline {

namespace {

/// Where the brace at `open` is closed; the end of the text if nowhere.
size_t closing_brace(std::string_view text, size_t open) {
  size_t depth = 0;
  for (auto at = open; at < text.size(); ++at)
    if (text[at] == '{')
      ++depth;
    else if (text[at] == '}' && --depth == 0)
      return at;
  return text.size();
}

/// Removes the text up to the first comma from `text`, and returns it.
std::string_view take_word(std::string_view& text) {
  const auto comma = std::min(text.find(','), text.size());
  const auto word = trimmed(text.substr(0, comma));
  text.remove_prefix(std::min(comma + 1, text.size()));
  return word;
}

/// The first of the branches "a {..} b {..}" that is named `exact` or `kind`, or else "other".
std::string_view chosen_branch(std::string_view branches, std::string_view exact,
                               std::string_view kind) {
  std::string_view other;
  for (size_t at = 0, open = 0; (open = branches.find('{', at)) != std::string_view::npos;) {
    const auto name = trimmed(branches.substr(at, open - at));
    const auto close = closing_brace(branches, open);
    const auto branch = branches.substr(open + 1, close - open - 1);
    if (name == exact || name == kind)
      return branch;
    if (name == "other")
      other = branch;
    at = close + 1;
  }
  return other;
}

/// "one", "few" and so on. Anything but a whole number in digits is "other".
std::string plural_category(std::string_view text, const std::string& language, UPluralType type) {
  int64_t number = 0;
  if (const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
      read.ec != std::errc{} || read.ptr != text.data() + text.size())
    return "other";
  // Entities write English phrases while they decide, which must be quick and the same on every
  // node.
  if (language == "en" && type == UPLURAL_TYPE_CARDINAL)
    return number == 1 || number == -1 ? "one" : "other";
  auto status = U_ZERO_ERROR;
  const std::unique_ptr<icu::PluralRules> rules{
    icu::PluralRules::forLocale(icu::Locale{language.c_str()}, type, status)};
  if (!rules)
    return "other";
  std::string category;
  rules->select(static_cast<double>(number)).toUTF8String(category);
  return category;
}

/// What a pattern is filled from.
struct filling {
  nlohmann::json parameters;
  /// The tag of the pattern's language.
  std::string language;
};

class phrase_formatter {
public:
  phrase_formatter(const std::map<std::string, std::string>& patterns, bool isolates_names)
    : patterns_{patterns},
      isolates_names_{isolates_names} {}

  /// `last_separator` stands before the last item of a list.
  std::string text_of(const nlohmann::json& value, std::string_view last_separator = ", ") const {
    if (value.is_string())
      return isolates_names_ ? isolated(value.get<std::string>()) : value.get<std::string>();
    if (value.is_object())
      return phrase_text(value);
    if (!value.is_array())
      return value.dump();
    std::string out;
    for (size_t i = 0; i < value.size(); ++i) {
      if (i > 0)
        out += i + 1 == value.size() ? last_separator : ", ";
      out += text_of(value[i]);
    }
    return out;
  }

private:
  std::string pattern_of(const std::string& code, const std::string& english) const {
    const auto at = patterns_.find(code);
    return at == patterns_.end() ? english : at->second;
  }

  std::string phrase_text(const nlohmann::json& what) const {
    const auto code = what.value("code", "");
    const filling from{what.value("parameters", nlohmann::json::object()),
                       patterns_.contains(code) ? pattern_of("@language", "en") : "en"};
    return filled(pattern_of(code, what.value("pattern", "")), from, "#");
  }

  /// `count` is what # stands for.
  std::string filled(std::string_view pattern, const filling& from,
                     const std::string& count) const {
    std::string out;
    for (size_t at = 0; at < pattern.size(); ++at)
      if (pattern[at] == '{') {
        const auto close = closing_brace(pattern, at);
        out += placeholder(pattern.substr(at + 1, close - at - 1), from, count);
        at = close;
      } else if (pattern[at] == '#') {
        out += count;
      } else {
        out += pattern[at];
      }
    return out;
  }

  std::string placeholder(std::string_view rest, const filling& from,
                          const std::string& count) const {
    const std::string name{take_word(rest)};
    const auto kind = take_word(rest);
    const auto value = from.parameters.find(name);
    if (value == from.parameters.end())
      return '{' + name + '}';
    if (kind == "list")
      return text_of(*value, ' ' + pattern_of("@and", "and") + ' ');
    if (kind == "plural" || kind == "selectordinal") {
      const auto number = value->is_array() ? std::to_string(value->size()) : text_of(*value);
      const auto type = kind == "plural" ? UPLURAL_TYPE_CARDINAL : UPLURAL_TYPE_ORDINAL;
      return filled(chosen_branch(rest, '=' + number, plural_category(number, from.language, type)),
                    from, number);
    }
    auto text = text_of(*value);
    if (kind == "select")
      return filled(chosen_branch(rest, text, text), from, count);
    return text;
  }

  const std::map<std::string, std::string>& patterns_;
  bool isolates_names_;
};

} // namespace

std::string format_phrase(const nlohmann::json& what) {
  return phrase_formatter{{}, false}.text_of(what);
}

std::string display_phrase(const nlohmann::json& what,
                           const std::map<std::string, std::string>& patterns) {
  return phrase_formatter{patterns, true}.text_of(what);
}

} // namespace touchline
