#include "touchline/route.hpp"

#include <algorithm>
#include <cctype>

namespace touchline {

application& application::route(std::string_view http, route_function function,
                                const route_options& options) {
  const auto method = http.substr(0, http.find(' '));
  const auto path = http.substr(std::min(http.size(), method.size() + 1));
  parts_.routes.push_back(std::make_shared<const detail::route_definition>(detail::route_definition{
    std::string{method}, std::string{path}, std::move(function), options}));
  return *this;
}

std::string route_request::parameter(const std::string& name) const {
  const auto [first, end] = parameters.equal_range(name);
  return first == end ? std::string{} : first->second;
}

std::string route_request::header(std::string_view name) const {
  std::string key{name};
  for (auto& x : key)
    x = static_cast<char>(std::tolower(static_cast<unsigned char>(x)));
  const auto at = headers.find(key);
  return at == headers.end() ? std::string{} : at->second;
}

std::string escape_html(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (const char x : text) {
    if (x == '&')
      out += "&amp;";
    else if (x == '<')
      out += "&lt;";
    else if (x == '>')
      out += "&gt;";
    else if (x == '"')
      out += "&quot;";
    else if (x == '\'')
      out += "&#39;";
    else
      out += x;
  }
  return out;
}

} // namespace touchline
