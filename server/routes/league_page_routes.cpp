// Routes for browsers whose response depends on the league.
#include "messages/field_names.hpp"
#include "server/routes/route_groups.hpp"

#include "messages/runtime/text.hpp"
#include "messages/site.hpp"
#include "nodes/front/http/entity_tag.hpp"
#include "nodes/front/page_files.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

/// Parts of an address of the page, "league" among them: more than any page has.
constexpr int max_address_parts = 16;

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

/// The page has a title and a description of its league if that is public. It is served without
/// them rather than wait for a cluster that has no leader, or refuse a caller beyond the rate
/// limit.
void serve_page_of(league_services& services, const shared_exchange& x, const page_address& where) {
  auto& base = services.base;
  const auto& page = *find_page_file("/");
  const bool is_asked
    = !where.league.empty() && !base.access.partition_without_leader()
      && base.limiter.take(base.caller_of(*x, std::nullopt), base.time.steady_ms()) == 0;
  if (!is_asked)
    return x->respond(page_response(page, x->request));
  services.heads.find(where, [x, &page](const std::optional<page_head>& head) {
    x->respond(head ? page_response(with_head(page.bytes, *head, place_of(x->request, x->config)),
                                    x->request)
                    : page_response(page, x->request));
  });
}

/// A table or matches within another web site, if the league allows that.
void serve_embedded_page(league_services& services, const shared_exchange& x) {
  const auto& page = *find_page_file("/page/embedded.html");
  services.heads.find_site(x->path.field("league"),
                           [x, &page](const std::optional<page_head>& head) {
                             auto out = page_response(page, x->request);
                             if (head && head->site.shown_elsewhere())
                               allow_frames(out);
                             x->respond(std::move(out));
                           });
}

void serve_crest(league_services& services, const shared_exchange& x) {
  auto get = std::make_shared<CrestGet>();
  get->set_league(x->path.field("league"));
  if (x->path.malformed || check_key(field_names::league_key, get->league()))
    return x->refuse(wrong(INVALID_ARGUMENT, "The path does not contain a valid league key."));
  services.when_shown(x, nodes::league_address(get->league()), [&services, x, get] {
    services.base.client.ask(
      "front/crest.get", *catalogue_data::find(number_of<CrestGet>), get,
      [x](const answer& reply, int64_t) {
        Crest crest;
        if (!reply.ok() || !crest.ParseFromString(reply.body))
          return x->refuse(problem_of({reply.ok() ? DAMAGED : reply.code, reply.text}));
        x->respond(picture_response(crest.image(), x->request));
      });
  });
}

} // namespace

void add_league_page_routes(route_list& routes, league_services& services) {
  auto add_page = [&routes](const std::string& path, route_handler handler) {
    routes.add({"GET", path, "page", permission::anyone, std::move(handler), outside_api})
      .is_rate_limited
      = false;
  };
  add_page("/", [&services](const shared_exchange& x) {
    serve_page_of(services, x, services.start_page());
  });
  // The page itself interprets the rest of the path.
  std::string address = "/league/{league}";
  for (int parts = 2; parts <= max_address_parts; ++parts, address += "/{more}")
    add_page(address, [&services](const shared_exchange& x) {
      serve_page_of(services, x, read_page_address(x->request.path));
    });
  routes.add({"GET", "/embed/{league}/{what}", "embedded-page", permission::anyone,
              std::bind_front(serve_embedded_page, std::ref(services)), outside_api});
  routes.add({"GET", "/v1/leagues/{league}/crest/image", "crest.image", permission::reader,
              std::bind_front(serve_crest, std::ref(services)), outside_api});
}

} // namespace touchline::front
