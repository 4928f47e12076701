#include "nodes/front/dispatch/conditions.hpp"

#include "messages/runtime/queries.hpp"
#include "nodes/front/http/entity_tag.hpp"

namespace touchline::front {

bool has_condition(const http_request& request) {
  return !request.header("if-match").empty() || !request.header("if-none-match").empty();
}

bool condition_holds(const http_request& request, const std::string& etag) {
  auto match = request.header("if-match");
  auto none = request.header("if-none-match");
  return (match.empty() || (!etag.empty() && names_content(match, etag)))
         && (none.empty() || etag.empty() || !names_etag(none, etag));
}

problem changed_meanwhile(const std::string& etag) {
  auto out
    = wrong(CONFLICT,
            etag.empty()
              ? "Another request changed the resource first, or it does not exist. Read it again."
              : "The resource has changed since you read it, or you read it in another format. "
                "Read it again. Its ETag is now "
                  + etag + '.',
            "If-Match");
  constexpr unsigned precondition_failed = 412;
  out.status = precondition_failed;
  return out;
}

route_match find_read(const route_table& routes, std::string path, std::string& found) {
  for (;; path.resize(path.rfind('/'))) {
    auto match = routes.match("GET", path);
    // A query has no position, which a conditional command's id is derived from.
    if (match.found && is_query(*match.found->info))
      match = {};
    if (match.found || path.find('/', 1) == std::string::npos) {
      found = std::move(path);
      return match;
    }
  }
}

} // namespace touchline::front
