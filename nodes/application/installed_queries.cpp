#include "nodes/application/installed_queries.hpp"

#include "messages/runtime/queries.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installation.hpp"
#include "nodes/application/view_lists.hpp"
#include "touchline/route.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::nodes {

namespace {

std::ptrdiff_t count_queries(const detail::application_parts& app, uint32_t number) {
  return std::ranges::count(app.queries, number, &detail::query_definition::number);
}

std::optional<std::string> check_query_pool(const detail::application_parts& app,
                                            const query_pool& pool) {
  if (auto wrong = check_key("The name of a query pool", pool.name))
    return wrong;
  if (pool.threads == 0 || pool.threads > max_query_threads || pool.max_waiting == 0)
    return fmt::format(
      R"(The query pool "{}" needs 1 to {} `threads`, and a `max_waiting` above zero.)", pool.name,
      max_query_threads);
  if (pool.timeout.count() <= 0)
    return fmt::format(R"(The query pool "{}" needs a `timeout` above zero, or `no_timeout`.)",
                       pool.name);
  for (const auto& other : declared_query_pools(app))
    if (other.name == pool.name
        && (other.threads != pool.threads || other.max_waiting != pool.max_waiting
            || other.timeout != pool.timeout))
      return fmt::format(
        R"(Two query pools are named "{}", but have different limits. Rename one.)", pool.name);
  return std::nullopt;
}

std::optional<std::string> check_query_definition(const detail::application_parts& app,
                                                  const detail::query_definition& query) {
  const auto* info = catalogue_data::find(query.number);
  if (!info)
    return fmt::format("The query for message {} is not in the application's catalogue. Add its "
                       "file to touchline_catalogue().",
                       query.number);
  if (!is_query(*info))
    return fmt::format("{} is registered as a query. Give it `mode: READ` and "
                       R"(`receiver: {{ context: "front" }}`.)",
                       info->name);
  if (count_queries(app, query.number) > 1)
    return fmt::format("The query {} is registered twice. Remove one.", info->name);
  return query.run ? std::nullopt : check_view_list(*info, query.listed_view);
}

} // namespace

const detail::query_definition* find_query(uint32_t number) {
  const auto& all = installed().parts.queries;
  const auto found = std::ranges::find(all, number, &detail::query_definition::number);
  return found == all.end() ? nullptr : found->get();
}

tl::expected<std::string, refusal> run_query(const message_info& info,
                                             const google::protobuf::Message& request,
                                             query_context& current) {
  const auto* query = find_query(info.number);
  if (!query)
    return refuse(UNSUPPORTED, info.name + " is not a query. Send it to its entity.");
  try {
    return query->run ? query->run(request, current)
                      : answer_view_list(info, request, query->listed_view, current.views());
  } catch (const std::exception& thrown) {
    spdlog::error("the query {} threw an exception: {}", info.name, thrown.what());
  } catch (...) {
    spdlog::error("the query {} threw an exception of an unknown type", info.name);
  }
  // The exception's text may quote data that the caller is not allowed to see.
  return refuse(HANDLER_FAILED,
                "The query " + info.name + " failed. The server's log gives the reason.");
}

tl::expected<const message_info*, refusal> find_entity_read(uint32_t number) {
  const auto* info = catalogue_data::find(number);
  if (!info)
    return refuse(UNSUPPORTED,
                  fmt::format("Message {} is not in the application's catalogue.", number));
  if (is_query(*info))
    return refuse(UNSUPPORTED, "A query cannot send the query " + info->name
                                 + ". Call that query's function instead.");
  if (info->mode != message_mode::read)
    return refuse(UNSUPPORTED,
                  "A query can only send reads, and " + info->name + " is not a read.");
  return info;
}

std::vector<query_pool> declared_query_pools(const detail::application_parts& app) {
  std::vector<query_pool> all;
  for (const auto& query : app.queries)
    all.push_back(query->pool);
  for (const auto& route : app.routes)
    all.push_back(route->options.pool);
  return all;
}

std::optional<std::string> check_queries(const detail::application_parts& app) {
  for (const auto& pool : declared_query_pools(app))
    if (auto wrong = check_query_pool(app, pool))
      return wrong;
  for (const auto& query : app.queries)
    if (auto wrong = check_query_definition(app, *query))
      return wrong;
  for (const auto& info : catalogue_data::messages())
    if (is_query(info) && count_queries(app, info.number) == 0)
      return fmt::format("{0} is a query, but has no function. Register one with .query<{1}>(...), "
                         "or answer it from a view with .list<{1}>(...).",
                         info.name, info.descriptor->name());
  return std::nullopt;
}

} // namespace touchline::nodes
