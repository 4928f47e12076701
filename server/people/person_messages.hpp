// People and mentions as the API and the commands show them to an administrator.
#pragma once

#include "messages/league/privacy/person_queries.hpp"
#include "server/people/mention_places.hpp"
#include "server/people/mentions.hpp"

#include <nlohmann/json.hpp>

namespace touchline::people {

/// "2026-11-22" in a time zone; empty for 0.
std::string day_text(int64_t ms, const std::string& time_zone);

ListedPerson listed_person(const people_directory& directory, const person& who);

/// All of a message's fields, including empty ones.
nlohmann::json fields_json(const google::protobuf::Message& message);

/// Adds the first `max_listed_mentions` of the list, and returns the number of the others.
uint32_t list_mentions(place_reader& places, const mention_list& list,
                       google::protobuf::RepeatedPtrField<PersonMention>& out);

template <class Texts>
void add_texts(google::protobuf::RepeatedPtrField<std::string>* field, const Texts& texts) {
  field->Add(texts.begin(), texts.end());
}

} // namespace touchline::people
