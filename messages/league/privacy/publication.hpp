// The one filter for every answer and event that leaves the system: confidential fields
// (disclosure.hpp), results (published_results.hpp), names of people (shown_people.hpp) and free
// text (visibility.hpp).
#pragma once

#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/privacy/shown_people.hpp"
#include "messages/league/privacy/visibility.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace touchline {

/// What a league publishes about one entity. The defaults are the rules of a league that has set
/// none.
struct publication {
  Disclosure disclosure;
  PeopleRules people;
  /// False when the struck texts could not be read. No free text is published then.
  bool knows_struck = true;
  /// Of the entity's season. Null when unknown.
  std::shared_ptr<const copied_reasons> copied = {};
  /// Its season or league has been removed: only the league's own accounts may read it.
  bool is_removed = false;
  youth_scope youth = {};
  /// Some of the rules could not be read, and the strictest were assumed.
  bool is_assumed = false;
  /// If `disclosure` is stale: it covers only what was recorded until this time, in milliseconds
  /// since 1970.
  int64_t covers_until_ms = INT64_MAX;
  /// False if the league's choices for its competitions could not be read. No results are published
  /// then.
  bool knows_choices = true;
  /// The competition that the entity is a season or a team of. Empty for any other entity.
  std::string competition = {};
  /// The entity is one of that competition's seasons.
  bool is_season = false;
  /// See `holds_only_results`.
  bool has_only_results = false;
  /// The operator has suspended the league: only its own accounts may read it.
  bool is_suspended = false;

  /// Sets `competition` and the two flags after it for the entity at `address`. `division` is that
  /// of a team.
  void locate(std::string_view address, const std::string& division = {});

  /// What an account gets of the entity's competition. Everything, if it has none.
  Published published_to(const Grant& who, std::string_view pyramid) const;

  /// Whether the choice for the entity's competition leaves an account nothing of the entity.
  bool is_withheld_from(const Grant& who, std::string_view pyramid) const;

  text_rules texts() const { return {knows_struck ? &people : nullptr, copied.get()}; }
};

/// The rules for the events of the entity at `address`. A team's events span all its seasons, so
/// the copied reasons of its current season do not cover them.
publication for_events(publication rules, std::string_view address);

/// Whether an account may read about an entity at all. `is_public`: see `may_read`.
bool may_read_entity(const Grant& who, std::string_view pyramid, const publication& rules,
                     bool is_public);

/// Removes everything that an account may not see from an event or a public answer, and returns
/// whether there was anything. `team` is the club that the message is about when it names none.
bool filter_message(const Grant& who, std::string_view pyramid, const publication& rules,
                    google::protobuf::Message& message, const std::string& team = {});

/// Whether `filter_answer` can change the answer to a message.
bool may_filter_answer(const message_info& info);

/// Filters the serialized answer to a message. Text in answers that only the clubs concerned may
/// ask for is left alone: the message's permissions protect it.
void filter_answer(const Grant& who, const message_info& info, const message_subject& about,
                   const publication& rules, std::string& reply);

} // namespace touchline
