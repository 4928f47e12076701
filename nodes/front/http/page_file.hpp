// A file from web/ that is embedded in the program.
#pragma once

#include <string_view>

namespace touchline::front {

/// One file of the page.
struct page_file {
  /// "/" or "/page/app.js".
  std::string_view path;
  std::string_view bytes;
  /// The same with gzip; empty when it is not there.
  std::string_view compressed;
  /// Of the bytes, without quotes.
  std::string_view etag;
};

} // namespace touchline::front
