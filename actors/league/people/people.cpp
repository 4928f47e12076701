#include "actors/league/people/people.hpp"

#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/event_checks.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = PeopleEvent;
using state = PeopleState;

std::optional<phrase> check_id(const std::string& pyramid, const std::string& id) {
  if (check_key("", id) && (check_account(id) || tenant_of_account(id) != pyramid))
    return phrase("people.invalid-id",
                  "\"{id}\" is neither a player's key nor an account of this league.",
                  {{"id", excerpt(id)}});
  return std::nullopt;
}

template <class Message>
std::optional<refusal> check_identities_seen(const state& now, const Message& message) {
  static constexpr field_name subject{"people.subject", "The list of merged people"};
  return check_seen_revision(
    message, [&now] { return identities_of(now).revision(); }, subject);
}

template <class Message>
std::optional<refusal> check_pair(const state& now, const Message& message) {
  for (const auto* id : {&message.person(), &message.other()})
    if (auto wrong = check_id(message.pyramid(), *id))
      return refusal{INVALID_ARGUMENT, *wrong};
  if (message.person() == message.other())
    return refusal{INVALID_ARGUMENT,
                   phrase("people.same-id", "Choose two different players or accounts.")};
  return check_identities_seen(now, message);
}

bool is_same_pair(const DifferentPeople& a, const DifferentPeople& b) {
  return a.person() == b.person() && a.other() == b.other();
}

PersonLinks change_of_links(const state& now, const event& change) {
  PersonLinks links;
  if (change.has_merged())
    *links.add_people() = change.merged();
  if (change.has_split()) {
    *links.add_people()
      = without_ids(person_with(now.links(), change.split().ids(0)), change.split());
    *links.add_people() = change.split();
  }
  *links.mutable_moves() = change.moved().moves();
  *links.mutable_first_merges() = change.first_merges();
  return links;
}

void note_first_merges(const state& now, const PersonMerge& message, int64_t time_ms,
                       event& change) {
  for (const auto* id : {&message.person(), &message.other()})
    if (person_with(now.links(), *id).ids_size() == 1
        && !std::ranges::contains(now.links().first_merges(), *id, &FirstMerge::id)) {
      auto& first = *change.add_first_merges();
      first.set_id(*id);
      first.set_time_ms(time_ms);
    }
}

DeskPeople message_to(const PeopleFollow& desk, PersonLinks links) {
  DeskPeople message;
  message.set_league(desk.league());
  message.set_season(desk.season());
  *message.mutable_links() = std::move(links);
  return message;
}

decision<event> record_and_tell_desks(const state& now, event change) {
  decision<event> result;
  const auto links = change_of_links(now, change);
  for (const auto& desk : now.desks())
    result.send(message_to(desk, links));
  result.record(std::move(change));
  return result;
}

/// A competition keeps its last two seasons: the earlier one may still have matches to play.
void add_desk(const PeopleFollow& desk, state& now) {
  auto& all = *now.mutable_desks();
  *all.Add() = desk;
  if (std::ranges::count(all, desk.league(), &PeopleFollow::league) > 2)
    all.erase(std::ranges::min_element(all, {}, [&desk](const PeopleFollow& x) {
      return std::pair{x.league() != desk.league(), x.season()};
    }));
  if (all.size() > max_following_desks)
    all.erase(all.begin());
}

} // namespace

Identities identities_of(const PeopleState& now) {
  Identities out;
  *out.mutable_people() = now.links().people();
  const person_index index{now.links()};
  for (const auto& pair : now.different())
    if (index.person_of(pair.person()) != index.person_of(pair.other()))
      *out.add_different() = pair;
  out.set_revision(content_revision(out));
  return out;
}

MergedPerson without_ids(MergedPerson person, const MergedPerson& removed) {
  auto& ids = *person.mutable_ids();
  for (const auto& id : removed.ids())
    ids.erase(std::remove(ids.begin(), ids.end(), id), ids.end());
  return person;
}

decided<event> people_register::decide(const state& now, const PersonMerge& message,
                                       const header& head) {
  if (auto wrong = check_pair(now, message))
    return tl::unexpected{*wrong};
  auto person = person_with(now.links(), message.person());
  const auto other = person_with(now.links(), message.other());
  if (person.ids(0) == other.ids(0))
    return decision<event>{}.answer_with(person);
  person.MergeFrom(other);
  if (person.ids_size() > max_person_ids)
    return refuse(CONFLICT,
                  phrase("people.too-many-ids",
                         "One person can have at most {most} player entries and accounts.",
                         {{"most", max_person_ids}}));
  if (person.ids_size() == 2 && now.links().people_size() >= max_merged_people)
    return refuse(CONFLICT, phrase("people.too-many-merged",
                                   "A league can have at most {most} merged people.",
                                   {{"most", max_merged_people}}));
  event change;
  *change.mutable_merged() = person;
  if (head.allows(5))
    note_first_merges(now, message, head.time_ms, change);
  return std::move(record_and_tell_desks(now, std::move(change)).answer_with(person));
}

decided<event> people_register::decide(const state& now, const PersonSplit& message,
                                       const header&) {
  if (auto stale = check_identities_seen(now, message))
    return tl::unexpected{*stale};
  MergedPerson named;
  *named.mutable_ids() = message.ids();
  const auto before = person_with(now.links(), named.ids().empty() ? "" : named.ids(0));
  const auto rest = without_ids(before, named);
  if (named.ids().empty() || rest.ids().empty()
      || rest.ids_size() + named.ids_size() != before.ids_size())
    return refuse(CONFLICT, phrase("people.cannot-split",
                                   "Choose some, but not all, of the player entries and accounts "
                                   "that have been merged into one person."));
  event change;
  *change.mutable_split() = named;
  return std::move(record_and_tell_desks(now, std::move(change)).answer_with(named));
}

decided<event> people_register::decide(const state& now, const PersonDistinguish& message,
                                       const header&) {
  if (auto wrong = check_pair(now, message))
    return tl::unexpected{*wrong};
  DifferentPeople pair;
  pair.set_person(std::min(message.person(), message.other()));
  pair.set_other(std::max(message.person(), message.other()));
  if (!message.forget()
      && person_with(now.links(), pair.person()).ids(0)
           == person_with(now.links(), pair.other()).ids(0))
    return refuse(CONFLICT, phrase("people.already-merged",
                                   "These two have been merged. Undo the merge first."));
  decision<event> result;
  result.answer_with(pair);
  const bool is_marked = std::ranges::any_of(
    now.different(), [&pair](const DifferentPeople& x) { return is_same_pair(x, pair); });
  if (is_marked != message.forget())
    return result;
  if (!is_marked && now.different_size() >= max_different_people)
    return refuse(CONFLICT, phrase("people.too-many-different",
                                   "A league can mark at most {most} pairs as different people.",
                                   {{"most", max_different_people}}));
  event change;
  *(is_marked ? change.mutable_distinction_forgotten() : change.mutable_distinguished()) = pair;
  return std::move(result.record(std::move(change)));
}

decided<event> people_register::decide(const state& now, const IdentitiesGet&, const header&) {
  return decision<event>{}.answer_with(identities_of(now));
}

decided<event> people_register::decide(const state& now, const PeopleFollow& message,
                                       const header&) {
  decision<event> result;
  if (std::ranges::any_of(now.desks(), [&message](const PeopleFollow& x) {
        return x.league() == message.league() && x.season() == message.season();
      }))
    return result;
  if (now.desks().empty()) {
    TransferFollow follow;
    follow.set_league(std::string{pyramid_of(message.league())});
    result.send(std::move(follow));
  }
  std::vector<const PeopleFollow*> others;
  PersonLinks sharing;
  for (const auto& desk : now.desks())
    if (desk.season() == message.season()) {
      others.push_back(&desk);
      sharing.add_leagues(desk.league());
    }
  sharing.add_leagues(message.league());
  auto everything = message_to(message, now.links());
  everything.set_whole(true);
  if (sharing.leagues_size() <= max_sharing_competitions) {
    *everything.mutable_links()->mutable_leagues() = sharing.leagues();
    for (const auto* desk : others)
      result.send(message_to(*desk, sharing));
  }
  event change;
  *change.mutable_followed() = message;
  return std::move(result.send(std::move(everything)).record(std::move(change)));
}

decided<event> people_register::decide(const state& now, const PeopleMoved& message,
                                       const header&) {
  event change;
  *change.mutable_moved() = message;
  return record_and_tell_desks(now, std::move(change));
}

void people_register::apply(state& now, const event& change) {
  auto& different = *now.mutable_different();
  switch (change.event_case()) {
    case event::kMerged:
    case event::kSplit:
    case event::kMoved:
      update_links(change_of_links(now, change), *now.mutable_links());
      break;
    case event::kDistinguished:
      *different.Add() = change.distinguished();
      break;
    case event::kDistinctionForgotten:
      different.erase(position_of_event(different, true, [&change](const DifferentPeople& x) {
        return is_same_pair(x, change.distinction_forgotten());
      }));
      break;
    case event::kFollowed:
      add_desk(change.followed(), now);
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
