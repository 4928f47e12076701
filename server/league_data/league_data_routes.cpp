// Downloading all data of a league as one file, and loading such a file.
#include "server/league_data/league_data_routes.hpp"

#include "messages/league/administration/leagues.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/tenants/tenant_download.hpp"
#include "nodes/tenants/tenant_load.hpp"
#include "text/json_schema.hpp"
#include "text/percent_encoding.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::server {

namespace {

constexpr const char* league_file_type = "application/octet-stream";

bool administers_all(const Grant& who, const std::vector<std::string>& keys) {
  return std::ranges::all_of(keys, [&who](const std::string& key) {
    PyramidUpdate update;
    update.set_pyramid(key);
    return !check_permission(who, *catalogue_data::find(number_of<PyramidUpdate>), update);
  });
}

front::http_response league_file_response(nodes::league_access& access, const std::string& key,
                                          const front::exchange& x) {
  const auto keys = nodes::tenants_to_download(access, key);
  if (!keys)
    return front::response_of(problem_of(keys.error()));
  if (!administers_all(*x.holder, *keys))
    return front::response_of(administrators_only());
  auto file = nodes::download_tenants(access, *keys);
  if (!file)
    return front::response_of(problem_of(file.error()));
  spdlog::info("account {} downloaded the league {}", x.holder->account(), keys->front());
  front::http_response out;
  out.body = std::move(*file);
  out.is_large = true;
  out.set("Content-Type", league_file_type);
  out.set("Content-Disposition", "attachment; filename=\"" + keys->front() + ".touchline\"");
  out.set("Cache-Control", "no-store");
  return out;
}

void serve_league_download(league_services& services, const front::shared_exchange& x) {
  const std::string key{pyramid_of(x->path.field("league"))};
  if (auto why = check_key(field_names::league_key, key))
    return x->refuse(problem_of(INVALID_ARGUMENT, *why, "league"));
  if (!administers_all(*x->holder, {key}))
    return x->refuse(administrators_only());
  front::run_on(services.league_moves, x,
                std::bind_front(league_file_response, std::ref(services.base.access), key));
}

front::http_response league_load_response(league_services& services, bool replace,
                                          const front::exchange& x) {
  const auto file = nodes::tenant_file::open(x.request.body);
  if (!file)
    return front::response_of(problem_of(file.error()));
  const auto loaded = nodes::check_tenant_file(*file, nodes::file_source::anybody)
                        .and_then([&](const nodes::checked_entities& checked) {
                          return nodes::load_tenant_file(
                            services.base.access, *file, checked,
                            {replace, x.sender(), [&] { return services.is_closing.load(); }});
                        });
  if (!loaded)
    return front::response_of(problem_of(loaded.error()));
  spdlog::info("account {} loaded the league {}", x.holder->account(), file->tenants().front());
  for (const auto& key : file->tenants())
    services.rules.forget(key);
  return front::json_response({{"pyramid", file->tenants().front()},
                               {"keys", file->tenants()},
                               {"entities", file->entities().size()},
                               {"records", file->records()},
                               {"saved_ms", file->head().time_ms()}});
}

void serve_league_load(league_services& services, const front::shared_exchange& x) {
  auto query = x->request.query;
  const auto replace = take_parameter(query, "replace");
  if (!query.empty() || (!replace.empty() && replace != "true" && replace != "false"))
    return x->refuse(problem_of(
      INVALID_ARGUMENT, "The only parameter is replace, which is true or false.", "replace"));
  const auto role = x->holder->role();
  // The key of an account's own league is in use, at least by that account.
  if ((role != OPERATOR && role != LEAGUE_ADMINISTRATOR)
      || !tenant_of_account(x->holder->account()).empty())
    return x->refuse(problem_of(
      FORBIDDEN, phrase("load.not-permitted", "Only an account that can create leagues on this "
                                              "server can load one. Ask a server administrator.")));
  if (role != OPERATOR && replace == "true")
    return x->refuse(
      problem_of(FORBIDDEN, phrase("load.replace-needs-operator",
                                   "Only a server administrator can replace a league's data.")));
  front::run_on(services.league_moves, x,
                std::bind_front(league_load_response, std::ref(services), replace == "true"));
}

nlohmann::json loaded_league_schema() {
  namespace schema = json_schema;
  auto keys = schema::list_of(schema::text());
  keys["description"] = "The keys of the league and of the leagues that have joined it.";
  return schema::object_of(
    {{"pyramid", schema::text("The league's key.")},
     {"keys", std::move(keys)},
     {"entities", schema::number("The number of entities in the file.")},
     {"records", schema::number("The number of records in the file.")},
     {"saved_ms", schema::number("When the file was downloaded, in milliseconds since 1970.")}});
}

} // namespace

void add_league_data_routes(front::route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/v1/leagues/{league}/data", "league.download", permission::signed_in,
     std::bind_front(serve_league_download, std::ref(services)),
     front::route_description{
       .summary = "Download all data of a league as one file",
       .parameters = {{"league", "path", "The key of the league or of one of its divisions"}},
       .content_type = league_file_type}});
  auto& load = routes.add(
    {"POST", "/v1/league-data", "league.load", permission::signed_in,
     std::bind_front(serve_league_load, std::ref(services)),
     front::route_description{
       .summary = "Load a league from a file that was downloaded from this or another server",
       .parameters = {{"replace", "query",
                       "Set to true to replace a league with the same key. Operators only."}},
       .other_request_type = league_file_type,
       .response = {"LoadedLeague", loaded_league_schema()}}});
  load.upload_bytes = nodes::max_tenant_file_bytes;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void refuse_reads_during_load(front::custom_route& route, league_services& services) {
  const auto* parameter = route.path.starts_with("/v1/leagues/{league}")     ? "league"
                          : route.path.starts_with("/v1/pyramids/{pyramid}") ? "pyramid"
                                                                             : nullptr;
  if (!parameter || route.method != "GET")
    return;
  route.handle = [&services, parameter, handle = route.handle](const front::shared_exchange& x) {
    services.sources_for(*x).published.find_league(
      std::string{pyramid_of(x->path.field(parameter))},
      [x, handle](const tl::expected<publication, http_problem>& shown) {
        if (!shown && shown.error().code == CONFLICT)
          return x->refuse(shown.error());
        handle(x);
      });
  };
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::server
