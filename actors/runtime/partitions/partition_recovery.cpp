#include "actors/runtime/partitions/partition_recovery.hpp"

#include "messages/runtime/codec.hpp"
#include "messages/runtime/record.pb.h"

#include <spdlog/spdlog.h>

namespace touchline::actors {

namespace {

constexpr size_t outbox_page = 1'000;

/// A dead letter may have a mebibyte.
constexpr size_t letter_page = 64;

/// Returns nothing for a record that cannot be parsed. The entity reports that when it is loaded.
std::vector<delivery> stored_deliveries(const std::string& address, std::string_view bytes) {
  std::vector<delivery> messages;
  Record record;
  if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return messages;
  const auto cause_id = to_header(record.cause(), address).message_id();
  for (int i = 0; i < record.outgoing_size(); ++i) {
    std::shared_ptr<const google::protobuf::Message> body
      = parse_message(record.outgoing(i).message(), record.outgoing(i).body());
    if (body)
      messages.push_back(
        make_delivery(record, static_cast<size_t>(i), address, cause_id, std::move(body)));
  }
  return messages;
}

} // namespace

storage::result<void> recover_outbox(const partition_scope& scope, outbox& messages) {
  std::string after;
  for (;;) {
    const auto marks = scope.store.outbox(after, outbox_page);
    if (!marks)
      return tl::unexpected{marks.error()};
    for (const auto& mark : *marks)
      if (scope.owns(mark.address))
        if (auto recovered = recover_messages_of(scope, mark, messages); !recovered)
          return recovered;
    if (marks->size() < outbox_page)
      return {};
    after = marks->back().address;
  }
}

storage::result<void> recover_messages_of(const partition_scope& scope,
                                          const storage::outbox_mark& mark, outbox& messages) {
  const auto take_record = [&](uint64_t position, std::string_view bytes) {
    if (auto found = stored_deliveries(mark.address, bytes); !found.empty()) {
      messages.reserve(mark.address, position, found.size());
      messages.recover(std::move(found), scope.time.steady_ms());
    }
    return true;
  };
  for (auto next = mark.lowest_position;;) {
    const auto progress = scope.store.read_stream(mark.address, next, {}, take_record);
    // One damaged entity must not keep the whole partition from opening.
    if (!progress && progress.error().code == storage::error_code::damaged) {
      spdlog::error("messages from {} cannot be delivered: {}", mark.address,
                    progress.error().text);
      return {};
    }
    if (!progress)
      return tl::unexpected{progress.error()};
    if (progress->at_end)
      return {};
    next = progress->next_position;
  }
}

storage::result<void> recover_deadlines(const partition_scope& scope, deadline_notifier& deadlines,
                                        effect_reports& effects) {
  const auto& after = deadlines.unread_after();
  if (!after)
    return {};
  const auto page = scope.store.deadlines(*after, recovery_page_rows);
  if (!page)
    return tl::unexpected{page.error()};
  for (const auto& row : *page) {
    if (!scope.owns(row.address))
      continue;
    const auto stored = stored_deadline::decode(row.deadline_ms);
    deadlines.restore(row.address, stored.deadline_ms);
    // An outdated row only causes a report that was not needed.
    if (stored.has_effects)
      effects.note_stored(row.address);
  }
  deadlines.note_read(page->size() < recovery_page_rows ? std::nullopt
                                                        : std::optional{page->back().address});
  return {};
}

void recover_deadline(const storage::entity_deadline& row, deadline_notifier& deadlines,
                      effect_reports& effects) {
  const auto stored = stored_deadline::decode(row.deadline_ms);
  deadlines.set(row.address, stored.deadline_ms);
  if (stored.has_effects)
    effects.note_stored(row.address);
}

storage::result<void> recover_letters(const partition_scope& scope, letter_deadlines& letters) {
  std::string after;
  for (;;) {
    const auto page = scope.store.dead_letters(after, letter_page);
    if (!page)
      return tl::unexpected{page.error()};
    for (const auto& x : *page) {
      DeadLetter letter;
      if (!letter.ParseFromString(x.bytes) || !scope.owns(letter.to()))
        continue;
      const auto& cause = letter.cause();
      letters.add({cause.correlation(), cause.message(), letter.to(), letter.id()},
                  cause.deadline_ms());
    }
    if (page->size() < letter_page)
      return {};
    after = page->back().id;
  }
}

} // namespace touchline::actors
