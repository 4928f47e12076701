#include "nodes/front/api/custom_route.hpp"

#include <algorithm>
#include <utility>

namespace touchline::front {

custom_route::custom_route(std::string http_method, std::string path_text, std::string name,
                           permission callers, route_handler handler,
                           std::optional<route_description> documented)
  : method{std::move(http_method)},
    path{std::move(path_text)},
    pattern{path},
    operation{std::move(name)},
    allowed{callers},
    handle{std::move(handler)},
    description{std::move(documented)} {}

custom_route& route_list::add(custom_route added) {
  const auto same = std::ranges::find_if(all, [&added](const custom_route& x) {
    return x.method == added.method && x.path == added.path;
  });
  return same == all.end() ? all.emplace_back(std::move(added)) : *same = std::move(added);
}

std::optional<std::string> route_list::find_conflict(const route_table& messages) const {
  for (const auto& x : messages.routes()) {
    const auto hiding = std::ranges::find_if(all, [&x](const custom_route& own) {
      return own.method == x.method && own.pattern.match(x.path);
    });
    if (hiding != all.end())
      return std::string{"The route \""}
        .append(x.info->http)
        .append("\" of the message ")
        .append(x.info->name)
        .append(" conflicts with the operation ")
        .append(hiding->operation)
        .append(". Give the message another path.");
  }
  return std::nullopt;
}

} // namespace touchline::front
