#include "nodes/command_line/sandbox/banner_filter.hpp"

#include "nodes/command_line/sandbox/page_banner.hpp"
#include "nodes/simulation/life/http_bytes.hpp"

#include <utility>

namespace touchline::sandbox {

namespace {

bool has_header_text(const simulated::http_text& message, const std::string& name,
                     std::string_view text) {
  const auto at = message.headers.find(name);
  return at != message.headers.end() && at->second.find(text) != std::string::npos;
}

bool is_shown_as_page(const simulated::http_text& head) {
  return has_header_text(head, "content-type", "text/html")
         && !has_header_text(head, "content-disposition", "attachment")
         && !head.headers.contains("content-encoding");
}

std::string page_with_banner(simulated::http_text page, int64_t now_ms) {
  const std::string policy = "content-security-policy";
  const auto forbids = [&](std::string_view directive) {
    return has_header_text(page, policy, "default-src 'none'")
           && !has_header_text(page, policy, directive);
  };
  if (forbids("style-src"))
    page.headers[policy] += "; style-src 'self'";
  page.body = with_banner(std::move(page.body), now_ms, !forbids("script-src"));
  // The real site may later be forwarded to the same port.
  page.headers["cache-control"] = "no-store";
  page.headers.erase("etag");
  page.headers.erase("transfer-encoding");
  return write_http(page);
}

} // namespace

banner_filter::request_bytes banner_filter::from_client(std::string_view bytes, int64_t now_ms) {
  if (is_request_sent_)
    return {std::string{bytes}};
  request_ += bytes;
  std::string_view body = request_;
  auto head = simulated::cut_http_head(body);
  if (!head && request_.size() <= max_filtered_head_bytes)
    return {};
  is_request_sent_ = true;
  if (!head)
    return {std::move(request_)};
  if (auto file = find_banner_file(head->word(1), now_ms))
    return {
      {},
      simulated::write_http({"HTTP/1.1 200 OK",
                             {{"content-type", file->content_type}, {"cache-control", "no-store"}},
                             std::move(file->bytes)})};
  may_be_page_ = head->word(0) != "HEAD" && has_header_text(*head, "accept", "text/html");
  if (may_be_page_)
    for (const auto* name : {"accept-encoding", "if-none-match"})
      head->headers.erase(name);
  head->headers["connection"] = "close";
  return {write_http_head(*head).append(body)};
}

std::string banner_filter::from_node(std::string_view bytes, bool has_ended, int64_t now_ms) {
  if (!may_be_page_)
    return std::string{bytes};
  response_ += bytes;
  std::string_view body = response_;
  const auto head = simulated::cut_http_head(body);
  may_be_page_ = head ? is_shown_as_page(*head) && body.size() <= max_filtered_page_bytes
                      : response_.size() <= max_filtered_head_bytes;
  if (may_be_page_ && !has_ended)
    return {};
  auto page = may_be_page_ ? simulated::read_http(response_, true) : std::nullopt;
  may_be_page_ = false;
  return page ? page_with_banner(std::move(*page), now_ms) : std::move(response_);
}

} // namespace touchline::sandbox
