#include "server/site/pages/page.hpp"

#include "messages/runtime/message_json.hpp"
#include "server/shared/formats/page_address.hpp"
#include "text/text_direction.hpp"
#include "text/trimmed.hpp"

#include <algorithm>
#include <cctype>

namespace touchline::pages {

namespace {

/// Cuts between characters.
std::string shortened(std::string text) {
  constexpr unsigned top_bits = 0xc0U;
  constexpr unsigned continuation = 0x80U;
  if (text.size() <= max_description_bytes)
    return text;
  auto end = max_description_bytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & top_bits) == continuation)
    --end;
  text.resize(end);
  return text + "\u2026";
}

html head_of(const page& what, const std::string& origin) {
  auto out = element("title", {}, {what.title});
  const auto meta = [&out](std::string_view kind, std::string_view name, const std::string& text) {
    if (!text.empty())
      out += void_element("meta", {{kind, name}, {"content", text}});
  };
  const auto& [pyramid, name, site] = what.league;
  const auto description = shortened(what.description);
  meta("name", "description", description);
  meta("property", "og:title", what.title);
  meta("property", "og:description", description);
  meta("property", "og:type", "website");
  meta("property", "og:site_name", name);
  if (what.path.empty())
    meta("name", "robots", "noindex");
  else
    out += void_element("link", {{"rel", "canonical"}, {"href", origin + what.path}});
  if (!origin.empty() && !what.path.empty())
    meta("property", "og:url", origin + what.path);
  if (!origin.empty() && site.crest() > 0)
    meta("property", "og:image",
         origin + path_of({"v1", "leagues", pyramid, "crest", "image"})
           + "?v=" + std::to_string(site.crest()));
  // Safari keeps the manifest that it finds while the page loads.
  const auto& app = pyramid.empty() ? what.app_league : pyramid;
  const auto manifest = app.empty() ? "/page/offline/app.webmanifest" : path_of({"manifest", app});
  out += void_element("link", {{"rel", "manifest"}, {"href", manifest}});
  // The page takes the league's colours from here until it has read them.
  meta("name", "league", pyramid);
  if (!pyramid.empty())
    meta("name", "site", message_json(site));
  if (!what.structured_data.empty())
    out += structured_data(what.structured_data);
  return out;
}

html menu_of(const page& what, const language& words) {
  html links;
  for (const auto& [path, text] : what.menu)
    links
      += element("a", {{"href", path}, {"aria-current", path == what.path ? "page" : ""}}, {text});
  const auto name = words.text_of(phrase("page.menu", "Main menu"));
  return links.empty() ? links
                       : element("nav", {{"class", "served-menu"}, {"aria-label", name}}, {links});
}

html footer_of(const page_league& league, const language& words) {
  html links;
  if (league.site.has_privacy_notice())
    links += link(path_of({"privacy", league.pyramid}), privacy_notice_title(words));
  if (league.site.has_legal_notice())
    links += link(path_of({"legal", league.pyramid}), legal_notice_title(words));
  links += link("/search", search_title(words));
  const auto note = words.translation_note();
  return element("footer", {},
                 {note.empty() ? html{} : classed("p", "not-read", {note}),
                  classed("p", "footer-links", {links})});
}

html stale_notice(const language& words) {
  return classed("div", "banner",
                 {words.text_of(phrase("page.stale", "This page may be out of date."))});
}

html body_of(const page& what, const language& words) {
  const auto& league = what.league;
  const auto home = league.pyramid.empty() ? "/" : path_of({"league", league.pyramid});
  const auto name = league.name.empty() ? "Touchline" : league.name;
  const auto top = classed("div", "top-row", {link(home, name, "logo"), menu_of(what, words)});
  const auto frame
    = classed("div", "frame",
              {classed("header", "top", {top}), what.is_stale ? stale_notice(words) : html{},
               element("main", {}, {what.content}), footer_of(league, words)});
  return element("div", {{"id", "app"}, {"class", "served"}}, {frame});
}

/// Replaces what is between the comments "<!-- NAME -->" and "<!-- /NAME -->", and the comments.
void replace_part(std::string& document, const std::string& name, const html& with) {
  const auto last = "<!-- /" + name + " -->";
  const auto begin = document.find("<!-- " + name + " -->");
  const auto end = document.find(last);
  if (begin < end && end != std::string::npos)
    document.replace(begin, end + last.size() - begin, with.markup());
}

page notice_page(const std::string& title, const std::string& text, const html& next) {
  auto content = heading({}, title);
  content += classed("div", "notice empty", {element("p", {}, {text}), next});
  return {.title = title, .content = content};
}

html sign_in_button(const language& words) {
  return link("/#/account", words.text_of(phrase("page.sign-in", "Sign in")), "button");
}

} // namespace

const language& choose_language(std::string_view asked, std::string_view accepted) {
  // Browsers list their languages in order of preference.
  const auto all = std::string{asked}.append(",").append(accepted);
  for (std::string_view rest = all; !rest.empty();) {
    const auto item = rest.substr(0, rest.find(','));
    std::string tag{trimmed(item.substr(0, item.find_first_of("-;")))};
    std::ranges::transform(tag, tag.begin(), [](unsigned char x) { return std::tolower(x); });
    if (const auto& found = mail::language_tagged(tag); found.tag == tag)
      return found;
    rest.remove_prefix(std::min(item.size() + 1, rest.size()));
  }
  return mail::language_tagged({});
}

std::string dotted(const std::vector<std::string>& parts) {
  std::string out;
  for (const auto& part : parts)
    if (!part.empty())
      out.append(out.empty() ? "" : " \u00b7 ").append(isolated(part));
  return out;
}

html heading(const std::string& above, const std::string& title) {
  html lines;
  if (!above.empty()) {
    lines += classed("span", "division-name", {above});
    lines += " ";
  }
  lines += classed("span", "page-name", {title});
  return classed("div", "heading", {element("h1", {}, {lines})});
}

html card(const std::string& title, const html& content) {
  return classed("section", "card", {element("h2", {}, {title}), content});
}

std::string privacy_notice_title(const language& words) {
  return words.text_of(phrase("page.privacy-notice", "Privacy notice"));
}

std::string legal_notice_title(const language& words) {
  return words.text_of(phrase("page.legal-notice", "Legal notice"));
}

std::string search_title(const language& words) {
  return words.text_of(phrase("page.search", "Find a league, club or team"));
}

page not_found_page(const language& words, bool may_be_private) {
  const auto text = phrase("page.not-found-help",
                           "This page does not exist{private, select, true {, or its league is "
                           "private} other {}}. Check the address{private, select, true {, or sign "
                           "in} other {}}.",
                           {{"private", may_be_private}});
  auto out = notice_page(
    words.text_of(phrase("page.not-found", "Page not found")), words.text_of(text),
    may_be_private ? sign_in_button(words) : link("/search", search_title(words), "button"));
  out.is_found = false;
  return out;
}

page private_page(const language& words, bool is_competition) {
  return notice_page(
    words.text_of(is_competition ? phrase("page.private-competition", "This competition is private")
                                 : phrase("page.private", "This league is private")),
    words.text_of(phrase("page.private-help", "Sign in to see this page.")), sign_in_button(words));
}

page suspended_page(const language& words) {
  return notice_page(
    words.text_of(phrase("page.suspended", "This league is suspended")),
    words.text_of(phrase("page.suspended-help", "Only its own accounts can see it.")),
    sign_in_button(words));
}

std::string document_of(std::string_view shell, const page& what, const language& words,
                        const std::string& origin) {
  constexpr std::string_view english = "<html lang=\"en\">";
  std::string out{shell};
  if (const auto at = out.find(english); at != std::string::npos)
    out.replace(at, english.size(), void_element("html", {{"lang", words.tag}}).markup());
  replace_part(out, "head", head_of(what, origin));
  if (!what.content.empty())
    replace_part(out, "content", body_of(what, words));
  return out;
}

} // namespace touchline::pages
