// Removes people from everything that is stored for one entity.
#pragma once

#include "actors/runtime/entities/record_parts.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "storage/archive/stream_editor.hpp"

#include <memory>
#include <optional>
#include <string>

namespace touchline::actors {

/// Whether a record says that the records before it were changed. Whoever has cached anything from
/// that stream, or copied it, must read it again from the start.
bool is_redaction(const Record& record);

/// What a request does to a store that is not in use. See `stream_rewrite::make_record`.
storage::stream_rewrite rewrite_of(const EntityRedact& request);

/// The snapshot is rebuilt from the changed records rather than edited, because a state can be
/// sorted or summed by name.
class redaction_editor final : public storage::stream_editor {
public:
  redaction_editor(const std::string& address, std::shared_ptr<const person_redactor> redactor);

  void begin(std::string_view snapshot) override;
  std::optional<std::string> edit_record(uint64_t position, std::string_view bytes) override;
  std::optional<std::string> edit_snapshot() override;
  std::optional<std::string> edit_dead_letter(std::string_view bytes) override;
  std::optional<std::string> edit_tombstone(std::string_view bytes) override;

  /// Whether a snapshot still contains any of the people.
  bool is_in_snapshot(std::string_view snapshot);

private:
  bool redact(Record& record);
  bool redact_calls(CallChanges& calls);
  void apply(const Record& record);
  template <class Flow>
  bool forget_network_address(Flow& flow) const;

  std::string address_;
  const entity_kind* kind_;
  std::shared_ptr<const person_redactor> redactor_;
  record_parts parts_;
  EntitySnapshot snapshot_;
  std::shared_ptr<handler_guard> guard_ = handler_guard::of_process();
  bool has_apply_failed_ = false;
  /// The state as of the snapshot's position; null if there is no snapshot.
  std::unique_ptr<entity> rebuilt_;
  bool is_snapshot_outdated_ = false;
};

} // namespace touchline::actors
