#include "server/mail/letter.hpp"

#include "server/mail/header_text.hpp"

namespace touchline::mail {

namespace {

constexpr const char* end_of_line = "\r\n";

/// A line of its own, whatever is in it.
std::string one_line(const std::string& text) {
  std::string out;
  for (char c : text)
    out += static_cast<unsigned char>(c) < 0x20 || c == 0x7f ? ' ' : c;
  return out;
}

std::string escaped(const std::string& text) {
  std::string out;
  for (char c : one_line(text))
    switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out += c;
    }
  return out;
}

std::string link_to(const std::string& target) {
  return "<a href=\"" + escaped(target) + "\">" + escaped(target) + "</a>";
}

std::string html_part(const letter_part& x) {
  std::string out;
  if (!x.text.empty())
    out += "<p>" + escaped(x.text) + "</p>" + end_of_line;
  if (!x.lines.empty()) {
    out += "<ul>";
    for (auto& line : x.lines)
      out += "<li>" + escaped(line) + "</li>" + end_of_line;
    out += std::string{"</ul>"} + end_of_line;
  }
  if (!x.link.empty())
    out += "<p>" + link_to(x.link) + "</p>" + end_of_line;
  return out;
}

} // namespace

std::string plain_text(const letter& x) {
  std::string out;
  auto paragraph = [&out](const std::string& text) { out += text + end_of_line + end_of_line; };
  for (auto& part : x.parts) {
    if (!part.text.empty())
      paragraph(one_line(part.text));
    std::string list;
    for (auto& line : part.lines)
      list += (list.empty() ? "- " : std::string{end_of_line} + "- ") + one_line(line);
    if (!list.empty())
      paragraph(list);
    if (!part.link.empty())
      paragraph(part.link);
  }
  return out + "-- " + end_of_line + one_line(x.why) + end_of_line
         + (x.turn_off.empty() ? "" : x.turn_off + end_of_line)
         + (x.translation_note.empty() ? ""
                                       : end_of_line + one_line(x.translation_note) + end_of_line);
}

std::string html_text(const letter& x) {
  std::string out = std::string{"<!DOCTYPE html>"} + end_of_line + "<html lang=\""
                    + escaped(x.language) + "\"><head><meta charset=\"utf-8\"><title>"
                    + escaped(x.subject) + "</title></head><body>" + end_of_line;
  for (auto& part : x.parts)
    out += html_part(part);
  return out + "<hr><p><small>" + escaped(x.why) + end_of_line
         + (x.turn_off.empty() ? "" : link_to(x.turn_off)) + "</small></p>"
         + (x.translation_note.empty()
              ? ""
              : "<p><small>" + escaped(x.translation_note) + "</small></p>")
         + "</body></html>" + end_of_line;
}

std::vector<std::string> headers_of(const letter& x) {
  std::vector<std::string> out{"Date: " + x.date, address_line("From", x.from_name, x.from_address),
                               address_line("To", x.to_name, x.to_address),
                               header_line("Subject", x.subject), "Message-ID: <" + x.id + ">",
                               header_line("Content-Language", x.language),
                               // RFC 3834: nobody who is away answers it.
                               "Auto-Submitted: auto-generated"};
  if (!x.reply_to.empty())
    out.push_back(address_line("Reply-To", x.from_name, x.reply_to));
  // RFC 8058: a mail program turns it off by itself.
  if (!x.turn_off.empty())
    out.insert(out.end(), {"List-Unsubscribe: <" + x.turn_off + ">",
                           "List-Unsubscribe-Post: List-Unsubscribe=One-Click"});
  return out;
}

} // namespace touchline::mail
