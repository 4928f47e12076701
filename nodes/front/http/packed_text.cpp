#include "nodes/front/http/packed_text.hpp"

#include "nodes/front/http/entity_tag.hpp"

#include <google/protobuf/io/gzip_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include <utility>

namespace touchline::front {

namespace {

std::string gzip_of(const std::string& text) {
  std::string out;
  google::protobuf::io::StringOutputStream to{&out};
  google::protobuf::io::GzipOutputStream stream{&to};
  for (std::string_view rest = text; !rest.empty();) {
    void* room = nullptr;
    int size = 0;
    if (!stream.Next(&room, &size))
      return {};
    auto count = rest.copy(static_cast<char*>(room), static_cast<size_t>(size));
    rest.remove_prefix(count);
    stream.BackUp(size - static_cast<int>(count));
  }
  return stream.Close() ? out : std::string{};
}

} // namespace

bool takes_gzip(std::string_view encodings) {
  auto at = encodings.find("gzip");
  if (at == std::string_view::npos)
    return false;
  auto rest = encodings.substr(at, encodings.find(',', at) - at);
  auto quality = rest.find("q=0");
  return quality == std::string_view::npos
         || rest.find_first_of("123456789", quality) != std::string_view::npos;
}

void compress_json(const http_request& request, http_response& response) {
  if (response.body.size() < min_packed_bytes || !response.header("ETag").empty()
      || !response.header("Content-Encoding").empty()
      || !response.header("Content-Type").starts_with("application/json"))
    return;
  if (response.header("Vary").empty())
    response.set("Vary", "Accept-Encoding");
  if (!takes_gzip(request.header("accept-encoding")))
    return;
  if (auto packed = gzip_of(response.body); !packed.empty()) {
    response.body = std::move(packed);
    response.set("Content-Encoding", "gzip");
  }
}

packed_text::packed_text(std::string text, std::string content_type)
  : text_{std::move(text)},
    content_type_{std::move(content_type)},
    etag_{etag_of(text_)} {}

const std::string& packed_text::packed() const {
  std::call_once(once_, [this] {
    if (text_.size() >= min_packed_bytes)
      packed_ = gzip_of(text_);
  });
  return packed_;
}

http_response packed_text::response(const http_request& request) const {
  const bool small = takes_gzip(request.header("accept-encoding")) && !packed().empty();
  http_response out;
  // The two forms are different bytes, which a strong ETag has to tell apart.
  auto etag = small ? etag_of_packed(etag_) : etag_;
  if (names_etag(request.header("if-none-match"), etag)) {
    constexpr unsigned not_modified = 304;
    out.status = not_modified;
  } else {
    out.body = small ? packed() : text_;
    out.set("Content-Type", content_type_);
    if (small)
      out.set("Content-Encoding", "gzip");
  }
  out.set("ETag", std::move(etag));
  out.set("Cache-Control", "no-cache");
  out.set("Vary", "Accept-Encoding");
  return out;
}

} // namespace touchline::front
