#include "nodes/front/page_files.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/http/entity_tag.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "touchline/route.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace touchline::front {

namespace {

std::string_view content_type(std::string_view path) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 9> types{
    {{".js", "text/javascript; charset=utf-8"},
     {".mjs", "text/javascript; charset=utf-8"},
     {".css", "text/css; charset=utf-8"},
     {".json", "application/json"},
     {".webmanifest", "application/manifest+json"},
     {".svg", "image/svg+xml"},
     {".png", "image/png"},
     {".html", "text/html; charset=utf-8"},
     {"/", "text/html; charset=utf-8"}}};
  const auto* at = std::ranges::find_if(types, [path](auto& x) { return path.ends_with(x.first); });
  return at == types.end() ? "text/plain; charset=utf-8" : at->second;
}

constexpr std::string_view base_policy
  = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'; ";

/// Only a page that has a service worker may register one, through a policy of that name.
std::string content_policy(std::string_view frame_ancestors) {
  std::string out{base_policy};
  out += find_page_file("/service_worker.js")
           ? "trusted-types service-worker; worker-src 'self'; manifest-src 'self'; "
           : "trusted-types 'none'; ";
  return out.append("frame-ancestors ").append(frame_ancestors);
}

void add_page_headers(http_response& out) {
  out.set("Content-Security-Policy", content_policy("'none'"));
  out.set("Cross-Origin-Opener-Policy", "same-origin");
  out.set("Permissions-Policy", "camera=(), geolocation=(), microphone=()");
}

} // namespace

std::span<const page_file> page_files() {
  static const auto all = [] {
    const auto own = installed_gateway_extension().page();
    std::vector<page_file> files{own.begin(), own.end()};
    for (const auto& file : operator_page_files())
      if (std::ranges::find(own, file.path, &page_file::path) == own.end())
        files.push_back(file);
    return files;
  }();
  return all;
}

std::string page_home() {
  const auto is_home = [](const auto& x) { return x->method == "GET" && x->path == "/"; };
  return std::ranges::any_of(nodes::installed_application().routes, is_home) ? "/operator" : "/";
}

const page_file* find_page_file(std::string_view path) {
  auto files = page_files();
  auto at = std::ranges::find(files, path, &page_file::path);
  return at == files.end() ? nullptr : &*at;
}

http_response page_response(const page_file& file, const http_request& request) {
  const bool packed = !file.compressed.empty() && takes_gzip(request.header("accept-encoding"));
  http_response out;
  // The two forms are different bytes, which a strong ETag has to tell apart.
  auto etag = '"' + std::string{file.etag} + (packed ? "-gzip\"" : "\"");
  if (names_etag(request.header("if-none-match"), etag)) {
    constexpr unsigned not_modified = 304;
    out.status = not_modified;
  } else {
    out.body = packed ? file.compressed : file.bytes;
    out.set("Content-Type", std::string{content_type(file.path)});
    if (packed)
      out.set("Content-Encoding", "gzip");
  }
  out.set("ETag", std::move(etag));
  // A packed file has its content's hash in its name. Others are asked about each time: a page of
  // one version with scripts of another does not work.
  out.set("Cache-Control", file.path.starts_with("/page/packed/")
                             ? "public, max-age=31536000, immutable"
                             : "no-cache");
  out.set("Vary", "Accept-Encoding");
  add_page_headers(out);
  return out;
}

http_response page_response(std::string html, const http_request& request) {
  auto out = packed_text{std::move(html), "text/html; charset=utf-8"}.response(request);
  add_page_headers(out);
  return out;
}

void allow_frames(http_response& out) {
  out.set("Content-Security-Policy", content_policy("*"));
}

} // namespace touchline::front
