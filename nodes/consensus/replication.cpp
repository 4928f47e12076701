// implementation: what a leader sends to its members (F14). The library finds out where a member's
// log ends and says when a heartbeat is due. From there on, member_flow chooses the entries.
#include "nodes/consensus/implementation.hpp"

#include <algorithm>
#include <utility>

namespace touchline::consensus {

member_flow* implementation::flow_to(server_id to) {
  if (std::exchange(flows_term, library.current_term) != library.current_term)
    flows.clear();
  raft_index match = 0;
  if (raft_match_index(&library, to, &match) != 0)
    return nullptr;
  auto& flow = flows.try_emplace(to, options).first->second;
  flow.note_match(match, now);
  if (!can_continue_from(match))
    flow.restart();
  return &flow;
}

bool implementation::can_continue_from(uint64_t index) const {
  return index + 1 >= log.first() && (index == 0 || log.term_of(index) != 0);
}

void implementation::collect_append(server_id to, const raft_append_entries& append, effects& out) {
  append_version = append.version;
  auto* flow = flow_to(to);
  if (flow == nullptr)
    return;
  const auto previous = append.prev_log_index;
  if (can_continue_from(flow->match()) && (flow->sent() > 0 || previous == 0)) {
    send_entries(to, *flow, false, out);
    if (flow->take_heartbeat(now))
      send_append(to, flow->match(), {}, true, out);
    return;
  }
  // The library is still guessing, so entries would probably be rejected. A new leader's guess is
  // usually right, and its barrier is short and saves a round trip.
  std::vector<entry> barrier;
  if (append.n_entries > 0 && log.type_of(previous + 1) == entry_type::barrier)
    barrier = log.read(previous + 1, previous + 1, 0);
  send_append(to, previous, std::move(barrier), true, out);
}

void implementation::replicate(effects& out) {
  if (library.state != RAFT_LEADER)
    return flows.clear();
  // A member that is added again starts from scratch.
  std::erase_if(flows, [this](const auto& x) { return members.newest().find(x.first) == nullptr; });
  for (const auto& member : members.newest().servers) {
    auto* flow = member.id == options.id ? nullptr : flow_to(member.id);
    if (flow == nullptr)
      continue;
    continue_sending(member.id, *flow, false, out);
    if (const auto index = flow->take_check(now))
      send_append(member.id, *index, {}, false, out);
  }
}

void implementation::continue_sending(server_id to, member_flow& flow, bool is_hurried,
                                      effects& out) {
  if (flow.sent() > 0 && can_continue_from(flow.match()))
    send_entries(to, flow, is_hurried, out);
}

void implementation::send_entries(server_id to, member_flow& flow, bool is_hurried, effects& out) {
  for (;;) {
    const auto room = flow.room_for(log.last(), is_hurried, now);
    if (room.entries == 0)
      return;
    const auto previous = flow.sent();
    auto entries = log.read(previous + 1, previous + room.entries, room.bytes);
    if (entries.empty())
      return fail("Log entries could not be read back from disk.");
    // The library cannot take a change that is not the first entry of its message.
    entries.erase(std::find_if(entries.begin() + 1, entries.end(),
                               [](const entry& x) { return x.type == entry_type::change; }),
                  entries.end());
    size_t bytes = 0;
    for (const auto& x : entries)
      bytes += x.data->size();
    flow.note_entries(previous + entries.size(), bytes, now);
    send_append(to, previous, std::move(entries), false, out);
  }
}

void implementation::send_append(server_id to, uint64_t previous, std::vector<entry> entries,
                                 bool may_overtake, effects& out) {
  const auto term = previous >= first_fence_index ? library.current_term : log.term_of(previous);
  send({to, options.id, library.current_term, append_version,
        append_entries{previous, term, library.commit_index, std::move(entries)}},
       may_overtake, out);
}

} // namespace touchline::consensus
