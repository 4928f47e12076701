#include "server/mail/html_escape.hpp"

namespace touchline::mail {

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

} // namespace touchline::mail
