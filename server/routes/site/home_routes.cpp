// What visitors see first: a league's home page, the search, and a league's legal texts.
#include "server/routes/route_groups.hpp"

#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/message_body.hpp"
#include "server/routes/site/league_search.hpp"
#include "server/routes/site/legal_texts.hpp"

namespace touchline::front {

namespace {

constexpr route_parameter home_pyramid_in_path{"pyramid", "path", "The league's key, such as en"};

template <class Reply>
auto responder_for(league_services& services, const shared_exchange& x) {
  return [&services, x](const tl::expected<Reply, problem>& reply) {
    services.note_staleness(*x, services.sources_for(*x));
    if (!reply)
      return x->refuse(reply.error());
    x->respond(
      read_response({answer_json(*reply), "application/json"}, x->request, x->is_for_everybody));
  };
}

template <class Reply>
route_description describe_read(const char* summary, std::vector<route_parameter> parameters) {
  parameters.push_back(if_none_match);
  return {.summary = summary,
          .parameters = std::move(parameters),
          .response = {Reply::descriptor()->name()},
          .messages = {Reply::descriptor()}};
}

void serve_league_home(league_services& services, const shared_exchange& x) {
  services.sources_for(*x).homes.find(x->path.field("pyramid"), *x->holder,
                                      responder_for<LeagueHome>(services, x));
}

void serve_search(league_services& services, const shared_exchange& x) {
  SearchRequest request;
  if (const auto read = read_fields(x->path, x->request, false, request); !read)
    return x->refuse(read.error());
  search_leagues(services.sources_for(*x), x->config.public_reads, request, *x->holder,
                 responder_for<SearchResults>(services, x));
}

void serve_legal_texts(league_services& services, const shared_exchange& x) {
  const auto pyramid = x->path.field("pyramid");
  if (auto why = check_key(field_names::league_key, pyramid))
    return x->refuse(wrong(INVALID_ARGUMENT, *why, "pyramid"));
  find_legal_texts(services, services.sources_for(*x), pyramid,
                   responder_for<LegalTexts>(services, x));
}

} // namespace

void add_home_routes(route_list& routes, league_services& services) {
  const auto search_text = [](const char* field) {
    return text_of_field(*SearchRequest::descriptor()->FindFieldByName(field));
  };
  routes
    .add({"GET", "/v1/pyramids/{pyramid}/home", "home.get", permission::reader,
          std::bind_front(serve_league_home, std::ref(services)),
          describe_read<LeagueHome>("Get a league's notices, latest results, next fixtures, "
                                    "tables, cups and teams",
                                    {home_pyramid_in_path})})
    .reads_replicas
    = true;
  routes
    .add({"GET", "/v1/search", "league.search", permission::reader,
          std::bind_front(serve_search, std::ref(services)),
          describe_read<SearchResults>(
            "Find leagues and teams by name, or list the leagues",
            {{"q", "query", search_text("q")}, {"after", "query", search_text("after")}})})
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

} // namespace touchline::front
