#include "server/exports/accept_header.hpp"

#include "league/files/file_text.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::server {

namespace {

/// The part of a text up to a mark, which is taken off it.
std::string_view take(std::string_view& text, char mark) {
  auto out = text.substr(0, text.find(mark));
  text.remove_prefix(std::min(out.size() + 1, text.size()));
  return league::trimmed(out);
}

/// The weight of one range of types: 1 without one.
double weight_of(std::string_view parameters) {
  while (!parameters.empty()) {
    auto part = take(parameters, ';');
    if (!part.starts_with("q="))
      continue;
    part.remove_prefix(2);
    double out = 0;
    auto [end, failed] = std::from_chars(part.data(), part.data() + part.size(), out);
    return failed == std::errc{} ? out : 0;
  }
  return 1;
}

} // namespace

bool prefers_csv(std::string_view accept) {
  double csv_quality = 0;
  double json_quality = 0;
  while (!accept.empty()) {
    auto range = take(accept, ',');
    auto type = take(range, ';');
    if (type == "text/csv")
      csv_quality = weight_of(range);
    else if (type == "application/json")
      json_quality = weight_of(range);
  }
  return csv_quality > json_quality;
}

} // namespace touchline::server
