// Builds HTML. Text is always escaped, and only elements make markup.
#pragma once

#include "touchline/route.hpp"

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace touchline::pages {

/// Names and values. An attribute with an empty value is left out.
using attributes = std::initializer_list<std::pair<std::string_view, std::string_view>>;

/// A sequence of elements and text.
class html {
public:
  html() = default;
  // NOLINTBEGIN(google-explicit-constructor): text can stand wherever an element can.
  html(std::string_view text) : markup_{escape_html(text)} {}
  html(const std::string& text) : markup_{escape_html(text)} {}
  html(const char* text) : markup_{escape_html(text)} {}
  // NOLINTEND(google-explicit-constructor)

  html& operator+=(const html& more) {
    markup_ += more.markup_;
    return *this;
  }

  const std::string& markup() const noexcept { return markup_; }
  bool empty() const noexcept { return markup_.empty(); }

private:
  friend html element(std::string_view, attributes, std::initializer_list<html>);
  friend html void_element(std::string_view, attributes);
  friend html structured_data(std::string_view);

  std::string markup_;
};

html element(std::string_view name, attributes with, std::initializer_list<html> children = {});

/// An element without content, such as `meta`.
html void_element(std::string_view name, attributes with);

/// A block of JSON-LD, which browsers do not run.
html structured_data(std::string_view json);

/// An element that has only a class.
inline html classed(std::string_view name, std::string_view classes,
                    std::initializer_list<html> children = {}) {
  return element(name, {{"class", classes}}, children);
}

inline html link(std::string_view path, const html& content, std::string_view classes = {}) {
  return element("a", {{"href", path}, {"class", classes}}, {content});
}

} // namespace touchline::pages
