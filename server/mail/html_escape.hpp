// Keeps users' text as text in the HTML of emails and pages.
#pragma once

#include <string>
#include <string_view>

namespace touchline::mail {

/// Escapes text for an element or a quoted attribute of HTML or XML.
std::string escape_html(std::string_view text);

} // namespace touchline::mail
