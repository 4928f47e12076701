#include "actors/runtime/entities/redaction_editor.hpp"

#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/deletion.hpp"

#include <utility>

namespace touchline::actors {

namespace {

template <class Message>
bool parse_stored(Message& message, std::string_view bytes) {
  return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

} // namespace

bool is_redaction(const Record& record) {
  return record.cause().message() == number_of<EntityRedact>;
}

storage::stream_rewrite rewrite_of(const EntityRedact& request) {
  storage::stream_rewrite rewrite{
    request.address(),
    [address = request.address(), redactor = std::make_shared<const person_redactor>(request)] {
      return std::make_unique<redaction_editor>(address, redactor);
    }};
  if (request.has_tombstone_position()) {
    Record ending;
    ending.set_position(request.tombstone_position());
    ending.mutable_cause()->set_message(number_of<EntityDelete>);
    ending.set_ends_entity(true);
    rewrite.tombstone_position = ending.position();
    rewrite.tombstone_record = ending.SerializeAsString();
  }
  return rewrite;
}

redaction_editor::redaction_editor(const std::string& address,
                                   std::shared_ptr<const person_redactor> redactor)
  : address_{address},
    kind_{installed_kinds().find(kind_of(address))},
    redactor_{std::move(redactor)},
    parts_{address,
           {[people = redactor_](const message_part& part) { return people->redact(part); },
            [people = redactor_](Personal kind, std::string& text) {
              return people->redact(kind, text);
            }}} {}

void redaction_editor::begin(std::string_view snapshot) {
  if (!kind_ || !parse_stored(snapshot_, snapshot))
    return;
  rebuilt_ = kind_->create();
  has_apply_failed_ = guard_ && why_blocked(guard_->options(), address_);
  is_snapshot_outdated_ = parts_.visit_state(snapshot_.state());
}

std::optional<std::string> redaction_editor::edit_record(uint64_t position,
                                                         std::string_view bytes) {
  Record record;
  if (!parse_stored(record, bytes))
    return std::nullopt;
  const auto is_changed = redact(record);
  if (rebuilt_ && position <= snapshot_.position()) {
    is_snapshot_outdated_ = is_snapshot_outdated_ || is_changed;
    apply(record);
  }
  return is_changed ? std::optional{record.SerializeAsString()} : std::nullopt;
}

/// An erasure must not depend on `apply`. If that fails, the snapshot is left without a state, and
/// is rebuilt when the entity is loaded.
void redaction_editor::apply(const Record& record) {
  handler_call call{address_, load_key(address_)};
  has_apply_failed_
    = has_apply_failed_ || !apply_records(*kind_, rebuilt_, {&record, 1}, guard_.get(), call);
}

/// The inbox marks stay, because a restore can have corrected them.
std::optional<std::string> redaction_editor::edit_snapshot() {
  if (!rebuilt_)
    return std::nullopt;
  auto is_changed = redactor_->renamer().rename(snapshot_);
  is_changed |= snapshot_.has_calls() && redact_calls(*snapshot_.mutable_calls());
  if (is_snapshot_outdated_) {
    // Release 0.3.0 ignores the version. It refuses these bytes, but would accept an empty state.
    auto state = has_apply_failed_ ? std::string{"\xff"} : rebuilt_->save();
    is_changed = is_changed || state != snapshot_.state();
    snapshot_.set_version(has_apply_failed_ ? std::string{} : snapshot_version(*kind_));
    snapshot_.set_state(std::move(state));
  }
  return is_changed ? std::optional{snapshot_.SerializeAsString()} : std::nullopt;
}

std::optional<std::string> redaction_editor::edit_dead_letter(std::string_view bytes) {
  DeadLetter letter;
  if (!parse_stored(letter, bytes))
    return std::nullopt;
  auto is_changed = parts_.visit(letter);
  is_changed |= redactor_->renamer().rename(letter);
  is_changed |= letter.has_cause() && forget_network_address(*letter.mutable_cause());
  return is_changed ? std::optional{letter.SerializeAsString()} : std::nullopt;
}

std::optional<std::string> redaction_editor::edit_tombstone(std::string_view bytes) {
  Record record;
  if (!parse_stored(record, bytes) || !redact(record))
    return std::nullopt;
  return record.SerializeAsString();
}

bool redaction_editor::is_in_snapshot(std::string_view snapshot) {
  EntitySnapshot stored;
  return parse_stored(stored, snapshot)
         && (parts_.visit_state(stored.state()) || redactor_->renamer().rename(stored)
             || redact_calls(*stored.mutable_calls()));
}

bool redaction_editor::redact(Record& record) {
  auto is_changed = parts_.visit(record);
  is_changed |= redactor_->renamer().rename(record);
  is_changed |= record.has_cause() && forget_network_address(*record.mutable_cause());
  for (auto& sent : *record.mutable_outgoing())
    is_changed |= sent.has_flow() && forget_network_address(*sent.mutable_flow());
  is_changed |= record.has_calls() && redact_calls(*record.mutable_calls());
  return is_changed;
}

bool redaction_editor::redact_calls(CallChanges& calls) {
  auto is_changed = parts_.visit(calls);
  for (auto& call : *calls.mutable_opened())
    is_changed |= call.has_flow() && forget_network_address(*call.mutable_flow());
  return is_changed;
}

template <class Flow>
bool redaction_editor::forget_network_address(Flow& flow) const {
  if (flow.by().from().empty() || !redactor_->is_erased_id(flow.by().account()))
    return false;
  flow.mutable_by()->clear_from();
  return true;
}

} // namespace touchline::actors
