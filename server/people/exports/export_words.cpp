#include "server/people/exports/export_words.hpp"

#include "actors/league/calendar.hpp"
#include "server/history/field_changes.hpp"

#include <algorithm>

namespace touchline::people {

std::string export_words::date(const std::string& text) const {
  const auto parsed = actors::parse_date(text);
  if (!parsed)
    return text;
  return say(phrase("person.export-date", "{date} {year}",
                    {{"date", server::spoken_date(text)},
                     {"year", std::to_string(static_cast<int>(parsed->year()))}}));
}

std::string export_words::translated(const std::string& text, const nlohmann::json& stored) const {
  auto parsed = stored.is_string()
                  ? nlohmann::json::parse(stored.get<std::string>(), nullptr, false)
                  : stored;
  if (!parsed.contains("parameters"))
    return text;
  for (auto& value : parsed["parameters"])
    if (value.is_string())
      value = date(value.get<std::string>());
  return say(phrase::restored(text, parsed.dump()));
}

std::string export_words::match(const std::string& home, const std::string& away) const {
  return say(phrase("person.export-match", "{home} v {away}", {{"home", home}, {"away", away}}));
}

std::string export_words::choice(const std::string& value) const {
  for (const auto& label : value_labels)
    if (is_listed(label.key, value))
      return say(label.words);
  const auto is_code = !value.empty() && std::ranges::all_of(value, [](char x) {
    return x == '_' || (x >= 'A' && x <= 'Z');
  });
  return is_code ? say(phrase("person.export-other-value", "Other")) : value;
}

} // namespace touchline::people
