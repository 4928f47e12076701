// What was done in a league, as the history reader finds it in the stored records.
#pragma once

#include "messages/league/administration/history.pb.h"
#include "messages/runtime/record.pb.h"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::server {

/// A match, player, set of rules or whatever else a fact is about. Null for none.
using history_value = std::shared_ptr<const google::protobuf::Message>;

template <class Message>
history_value history_copy(const Message& value) {
  return std::make_shared<const Message>(value);
}

/// The value as the type that the fact's kind gives it; an empty message for null.
template <class Message>
const Message& history_as(const history_value& value) {
  const auto* typed = dynamic_cast<const Message*>(value.get());
  return typed ? *typed : Message::default_instance();
}

/// Teams' names by key.
using history_names = std::map<std::string, std::string>;

/// One thing as it was and as it became.
struct history_fact {
  HistoryEntry::Kind kind = HistoryEntry::OTHER;
  /// Null before it was created, and after it was removed. For all kinds about one match these are
  /// Fixtures; a request has its match in `before` and itself in `after`.
  history_value before = nullptr;
  history_value after = nullptr;
  /// Key of the team that it is about, if any.
  std::string team = {};
  /// Which one of its kind: the key of a player or sponsor, the name of an account or a season.
  std::string key = {};
  std::string reason = {};
  /// Only the two teams of the match and the league's administrators may read the reason.
  bool has_private_reason = false;
  /// In a season, as they were at the time.
  std::shared_ptr<const history_names> names = nullptr;
  bool is_in_cup = false;
  /// A change of a match that follows from the entry's other facts, and is undone with them.
  bool is_consequence = false;
  /// For a fact about a cup's round: its number from 1, and its name at the time.
  std::uint32_t stage = 0;
  phrase round = {};

  /// A team's name, or its key if that is not known.
  std::string name_of(const std::string& team_key) const {
    if (!names)
      return team_key;
    const auto known = names->find(team_key);
    return known == names->end() ? team_key : known->second;
  }
};

/// Whether facts of this kind are the change of one match.
inline bool is_match_change(HistoryEntry::Kind kind) {
  return kind >= HistoryEntry::RESULT_ENTERED && kind <= HistoryEntry::MATCH_CHANGED;
}

/// Whether facts of this kind create a cup, or change its format or draws.
inline bool is_cup_change(HistoryEntry::Kind kind) {
  return kind >= HistoryEntry::CUP_CREATED && kind <= HistoryEntry::CUP_DRAW_CANCELLED;
}

struct undo_mark;

/// What one record did to a season, or one change of anything else.
struct history_entry {
  /// Later entries have larger ones.
  std::string id;
  /// Of its record.
  std::string address;
  std::uint64_t position = 0;
  /// Orders the entries of a stream.
  std::uint64_t serial = 0;
  std::int64_t handled_ms = 0;
  /// Only its `message`, `from` and `by`.
  Cause cause;
  /// Keys of the divisions that it is about; none for the whole league.
  std::vector<std::string> leagues;
  std::vector<history_fact> facts;
  /// Why, where no fact says it.
  std::string reason;
  /// Outside a season: nothing has happened to the same thing since.
  bool is_latest = false;
  /// What else the change replaced, if it is the latest: a crest, or a player before a transfer.
  history_value replaced;
  /// Of a corrected or removed result, its earlier scorers by match, if the query asks for them.
  std::map<std::uint32_t, google::protobuf::RepeatedPtrField<Goal>> former_goals;

  /// The rest is filled in when the query asks for undo commands.
  HistoryEntry::State state = HistoryEntry::IRREVERSIBLE;
  UndoCommand undo;
  phrase obstacle;
  std::shared_ptr<undo_mark> mark;
};

/// Whether a fact is a change of one match in its own right.
bool is_about_one_match(const history_fact& fact);

/// The fact that a record's other facts follow from; null if that is the change of its matches.
const history_fact* leading_fact(const history_entry& entry);

/// The kind of the fact that the entry's other facts follow from.
HistoryEntry::Kind kind_of_entry(const history_entry& entry);

} // namespace touchline::server
