// Text for people that can be shown in another language.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace touchline {

struct phrase_parameter;

/// An English text, with the code and the parameters from which a page or an email can build it
/// again in the reader's language:
///
///   phrase("account.overdrawn", "{account} has only {cents, plural, one {# cent} other {#
///   cents}}.",
///          {{"account", name}, {"cents", balance}})
///
/// The pattern is a subset of ICU MessageFormat, in which an apostrophe is an ordinary character:
///
///   {x}                                  a text, a number, another phrase, or a list with commas
///   {x, list}                            a list as "A, B and C"
///   {x, plural, =0 {..} one {..} other {# ..}}
///   {x, select, a {..} other {..}}       by a text; a bool is `true` or `false`
///   {x, KIND}                            like {x}; a page may show a `date` or a `team` its own
///   way
///
/// A phrase is read like any string, and a plain string converts to a phrase without a code.
/// Joining it to other text with + gives a plain string: pass it as a parameter instead.
class phrase : public std::string {
public:
  phrase() = default;
  // NOLINTNEXTLINE(google-explicit-constructor): every text is a phrase without a code.
  phrase(std::string text) : std::string{std::move(text)} {}
  // NOLINTNEXTLINE(google-explicit-constructor): every text is a phrase without a code.
  phrase(const char* text) : std::string{text} {}

  /// `code` never changes once it is released; `pattern` may.
  phrase(const char* code, const char* pattern,
         std::initializer_list<phrase_parameter> parameters = {});

  /// The phrase whose `text` and `json()` were stored or sent.
  static phrase restored(std::string text, std::string json);

  const std::string& text() const { return *this; }

  /// {"code": .., "pattern": .., "parameters": {..}}; empty for a text without a code.
  const std::string& json() const { return json_; }

  /// Empty for a text without a code.
  std::string code() const;

  // Changing the text would leave its code behind.
  template <class... Ts>
  void append(Ts&&...) = delete;
  template <class... Ts>
  void insert(Ts&&...) = delete;
  template <class T>
  void operator+=(T&&) = delete;

private:
  std::string json_;
};

/// A named value of a phrase.
struct phrase_parameter {
  phrase_parameter(const char* key, phrase text) : name{key}, value{std::move(text)} {}
  phrase_parameter(const char* key, std::string text) : name{key}, value{phrase{std::move(text)}} {}
  phrase_parameter(const char* key, std::string_view text)
    : phrase_parameter{key, std::string{text}} {}
  phrase_parameter(const char* key, const char* text) : name{key}, value{phrase{text}} {}
  phrase_parameter(const char* key, std::vector<phrase> list) : name{key}, value{std::move(list)} {}
  phrase_parameter(const char* key, const std::vector<std::string>& list)
    : name{key},
      value{std::vector<phrase>(list.begin(), list.end())} {}
  template <std::integral Number>
  phrase_parameter(const char* key, Number number) : name{key} {
    if constexpr (std::same_as<Number, bool>)
      value = phrase{number ? "true" : "false"};
    else
      value = static_cast<int64_t>(number);
  }

  const char* name;
  std::variant<int64_t, phrase, std::vector<phrase>> value;
};

} // namespace touchline
