#include "text/translation.hpp"

#include "text/phrase_format.hpp"

namespace touchline {

translation::translation(std::string_view json) {
  const auto all = nlohmann::json::parse(json, nullptr, false);
  for (const auto& x : all.items())
    if (x.value().is_string())
      patterns_.emplace(x.key(), x.value().get<std::string>());
}

std::string translation::text_of(const phrase& what) const {
  const auto all = nlohmann::json::parse(what.json(), nullptr, false);
  return all.is_object() ? display_phrase(all, patterns_) : what.text();
}

} // namespace touchline
