#include "server/people/person_messages.hpp"

#include "actors/league/local_date.hpp"
#include "messages/runtime/message_json.hpp"

#include <array>

namespace touchline::people {

namespace {

/// In the order of `word_match` and of `mention_action`.
constexpr std::array match_names{"NAME",         "SHORT_NAME",     "FURTHER_WORDS", "DETAIL",
                                 "PART_OF_NAME", "SIMILAR_NUMBER", "APPLICATION"};
constexpr std::array action_names{"KEEP", "REMOVE_NAME", "REMOVE"};

PersonMention listed_mention(place_reader& places, const mention_list& list, const mention& found) {
  const auto& stored = *found.stored;
  const auto place = places.place_of(found.tenant, stored);
  PersonMention out;
  out.set_id(found.id);
  out.set_text(stored.text);
  out.set_place(place.text());
  out.set_place_phrase(place.json());
  out.set_date(day_text(stored.source.time_ms, places.directory().time_zone));
  out.set_author(stored.source.account);
  out.set_author_name(places.name_of_account(stored.source.account));
  if (stored.holder.find('/') != std::string::npos)
    out.set_account(stored.holder);
  out.set_match(match_names.at(static_cast<size_t>(found.match)));
  out.set_linked(found.is_linked);
  out.set_action(action_names.at(static_cast<size_t>(found.action)));
  out.set_without_name(text_after(list, found, mention_action::remove_name));
  out.set_removed(text_after(list, found, mention_action::remove));
  if (found.other)
    *out.mutable_other_person() = listed_person(places.directory(), *found.other);
  return out;
}

} // namespace

std::string day_text(int64_t ms, const std::string& time_zone) {
  return ms == 0 ? std::string{} : actors::local_date(ms, time_zone);
}

ListedPerson listed_person(const people_directory& directory, const person& who) {
  ListedPerson out;
  out.set_id(who.id);
  add_texts(out.mutable_ids(), who.ids);
  out.set_name(who.name);
  add_texts(out.mutable_earlier_names(), who.earlier_names);
  out.set_date_of_birth(who.date_of_birth);
  add_texts(out.mutable_roles(), who.roles);
  for (const auto& team : who.teams) {
    auto& added = *out.add_teams();
    added.set_team(team.name);
    added.set_joined(day_text(team.from_ms, directory.time_zone));
    added.set_left(day_text(team.until_ms, directory.time_zone));
  }
  out.set_left(day_text(who.left_ms, directory.time_zone));
  out.set_pyramid(who.keys.empty() ? directory.tenants.front() : who.keys.front().tenant);
  for (const auto& key : who.keys)
    if (key.tenant == out.pyramid() && key.kind != key_kind::shared_account)
      out.add_keys(key.id);
  return out;
}

nlohmann::json fields_json(const google::protobuf::Message& message) {
  return nlohmann::json::parse(message_json(message));
}

uint32_t list_mentions(place_reader& places, const mention_list& list,
                       google::protobuf::RepeatedPtrField<PersonMention>& out) {
  const auto count = std::min(list.mentions.size(), max_listed_mentions);
  for (size_t i = 0; i < count; ++i)
    out.Add(listed_mention(places, list, list.mentions[i]));
  return static_cast<uint32_t>(list.mentions.size() - count);
}

} // namespace touchline::people
