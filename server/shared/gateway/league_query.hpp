// The league's queries. These rules apply to all of them, so their functions do not repeat them:
//
// - A query is about the {pyramid} or {league} in its route (see query_subject.hpp). OWN_LEAGUE
//   refers to that league, including rights from joined leagues. Other fields are not checked.
// - Visitors and link keys get only the queries that any VIEWER may send, and a service token only
//   those of them that it was created for.
// - A query is refused if its league's key is not valid, if the league is being loaded, or if the
//   league is private, removed or not published for the caller.
// - The reply is filtered like an entity's, unless the query has the option `filters_itself`. One
//   whose route names no league must have that option, and check the leagues in its reply itself.
#pragma once

#include "server/shared/gateway/league_services.hpp"
#include "touchline/query.hpp"

#include <functional>
#include <optional>

namespace touchline::server {

/// For administrators' reads of whole leagues. Visitors use the default pool.
inline constexpr query_pool league_pool{"leagues", 2, max_waiting_league_reads,
                                        std::chrono::minutes{1}};

/// What the function of a league's query or route can consult.
struct league_query {
  /// `running` must be a gateway's context.
  explicit league_query(query_context& running);

  /// Refuses a caller who does not administer the league that the query's league has joined.
  /// Blocks.
  std::optional<refusal> check_whole_league() const;

  /// Return this if a field of the query is not valid.
  tl::unexpected<refusal> invalid(std::string field, phrase why) const {
    return current.reject(problem_of(INVALID_ARGUMENT, std::move(why), std::move(field)));
  }

  /// For what the public interface does not show, such as the consistency that was asked for.
  front::exchange& exchange() const { return league_gateway::exchange_of(current); }

  query_context& current;
  league_services& services;
  entity_access& access;
  /// Empty on a route for anyone.
  const Grant& who;
};

/// Registers `query_result<Message> function(const Message&, const league_query&)`.
template <class Message, class Function>
void add_league_query(application& app, Function function, const query_pool& pool = {}) {
  const auto run
    = [function](const Message& asked, query_context& current) -> query_result<Message> {
    if (!current.entities())
      return refuse(UNSUPPORTED, "The league's queries need a gateway.");
    return function(asked, league_query{current});
  };
  app.query<Message>(run, pool);
}

/// The same for an administrator's query whose reply covers all leagues that are joined together.
template <class Message, class Function>
void add_whole_league_query(application& app, Function function,
                            const query_pool& pool = league_pool) {
  const auto run
    = [function](const Message& asked, const league_query& query) -> query_result<Message> {
    if (auto why = query.check_whole_league())
      return tl::unexpected{std::move(*why)};
    return function(asked, query);
  };
  add_league_query<Message>(app, run, pool);
}

/// Calls `then` if the caller may read about the query's league; otherwise refuses the exchange.
void admit_query(league_services& services, const front::shared_exchange& x,
                 const std::function<void()>& then);

} // namespace touchline::server
