#include "messages/runtime/mail_address.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline {

namespace {

constexpr std::string_view around_it = " \t\r\n,;.";

bool is_letter_or_digit(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

/// RFC 5322, 3.2.3: what a part between points may have without quotes.
bool is_of_mailbox(char c) {
  return is_letter_or_digit(c)
         || std::string_view{"!#$%&'*+-/=?^_`{|}~"}.find(c) != std::string_view::npos;
}

bool is_of_domain(char c) {
  return is_letter_or_digit(c) || c == '-';
}

/// Whether a text is parts with points between them, none of them empty.
bool is_dotted(std::string_view text, bool (*fits)(char)) {
  char before = '.';
  for (char c : text) {
    if (c == '.' ? before == '.' : !fits(c))
      return false;
    before = c;
  }
  return before != '.';
}

/// A domain whose last part is a word: "example.org", and no number.
bool is_domain(std::string_view text) {
  const auto point = text.rfind('.');
  if (point == std::string_view::npos || !is_dotted(text, is_of_domain))
    return false;
  return std::ranges::any_of(text.substr(point + 1), [](char c) { return c < '0' || c > '9'; })
         && text.find("-.") == std::string_view::npos && text.find(".-") == std::string_view::npos
         && text.front() != '-' && text.back() != '-';
}

} // namespace

std::string tidy_mail_address(std::string_view typed) {
  const auto open = typed.rfind('<');
  const auto close = typed.rfind('>');
  if (open != std::string_view::npos && close != std::string_view::npos && open < close)
    typed = typed.substr(open + 1, close - open - 1);
  const auto first = typed.find_first_not_of(around_it);
  if (first == std::string_view::npos)
    return {};
  typed = typed.substr(first, typed.find_last_not_of(around_it) - first + 1);
  constexpr std::string_view scheme = "mailto:";
  if (typed.starts_with(scheme))
    typed.remove_prefix(scheme.size());
  std::string out{typed};
  // Names of machines are the same in any case; whose mailbox "Jane" is only her server knows.
  for (auto i = std::min(out.rfind('@'), out.size()); i < out.size(); ++i)
    if (out[i] >= 'A' && out[i] <= 'Z')
      out[i] = static_cast<char>(out[i] + ('a' - 'A'));
  return out;
}

std::optional<phrase> check_mail_address(std::string_view address) {
  const auto at = address.rfind('@');
  if (at == std::string_view::npos)
    return phrase("account.email-without-at",
                  "\"{address}\" is not a valid email address: it has no @. Enter an address such "
                  "as jane@example.org.",
                  {{"address", excerpt(address)}});
  if (std::ranges::any_of(address, [](char c) { return static_cast<unsigned char>(c) >= 0x80; }))
    return phrase("account.email-not-ascii",
                  "\"{address}\" contains accented or other special characters, which some mail "
                  "servers reject. Enter an email address without them.",
                  {{"address", excerpt(address)}});
  if (address.size() > max_mail_address_bytes || at > max_mailbox_bytes)
    return phrase("account.email-too-long",
                  "\"{address}\" is not a valid email address: it is too long.",
                  {{"address", excerpt(address)}});
  if (at == 0 || !is_dotted(address.substr(0, at), is_of_mailbox))
    return phrase("account.email-invalid-mailbox",
                  "\"{address}\" is not a valid email address. Check the part before the @, and "
                  "enter an address such as jane@example.org.",
                  {{"address", excerpt(address)}});
  if (!is_domain(address.substr(at + 1)))
    return phrase("account.email-invalid-domain",
                  "\"{address}\" is not a valid email address. Check the part after the @, and "
                  "enter an address such as jane@example.org.",
                  {{"address", excerpt(address)}});
  return std::nullopt;
}

} // namespace touchline
