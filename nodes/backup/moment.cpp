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

} // namespace

std::optional<std::int64_t> parse_moment(const std::string& text) {
  for (const auto* day : {"%F ", "%FT"})
    for (const auto* time : {"%T", "%H:%M"})
      for (const auto* zone : {"", "Z", "%Ez", " UTC"})
        if (auto found = read(text, std::string{day} + time + zone))
          return found;
  return std::nullopt;
}

} // namespace touchline::nodes
