#include "server/shared/email/smtp_reply.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace touchline::mail {

namespace {

/// "550 " or "550-".
constexpr size_t code_bytes = 4;

std::string_view after_code(std::string_view line) {
  return line.substr(std::min(line.size(), code_bytes));
}

/// The "5.1.1" of "550 5.1.1 No such user"; empty if the line has no enhanced status code.
std::string_view enhanced_code(std::string_view line) {
  const auto rest = after_code(line);
  const auto word = rest.substr(0, rest.find(' '));
  const bool is_code = word.find_first_not_of("0123456789.") == std::string_view::npos
                       && std::ranges::count(word, '.') == 2 && word[1] == '.';
  return is_code ? word : std::string_view{};
}

} // namespace

void smtp_reply::add_line(std::string_view line) {
  line = line.substr(0, line.find_first_of("\r\n"));
  const bool is_first = !continues_;
  continues_ = line.size() >= code_bytes && line[code_bytes - 1] == '-';
  if (is_first) {
    text_ = line;
    if (continues_)
      text_[code_bytes - 1] = ' ';
  } else {
    const auto words = after_code(line).substr(enhanced_code(line).size());
    text_ += words.starts_with(' ') ? "" : " ";
    text_ += words;
  }
  // Cut between words: half an address would not be recognised and removed later.
  if (text_.size() > max_smtp_reply_bytes)
    text_.resize(std::min(text_.rfind(' ', max_smtp_reply_bytes), max_smtp_reply_bytes));
}

int smtp_reply::code() const {
  int out = 0;
  std::from_chars(text_.data(), text_.data() + std::min(text_.size(), code_bytes - 1), out);
  return out;
}

std::string smtp_reply::text() const {
  auto out = text_;
  const bool is_utf8 = count_code_points(out).has_value();
  std::ranges::replace_if(
    out, [is_utf8](unsigned char c) { return c < ' ' || c == 0x7f || (c > 0x7f && !is_utf8); },
    '?');
  return out;
}

smtp_fault smtp_reply::fault(bool after_data) const {
  // Service not available; too many recipients; throttled; login required; login failed.
  constexpr std::array server_codes{421, 452, 454, 530, 535};
  // Bad sender address (two); system full; not accepting mail; congestion, which is also used for
  // quotas; too many recipients.
  constexpr std::array server_details{"1.7", "1.8", "3.1", "3.2", "4.5", "5.3"};
  // Bad recipient address (five); mailbox disabled; mailbox full; message too large (two).
  constexpr std::array email_details{"1.1", "1.2", "1.3", "1.6", "1.10",
                                     "2.1", "2.2", "2.3", "3.4"};
  constexpr int first_permanent = 500;
  const auto enhanced = enhanced_code(text_);
  const auto detail = enhanced.empty() ? enhanced : enhanced.substr(2);
  const auto has
    = [](const auto& list, auto x) { return std::find(list.begin(), list.end(), x) != list.end(); };
  // Once the recipient is accepted, a full or disabled mailbox may be the sender's.
  if (after_data && code() >= first_permanent && (detail == "2.1" || detail == "2.2"))
    return smtp_fault::unclear;
  if (has(email_details, detail))
    return smtp_fault::email;
  if (has(server_details, detail) || has(server_codes, code()))
    return smtp_fault::server;
  return code() < first_permanent ? smtp_fault::email : smtp_fault::unclear;
}

} // namespace touchline::mail
