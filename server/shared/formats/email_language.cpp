#include "server/shared/formats/email_language.hpp"

#include "nodes/front/page_files.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <vector>

namespace touchline::mail {

namespace {

/// English comes first.
std::vector<email_language> languages_of_page() {
  std::vector<email_language> out{email_language{}};
  for (const auto& file : front::page_files()) {
    if (!file.path.starts_with("/page/texts/") || !file.path.ends_with("/server.json"))
      continue;
    const auto patterns = nlohmann::json::parse(file.bytes, nullptr, false);
    if (const auto tag = patterns.find("@language"); tag != patterns.end() && tag->is_string())
      out.push_back({tag->get<std::string>(), translation{file.bytes}});
  }
  return out;
}

} // namespace

std::string email_language::translation_note() const {
  if (tag == "en")
    return {};
  return text_of(phrase("email.not-reviewed", "This text was translated by a machine and has not "
                                              "been reviewed by a speaker of the language."));
}

const email_language& language_tagged(std::string_view tag) {
  static const auto all = languages_of_page();
  const auto found = std::ranges::find(all, tag, &email_language::tag);
  return found == all.end() ? all.front() : *found;
}

} // namespace touchline::mail
