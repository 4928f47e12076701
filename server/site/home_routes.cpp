// What visitors see first: a league's home page, the search, and a league's legal texts.

#include "messages/league/field_names.hpp"
#include "messages/league/site/home.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/site/league_search.hpp"
#include "server/site/legal_texts.hpp"
#include "server/site/site_routes.hpp"
#include "server/site/site_services.hpp"

namespace touchline::server {

namespace {

constexpr route_parameter home_pyramid_in_path{"pyramid", "path", "The league's key, such as en"};

template <class Reply>
auto responder_for(league_services& services, const front::shared_exchange& x) {
  return [&services, x](const tl::expected<Reply, http_problem>& reply) {
    services.note_staleness(*x, services.sources_for(*x));
    if (!reply)
      return x->refuse(reply.error());
    x->respond(read_response_for(*x, plain_json(*reply)));
  };
}

template <class Reply>
front::route_description describe_read(const char* summary,
                                       std::vector<route_parameter> parameters) {
  parameters.push_back(front::if_none_match);
  return {.summary = summary,
          .parameters = std::move(parameters),
          .response = {Reply::descriptor()->name()},
          .messages = {Reply::descriptor()}};
}

void serve_league_home(league_services& services, const front::shared_exchange& x) {
  services.get<site_services>()
    .homes_in(services.sources_for(*x))
    .find(x->path.field("pyramid"), *x->holder, responder_for<LeagueHome>(services, x));
}

query_result<SearchRequest> answer_search(const SearchRequest& asked, const league_query& query) {
  const auto from = query.services.sources_for(query.exchange());
  auto found = search_leagues(query.services.directory, from.level, asked, query.who);
  if (!found)
    return query.current.reject(found.error());
  query.services.note_staleness(query.exchange(), from);
  return std::move(*found);
}

void serve_legal_texts(league_services& services, const front::shared_exchange& x) {
  const auto pyramid = x->path.field("pyramid");
  if (auto why = check_key(field_names::league_key, pyramid))
    return x->refuse(problem_of(INVALID_ARGUMENT, *why, "pyramid"));
  find_legal_texts(services, services.sources_for(*x), pyramid,
                   front::gatekeeper::token_of(x->request), responder_for<LegalTexts>(services, x));
}

} // namespace

void add_search_query(application& app) {
  add_league_query<SearchRequest>(app, answer_search, search_pool);
}

void add_home_routes(front::route_list& routes, league_services& services) {
  routes
    .add({"GET", "/v1/pyramids/{pyramid}/home", "home.get", permission::reader,
          std::bind_front(serve_league_home, std::ref(services)),
          describe_read<LeagueHome>("Get a league's notices, latest results, next fixtures, "
                                    "tables, cups and teams",
                                    {home_pyramid_in_path})})
    .reads_replicas
    = true;
  routes
    .add({"GET", "/v1/pyramids/{pyramid}/legal", "legal.read", permission::anyone,
          std::bind_front(serve_legal_texts, std::ref(services)),
          describe_read<LegalTexts>("Get a league's privacy notice and legal notice, even if "
                                    "the league is private",
                                    {home_pyramid_in_path})})
    .reads_replicas
    = true;
}

} // namespace touchline::server
