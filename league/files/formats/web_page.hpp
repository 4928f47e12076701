#pragma once

// Tables of a web page that was saved. Many programs call such a file XLS.

#include "league/files/formats/text_table.hpp"

#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

bool is_web_page(std::string_view text) noexcept;

/// The tables of a page. Those of one width are one, as pages have a table for each round; a title
/// before a table is a row of it. Nothing that the page names is fetched.
/// @param text as read_text() gives it
/// @returns the tables, or what is wrong, as one sentence without the file's name
tl::expected<std::vector<text_table>, phrase> read_web_page(std::string_view text);

} // namespace touchline::league
