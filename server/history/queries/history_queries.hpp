// The queries for a division's minutes, decisions and changes. Each runs on its reader's pool.
#pragma once

#include "messages/league/administration/division_history.hpp"
#include "server/shared/gateway/league_query.hpp"

namespace touchline::server {

/// The most decisions on a page, and the most matches that one decision lists.
inline constexpr std::size_t max_history_entries = 200;
inline constexpr std::size_t max_history_fixtures = 4;

/// Changes on a page.
inline constexpr std::size_t max_league_changes = 200;

query_result<MinutesGet> list_minutes(const MinutesGet& asked, const league_query& query);
query_result<HistoryGet> list_decisions(const HistoryGet& asked, const league_query& query);
query_result<ChangesGet> list_changes(const ChangesGet& asked, const league_query& query);

/// Registers them, and the history of a whole league with the commands that undo it.
void add_history_queries(application& app);

/// Refuses a query in which an optional number is given as 0.
tl::expected<void, refusal> check_positive_numbers(const google::protobuf::Message& asked,
                                                   const league_query& query);

} // namespace touchline::server
