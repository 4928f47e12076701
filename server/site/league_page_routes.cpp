// The pages, manifests and crests that browsers load.
#include "messages/league/field_names.hpp"

#include "messages/league/site/site.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/entity_tag.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/page_files.hpp"
#include "server/site/page_reader.hpp"
#include "server/site/site_routes.hpp"
#include "server/site/site_services.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

/// Parts of an address of the page, "league" among them: more than any page has.
constexpr int max_address_parts = 16;

/// Browsers show it as a picture or not at all, whatever is in it.
front::http_response picture_response(const std::string& bytes,
                                      const front::http_request& request) {
  front::http_response out;
  auto etag = front::etag_of(bytes);
  if (front::names_etag(request.header("if-none-match"), etag)) {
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

/// A private league looks like an unknown one wherever the API does not tell them apart either.
pages::page page_for_problem(const http_problem& why, const front::exchange& x,
                             const pages::language& words) {
  if (x.config.public_reads && why.detail.code() == suspended_league({}).detail.code())
    return pages::suspended_page(words);
  if (why.code == UNAUTHENTICATED && x.config.public_reads)
    return pages::private_page(words, why.detail.code() != private_league({}).detail.code());
  return pages::not_found_page(words, !x.config.public_reads);
}

/// The page as it is embedded in the program. The browser then reads its content.
front::http_response page_without_content(league_services& services, const front::exchange& x) {
  ++services.get<site_services>().pages_without_content;
  return front::page_response(*front::find_page_file("/"), x.request);
}

/// The parts of a translation that a table or a league's home page needs, as a `meta` element.
pages::html first_view_texts(const std::string& tag, std::string_view public_texts) {
  const auto all = nlohmann::json::parse(public_texts, nullptr, false);
  auto wanted = nlohmann::json::object();
  for (const auto* part : {"@and", "public/common", "public/first_view", "public/home"})
    if (all.contains(part))
      wanted[part] = all[part];
  return pages::void_element("meta",
                             {{"name", "texts"}, {"lang", tag}, {"content", wanted.dump()}});
}

/// The embedded page with each translation's first texts, by the language's tag.
std::map<std::string, std::string> translated_shells() {
  constexpr std::string_view name = "public.json";
  std::map<std::string, std::string> out;
  for (const auto& file : front::page_files()) {
    if (!file.path.starts_with("/page/texts/") || !file.path.ends_with(name))
      continue;
    const std::string folder{file.path.substr(0, file.path.size() - name.size())};
    const auto* phrases = front::find_page_file(folder + "server.json");
    std::string shell{front::find_page_file("/")->bytes};
    const auto end_of_head = shell.find("</head>");
    if (phrases == nullptr || end_of_head == std::string::npos)
      continue;
    const auto tag = nlohmann::json::parse(phrases->bytes).value("@language", "");
    out[tag] = shell.insert(end_of_head, first_view_texts(tag, file.bytes).markup());
  }
  return out;
}

std::string_view shell_in(const pages::language& words) {
  static const auto translated = translated_shells();
  const auto found = translated.find(words.tag);
  return found == translated.end() ? front::find_page_file("/")->bytes
                                   : std::string_view{found->second};
}

front::http_response write_page(league_services& services, front::exchange& x) {
  constexpr unsigned not_found = 404;
  pages::page_query query;
  if (const auto parameters = query_parameters(x.request.query))
    query.insert(parameters->begin(), parameters->end());
  const auto asked = query.find("language");
  const auto& words = pages::choose_language(asked == query.end() ? "" : asked->second,
                                             x.request.header("accept-language"));
  const visitor_reads reads{services, x.began};
  auto page = read_page(reads, pages::read_page_address(x.request.path), query, words);
  if (!page && page.error().code != NOT_FOUND && page.error().code != UNAUTHENTICATED)
    return page_without_content(services, x);
  if (!page)
    page = page_for_problem(page.error(), x, words);
  services.note_staleness(x, reads.sources());
  page->is_stale = x.stale_ms > 0;
  if (!page->is_found)
    x.request.headers.erase("if-none-match");
  auto out = front::page_response(
    pages::document_of(shell_in(words), *page, words, front::origin_of(x)), x.request);
  out.set("Vary", "Accept-Encoding, Accept-Language");
  if (!page->is_found)
    out.status = not_found;
  return out;
}

/// A table or matches within another web site, if the league allows that.
front::http_response write_embedded_page(league_services& services, const front::exchange& x) {
  auto out = front::page_response(*front::find_page_file("/page/embedded.html"), x.request);
  SiteGet get;
  get.set_league(x.path.field("league"));
  if (check_key(field_names::league_key, get.league()))
    return out;
  if (const auto site = visitor_reads{services, x.began}.ask<Site>(get).get();
      site && site->shown_elsewhere())
    front::allow_frames(out);
  return out;
}

const front::page_file& plain_manifest() {
  return *front::find_page_file("/page/offline/app.webmanifest");
}

/// The page's own manifest, with the league's name and colour.
std::string manifest_of(const LeagueHome& league) {
  auto manifest = nlohmann::json::parse(plain_manifest().bytes);
  // An app on an iPhone does not share the browser's storage, so its address names the league.
  manifest["id"] = manifest["start_url"] = "/?league=" + percent_encoded(league.pyramid());
  if (!league.name().empty())
    manifest["name"] = manifest["short_name"] = league.name();
  if (!league.site().colour().empty())
    manifest["theme_color"] = league.site().colour();
  return manifest.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

/// A private league gets the same manifest as one that does not exist. Other failures are reported,
/// so that an installed app keeps its name.
void serve_manifest(league_services& services, const front::shared_exchange& x) {
  services.get<site_services>()
    .homes_in(services.public_sources())
    .find(x->path.field("pyramid"), {}, [x](const tl::expected<LeagueHome, http_problem>& league) {
      if (league)
        return x->respond(
          front::packed_text{manifest_of(*league), "application/manifest+json"}.response(
            x->request));
      if (league.error().code != NOT_FOUND && league.error().code != UNAUTHENTICATED)
        return x->refuse(league.error());
      x->respond(front::page_response(plain_manifest(), x->request));
    });
}

/// The same for every team. The key follows "#" in its address, which browsers never send.
void serve_parents_page(const front::shared_exchange& x) {
  auto out = front::page_response(*front::find_page_file("/page/parents.html"), x->request);
  out.set("X-Robots-Tag", not_indexed);
  x->respond(std::move(out));
}

void serve_crest(league_services& services, const front::shared_exchange& x) {
  auto get = std::make_shared<CrestGet>();
  get->set_league(x->path.field("league"));
  if (x->path.malformed || check_key(field_names::league_key, get->league()))
    return x->refuse(problem_of(INVALID_ARGUMENT, "The path does not contain a valid league key."));
  services.when_shown(x, league_address(get->league()), [&services, x, get] {
    services.base.reader.ask(
      *catalogue_data::find(number_of<CrestGet>), get, x->wanted,
      [x](const front::read_result& result) {
        const auto& reply = result.reply;
        x->stale_ms = std::max(x->stale_ms, result.stale_ms);
        Crest crest;
        if (!reply.ok() || !crest.ParseFromString(reply.body))
          return x->refuse(problem_of({reply.ok() ? DAMAGED : reply.code, reply.text}));
        x->respond(picture_response(crest.image(), x->request));
      });
  });
}

} // namespace

void serve_league_page(league_services& services, const front::shared_exchange& x) {
  auto& base = services.base;
  // The page is sent without content rather than wait for a leader or refuse the visitor.
  if ((!base.replicas && base.access.partition_without_leader())
      || base.count_request(*x, std::nullopt) != 0
      || !services.get<site_services>().pages.post(
        [&services, x] { x->respond(write_page(services, *x)); }, x->request.share))
    x->respond(page_without_content(services, *x));
}

void add_league_page_routes(front::route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/parents", "page", permission::anyone, serve_parents_page, front::outside_api});
  routes.add({"GET", "/manifest/{pyramid}", "page", permission::anyone,
              std::bind_front(serve_manifest, std::ref(services)), front::outside_api});
  const auto add_page = [&routes, &services](const std::string& path) {
    auto& added
      = routes.add({"GET", path, "page", permission::anyone,
                    std::bind_front(serve_league_page, std::ref(services)), front::outside_api});
    added.is_rate_limited = false;
    added.is_shared = true;
  };
  for (const auto* path : {"/", "/search", "/notices/{pyramid}", "/privacy/{pyramid}",
                           "/legal/{pyramid}", "/team/{pyramid}/{team}"})
    add_page(path);
  std::string address = "/league/{league}";
  for (int parts = 2; parts <= max_address_parts; ++parts, address += "/{more}")
    add_page(address);
  routes.add({"GET", "/embed/{league}/{what}", "embedded-page", permission::anyone,
              front::on_queue(services.get<site_services>().pages,
                              std::bind_front(write_embedded_page, std::ref(services))),
              front::outside_api});
  auto& crest
    = routes.add({"GET", "/v1/leagues/{league}/crest/image", "crest.image", permission::reader,
                  std::bind_front(serve_crest, std::ref(services)), front::outside_api});
  crest.reads_replicas = true;
  // An image element cannot send the header.
  crest.prepare = [](front::exchange& x) { x.wanted.level = front::consistency::replica; };
}

} // namespace touchline::server
