#include "server/history/people_entries.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

bool is_merge(const history_fact& fact) {
  return history_as<MergedPerson>(fact.after).ids_size()
         > history_as<MergedPerson>(fact.before).ids_size();
}

/// The ids that a person gained or lost.
MergedPerson changed_ids(const history_fact& fact) {
  const auto& before = history_as<MergedPerson>(fact.before);
  const auto& after = history_as<MergedPerson>(fact.after);
  return is_merge(fact) ? actors::without_ids(after, before) : actors::without_ids(before, after);
}

MergedPerson with_sorted_ids(MergedPerson person) {
  std::ranges::sort(*person.mutable_ids());
  return person;
}

bool is_still_one_person(const actors::PeopleState& state, const MergedPerson& person) {
  return std::ranges::is_permutation(actors::person_with(state.links(), person.ids(0)).ids(),
                                     person.ids());
}

} // namespace

void note_people_event(change_stream& stream, const actors::PeopleState& before,
                       const actors::PeopleEvent& event) {
  if (event.has_merged() || event.has_split()) {
    const auto& changed = event.has_merged() ? event.merged() : event.split();
    const auto earlier = actors::person_with(before.links(), changed.ids(0));
    const auto& id = earlier.ids(0);
    const bool has_id = std::ranges::count(changed.ids(), id) > 0;
    stream.note({HistoryEntry::PERSON_MERGED,
                 history_copy(earlier),
                 history_copy(has_id ? changed : actors::without_ids(earlier, changed)),
                 {},
                 id},
                {}, compared_as<MergedPerson>(with_sorted_ids));
  } else if (event.has_distinguished() || event.has_distinction_forgotten()) {
    const bool is_new = event.has_distinguished();
    const auto& pair = is_new ? event.distinguished() : event.distinction_forgotten();
    stream.note({HistoryEntry::PEOPLE_DISTINGUISHED,
                 is_new ? nullptr : history_copy(pair),
                 is_new ? history_copy(pair) : nullptr,
                 {},
                 pair.person() + ' ' + pair.other()},
                {});
  }
}

bool is_about_people(const history_fact& fact) {
  return fact.kind == HistoryEntry::PERSON_MERGED
         || fact.kind == HistoryEntry::PEOPLE_DISTINGUISHED;
}

std::array<std::string, 2> ids_in(const history_fact& fact) {
  if (fact.kind == HistoryEntry::PERSON_MERGED)
    return {fact.key, changed_ids(fact).ids(0)};
  const auto& pair = history_as<DifferentPeople>(fact.after ? fact.after : fact.before);
  return {pair.person(), pair.other()};
}

void offer_people_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                       const actors::PeopleState& state) {
  const auto offer = [&](auto command) {
    command.set_pyramid(tenant);
    command.set_revision(actors::identities_of(state).revision());
    if (const auto tried = actors::people_register::decide(state, command, {}); !tried)
      return note_overtaken(entry, tried.error().text);
    offer_undo(entry, command);
  };
  const auto [person, other] = ids_in(fact);
  if (fact.kind == HistoryEntry::PEOPLE_DISTINGUISHED) {
    PersonDistinguish command;
    command.set_person(person);
    command.set_other(other);
    command.set_forget(fact.after != nullptr);
    return offer(command);
  }
  const auto changed = changed_ids(fact);
  if (!is_still_one_person(state, history_as<MergedPerson>(fact.after))
      || (!is_merge(fact) && !is_still_one_person(state, changed)))
    return note_overtaken(entry, {});
  if (is_merge(fact)) {
    PersonSplit command;
    *command.mutable_ids() = changed.ids();
    return offer(command);
  }
  PersonMerge command;
  command.set_person(person);
  command.set_other(other);
  offer(command);
}

phrase people_sentence(const history_fact& fact) {
  const auto ids = ids_in(fact);
  const phrase_parameter person{"person", fact.name_of(ids[0])};
  const phrase_parameter other{"other", fact.name_of(ids[1])};
  if (fact.kind == HistoryEntry::PERSON_MERGED)
    return is_merge(fact)
             ? phrase("history.people-merged", "{other} was merged with {person}", {other, person})
             : phrase("history.people-split", "{other} was separated from {person}",
                      {other, person});
  if (fact.after)
    return phrase("history.people-different",
                  "{person} and {other} were marked as different people", {person, other});
  return phrase("history.people-not-different",
                "{person} and {other} are no longer marked as different people", {person, other});
}

} // namespace touchline::server
