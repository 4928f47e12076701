#include "nodes/front/http/chunked_body.hpp"

#include <charconv>

namespace touchline::front {

chunked_body::progress chunked_body::take(std::string_view& bytes) {
  while (!bytes.empty() && state_ != state::done) {
    if (state_ == state::content) {
      auto piece = bytes.substr(0, left_);
      body_.append(piece);
      bytes.remove_prefix(piece.size());
      left_ -= piece.size();
      state_ = left_ == 0 ? state::end_of_content : state::content;
      continue;
    }
    auto next = take_one(bytes.front());
    bytes.remove_prefix(1);
    if (next != progress::more)
      return next;
  }
  return state_ == state::done ? progress::done : progress::more;
}

/// Lines end with CR and LF alone: whoever reads them otherwise finds other requests behind them.
chunked_body::progress chunked_body::take_one(char c) {
  switch (state_) {
    case state::size:
      return take_digit(c);
    case state::extension:
      return throw_away(c, state::end_of_size);
    case state::end_of_size:
      digits_ = 0;
      return go_on(c == '\n', left_ == 0 ? state::trailer_or_end : state::content);
    case state::end_of_content:
      return go_on(c == '\r', state::last_of_content);
    case state::last_of_content:
      return go_on(c == '\n', state::size);
    case state::trailer_or_end:
      if (c == '\r')
        return go_on(true, state::last);
      state_ = state::trailer;
      return throw_away(c, state::end_of_trailer);
    case state::trailer:
      return throw_away(c, state::end_of_trailer);
    case state::end_of_trailer:
      return go_on(c == '\n', state::trailer_or_end);
    case state::last:
      return go_on(c == '\n', state::done);
    case state::content:
    case state::done:
      break;
  }
  return progress::malformed;
}

/// A size in hexadecimal digits, and what ends it.
chunked_body::progress chunked_body::take_digit(char c) {
  unsigned digit = 0;
  if (std::from_chars(&c, &c + 1, digit, 16).ptr == &c) {
    const bool is_extended = c == ';' || c == ' ' || c == '\t';
    return go_on(digits_ > 0 && (c == '\r' || is_extended),
                 is_extended ? state::extension : state::end_of_size);
  }
  constexpr size_t most_digits = 16;
  constexpr size_t base = 16;
  if (++digits_ > most_digits)
    return progress::malformed;
  left_ = (digits_ == 1 ? 0 : left_ * base) + digit;
  return left_ > body_bytes_ - body_.size() ? progress::too_large : progress::more;
}

chunked_body::progress chunked_body::go_on(bool is_right, state next) {
  state_ = next;
  return is_right ? progress::more : progress::malformed;
}

chunked_body::progress chunked_body::throw_away(char c, state at_end) {
  if (c == '\r')
    return go_on(true, at_end);
  if (++thrown_away_ > other_bytes_)
    return progress::too_large;
  return c == '\n' || c == '\0' ? progress::malformed : progress::more;
}

} // namespace touchline::front
