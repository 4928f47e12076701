// Serves the files of the application's web page.
#include "nodes/front/routes/built_in_routes.hpp"

#include "nodes/front/page_files.hpp"

namespace touchline::front {

void add_page_routes(route_list& routes) {
  for (const auto& file : page_files()) {
    auto serve = [&file](const shared_exchange& x) { x->respond(page_response(file, x->request)); };
    const auto path = file.path == "/" ? page_home() : std::string{file.path};
    routes.add({"GET", path, "page", permission::anyone, serve, outside_api}).is_rate_limited
      = false;
  }
}

} // namespace touchline::front
