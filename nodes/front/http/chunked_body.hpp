// Bodies that come in chunks (RFC 9112, 7.1). Boost.Beast 1.74 ends the process when the trailer of
// one comes in pieces, so that it reads their heads alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace touchline::front {

/// Puts one body together, however its bytes are cut.
class chunked_body {
public:
  enum class progress : uint8_t { more, done, malformed, too_large };

  /// Takes `body_bytes` of content, and `other_bytes` of extensions and trailers, which are thrown
  /// away.
  chunked_body(size_t body_bytes, size_t other_bytes)
    : body_bytes_{body_bytes},
      other_bytes_{other_bytes} {}

  /// Takes off what belongs to the body. What is left behind the end is the next request.
  progress take(std::string_view& bytes);

  /// The content, once it is there.
  std::string release() { return std::move(body_); }

private:
  enum class state : uint8_t {
    size,
    extension,
    end_of_size,
    content,
    end_of_content,
    last_of_content,
    trailer_or_end,
    trailer,
    end_of_trailer,
    last,
    done
  };

  progress take_one(char c);
  progress take_digit(char c);
  progress go_on(bool is_right, state next);
  progress throw_away(char c, state at_end);

  size_t body_bytes_;
  size_t other_bytes_;
  std::string body_;
  state state_ = state::size;
  /// Of the chunk that is being read.
  size_t left_ = 0;
  size_t digits_ = 0;
  size_t thrown_away_ = 0;
};

} // namespace touchline::front
