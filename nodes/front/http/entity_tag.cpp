#include "nodes/front/http/entity_tag.hpp"

#include "text/trimmed.hpp"

#include <algorithm>
#include <cstdio>
#include <functional>

#include <xxhash.h>

namespace touchline::front {

namespace {

bool any_named(std::string_view list, const std::function<bool(std::string_view)>& is_meant) {
  while (!list.empty()) {
    auto part = list.substr(0, list.find(','));
    list.remove_prefix(std::min(part.size() + 1, list.size()));
    part = trimmed(part);
    if (part == "*" || is_meant(part))
      return true;
  }
  return false;
}

} // namespace

std::string etag_of(std::string_view body) {
  char text[24];
  auto hash = XXH3_64bits(body.data(), body.size());
  auto length
    = std::snprintf(text, sizeof text, "\"%016llx\"", static_cast<unsigned long long>(hash));
  return {text, static_cast<size_t>(length)};
}

std::string etag_of_packed(const std::string& etag) {
  return etag.substr(0, etag.size() - 1) + "-gzip\"";
}

bool names_etag(std::string_view if_none_match, std::string_view etag) {
  return any_named(if_none_match, [etag](std::string_view part) {
    return (part.starts_with("W/") ? part.substr(2) : part) == etag;
  });
}

bool names_content(std::string_view if_match, const std::string& etag) {
  return any_named(if_match, [&etag](std::string_view part) {
    return part == etag || part == etag_of_packed(etag);
  });
}

} // namespace touchline::front
