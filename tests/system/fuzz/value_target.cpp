// Small parsers, each of which gets every input: SMTP replies, email addresses, webhook URLs, trace
// headers, Base64, crests and text encodings.
#include "actors/league/site/crest_image.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "messages/runtime/trace_context.hpp"
#include "nodes/front/webhooks/webhook_url.hpp"
#include "server/shared/email/smtp_reply.hpp"
#include "tests/system/fuzz/fuzz_target.hpp"
#include "text/text_encoding.hpp"
#include "touchline/signing.hpp"

#include <algorithm>

namespace touchline::fuzz {

namespace {

bool is_one_line(std::string_view text) {
  return count_code_points(text)
         && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
}

void take_smtp_reply(std::string_view input) {
  mail::smtp_reply reply;
  for (const auto& line : split_parts(input)) {
    reply.add_line(line);
    reply.fault(true);
    must(is_one_line(reply.text()) && reply.text().size() <= mail::max_smtp_reply_bytes,
         "an SMTP reply is one line within its limit");
  }
}

} // namespace

void take(std::string_view input) {
  take_smtp_reply(input);
  if (const auto address = tidy_mail_address(input); !check_mail_address(address))
    must(is_one_line(address) && address.find_first_of("<>, ") == std::string::npos
           && std::ranges::count(address, '@') == 1,
         "an email address names one recipient");
  if (const auto url = front::parse_webhook_url(input);
      url && url->text().size() <= front::max_webhook_url_bytes) {
    const auto again = front::parse_webhook_url(url->text());
    must(again && again->where == url->where && again->target == url->target
           && is_one_line(url->text()),
         "a URL can be read back");
  }
  if (const auto trace = read_traceparent(input))
    must(is_traceparent(to_traceparent(*trace)), "a trace header can be read back");
  if (const auto bytes = from_base64(input))
    must(to_base64(*bytes) == input, "bytes have only one Base64 form");
  if (!actors::check_crest(input))
    must(input.starts_with("\x89PNG") || input.starts_with("\xff\xd8"), "a crest is PNG or JPEG");
  if (const auto read = read_text(input))
    must(count_code_points(read->text) && read->text.find('\r') == std::string::npos,
         "decoded text is UTF-8 with line feeds");
}

std::vector<std::string> seeds() {
  using namespace std::string_literals;
  return {join_parts({"250 OK\r\n", "550-5.1.1 No such\r\n", "550 5.1.1 user\r\n"}),
          "Jane <mailto:Jane@Example.org>, ",
          "https://Hooks.example.org:8443/a%20b?c=d",
          "http://[::1]/",
          "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
          "VG91Y2hsaW5l_-8",
          "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\1\0\0\0\1\0"s,
          "\xff\xd8\xff\xe0\0\4JF\xff\xff\xc0\0\x11\x08\1\0\1\0\3"s,
          "\xff\xfeM\0u\0\x08\3\r\0\n\0"s,
          "M\xfchldorf \x96 Aich\r"};
}

} // namespace touchline::fuzz
