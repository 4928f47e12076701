#include "actors/runtime/workflows/workflow_history.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/workflows/workflow_events.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::actors {

namespace {

/// Adds a record's turns, the last one first. Returns whether the journal begins in it.
bool add_turns_in_reverse(const Record& record, std::vector<WorkflowTurn>& turns) {
  for (const auto& bytes : record.event() | std::views::reverse) {
    WorkflowEvent event;
    if (!event.ParseFromString(bytes) || !event.has_turn())
      continue;
    turns.push_back(event.turn());
    turns.append_range(event.rewind().journal() | std::views::reverse);
    if (turns.back().input().kind() == WorkflowInput::START)
      return true;
  }
  return false;
}

} // namespace

tl::expected<std::vector<WorkflowTurn>, refusal> read_last_journal(const storage::store& from,
                                                                   const std::string& address,
                                                                   uint64_t position) {
  std::vector<WorkflowTurn> turns;
  for (auto at = position; at > 0; --at) {
    const auto bytes = from.read_record(address, at);
    if (!bytes)
      return tl::unexpected{to_refusal(bytes.error())};
    if (!*bytes && at == position)
      return refuse(UNAVAILABLE, "The last step of " + address
                                   + " is still being stored. Retry in a few seconds.");
    Record record;
    if (!*bytes || !record.ParseFromString(**bytes))
      return refuse(DAMAGED,
                    "Record " + std::to_string(at) + " of " + address + " cannot be read.");
    if (add_turns_in_reverse(record, turns))
      break;
  }
  std::ranges::reverse(turns);
  return turns;
}

tl::expected<WorkflowRerun, refusal> with_last_journal(const WorkflowRerun& message,
                                                       const storage::store& from,
                                                       const std::string& address,
                                                       uint64_t position,
                                                       const google::protobuf::Message& state) {
  auto filled = message;
  filled.clear_journal();
  if (!has_failed(dynamic_cast<const WorkflowState&>(state).stage()))
    return filled;
  return read_last_journal(from, address, position).map([&filled](const auto& turns) {
    filled.mutable_journal()->Add(turns.begin(), turns.end());
    return std::move(filled);
  });
}

} // namespace touchline::actors
