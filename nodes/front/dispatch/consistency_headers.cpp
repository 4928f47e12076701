#include "nodes/front/dispatch/consistency_headers.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

namespace touchline::front {

namespace {

constexpr const char* level_header = "Touchline-Consistency";
constexpr const char* min_position_header = "Touchline-Min-Position";

problem bad_consistency_header(phrase detail, const char* name) {
  constexpr unsigned bad_request = 400;
  auto out = wrong(INVALID_ARGUMENT, std::move(detail), name);
  out.status = bad_request;
  return out;
}

} // namespace

tl::expected<read_requirement, problem> requirement_of(const http_request& request) {
  read_requirement out;
  if (const auto name = request.header("touchline-consistency"); !name.empty()) {
    constexpr std::array levels{consistency::leader, consistency::linearizable,
                                consistency::replica};
    const auto* found
      = std::ranges::find_if(levels, [name](consistency x) { return name_of(x) == name; });
    if (found == levels.end())
      return tl::unexpected{bad_consistency_header(
        "Touchline-Consistency must be leader, linearizable or replica, not \"" + excerpt(name)
          + "\".",
        level_header)};
    out.level = *found;
  }
  const std::string position{request.header("touchline-min-position")};
  if (position.empty())
    return out;
  const auto* end = position.data() + position.size();
  if (const auto [stop, failure] = std::from_chars(position.data(), end, out.min_position);
      failure != std::errc{} || stop != end)
    return tl::unexpected{
      bad_consistency_header("Touchline-Min-Position must be a whole number. Use the "
                             "Touchline-Position of an earlier response.",
                             min_position_header)};
  if (out.level != consistency::replica)
    return tl::unexpected{
      bad_consistency_header("Touchline-Min-Position applies only to reads from a replica. Add "
                             "the header Touchline-Consistency: replica.",
                             min_position_header)};
  return out;
}

std::optional<problem> check_combined_read(const read_requirement& wanted) {
  if (wanted.level == consistency::linearizable)
    return bad_consistency_header(
      "This route does not read a single entity, so it cannot be linearizable. Remove "
      "the header Touchline-Consistency.",
      level_header);
  if (wanted.min_position > 0)
    return bad_consistency_header(
      "This route does not read a single entity, so it has no position. Remove the "
      "header Touchline-Min-Position.",
      min_position_header);
  return std::nullopt;
}

void add_consistency_headers(http_response& out, const read_requirement& wanted, int64_t stale_ms) {
  // Caches revalidate every read, so responses at the default level need no such entry.
  if (const std::string vary{out.header("Vary")};
      wanted.level != consistency::leader && !vary.empty())
    out.set("Vary", vary + ", " + level_header + ", " + min_position_header);
  if (stale_ms == 0)
    return;
  constexpr int64_t second_ms = 1'000;
  out.set("Touchline-Stale", std::to_string((stale_ms + second_ms - 1) / second_ms));
  out.set("Cache-Control", "no-store");
}

} // namespace touchline::front
