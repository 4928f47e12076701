#include "nodes/tenants/record_renumbering.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::nodes {

namespace {

/// 0 unless the text is a number.
uint64_t number_in_id(std::string_view digits) {
  const std::string text{digits};
  uint64_t number = 0;
  const auto* end = text.data() + text.size();
  return std::from_chars(text.data(), end, number).ptr == end ? number : 0;
}

} // namespace

uint64_t record_renumbering::position(const std::string& address, uint64_t old) const {
  const auto tombstone = tombstones_.find(address);
  const auto before = tombstone == tombstones_.end() ? 0 : tombstone->second;
  return before + 1 + (old - file_.entities().at(address).head->first());
}

/// A message moves up by one place for each dropped message before it in its record.
uint64_t record_renumbering::sequence(const std::string& sender, uint64_t old) const {
  const auto& dropped = checked_.at(sender).dropped_messages;
  const auto record_start = sequence_of(sending_position(old), 0);
  const auto dropped_before
    = std::ranges::lower_bound(dropped, old) - std::ranges::lower_bound(dropped, record_start);
  return sequence_of(position(sender, sending_position(old)), 0) + (old - record_start)
         - static_cast<uint64_t>(dropped_before);
}

/// The id of a message between entities is SENDER#SEQUENCE. Any other id stays.
std::string record_renumbering::message_id(const std::string& old) const {
  const auto mark = old.rfind('#');
  if (mark == std::string::npos)
    return old;
  const auto sender = file_.entities().find(std::string_view{old}.substr(0, mark));
  const auto number = number_in_id(std::string_view{old}.substr(mark + 1));
  if (sender == file_.entities().end() || sending_position(number) < sender->second.head->first())
    return old;
  return sender->first + '#' + std::to_string(sequence(sender->first, number));
}

std::string record_renumbering::letter_id(const std::string& address,
                                          const std::string& old) const {
  const auto number = number_in_id(std::string_view{old}.substr(address.size() + 1));
  return address + '@' + std::to_string(position(address, number));
}

/// The id of a retry holds the position of its dead letter.
std::string record_renumbering::command_id(const std::string& address,
                                           const std::string& old) const {
  const auto letter = actors::letter_of_retry(address, old);
  if (!letter)
    return old;
  const auto digits = letter->size() - address.size() - 1;
  return std::string{old}.replace(actors::retry_prefix.size(), digits,
                                  letter_id(address, *letter).substr(address.size() + 1));
}

void record_renumbering::renumber(const std::string& address, Cause& cause) const {
  detach_foreign_cause(file_, cause);
  if (file_.entities().contains(cause.from()))
    cause.set_sequence(sequence(cause.from(), cause.sequence()));
  cause.set_id(actors::is_indexed_sender(cause.from())
                 ? actors::indexed_message_id(cause.from(), cause.sequence())
                 : command_id(address, cause.id()));
  cause.set_causation(message_id(cause.causation()));
}

void record_renumbering::renumber(const std::string& address, Record& record) const {
  record.set_position(position(address, record.position()));
  record.set_node(std::string{actors::loaded_record_node});
  renumber(address, *record.mutable_cause());
  if (!record.dead_letter().empty())
    record.set_dead_letter(letter_id(address, record.dead_letter()));
  auto& messages = *record.mutable_outgoing();
  messages.erase(std::remove_if(messages.begin(), messages.end(),
                                [this](const Outgoing& x) { return !file_.covers(x.to()); }),
                 messages.end());
  for (auto& x : messages)
    if (x.has_flow())
      x.mutable_flow()->set_causation(message_id(x.flow().causation()));
  for (int i = 0; i < record.calls().opened_size(); ++i)
    if (auto& call = *record.mutable_calls()->mutable_opened(i);
        actors::is_effect(call) || actors::has_waited(call)) {
      call.set_is_loaded(call.is_loaded() || actors::is_effect(call) || !file_.covers(call.to()));
      call.mutable_flow()->set_causation(message_id(call.flow().causation()));
    }
}

void record_renumbering::renumber(DeadLetter& letter) const {
  letter.set_id(letter_id(letter.to(), letter.id()));
  renumber(letter.to(), *letter.mutable_cause());
}

} // namespace touchline::nodes
