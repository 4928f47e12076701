// What clubs and grounds have in common: each has a key, a name, a revision and teams, and a team
// is in at most one of them.
#pragma once

#include "actors/league/league_values.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"
#include "touchline/entity.hpp"

#include <algorithm>
#include <string>

namespace touchline::actors {

/// The clubs or the grounds of a league. `Item` is Club or Ground, `key_of` the getter of its key,
/// and `Event` has the cases `saved` and `removed`.
template <class Item, auto key_of, class Event>
class team_groups {
public:
  using list = google::protobuf::RepeatedPtrField<Item>;

  /// `noun` is "club" or "ground".
  team_groups(const list& all, std::string noun) : all_{all}, noun_{std::move(noun)} {}

  /// The item with a key, if the sender of `message` saw its present revision.
  template <class Message>
  tl::expected<Item, refusal> find(const std::string& key, const Message& message) const {
    const auto at = std::ranges::find(all_, key, key_of);
    if (at == all_.end())
      return refuse(NOT_FOUND, phrase("season.club-or-ground-not-found",
                                      "{kind, select, club {The league has no club \"{key}\".} "
                                      "other {The league has no ground \"{key}\".}}",
                                      {{"kind", noun_}, {"key", excerpt(key)}}));
    if (auto stale = check_revision(message, at->revision(), at->name()))
      return tl::unexpected{*stale};
    return *at;
  }

  /// The key of a new item: `wanted`, or a free one that is made from its name.
  tl::expected<std::string, refusal> new_key(const std::string& wanted, const std::string& name,
                                             int limit) const {
    if (all_.size() >= limit)
      return refuse(INVALID_ARGUMENT,
                    phrase("season.too-many-clubs-or-grounds",
                           "{kind, select, club {A league can have at most {most} clubs.} other {A "
                           "league can have at most {most} grounds.}}",
                           {{"kind", noun_}, {"most", limit}}));
    if (wanted.empty())
      return free_key(league::team_key(name));
    if (auto wrong = check_key(is_club() ? club_key : field_names::ground_id, wanted))
      return refuse(INVALID_ARGUMENT, *wrong);
    if (has(wanted))
      return refuse(
        ALREADY_EXISTS,
        phrase("season.club-or-ground-key-taken",
               "{kind, select, club {The league already has a club with the key \"{key}\".} other "
               "{The league already has a ground with the ID \"{key}\".}}",
               {{"kind", noun_}, {"key", wanted}}));
    return wanted;
  }

  /// Records an item with its next revision, takes its teams from the others, and answers with it.
  decided<Event> save(Item item) const {
    for (const auto& wrong :
         {check_name(is_club() ? club_name : field_names::ground_name, item.name()),
          check_team_ids(item.teams())})
      if (wrong)
        return refuse(INVALID_ARGUMENT, *wrong);
    decision<Event> result;
    for (const auto& other : all_) {
      if (key(other) == key(item)) {
        if (other.SerializeAsString() == item.SerializeAsString())
          return decision<Event>{}.answer_with(item);
        continue;
      }
      if (is_same_name(other.name(), item.name()))
        return refuse(ALREADY_EXISTS,
                      phrase("season.club-or-ground-name-taken",
                             "{kind, select, club {The league already has a club called {name}.} "
                             "other {The league already has a ground called {name}.}}",
                             {{"kind", noun_}, {"name", other.name()}}));
      if (!overlaps(other, item))
        continue;
      auto rest = other;
      remove_all(*rest.mutable_teams(), item.teams());
      if constexpr (requires { item.officials(); })
        remove_all(*rest.mutable_officials(), item.officials());
      result.record(saved(std::move(rest)));
    }
    result.record(saved(std::move(item)));
    return std::move(result.answer_with(result.events.back().saved()));
  }

  /// Gives a team that was carried into the league its new id. If that id is in use already, the
  /// team stays where the new id is.
  decision<Event> rename_team(const std::string& old_id, const std::string& new_id) const {
    const auto has_new
      = [&new_id](const Item& x) { return std::ranges::count(x.teams(), new_id) > 0; };
    const auto is_placed = std::ranges::any_of(all_, has_new);
    decision<Event> result;
    for (const auto& item : all_) {
      if (old_id == new_id || std::ranges::count(item.teams(), old_id) == 0)
        continue;
      auto changed = item;
      const auto at = std::ranges::find(*changed.mutable_teams(), old_id);
      if (is_placed)
        changed.mutable_teams()->erase(at);
      else
        *at = new_id;
      result.record(saved(std::move(changed)));
    }
    return result;
  }

  /// Records that an item is gone, and answers with it.
  static decided<Event> remove(const Item& item) {
    Event event;
    *event.mutable_removed() = item;
    return decision<Event>{}.record(std::move(event)).answer_with(item);
  }

  /// Applies an event to the list, and to the highest revision of a removed item.
  static uint32_t apply(list& all, uint32_t removed_revision, const Event& event) {
    const auto& item = event.has_saved() ? event.saved() : event.removed();
    const auto at = std::ranges::find(all, key(item), key_of);
    if (event.has_saved())
      (at == all.end() ? *all.Add() : *at) = item;
    else if (at != all.end())
      all.erase(at);
    return std::max(removed_revision, event.removed().revision());
  }

private:
  static constexpr field_name club_key{"season.club-key", "The club's key"};
  static constexpr field_name club_name{"season.club-name", "The club's name"};

  bool is_club() const { return noun_ == "club"; }

  static const std::string& key(const Item& item) { return (item.*key_of)(); }

  /// Whether two items have a team or an official in common.
  static bool overlaps(const Item& a, const Item& b) {
    const auto intersect = [](const text_list& x, const text_list& y) {
      return std::ranges::find_first_of(x, y) != x.end();
    };
    if constexpr (requires { a.officials(); })
      if (intersect(a.officials(), b.officials()))
        return true;
    return intersect(a.teams(), b.teams());
  }

  static Event saved(Item item) {
    item.set_revision(item.revision() + 1);
    Event event;
    *event.mutable_saved() = std::move(item);
    return event;
  }

  bool has(const std::string& wanted) const {
    return std::ranges::find(all_, wanted, key_of) != all_.end();
  }

  /// A renamed item keeps its key, so a new name may give a key that is taken.
  std::string free_key(const std::string& stem) const {
    constexpr size_t longest_stem = 58;
    auto out = stem;
    for (int n = 2; has(out); ++n)
      out = stem.substr(0, longest_stem).append("-").append(std::to_string(n));
    return out;
  }

  const list& all_;
  std::string noun_;
};

} // namespace touchline::actors
