#include "nodes/front/queries/route_messages.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/front/http/network_list.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace touchline::front {

namespace {

bool equals_in_any_case(std::string_view a, std::string_view b) {
  return std::ranges::equal(
    a, b, [](unsigned char x, unsigned char y) { return std::tolower(x) == std::tolower(y); });
}

bool is_plain_character(unsigned char x) {
  return std::isalnum(x) != 0 || x == '-' || x == '_' || x == '.';
}

/// The gateway finds a header by its exact spelling, such as Content-Type.
std::string usual_spelling(std::string name) {
  for (size_t i = 0; i < name.size(); ++i) {
    const auto x = static_cast<unsigned char>(name[i]);
    name[i] = static_cast<char>(i == 0 || name[i - 1] == '-' ? std::toupper(x) : std::tolower(x));
  }
  if (name == "Www-Authenticate")
    return "WWW-Authenticate";
  return name == "Etag" ? "ETag" : name;
}

bool can_send_header(const std::string& name, const std::string& value) {
  constexpr std::array set_by_server{"Connection", "Content-Length", "Date", "Transfer-Encoding"};
  return !name.empty() && std::ranges::all_of(name, is_plain_character)
         && std::ranges::count(set_by_server, name) == 0
         && std::ranges::none_of(value, [](unsigned char x) { return std::iscntrl(x) != 0; });
}

/// The second form of the name (RFC 6266) can have any character.
std::string attachment_named(const std::string& name) {
  auto plain = name;
  std::ranges::replace_if(plain, std::not_fn(is_plain_character), '_');
  return "attachment; filename=\"" + plain + '"'
         + (plain == name ? "" : "; filename*=UTF-8''" + percent_encoded(name));
}

std::optional<problem> check_request_type(const std::string& wanted, const http_request& request) {
  const auto given = request.header("content-type");
  if (wanted.empty() || equals_in_any_case(given.substr(0, given.find_first_of("; ")), wanted))
    return std::nullopt;
  constexpr unsigned unsupported_media_type = 415;
  return problem{unsupported_media_type, INVALID_ARGUMENT,
                 "The body has the wrong media type. Send it as " + wanted + '.', "Content-Type"};
}

bool is_declared_parameter(const route_options& options, const std::string& name) {
  return options.parameters.contains(name)
         || std::ranges::any_of(options.api.parameters, [&name](const route_parameter& x) {
              return x.name == name && x.in == std::string_view{"query"};
            });
}

} // namespace

tl::expected<route_request, problem> take_route_request(const route_options& options, exchange& x) {
  auto query = query_parameters(options.parses_query ? std::string_view{x.request.query}
                                                     : std::string_view{});
  constexpr unsigned bad_request = 400;
  if (!query || (options.parses_query && x.path.malformed))
    return tl::unexpected{
      problem{bad_request, INVALID_ARGUMENT,
              "The URL is not valid. Check its percent-encoding, and use at most "
                + std::to_string(max_query_parameters) + " parameters."}};
  if (auto why = check_request_type(options.request_type, x.request))
    return tl::unexpected{std::move(*why)};
  route_request out{origin_of(x),      {x.path.fields.begin(), x.path.fields.end()},
                    x.request.headers, std::move(x.request.body),
                    x.request.method,  x.request.query,
                    x.request.peer,    own_network(x.request.peer)};
  for (auto& [name, value] : *query) {
    if (!x.path.field(name).empty()
        || (!options.description.empty() && !is_declared_parameter(options, name)))
      return tl::unexpected{wrong(
        INVALID_ARGUMENT, "This route has no query parameter " + excerpt(name) + ". Remove it.",
        excerpt(name))};
    out.parameters.emplace(std::move(name), std::move(value));
  }
  return out;
}

tl::expected<http_response, std::string> to_http_response(const route_options& options,
                                                          const exchange& x, route_response& made) {
  constexpr unsigned ok = 200;
  constexpr unsigned no_content = 204;
  constexpr unsigned not_modified = 304;
  constexpr unsigned last_status = 599;
  if (made.status < ok || made.status > last_status)
    return tl::unexpected{"its status " + std::to_string(made.status) + " is not from 200 to 599"};
  if ((made.status == no_content || made.status == not_modified)
      && (made.stream || !made.body.empty()))
    return tl::unexpected{"its status " + std::to_string(made.status) + " does not allow a body"};

  http_response out;
  out.status = made.status;
  if (made.has_defaults) {
    out.set("Content-Type", options.content_type);
    out.set("Cache-Control",
            options.allow == permission::anyone ? "no-cache" : "private, no-cache");
  }
  if (!made.file_name.empty())
    out.set("Content-Disposition", attachment_named(made.file_name));
  for (const auto& [name, value] : made.headers) {
    if (!can_send_header(usual_spelling(name), value))
      return tl::unexpected{"its header " + excerpt(name) + " is reserved or not valid"};
    out.set(usual_spelling(name), value);
  }
  if (out.header("Content-Type").starts_with("text/html")
      && out.header("Content-Security-Policy").empty())
    out.set("Content-Security-Policy",
            "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");
  if (made.stream)
    return out;

  out.is_large = made.has_defaults && made.body.size() > max_packed_route_bytes;
  const bool is_read = x.request.method == "GET" || x.request.method == "HEAD";
  if (!made.has_defaults || out.is_large || out.status != ok || !is_read
      || !out.header("ETag").empty() || !out.header("Content-Encoding").empty()) {
    out.body = std::move(made.body);
    return out;
  }
  auto packed = packed_text{std::move(made.body), options.content_type}.response(x.request);
  for (const auto& [name, value] : out.headers)
    packed.set(name, name == "Vary" ? value + ", Accept-Encoding" : value);
  return packed;
}

route_response to_route_response(http_response made) {
  return {.body = std::move(made.body),
          .status = made.status,
          .headers = {made.headers.begin(), made.headers.end()},
          .has_defaults = false};
}

} // namespace touchline::front
