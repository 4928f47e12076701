// A page as the server sends it: readable without JavaScript, and described for search engines and
// link previews. It holds only what every visitor may see.
#pragma once

#include "messages/league/site/site.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/formats/html.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace touchline::pages {

/// A description is cut after this many bytes.
inline constexpr std::size_t max_description_bytes = 300;
/// The number of matches or teams in a description.
inline constexpr std::size_t max_in_description = 5;

/// Pages use the same translations as emails.
using language = mail::email_language;

/// The league that a page belongs to.
struct page_league {
  std::string pyramid = {};
  std::string name = {};
  Site site = {};
};

struct menu_entry {
  std::string path;
  std::string text;
};

struct page {
  std::string title = {};
  std::string description = {};
  /// The canonical path. Without one, search engines are asked not to index the page.
  std::string path = {};
  /// The content of `main`. Without any, the page needs JavaScript.
  html content = {};
  std::vector<menu_entry> menu = {};
  /// JSON-LD, or empty.
  std::string structured_data = {};
  page_league league = {};
  bool is_found = true;
  /// It was read from replicas that have no leader.
  bool is_stale = false;
  /// For a page without `league`: the league whose manifest it links, if any.
  std::string app_league = {};
};

/// `asked` is the parameter `language`, and `accepted` the header Accept-Language.
const language& choose_language(std::string_view asked, std::string_view accepted);

/// "A · B", without the empty parts.
std::string dotted(const std::vector<std::string>& parts);

/// A page's heading, with a smaller line above it unless `above` is empty.
html heading(const std::string& above, const std::string& title);

html card(const std::string& title, const html& content);

std::string privacy_notice_title(const language& words);
std::string legal_notice_title(const language& words);
std::string search_title(const language& words);

/// For an address that does not exist. With `may_be_private`, it also offers to sign in.
page not_found_page(const language& words, bool may_be_private);

/// For a league, or only a competition, that is known to be private.
page private_page(const language& words, bool is_competition);

/// For a league that the operator has suspended.
page suspended_page(const language& words);

/// Puts a page into web/index.html. `origin` is "https://league.example", or empty if unknown.
std::string document_of(std::string_view shell, const page& what, const language& words,
                        const std::string& origin);

} // namespace touchline::pages
