#include "server/shared/formats/html.hpp"

namespace touchline::pages {

html void_element(std::string_view name, attributes with) {
  html out;
  out.markup_.append("<").append(name);
  for (const auto& [key, value] : with)
    if (!value.empty())
      out.markup_.append(" ").append(key).append("=\"").append(escape_html(value)).append("\"");
  out.markup_ += '>';
  return out;
}

html element(std::string_view name, attributes with, std::initializer_list<html> children) {
  auto out = void_element(name, with);
  for (const auto& child : children)
    out += child;
  out.markup_.append("</").append(name).append(">");
  return out;
}

html structured_data(std::string_view json) {
  auto out = void_element("script", {{"type", "application/ld+json"}});
  // Entities mean nothing in a script, and only "<" can end it. In JSON it occurs only in strings.
  for (const char x : json)
    if (x == '<')
      out.markup_ += "\\u003c";
    else
      out.markup_ += x;
  out.markup_ += "</script>";
  return out;
}

} // namespace touchline::pages
