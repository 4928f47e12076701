// Finds every message and text in an entity's records, whose bodies are stored as bytes.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/personal_fields.hpp"
#include "messages/runtime/record.pb.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <unordered_map>

namespace touchline::actors {

/// `part` and `text` return whether they changed what they were given.
struct stored_visitor {
  part_visitor part;
  /// Gets error texts as FREE_TEXT, and bodies of unknown type as DERIVED_TEXT.
  std::function<bool(Personal kind, std::string& text)> text;
  /// If it is set, it gets a message's bytes first, and can save parsing them by returning false.
  std::function<bool(const google::protobuf::Descriptor& type, std::string_view bytes)> wants = {};
};

/// Visits one entity's stored values. Each `visit` returns whether the value was changed.
class record_parts {
public:
  record_parts(const std::string& address, stored_visitor visitor);

  /// Records must come in order, because only a command's own record gives its answer's type.
  bool visit(Record& record);
  bool visit(DeadLetter& letter);
  bool visit(CallChanges& calls);

  /// Visits a copy of a snapshot's state.
  bool visit_state(const std::string& state);

private:
  /// `type` is null if it is not known.
  bool is_wanted(const google::protobuf::Descriptor* type, std::string_view bytes) const;
  bool visit_body(std::unique_ptr<google::protobuf::Message> message, std::string& bytes);
  bool visit_answer(uint32_t number, StoredAnswer& answer);

  /// Null for a kind that this application does not have.
  std::unique_ptr<entity> prototype_;
  const google::protobuf::Descriptor* event_type_ = nullptr;
  /// The account whose entity this is, if it is one.
  std::string owner_;
  stored_visitor visitor_;
  /// The message numbers of the commands that have not been answered yet.
  std::unordered_map<std::string, uint32_t> deferred_;
};

/// The text fields without a `personal` class that the installed application can store.
std::set<std::string> unclassified_stored_fields();

} // namespace touchline::actors
