// The names and the JSON of `top`, which are the same in the shell and over HTTP.
#pragma once

#include "nodes/access/cluster_questions.hpp"

#include <nlohmann/json_fwd.hpp>

#include <array>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// In the order of TopQuery::Column.
inline constexpr std::array<std::string_view, 9> top_columns{
  "messages", "time", "mailbox", "size", "restarts", "node", "partition", "name", "actors"};

/// In the order of TopQuery::Grouping.
inline constexpr std::array<std::string_view, 5> top_groupings{"actor", "kind", "tenant",
                                                               "partition", "node"};

/// The error is a sentence that lists the valid names.
tl::expected<cluster::TopQuery::Column, std::string> parse_top_column(std::string_view name);
tl::expected<cluster::TopQuery::Grouping, std::string> parse_top_grouping(std::string_view name);

/// `{"sort":…,"group":…,"rows":[ROW],"total":ROW,"matching_rows":…,"is_approximate":…,
/// "unreached":[ids],"missing_partitions":[numbers]}`. A ROW has `name`, `actors`,
/// `messages_per_second`, `handler_ms_per_second`, `mailbox`, `state_bytes` (null until measured),
/// `restarts`, `nodes` and `partitions`.
nlohmann::json top_json(const cluster::TopQuery& query,
                        const operator_answer<cluster::TopSample>& sample);

} // namespace touchline::nodes
