#include "server/shared/email/letter.hpp"

#include "server/shared/email/header_text.hpp"
#include "touchline/route.hpp"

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
  return escape_html(one_line(text));
}

// Email programs ignore style sheets, so styles are inline. Text keeps the program's own colours.
constexpr const char* body_style = "margin:0 auto;padding:16px;max-width:36em;line-height:1.45;"
                                   "font-family:system-ui,Arial,sans-serif;overflow-wrap:anywhere";
constexpr const char* league_style = "margin:0 0 16px;padding-bottom:8px;font-size:1.1em;"
                                     "border-bottom:3px solid #0b3d27";
constexpr const char* heading_style = "margin:24px 0 8px;font-size:1.1em";
constexpr const char* list_style = "margin:8px 0;padding-left:20px";
constexpr const char* plain_list_style = "margin:8px 0;padding:0;list-style:none";
constexpr const char* button_style = "display:inline-block;padding:11px 16px;border-radius:6px;"
                                     "background:#0b3d27;color:#fff;font-weight:bold;"
                                     "text-decoration:none";

std::string style_attribute(const std::string& style) {
  return style.empty() ? std::string{} : " style=\"" + style + '"';
}

/// An element on a line of its own. `content` is HTML.
std::string element(const std::string& name, const std::string& content,
                    const std::string& style = {}) {
  return '<' + name + style_attribute(style) + '>' + content + "</" + name + '>' + end_of_line;
}

std::string link_to(const std::string& target, const std::string& label,
                    const std::string& style = {}) {
  return "<a href=\"" + escaped(target) + '"' + style_attribute(style) + '>'
         + escaped(label.empty() ? target : label) + "</a>";
}

std::string html_part(const letter_part& x) {
  std::string out;
  if (!x.text.empty())
    out += x.is_heading ? element("h2", escaped(x.text), heading_style)
                        : element("p", escaped(x.text));
  std::string items;
  for (auto& line : x.lines)
    items += element("li", escaped(line));
  if (!items.empty())
    out += element("ul", items, x.has_bullets ? list_style : plain_list_style);
  if (!x.link.empty())
    out += element("p", link_to(x.link, x.label, button_style));
  return out;
}

} // namespace

std::string plain_text(const letter& x) {
  std::string out;
  auto paragraph = [&out](const std::string& text) { out += text + end_of_line + end_of_line; };
  if (!x.league.empty())
    paragraph(one_line(x.league));
  for (auto& part : x.parts) {
    if (!part.text.empty())
      paragraph(one_line(part.text));
    std::string list;
    for (auto& line : part.lines)
      list.append(list.empty() ? "" : end_of_line)
        .append(part.has_bullets ? "- " : "")
        .append(one_line(line));
    if (!list.empty())
      paragraph(list);
    if (!part.label.empty())
      out += one_line(part.label).append(":").append(end_of_line);
    if (!part.link.empty())
      paragraph(part.link);
  }
  return out + "-- " + end_of_line + one_line(x.why) + end_of_line
         + (x.turn_off.empty() ? "" : x.turn_off + end_of_line)
         + (x.translation_note.empty() ? ""
                                       : end_of_line + one_line(x.translation_note) + end_of_line);
}

std::string html_text(const letter& x) {
  auto body = x.league.empty() ? std::string{} : element("h1", escaped(x.league), league_style);
  for (auto& part : x.parts)
    body += html_part(part);
  const auto why
    = escaped(x.why) + (x.turn_off.empty() ? "" : ' ' + link_to(x.turn_off, x.turn_off_label));
  body += "<hr>" + element("p", element("small", why));
  if (!x.translation_note.empty())
    body += element("p", element("small", escaped(x.translation_note)));
  const auto head = R"(<meta charset="utf-8">)"
                    R"(<meta name="viewport" content="width=device-width, initial-scale=1">)"
                    + element("title", escaped(x.subject));
  return std::string{"<!DOCTYPE html>"} + end_of_line + "<html lang=\"" + escaped(x.language)
         + "\">" + element("head", head) + element("body", body, body_style) + "</html>"
         + end_of_line;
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
