#include "nodes/backup/moment.hpp"

#include <date/date.h>

#include <chrono>
#include <sstream>

namespace touchline::nodes {

namespace {

std::optional<std::int64_t> read(const std::string& text, const std::string& format) {
  std::istringstream in{text};
  date::sys_time<std::chrono::milliseconds> out;
  date::from_stream(in, format.c_str(), out);
  if (in.fail() || in.peek() != std::istringstream::traits_type::eof())
    return std::nullopt;
  return out.time_since_epoch().count();
}

bool digits_follow_colons(const std::string& text) {
  for (auto at = text.find(':'); at != std::string::npos; at = text.find(':', at + 1))
    if (text[at + 1] < '0' || text[at + 1] > '9')
      return false;
  return true;
}

} // namespace

std::optional<std::int64_t> parse_moment(const std::string& text) {
  // The date library converts an uninitialized number if it finds no seconds for %S or %T. With
  // this check and a literal colon before %S, it only gets there when seconds follow.
  if (!digits_follow_colons(text))
    return std::nullopt;
  for (const auto* day : {"%F ", "%FT"})
    for (const auto* time : {"%H:%M:%S", "%H:%M"})
      for (const auto* zone : {"", "Z", "%Ez", " UTC"})
        if (auto found = read(text, std::string{day} + time + zone))
          return found;
  return std::nullopt;
}

} // namespace touchline::nodes
