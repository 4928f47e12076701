#include "server/people/mention_json.hpp"

#include "server/people/person_json.hpp"

#include <algorithm>
#include <array>

namespace touchline::people {

namespace {

using nlohmann::json;

/// In the order of `word_match` and of `mention_action`.
constexpr std::array match_names{"NAME", "SHORT_NAME", "FURTHER_WORDS", "DETAIL", "PART_OF_NAME"};
constexpr std::array action_names{"KEEP", "REMOVE_NAME", "REMOVE"};

json mention_json(place_reader& places, const mention_list& list, const mention& found) {
  const auto& stored = *found.stored;
  const auto is_account = stored.holder.find('/') != std::string::npos;
  json out{{"id", found.id},
           {"text", stored.text},
           {"date", day_text(stored.source.time_ms, places.time_zone())},
           {"author", stored.source.account},
           {"author_name", places.name_of_account(stored.source.account)},
           {"account", is_account ? stored.holder : std::string{}},
           {"match", match_names.at(static_cast<size_t>(found.match))},
           {"linked", found.is_linked},
           {"action", action_names.at(static_cast<size_t>(found.action))},
           {"without_name", text_after(list, found, mention_action::remove_name)},
           {"removed", text_after(list, found, mention_action::remove)}};
  out.update(place_json(places.place_of(found.tenant, stored)));
  if (found.other)
    out["other_person"] = person_json(*found.other);
  return out;
}

} // namespace

json place_json(const phrase& place) {
  return {{"place", place.text()}, {"place_phrase", place.json()}};
}

json mentions_json(place_reader& places, const mention_list& list) {
  auto out = json::array();
  for (size_t i = 0; i < std::min(list.mentions.size(), max_listed_mentions); ++i)
    out.push_back(mention_json(places, list, list.mentions[i]));
  return out;
}

json namesakes_json(const people_directory& directory, const person& who) {
  auto out = json::array();
  for (const auto* other : namesakes_of(directory, who))
    out.push_back(person_json(*other));
  return out;
}

size_t unlisted_mentions(const mention_list& list) {
  return list.mentions.size() - std::min(list.mentions.size(), max_listed_mentions);
}

} // namespace touchline::people
