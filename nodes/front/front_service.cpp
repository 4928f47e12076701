#include "nodes/front/front_service.hpp"

#include "actors/runtime/command_check.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/disclosure.hpp"
#include "messages/fixtures.hpp"
#include "messages/mail.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/site.hpp"
#include "messages/tables.hpp"
#include "messages/teams.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "server/routes/changes_resource.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/http/entity_tag.hpp"
#include "nodes/front/events/event_request.hpp"
#include "server/routes/fixture_draft.hpp"
#include "server/exports/league_text.hpp"
#include "server/routes/mail_links.hpp"
#include "nodes/front/api/message_body.hpp"
#include "server/routes/minutes_resource.hpp"
#include "nodes/front/api/openapi.hpp"
#include "nodes/front/page_files.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "server/routes/reading_links.hpp"
#include "server/history/season_history.hpp"
#include "server/routes/season_import.hpp"
#include "nodes/front/client/written_records.hpp"

#include <nlohmann/json.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <iterator>

namespace touchline::front {

namespace {

constexpr unsigned no_content = 204;
constexpr unsigned bad_request = 400;
constexpr unsigned not_allowed = 405;

/// Parts of an address of the page, "league" among them: more than any page has.
constexpr int max_address_parts = 16;
/// Letters about lost passwords that one place may ask for at once; after that one a minute.
constexpr uint32_t letters_at_once = 5;
/// Counts minutes where a rate limiter counts seconds.
constexpr int64_t letter_slowness = 60;

http_response text(std::string body, const char* type) {
  http_response out;
  out.body = std::move(body);
  out.set("Content-Type", type);
  out.set("Cache-Control", "no-store");
  return out;
}

std::string joined(const std::vector<std::string>& methods) {
  std::string out;
  for (auto& x : methods)
    out += (out.empty() ? "" : ", ") + x;
  return out;
}

/// What a path that is there answers to OPTIONS, and to a method that it does not have.
http_response about_methods(const http_request& request, std::vector<std::string> methods) {
  methods.emplace_back("OPTIONS");
  http_response out;
  if (request.method == "OPTIONS") {
    out.status = no_content;
  } else {
    auto why = wrong(UNSUPPORTED, "This path has no method " + excerpt(request.method) + '.');
    why.status = not_allowed;
    out = response_of(why);
  }
  out.set("Allow", joined(methods));
  return out;
}

/// Any web site may show what everybody may read; its scripts see these headers as well.
void open_to_sites(http_response& out) {
  out.set("Access-Control-Allow-Origin", "*");
  out.set("Access-Control-Expose-Headers", "ETag, Retry-After, Touchline-Position");
}

/// What a browser asks before it lets another site's page read with headers of its own.
void answer_preflight(const http_request& request, http_response& out) {
  auto wanted = request.header("access-control-request-method");
  if (wanted != "GET" && wanted != "HEAD")
    return;
  open_to_sites(out);
  out.set("Access-Control-Allow-Methods", "GET, HEAD");
  out.set("Access-Control-Allow-Headers", "Cache-Control, If-None-Match, Last-Event-ID");
  out.set("Access-Control-Max-Age", "86400");
}

/// A refusal for EventSource, which after any other one never comes again.
http_response refusal_as_events(const http_response& refused) {
  constexpr std::string_view second_in_ms = "000";
  const auto body = nlohmann::json::parse(refused.body);
  http_response out;
  out.body = "retry: " + std::string{refused.header("Retry-After")}.append(second_in_ms)
             + "\nevent: end\ndata: "
             + nlohmann::json{{"reason", body["code"]}, {"detail", body["detail"]}}.dump() + "\n\n";
  out.set("Content-Type", "text/event-stream");
  out.set("Cache-Control", "no-store");
  return out;
}

problem removed_league() {
  return wrong(NOT_FOUND, "This league or season does not exist.");
}

// -- conditions -----------------------------------------------------------------------------------

bool has_condition(const http_request& request) {
  return !request.header("if-match").empty() || !request.header("if-none-match").empty();
}

/// Whether the conditions of a command are met by what is there, with an ETag unless nothing is
/// (RFC 9110, 13.2.2).
bool holds(const http_request& request, const std::string& etag) {
  auto match = request.header("if-match");
  auto none = request.header("if-none-match");
  return (match.empty() || (!etag.empty() && names_content(match, etag)))
         && (none.empty() || etag.empty() || !names_etag(none, etag));
}

problem changed_meanwhile(const std::string& etag) {
  auto out
    = wrong(CONFLICT,
            etag.empty() ? "Somebody else was faster, or nothing is read here; read it again."
                         : "It has changed since it was read, or was read in another form; "
                           "read it again. Its ETag is "
                             + etag + " now.",
            "If-Match");
  constexpr unsigned precondition_failed = 412;
  out.status = precondition_failed;
  return out;
}

/// Where a request found this front, as the client knows it; no origin when it does not say.
page_place place_of(const http_request& request, const front_configuration& config) {
  auto host = request.header("host");
  auto is_of_hosts = [](char x) {
    return (x >= 'a' && x <= 'z') || (x >= 'A' && x <= 'Z') || (x >= '0' && x <= '9')
           || std::string_view{".-:[]"}.find(x) != std::string_view::npos;
  };
  const bool is_safe
    = !config.server.certificate.empty() || request.header("x-forwarded-proto") == "https";
  return {host.empty() || !std::ranges::all_of(host, is_of_hosts)
            ? std::string{}
            : (is_safe ? "https://" : "http://") + std::string{host},
          request.path};
}

/// Browsers show it as a picture or not at all, whatever is in it.
http_response picture_response(const std::string& bytes, const http_request& request) {
  http_response out;
  auto etag = etag_of(bytes);
  if (names_etag(request.header("if-none-match"), etag)) {
    constexpr unsigned not_modified = 304;
    out.status = not_modified;
  } else {
    out.body = bytes;
    out.set("Content-Type", bytes.starts_with("\x89PNG") ? "image/png" : "image/jpeg");
  }
  out.set("ETag", std::move(etag));
  out.set("Cache-Control", "no-cache");
  out.set("Content-Security-Policy", "default-src 'none'; sandbox; frame-ancestors 'none'");
  return out;
}

/// What is read at a path, or else above it: a match is in the list of its season. `found` is
/// where.
route_match find_read(const route_table& routes, std::string path, std::string& found) {
  for (;; path.resize(path.rfind('/'))) {
    auto match = routes.match("GET", path);
    if (match.found || path.find('/', 1) == std::string::npos) {
      found = std::move(path);
      return match;
    }
  }
}

void add_security_headers(http_response& out, int64_t hsts_ms) {
  out.set("X-Content-Type-Options", "nosniff");
  // The page has one of its own.
  if (out.header("Content-Security-Policy").empty())
    out.set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
  out.set("Referrer-Policy", "no-referrer");
  constexpr int64_t second_ms = 1'000;
  if (hsts_ms > 0)
    out.set("Strict-Transport-Security", "max-age=" + std::to_string(hsts_ms / second_ms));
}

} // namespace

/// One request until its response.
struct front_service::exchange {
  http_request request;
  reply_function reply;
  front_metrics& metrics;
  request_trace trace;
  const front_configuration& config;
  std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
  /// For the metrics.
  std::string operation = "none";
  route_match where = {};
  /// Of what is served beside the catalogue.
  path_match path = {};
  std::optional<Grant> holder = {};
  /// A viewer may ask this.
  bool is_reading = false;
  /// It is answered as everybody would be, who shows no token.
  bool is_for_everybody = false;
  /// Of a link that was given to a program; empty for none.
  std::string link = {};
  /// See event_request.
  bool is_event_source = false;
  std::shared_ptr<google::protobuf::Message> message = {};
  /// Nothing for JSON.
  std::optional<rendering> shown = {};
  /// The command is sent under an id that is made of what its sender saw.
  bool is_conditional = false;
  /// The command is sent under an id that is the account's alone.
  bool has_own_id = false;
  /// About the command's body, for the reply.
  std::vector<std::string> warnings = {};

  /// Once.
  void respond(http_response out) {
    add_security_headers(out, config.server.certificate.empty() ? 0 : config.hsts_ms);
    if (is_for_everybody || !link.empty())
      open_to_sites(out);
    if (request.method == "OPTIONS" && config.public_reads)
      answer_preflight(request, out);
    using std::chrono::duration_cast;
    using std::chrono::microseconds;
    metrics.count(operation, out.status,
                  duration_cast<microseconds>(std::chrono::steady_clock::now() - began).count());
    if (trace.is_kept())
      trace.end({where.found->method + ' ' + where.found->path, where.found->method, request.path,
                 out.status, std::chrono::steady_clock::now() - began});
    reply(std::move(out));
  }

  /// Who was refused what is in the log: an administrator may want to know.
  void refuse(const problem& why) {
    auto shows_token = !request.header("authorization").empty();
    if (why.code == FORBIDDEN || (why.code == UNAUTHENTICATED && shows_token))
      spdlog::info("refused {} to {} at {}: {}", operation,
                   holder && !holder->account().empty() ? "the account " + holder->account()
                                                        : std::string{"nobody known"},
                   excerpt(request.peer), why.detail);
    auto out = response_of(why);
    constexpr unsigned unsupported_media_type = 415;
    if (out.status == unsupported_media_type && request.method == "PATCH")
      out.set("Accept-Patch", "application/json");
    respond(is_event_source && is_retryable(why.code) ? refusal_as_events(out) : std::move(out));
  }
};

front_service::front_service(nodes::league_access& league, const nodes::identity_key& key,
                             const front_configuration& config, const std::string& version,
                             const front_surroundings& around)
  : league_{league},
    key_{key},
    time_{actors::system_clock()},
    config_{config},
    routes_{config.sends_mail},
    own_routes_{own_routes(config.sends_mail)},
    openapi_{openapi_document(routes_, version).dump(), "application/json"},
    traces_{around.traces},
    metrics_{league.system(), around.node},
    limiter_{config.rate},
    letters_{rate_options{1, letters_at_once}},
    is_stalled_{around.is_stalled},
    node_routes_{around.routes},
    reads_{std::make_unique<async_client>(league.system(), league.routes(), time_, config.client)},
    commands_{around.routes
                ? std::make_unique<async_client>(*around.node, *around.routes, time_, config.client)
                : nullptr},
    guarded_{*reads_, commands_ ? *commands_ : *reads_, time_, config.breaker},
    gate_{guarded_, key_, time_, config.token_memory_ms},
    flows_{league.store()},
    cluster_{league},
    leagues_{league},
    shown_{guarded_, time_},
    published_{league, shown_, time_},
    heads_{guarded_, published_},
    first_{league_, key_},
    events_{std::make_unique<event_hub>(
      league, config.events,
      [this](const std::string& address) { return published_.wait_for(address); })},
    flow_reader_{std::make_unique<worker>()},
    password_worker_{std::make_unique<worker>()},
    importer_{std::make_unique<worker>()},
    planner_{std::make_unique<worker>()} {}

front_service::~front_service() {
  // These ask for rights and rules, and wait.
  events_.reset();
  flow_reader_->close();
  published_.close();
  // Its end answers what is under way, for which everything else must be there.
  // What answers to reads still lead to commands.
  reads_.reset();
  commands_.reset();
  flow_reader_.reset();
  password_worker_.reset();
  importer_.reset();
  planner_.reset();
}

void front_service::handle(http_request request, reply_function reply) {
  request.peer
    = client_address(config_.trusted_proxies, request.peer, request.header("x-forwarded-for"));
  const bool is_read = request.method == "GET" || request.method == "HEAD";
  if (is_read)
    request.query = without_marks(request.query);
  auto x = std::make_shared<exchange>(
    exchange{std::move(request), std::move(reply), metrics_, request_trace{traces_}, config_});
  if (is_read)
    x->link = take_parameter(x->request.query, "key");
  if (!handle_own(x))
    handle_message(x);
}

// -- beside the catalogue -------------------------------------------------------------------------

std::vector<front_service::own_route> front_service::own_routes(bool has_mail) {
  using service = front_service;
  auto get
    = [](const char* path, const char* operation, void (service::*handle)(const shared_exchange&)) {
        return own_route{"GET", path_pattern{path}, operation, handle};
      };
  std::vector<own_route> out{
    get("/livez", "livez", &service::serve_liveness),
    get("/readyz", "readyz", &service::serve_readiness),
    get("/metrics", "metrics", &service::serve_metrics),
    get("/openapi.json", "openapi.json", &service::serve_document),
    get("/v1/cluster/nodes", "cluster.nodes", &service::serve_cluster),
    get("/v1/cluster/partitions", "cluster.partitions", &service::serve_cluster),
    get("/v1/cluster/actors", "cluster.actors", &service::serve_cluster),
    get("/v1/cluster/supervisors", "cluster.supervisors", &service::serve_cluster),
    get("/v1/cluster/dead-letters", "cluster.dead-letters", &service::serve_cluster),
    get("/v1/cluster/flows", "cluster.flows", &service::serve_cluster),
    get("/v1/flows/{id}", "flow.get", &service::serve_flow),
    get("/v1/leagues", "league.list", &service::serve_league_list),
    get("/v1/accounts", "account.list", &service::serve_account_list),
    get("/v1/first-account", "first-account.get", &service::serve_first_account),
    {"POST", path_pattern{"/v1/first-account"}, "first-account.create",
     &service::serve_first_account},
    get("/v1/events", "events.follow", &service::serve_events),
    get("/v1/leagues/{league}/seasons/{season}/positions", "positions.get",
        &service::serve_positions),
    get("/v1/leagues/{league}/seasons/{season}/minutes", "minutes.get", &service::serve_minutes),
    get("/v1/leagues/{league}/seasons/{season}/history", "history.get", &service::serve_history),
    get("/v1/leagues/{league}/seasons/{season}/changes", "changes.get", &service::serve_changes),
    get("/v1/leagues/{league}/seasons/{season}/table.csv", "table.csv", &service::serve_table_csv),
    get("/v1/leagues/{league}/seasons/{season}/fixtures.csv", "fixtures.csv",
        &service::serve_fixtures_csv),
    get("/v1/leagues/{league}/seasons/{season}/table.xlsx", "table.xlsx",
        &service::serve_table_workbook),
    get("/v1/leagues/{league}/seasons/{season}/fixtures.xlsx", "fixtures.xlsx",
        &service::serve_fixtures_workbook),
    get("/v1/leagues/{league}/seasons/{season}/results.csv", "results.csv",
        &service::serve_results_csv),
    get("/v1/leagues/{league}/seasons/{season}/teams/{team}/fixtures.ics", "fixtures.ics",
        &service::serve_calendar),
    get("/v1/leagues/{league}/seasons/{season}/fixtures.ics", "season.ics",
        &service::serve_calendar),
    get("/v1/leagues/{league}/teams/{team}/fixtures.ics", "team.ics",
        &service::serve_team_calendar),
    get("/v1/leagues/{league}/crest/image", "crest.image", &service::serve_crest),
    get("/embed/{league}/{what}", "embedded-page", &service::serve_embedded_page),
    get("/v1/links", "link.list", &service::serve_links),
    {"POST", path_pattern{"/v1/links"}, "link.create", &service::serve_links},
    {"DELETE", path_pattern{"/v1/links/{link}"}, "link.revoke", &service::serve_links},
    {"POST", path_pattern{"/v1/imports"}, "season.import", &service::serve_import},
    {"POST", path_pattern{"/v1/leagues/{league}/seasons/{season}/fixtures/draft"},
     "fixturelist.draft", &service::serve_draft}};
  if (has_mail) {
    out.push_back({"POST", path_pattern{"/v1/accounts/{account}/lost-password"}, "password.lost",
                   &service::serve_lost_password});
    out.push_back(get("/v1/mail/{key}", "mail-link.get", &service::serve_mail_link));
    out.push_back(
      {"POST", path_pattern{"/v1/mail/{key}"}, "mail-link.turn-off", &service::serve_mail_link});
  }
  for (auto& file : page_files())
    out.push_back({"GET", path_pattern{file.path}, "page",
                   file.path == "/" ? &service::serve_start : &service::serve_page});
  // What stands behind the season is the page's own.
  std::string address = "/league/{league}";
  for (int parts = 2; parts <= max_address_parts; ++parts, address += "/{more}")
    out.push_back({"GET", path_pattern{address}, "page", &service::serve_league_page});
  return out;
}

/// False when nothing of its own is at the path.
bool front_service::handle_own(const shared_exchange& x) {
  std::vector<std::string> methods;
  auto method = x->request.method == "HEAD" ? std::string_view{"GET"} : x->request.method;
  // Most are of another length.
  const auto parts = std::ranges::count(x->request.path, '/');
  for (auto& route : own_routes_) {
    if (route.path.parts() != static_cast<size_t>(parts))
      continue;
    auto found = route.path.match(x->request.path);
    if (!found)
      continue;
    x->operation = route.operation;
    if (method == route.method && method != "GET" && !x->request.header("if-match").empty()) {
      x->refuse(changed_meanwhile({}));
      return true;
    }
    if (method == route.method) {
      x->path = std::move(*found);
      (this->*route.handle)(x);
      return true;
    }
    methods.emplace_back(route.method);
    if (methods.back() == "GET")
      methods.emplace_back("HEAD");
  }
  if (methods.empty())
    return false;
  // A message may have another method at the same path.
  auto of_message = routes_.match(x->request.method, x->request.path);
  if (of_message.found)
    return false;
  std::ranges::move(of_message.methods, std::back_inserter(methods));
  x->respond(about_methods(x->request, std::move(methods)));
  return true;
}

// -- what operators ask ---------------------------------------------------------------------------

void front_service::serve_liveness(const shared_exchange& x) {
  x->respond(text("ok\n", "text/plain; charset=utf-8"));
}

void front_service::serve_readiness(const shared_exchange& x) {
  auto unready = [&x](std::string why) { x->refuse(wrong(UNAVAILABLE, std::move(why))); };
  if (draining_)
    return unready("This front is about to end.");
  if (is_stalled_ && is_stalled_())
    return unready("Nothing moves in this node: its disk does not answer.");
  if (auto why = node_routes_ ? node_routes_->suspension() : ""; !why.empty())
    return unready(why);
  if (auto why = league_.failure())
    return unready(why->text);
  if (auto partition = league_.partition_without_leader())
    return unready("Partition " + std::to_string(*partition) + " has no leader.");
  x->respond(text("ok\n", "text/plain; charset=utf-8"));
}

void front_service::serve_metrics(const shared_exchange& x) {
  x->respond(text(metrics_.text(guarded_, server_ ? server_() : server_statistics{},
                                events_->statistics(), published_.failed_lookups()),
                  "text/plain; version=0.0.4; charset=utf-8"));
}

void front_service::serve_document(const shared_exchange& x) {
  x->is_for_everybody = true;
  x->respond(openapi_.response(x->request));
}

void front_service::serve_cluster(const shared_exchange& x) {
  authorize(x, [this, x] {
    if (auto why = cluster_resource::check(*x->holder))
      return x->refuse(*why);
    run_on(*flow_reader_, x, [this, x] {
      return cluster_.get(x->request, *gatekeeper::token_of(x->request), time_.now_ms());
    });
  });
}

// -- the page -------------------------------------------------------------------------------------

void front_service::serve_page(const shared_exchange& x) {
  x->respond(page_response(*find_page_file(x->request.path), x->request));
}

void front_service::serve_league_page(const shared_exchange& x) {
  serve_page_of(x, read_page_address(x->request.path));
}

void front_service::serve_start(const shared_exchange& x) {
  page_address start;
  {
    std::lock_guard guard{start_mutex_};
    start = start_;
  }
  serve_page_of(x, start);
}

/// The page says what it is about before it is drawn, when everybody may read that. It comes
/// without that as well: nobody waits for a league that does not answer.
void front_service::serve_page_of(const shared_exchange& x, const page_address& where) {
  const auto& page = *find_page_file("/");
  const bool is_asked = config_.public_reads && !where.league.empty()
                        && !league_.partition_without_leader()
                        && limiter_.take(caller_of(*x, std::nullopt), time_.steady_ms()) == 0;
  if (!is_asked)
    return x->respond(page_response(page, x->request));
  heads_.find(where, [this, x, &page](const std::optional<page_head>& head) {
    x->respond(
      head ? page_response(with_head(page.bytes, *head, place_of(x->request, config_)), x->request)
           : page_response(page, x->request));
  });
}

/// A table or matches within somebody else's page, when the league wants that.
void front_service::serve_embedded_page(const shared_exchange& x) {
  const auto& page = *find_page_file("/page/embedded.html");
  if (!config_.public_reads)
    return x->respond(page_response(page, x->request));
  if (!is_welcome(*x, std::nullopt))
    return;
  heads_.find_site(x->path.field("league"), [x, &page](const std::optional<page_head>& head) {
    auto out = page_response(page, x->request);
    if (head && head->site.shown_elsewhere())
      allow_frames(out);
    x->respond(std::move(out));
  });
}

/// The crest as a picture, for pages.
void front_service::serve_crest(const shared_exchange& x) {
  x->is_reading = true;
  authorize(x, [this, x] {
    auto get = std::make_shared<CrestGet>();
    get->set_league(x->path.field("league"));
    if (x->path.malformed || check_key("The league's key", get->league()))
      return x->refuse(wrong(INVALID_ARGUMENT, "This is no league."));
    when_shown(x, nodes::league_address(get->league()), [this, x, get] {
      guarded_.ask(
        "front/crest.get", *catalogue_data::find(number_of<CrestGet>), get,
        [x](const answer& reply, int64_t) {
          Crest crest;
          if (!reply.ok() || !crest.ParseFromString(reply.body))
            return x->refuse(problem_of({reply.ok() ? DAMAGED : reply.code, reply.text}));
          x->respond(picture_response(crest.image(), x->request));
        });
    });
  });
}

// -- who asks -------------------------------------------------------------------------------------

/// The account of a token that was signed here, else the address.
std::string front_service::caller_of(const exchange& x, const std::optional<std::string>& token) {
  auto account = token ? gate_.account_of(*token) : std::nullopt;
  return account ? "account " + *account : "address " + x.request.peer;
}

/// Counts the request for its caller.
bool front_service::is_welcome(exchange& x, const std::optional<std::string>& token) {
  auto caller = caller_of(x, token);
  auto wait_ms = limiter_.take(caller, time_.steady_ms());
  if (wait_ms == 0)
    return true;
  auto why
    = wrong(OVERLOADED, "Too many requests; at most " + std::to_string(config_.rate.per_second)
                          + " a second are answered.");
  why.retry_after_ms = wait_ms;
  x.refuse(why);
  return false;
}

/// Whether the request's key stands in for a token. A damaged key does wherever one is accepted, so
/// that the refusal says what is wrong with it.
bool front_service::link_applies(const exchange& x) const {
  if (x.link.empty() || !x.is_reading
      || (x.where.found && x.where.found->info->receivers.front().context == "identity"))
    return false;
  return x.operation.ends_with(".ics") || has_scope(key_, x.link, link_scope::league)
         || !has_scope(key_, x.link, link_scope::calendars);
}

/// Goes on with `then` when the holder of the token is known, or none is needed.
void front_service::authorize(const shared_exchange& x, std::function<void()> then) {
  auto token = gatekeeper::token_of(x->request);
  const bool uses_link = link_applies(*x);
  x->is_for_everybody = !token && !uses_link && x->is_reading && config_.public_reads;
  if (!is_welcome(*x, token))
    return;
  if (x->where.found && is_sign_in(*x->where.found->info))
    return then();
  if (x->is_for_everybody) {
    x->holder = Grant{};
    x->holder->set_role(VIEWER);
    return then();
  }
  auto go_on = [x, then = std::move(then)](tl::expected<Grant, problem> grant) {
    if (!grant)
      return x->refuse(grant.error());
    x->holder = std::move(*grant);
    then();
  };
  if (token)
    return gate_.authenticate(*token, std::move(go_on));
  if (uses_link)
    return check_link(guarded_, published_, key_, x->link, std::move(go_on));
  if (!x->link.empty())
    return x->refuse(wrong(UNAUTHENTICATED,
                           "This key does not read this address. A key reads calendars; for "
                           R"(tables, files and events, create one with "reads": "league".)",
                           "key"));
  x->refuse(wrong(UNAUTHENTICATED, "This needs a token; POST a password to "
                                   "/v1/accounts/{account}/tokens to get one."));
}

// -- flows ----------------------------------------------------------------------------------------

void front_service::serve_flow(const shared_exchange& x) {
  auto id = x->path.field("id");
  if (x->path.malformed || id.size() > max_command_id_bytes) {
    auto why = wrong(INVALID_ARGUMENT, "This is no id of a flow.");
    why.status = bad_request;
    return x->refuse(why);
  }
  authorize(x, [this, x, id] {
    run_on(*flow_reader_, x, [this, x, id] {
      // Its command was accepted, wherever it is.
      wait_for_all_records(league_);
      return flows_.get(id, x->began, time_.now_ms(), [this, x](const std::string& address) {
        return is_shown(*x->holder, address);
      });
    });
  });
}

// -- leagues --------------------------------------------------------------------------------------

void front_service::serve_league_list(const shared_exchange& x) {
  x->is_reading = true;
  authorize(x, [this, x] {
    run_on(*flow_reader_, x, [this, x] {
      auto is_shown = [this, x](const std::string& pyramid) {
        return may_read(*x->holder, pyramid, shown_.known(pyramid).disclosure,
                        config_.public_reads);
      };
      auto list = leagues_.get(x->began, is_shown);
      if (auto first = list && x->is_for_everybody ? leagues_.first(is_shown) : std::nullopt) {
        std::lock_guard guard{start_mutex_};
        start_ = {first->league, first->season, {}, {}};
      }
      return list ? read_response({std::move(*list), "application/json"}, x->request,
                                  x->is_for_everybody)
                  : response_of(list.error());
    });
  });
}

void front_service::serve_minutes(const shared_exchange& x) {
  auto league = x->path.field("league");
  auto season = x->path.field("season");
  if (x->path.malformed || check_key("The league's key", league)
      || check_key("The season's key", season)) {
    auto why = wrong(INVALID_ARGUMENT, "This is no league and season.");
    why.status = bad_request;
    return x->refuse(why);
  }
  x->is_reading = true;
  authorize(x, [this, x, league, season] {
    run_on(*flow_reader_, x, [this, x, league, season] {
      const auto address = "fixture-manager/" + league + '/' + season;
      const auto rules = shown_.known(std::string{pyramid_of(league)});
      if (!may_read(*x->holder, pyramid_of(league), rules.disclosure, config_.public_reads))
        return response_of(wrong(FORBIDDEN, "The account may not read about this league."));
      if (!is_shown(*x->holder, address))
        return response_of(removed_league());
      wait_for_records(league_, address);
      return list_minutes(x->request, league, season, *x->holder, rules, league_.store());
    });
  });
}

// -- what is shown to whom ------------------------------------------------------------------------

/// Whether an account may know what happened at an entity.
bool front_service::is_shown(const Grant& who, const std::string& address) {
  if (kind_of(address) == "identity") {
    auto account = address.substr(address.find('/') + 1);
    return account == who.account() || sees_all(who, tenant_of_account(account));
  }
  if (!policy().has_live_events(kind_of(address)))
    return sees_all(who, {});
  auto pyramid = pyramid_of_address(address);
  return is_insider(who, pyramid)
         || may_read_entity(who, pyramid, published_.wait_for(address), config_.public_reads);
}

void front_service::serve_account_list(const shared_exchange& x) {
  authorize(x, [this, x] {
    run_on(*password_worker_, x, [this, x] {
      auto client = client_for({});
      wait_for_records_of_kind(league_, "identity");
      return list_accounts(x->request, *x->holder, league_.store(), *client);
    });
  });
}

// -- the first account ----------------------------------------------------------------------------

std::optional<std::string> front_service::first_code() {
  auto client = client_for({});
  auto open = first_.is_open(*client);
  return open && *open ? std::optional{first_.code()} : std::nullopt;
}

/// Needs no token: nobody can have one.
void front_service::serve_first_account(const shared_exchange& x) {
  if (!is_welcome(*x, std::nullopt))
    return;
  run_on(*password_worker_, x, [this, x] {
    auto by = origin_of(*x);
    auto client = client_for(by);
    if (x->request.method == "POST") {
      auto out = first_.create(x->request, *client, time_);
      constexpr unsigned first_refusal = 400;
      spdlog::info("the first account from {}: {}", excerpt(x->request.peer),
                   out.status < first_refusal ? "done" : "refused");
      return out;
    }
    auto open = first_.is_open(*client);
    if (!open)
      return response_of(open.error());
    nlohmann::json state{{"open", *open}};
    if (config_.sends_mail)
      state["mail"] = true;
    return text(state.dump(), "application/json");
  });
}

// -- mail, for whoever does not sign in -----------------------------------------------------------

/// The same answer for every name, and the same wait for all who ask from one place.
void front_service::serve_lost_password(const shared_exchange& x) {
  if (!is_welcome(*x, std::nullopt))
    return;
  if (auto wait_ms
      = letters_.take(own_network(x->request.peer), time_.steady_ms() / letter_slowness);
      wait_ms > 0) {
    auto why = wrong(OVERLOADED, "Too many letters were asked for from where you are; look whether "
                                 "one has come, or try again in a minute.");
    why.retry_after_ms = wait_ms * letter_slowness;
    return x->refuse(why);
  }
  auto lost = std::make_shared<AccountLosePassword>();
  lost->set_account(x->path.field("account"));
  guarded_.ask(
    nodes::random_hex(16), *catalogue_data::find(number_of<AccountLosePassword>), lost,
    [x](const answer& reply, int64_t retry_after_ms) {
      if (reply.ok())
        return x->respond(letter_is_on_its_way());
      auto why = problem_of({reply.code, reply.text});
      why.retry_after_ms = retry_after_ms;
      x->refuse(why);
    },
    {}, origin_of(*x));
}

void front_service::serve_mail_link(const shared_exchange& x) {
  if (!is_welcome(*x, std::nullopt))
    return;
  run_on(*password_worker_, x, [this, x] {
    auto client = client_for(origin_of(*x));
    return answer_mail_link(x->request, x->path.field("key"), key_, *client);
  });
}

// -- the office -----------------------------------------------------------------------------------

void front_service::serve_history(const shared_exchange& x) {
  authorize(x, [this, x] {
    run_on(*flow_reader_, x, [this, x] {
      auto league = x->path.field("league");
      auto season = x->path.field("season");
      wait_for_records(league_, "fixture-manager/" + league + '/' + season);
      return season_history(x->request, *x->holder, league, season, league_.store());
    });
  });
}

void front_service::serve_changes(const shared_exchange& x) {
  authorize(x, [this, x] {
    run_on(*flow_reader_, x, [this, x] {
      return list_changes(x->request, *x->holder, x->path.field("league"), x->path.field("season"),
                          league_);
    });
  });
}

// -- live events ----------------------------------------------------------------------------------

void front_service::serve_events(const shared_exchange& x) {
  x->is_reading = true;
  if (auto asked = read_event_request(x->request))
    x->is_event_source = asked->is_event_source;
  authorize(x, [this, x] { open_stream(x); });
}

/// The events are about what every role may read: with a role one may follow.
void front_service::open_stream(const shared_exchange& x) {
  if (x->holder->role() == ROLE_UNSPECIFIED)
    return x->refuse(wrong(FORBIDDEN, "The account has no role."));
  auto asked = read_event_request(x->request);
  if (!asked)
    return x->refuse(asked.error());
  if (x->request.method == "HEAD") {
    http_response head;
    head.set("Content-Type", "text/event-stream");
    // Its body would have no length.
    head.stream = [](const std::shared_ptr<response_stream>&) {};
    return x->respond(std::move(head));
  }
  auto token = gatekeeper::token_of(x->request);
  event_reader reader{*x->holder, config_.public_reads, {}, !asked->is_event_source};
  if (token)
    reader.ask
      = [this, token = *token](grant_callback done) { gate_.authenticate(token, std::move(done)); };
  else if (link_applies(*x))
    reader.ask = [this, link = x->link](grant_callback done) {
      check_link(guarded_, published_, key_, link, std::move(done));
    };
  auto stream = events_->open(caller_of(*x, token), std::move(reader), std::move(asked->filter),
                              std::move(asked->from));
  if (!stream)
    return x->refuse(stream.error());
  x->respond(std::move(*stream));
}

// -- in other forms -------------------------------------------------------------------------------

/// The answer of a read of the catalogue in another form, at a path of its own.
template <class Message>
void front_service::serve_as(const shared_exchange& x, rendering how) {
  x->where.found = routes_.find(number_of<Message>);
  x->where.malformed = x->path.malformed;
  for (auto& field : x->path.fields)
    if (field.first != "team")
      x->where.fields.push_back(field);
  x->shown = std::move(how);
  x->is_reading = true;
  // Whoever wants a new answer from a program that keeps the last one adds something to its URL.
  x->request.query.clear();
  authorize(x, [this, x] { begin_message(x); });
}

void front_service::serve_positions(const shared_exchange& x) {
  serve_as<FixtureListGet>(x, as_positions());
}

/// With the parameter `locale` it is for the people of a country.
template <class Message>
void front_service::serve_csv(const shared_exchange& x,
                              tl::expected<rendering, problem> (*make)(const std::string&)) {
  auto how = make(take_parameter(x->request.query, "locale"));
  if (!how)
    return x->refuse(how.error());
  serve_as<Message>(x, std::move(*how));
}

void front_service::serve_table_csv(const shared_exchange& x) {
  serve_csv<LeagueTableGet>(x, as_table_csv);
}

void front_service::serve_fixtures_csv(const shared_exchange& x) {
  serve_csv<FixtureListGet>(
    x, [](const std::string& locale) { return as_fixtures_csv(locale, false); });
}

void front_service::serve_results_csv(const shared_exchange& x) {
  serve_csv<FixtureListGet>(
    x, [](const std::string& locale) { return as_fixtures_csv(locale, true); });
}

void front_service::serve_table_workbook(const shared_exchange& x) {
  serve_as<LeagueTableGet>(x, as_table_workbook());
}

void front_service::serve_fixtures_workbook(const shared_exchange& x) {
  serve_as<FixtureListGet>(x, as_fixtures_workbook());
}

/// Of one team, or of all when the path names none.
void front_service::serve_calendar(const shared_exchange& x) {
  serve_as<FixtureListGet>(x, calendar_of(x->path.field("team")));
}

rendering front_service::calendar_of(const std::string& team) {
  return as_calendar(
    team, [this](const FixtureList& list, const std::string& of) { return grounds_of(list, of); });
}

/// Waits for the teams. One that does not answer has no ground for now.
std::map<std::string, std::string> front_service::grounds_of(const FixtureList& list,
                                                             const std::string& team) {
  std::map<std::string, std::string> out;
  for (auto& x : list.fixtures())
    if (x.ground().empty() && (team.empty() || x.home() == team || x.away() == team))
      out[x.home()];
  auto client = client_for({});
  for (auto& [host, ground] : out) {
    TeamGet get;
    get.set_league(list.league());
    get.set_team(host);
    client->post("ground/" + host, get, [&stadium = ground](const answer& x) {
      if (TeamDetails details; x.ok() && details.ParseFromString(x.body))
        stadium = details.stadium();
    });
  }
  client->finish();
  const auto rules = shown_.known(std::string{pyramid_of(list.league())});
  for (auto& [host, ground] : out)
    ground = rules.knows_struck ? without_struck(ground, rules.people) : std::string{};
  return out;
}

/// Whoever subscribes to it has the next season as well, without another word.
void front_service::serve_team_calendar(const shared_exchange& x) {
  x->is_reading = true;
  x->request.query.clear();
  authorize(x, [this, x] {
    const auto team
      = "team/" + std::string{pyramid_of(x->path.field("league"))} + '/' + x->path.field("team");
    when_shown(x, team, [this, x] { find_season(x); });
  });
}

/// The one that the team plays, or played last.
void front_service::find_season(const shared_exchange& x) {
  auto get = std::make_shared<TeamGet>();
  get->set_league(x->path.field("league"));
  get->set_team(x->path.field("team"));
  guarded_.ask("front/team.get", *catalogue_data::find(number_of<TeamGet>), get,
               [this, x, get](const answer& reply, int64_t) {
                 TeamDetails team;
                 if (!reply.ok() || !team.ParseFromString(reply.body))
                   return x->refuse(problem_of({reply.ok() ? DAMAGED : reply.code, reply.text}));
                 if (team.season().empty())
                   return x->refuse(wrong(NOT_FOUND, "The team " + excerpt(get->team())
                                                       + " plays no season yet."));
                 x->where.found = routes_.find(number_of<FixtureListGet>);
                 x->where.fields = {{"league", team.league()}, {"season", team.season()}};
                 x->shown = calendar_of(get->team());
                 begin_message(x);
               });
}

// -- links for programs that know a URL and nothing else ------------------------------------------

void front_service::serve_links(const shared_exchange& x) {
  authorize(x, [this, x] {
    run_on(*password_worker_, x, [this, x] {
      auto client = client_for(origin_of(*x));
      return answer_links(x->request, x->path.field("link"), *x->holder, key_, *client, published_);
    });
  });
}

// -- seasons that were played elsewhere -----------------------------------------------------------

void front_service::serve_import(const shared_exchange& x) {
  authorize(x, [this, x] { begin_import(x); });
}

/// Who may have fixtures of the league may import them.
void front_service::begin_import(const shared_exchange& x) {
  run_on(*importer_, x, [this, x] {
    auto file = read_import(x->request);
    if (!file)
      return response_of(file.error());
    const auto& info = *catalogue_data::find(number_of<FixtureListGenerate>);
    for (auto& target : file->targets) {
      FixtureListGenerate list;
      list.set_league(target.league);
      list.set_season(target.season);
      if (auto forbidden = check_permission(*x->holder, info, list))
        return response_of(problem_of(*forbidden));
    }
    return run_import(league_, *file, origin_of(*x));
  });
}

void front_service::serve_draft(const shared_exchange& x) {
  authorize(x, [this, x] { begin_draft(x); });
}

/// Who may make the list of the season may try one.
void front_service::begin_draft(const shared_exchange& x) {
  FixtureListGenerate wanted;
  wanted.set_league(x->path.field("league"));
  wanted.set_season(x->path.field("season"));
  const auto& info = *catalogue_data::find(number_of<FixtureListGenerate>);
  if (auto forbidden = check_permission(*x->holder, info, wanted))
    return x->refuse(problem_of(*forbidden));
  run_on(*planner_, x, [this, x, wanted] {
    auto asked = read_draft_request(x->request);
    return asked ? run_draft(league_, wanted.league(), wanted.season(), *asked)
                 : response_of(asked.error());
  });
}

/// What takes long is done by a worker, when it has not too much to do.
void front_service::run_on(worker& who, const shared_exchange& x,
                           std::function<http_response()> job) {
  if (!who.post([x, job = std::move(job)] { x->respond(job()); }))
    x->refuse(wrong(OVERLOADED, "Too much of this is under way; try again in a moment."));
}

// -- messages of the catalogue --------------------------------------------------------------------

void front_service::handle_message(const shared_exchange& x) {
  x->where = routes_.match(x->request.method, x->request.path);
  auto& where = x->where;
  if (x->request.path == "*" && x->request.method == "OPTIONS")
    return x->respond(about_methods(x->request, {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"}));
  if (where.methods.empty())
    return x->refuse(wrong(NOT_FOUND, "Nothing is served at this path; see /openapi.json."));
  if (!where.found)
    return x->respond(about_methods(x->request, where.methods));
  x->operation = where.found->info->name;
  x->is_reading = where.found->info->mode == message_mode::read;
  if (prefers_csv(x->request.header("accept")))
    x->shown = csv_of(where.found->info->number);
  authorize(x, [this, x] { begin_message(x); });
}

void front_service::begin_message(const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  x->trace.begin(x->request.header("traceparent"));
  if (!credential_fields(info.number).empty())
    return begin_credentials(x);
  auto message = read_message(x->where, x->request, &x->warnings);
  if (!message)
    return x->refuse(message.error());
  x->message = std::move(*message);
  if (auto forbidden = check_permission(*x->holder, info, *x->message)) {
    // What everybody may read is all that one may without a token.
    if (x->holder->account().empty())
      forbidden->code = UNAUTHENTICATED;
    return x->refuse(problem_of(*forbidden));
  }
  // The record alone would forget the import and leave what it did.
  if (const auto* record = dynamic_cast<const ImportRecord*>(&*x->message);
      record && record->undone())
    return x->refuse(problem_of(
      {INVALID_ARGUMENT,
       "An import is taken back with POST /v1/imports?undo=ID&into=LEAGUE&season=SEASON."}));
  if (info.mode == message_mode::read)
    return begin_read(x);
  auto id = command_id(x->request);
  if (!id)
    return x->refuse(id.error());
  if (has_condition(x->request))
    return check_condition(x, std::move(*id));
  ask(x, std::move(*id));
}

/// Looks whether what the client saw is still there, as it would see it now. Two who saw the same
/// and send at the same time send under one id, which does one of the commands alone.
void front_service::check_condition(const shared_exchange& x, std::string id) {
  http_request read;
  read.method = "GET";
  read.peer = x->request.peer;
  auto where = find_read(routes_, x->request.path, read.path);
  auto decide = [this, x, id = std::move(id)](const http_response& seen) mutable {
    constexpr unsigned first_failure = 500;
    if (seen.status >= first_failure)
      return x->respond(seen);
    auto etag = std::string{seen.header("ETag")};
    if (!holds(x->request, etag))
      return x->refuse(changed_meanwhile(etag));
    if (!etag.empty() && x->request.header("idempotency-key").empty()) {
      auto mark = etag_of(x->request.path + etag + std::string{seen.header("Touchline-Position")});
      id = "if-match/" + mark.substr(1, mark.size() - 2);
      x->is_conditional = true;
    }
    ask(x, std::move(id));
  };
  if (!where.found)
    return decide({});
  auto y = std::make_shared<exchange>(
    exchange{std::move(read), std::move(decide), metrics_, request_trace{traces_}, config_});
  y->operation = where.found->info->name;
  y->where = std::move(where);
  y->holder = x->holder;
  y->is_reading = true;
  begin_message(y);
}

/// What a read is about is in its address. A federation shows others what it wants to.
void front_service::begin_read(const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  auto id = "front/" + info.name;
  // Accounts have their own rules.
  if (info.receivers.front().context == "identity")
    return ask(x, std::move(id));
  when_shown(x, published_address(info, *x->message),
             [this, x, id = std::move(id)] { ask(x, id); });
}

void front_service::when_shown(const shared_exchange& x, const std::string& address,
                               std::function<void()> then) {
  const auto pyramid = address.empty() ? std::string{} : pyramid_of_address(address);
  if (pyramid.empty() || is_insider(*x->holder, pyramid))
    return then();
  published_.find_access(address, [this, x, pyramid, then = std::move(then)](
                                    const tl::expected<publication, problem>& shown) {
    if (!shown)
      return x->refuse(shown.error());
    if (may_read(*x->holder, pyramid, shown->disclosure, config_.public_reads))
      return shown->is_removed ? x->refuse(removed_league()) : then();
    x->refuse(wrong(x->holder->account().empty() ? UNAUTHENTICATED : FORBIDDEN,
                    "The pyramid " + excerpt(pyramid)
                      + " is shown to its own accounts only; its administrators may show it to all "
                        "with league.update."));
  });
}

origin front_service::origin_of(const exchange& x) {
  origin out;
  if (x.holder) {
    out.account = x.holder->account();
    out.role = x.holder->role();
  }
  out.from = std::string{front_origin} + x.request.peer;
  return out;
}

/// It belongs to one thread, for as long as it takes.
std::unique_ptr<actors::client> front_service::client_for(const origin& by) {
  actors::client_options options;
  options.deadline_ms = config_.client.request_ms;
  auto out = std::make_unique<actors::client>(league_.system(), league_.routes(), time_, options);
  out->speak_for(by);
  return out;
}

void front_service::ask(const shared_exchange& x, std::string id) {
  guarded_.ask(
    std::move(id), *x->where.found->info, x->message,
    [this, x](const answer& reply, int64_t retry_after_ms) {
      take_answer(x, reply, retry_after_ms);
    },
    // A read leaves no record that could carry it.
    traces_.spans || !x->is_reading ? x->trace.traceparent() : std::string{},
    x->is_reading ? origin{} : origin_of(*x));
}

/// Empties what whoever asked does not see. An id that another account has taken is no reason to
/// refuse: the account gets one of its own.
void front_service::take_answer(const shared_exchange& x, const answer& reply,
                                int64_t retry_after_ms) {
  const auto& info = *x->where.found->info;
  if (x->is_conditional && reply.code == CONFLICT)
    return x->refuse(changed_meanwhile({}));
  if (!x->has_own_id && actors::is_id_of_another_account(reply))
    if (auto own = reply.id + '@' + x->holder->account(); own.size() <= max_command_id_bytes) {
      x->has_own_id = true;
      return ask(x, std::move(own));
    }
  if (reply.ok() && info.mode != message_mode::read)
    published_.note_command(info, *x->message);
  if (!reply.ok() || !x->holder || !may_filter_answer(info))
    return finish_message(x, reply, retry_after_ms);
  auto about = subject_of(info, *x->message);
  if (sees_all(*x->holder, about.pyramid))
    return finish_message(x, reply, retry_after_ms);
  published_.find_filter(
    published_address(info, *x->message), *info.reply_descriptor,
    [this, x, about, seen = reply, retry_after_ms](const publication& rules) mutable {
      filter_answer(*x->holder, *x->where.found->info, about, rules, seen.body);
      finish_message(x, seen, retry_after_ms);
    });
}

void front_service::finish_message(const shared_exchange& x, const answer& reply,
                                   int64_t retry_after_ms) {
  const auto& what = *x->where.found;
  if (!reply.ok()) {
    auto why = problem_of({reply.code, reply.text});
    why.retry_after_ms = retry_after_ms;
    auto out = response_of(why);
    if (what.info->mode != message_mode::read)
      out.set("Idempotency-Key", reply.id);
    return x->respond(std::move(out));
  }
  if (x->shown && x->shown->needs_stamp)
    return finish_with_stamp(x, reply);
  if (what.info->mode == message_mode::read)
    return finish_read(x, reply);
  auto out = response_of({what, *x->message, reply}, routes_, x->warnings);
  // What changes rights is heeded here at once.
  if (what.info->number == number_of<TokenRevoke>)
    gate_.forget(static_cast<const TokenRevoke&>(*x->message).account());
  if (what.info->number == number_of<AccountInvite>)
    gate_.forget(static_cast<const AccountInvite&>(*x->message).account());
  if (what.info->number == number_of<AccountUpdate>)
    gate_.forget(static_cast<const AccountUpdate&>(*x->message).account());
  // The invitation is signed here, where the key is.
  AccountDetails details;
  if ((what.info->number
         == number_of<AccountCreate> || what.info->number == number_of<AccountInvite>)&&details
        .ParseFromString(reply.body)
      && details.invitation() != 0) {
    auto body = nlohmann::json::parse(out.body);
    body["invitation_code"]
      = nodes::invitation_code(key_, {details.account(), details.invitation()});
    out.body = body.dump();
  }
  x->respond(std::move(out));
}

http_response front_service::response_of_read(const exchange& x, const packed_text& text,
                                              const answer& reply) {
  auto out = read_response(text, x.request, x.is_for_everybody);
  // How fresh it is: what the entity had recorded, all of it committed.
  out.set("Touchline-Position", std::to_string(reply.position));
  return out;
}

/// The path and the query name the answer, the operation and the type its form.
void front_service::finish_read(const shared_exchange& x, const answer& reply) {
  answered_operation done{*x->where.found, *x->message, reply, x->shown ? &*x->shown : nullptr};
  const std::string type = x->shown ? x->shown->content_type : "application/json";
  auto key = x->operation + ' ' + type + (x->shown ? x->shown->variant : "") + ' ' + x->request.path
             + '?' + x->request.query;
  auto text = texts_.find(key, reply.body);
  if (!text) {
    auto made = text_of_read(done);
    if (!made)
      return x->refuse(made.error());
    text = texts_.put(key, reply.body, std::make_shared<const packed_text>(std::move(*made), type));
  }
  x->respond(response_of_read(*x, *text, reply));
}

/// When the record was made on which an answer rests is read from the record, which waits.
void front_service::finish_with_stamp(const shared_exchange& x, const answer& reply) {
  run_on(*flow_reader_, x, [this, x, reply] {
    const auto& what = *x->where.found;
    auto address = catalogue_data::addresses_of(*what.info, *x->message).front();
    wait_for_records(league_, address);
    auto bytes = league_.store().read_record(address, reply.position);
    Record record;
    if (!bytes || !*bytes || !record.ParseFromString(**bytes))
      return response_of(wrong(UNAVAILABLE, "The record cannot be read at the moment."));
    auto text = text_of_read({what, *x->message, reply, &*x->shown, record.handled_ms()});
    return text ? response_of_read(*x, {std::move(*text), x->shown->content_type}, reply)
                : response_of(text.error());
  });
}

// -- passwords ------------------------------------------------------------------------------------

void front_service::begin_credentials(const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  if (x->where.malformed || x->where.fields.empty()) {
    auto why = wrong(INVALID_ARGUMENT, "The path of the URL cannot be decoded.");
    why.status = bad_request;
    return x->refuse(why);
  }
  auto account = x->where.fields.front().second;
  if (info.number == number_of<AccountSetPassword>) {
    AccountSetPassword message;
    message.set_account(account);
    if (auto forbidden = check_permission(*x->holder, info, message))
      return x->refuse(problem_of(*forbidden));
  }
  auto by = origin_of(*x);
  by.from = std::string{front_origin} + own_network(x->request.peer);
  // Who was here with the password before does not wait for others who guess from the same address.
  if (auto token = gatekeeper::token_of(x->request))
    if (auto device = gate_.device_of(*token, account); !device.empty())
      by.from += " token " + device;
  run_on(*password_worker_, x, [this, x, account, by, number = info.number] {
    auto client = client_for(by);
    nodes::authentication door{*client, key_, time_};
    auto out = run_credential_operation(number, account, x->request, door, key_);
    gate_.forget(account);
    constexpr unsigned first_refusal = 400;
    spdlog::info("{} for the account {} from {}: {}", x->operation, excerpt(account),
                 excerpt(x->request.peer), out.status < first_refusal ? "done" : "refused");
    return out;
  });
}

} // namespace touchline::front
