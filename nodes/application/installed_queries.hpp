// The queries of the application that this process runs.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "touchline/query.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// The most threads that a `query_pool` can have.
inline constexpr uint32_t max_query_threads = 256;

/// Null if the message has neither a function nor a list.
const detail::query_definition* find_query(uint32_t number);

/// The bytes of a query's reply, or HANDLER_FAILED if its function throws. Checks no permission.
tl::expected<std::string, refusal> run_query(const message_info& info,
                                             const google::protobuf::Message& request,
                                             query_context& current);

/// The catalogue's entry for a message that `query_context::ask` may send.
tl::expected<const message_info*, refusal> find_entity_read(uint32_t number);

/// The pool of each query and route.
std::vector<query_pool> declared_query_pools(const detail::application_parts& app);

/// The first mistake in the queries and their pools.
std::optional<std::string> check_queries(const detail::application_parts& app);

} // namespace touchline::nodes
