#include "nodes/records/open_steps.hpp"

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/records/whole_stream.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace touchline::nodes {

namespace {

using storage::result;

constexpr size_t mark_page = 1'000;
/// Marks that are read at a time for one flow. On a quiet node, that is all of them.
constexpr size_t flow_mark_page = 64;
/// A dead letter may have a mebibyte.
constexpr size_t letter_page = 64;

open_step step_of(const header& head, uint32_t number, const std::string& body) {
  return {number,
          name_of_message(number),
          body,
          head.from,
          head.to,
          head.message_id(),
          head.causation,
          head.correlation,
          head.deadline_ms,
          {}};
}

std::optional<open_step> step_of_letter(const std::string& bytes) {
  DeadLetter letter;
  if (!letter.ParseFromString(bytes))
    return std::nullopt;
  auto step
    = step_of(to_header(letter.cause(), letter.to()), letter.cause().message(), letter.body());
  step.dead_letter = letter.id();
  return step;
}

/// What an entity has received.
struct inbox {
  /// The newest message of each sender.
  std::map<std::string, uint64_t> marks;
  bool is_deleted = false;

  bool awaits(const std::string& from, uint64_t sequence) const {
    const auto seen = marks.find(from);
    return !is_deleted && (seen == marks.end() || sequence > seen->second);
  }
};

result<inbox> read_inbox(const storage::store& from, const std::string& address) {
  inbox out;
  uint64_t first = 1;
  const auto stored = from.read_snapshot(address);
  if (!stored)
    return tl::unexpected{stored.error()};
  const auto& snapshot = *stored;
  if (EntitySnapshot x; snapshot && x.ParseFromString(snapshot->bytes)) {
    for (const auto& mark : x.inbox())
      out.marks[mark.from()] = mark.sequence();
    // The snapshot's own record may be the one that ended the entity.
    first = x.position();
  }
  bool has_records = false;
  auto done = read_matching_records(from, address, first, {}, [&](const Record& x) {
    has_records = true;
    out.is_deleted = x.ends_entity();
    if (!x.cause().from().empty())
      out.marks[x.cause().from()] = x.cause().sequence();
  });
  if (done && !has_records)
    done = from.read_tombstone(address).map([&](const auto& x) { out.is_deleted = x.has_value(); });
  return done.map([&out] { return std::move(out); });
}

/// Collects the messages in outboxes that their receivers do not have. A mark lags behind the
/// acknowledgements, so the receiver's inbox decides.
class undelivered_steps {
public:
  explicit undelivered_steps(const storage::store& from) : from_{from} {}

  /// Looks at the records that contain `part`, and at the messages that `is_wanted`.
  template <class IsWanted>
  result<void> add(const storage::outbox_mark& mark, const std::string& part,
                   const IsWanted& is_wanted) {
    std::vector<std::pair<uint64_t, open_step>> sent;
    const auto& address = mark.address;
    auto done
      = read_matching_records(from_, address, mark.lowest_position, part, [&](const Record& x) {
          const auto cause_id = to_header(x.cause(), address).message_id();
          for (size_t i = 0; const auto& message : x.outgoing())
            if (const auto head = actors::make_delivery(x, i++, address, cause_id, nullptr).head;
                is_wanted(head))
              sent.emplace_back(head.sequence, step_of(head, message.message(), message.body()));
        });
    if (!done)
      return done;
    for (auto& [sequence, step] : sent) {
      auto known = inboxes_.find(step.to);
      if (known == inboxes_.end()) {
        auto read = read_inbox(from_, step.to);
        if (!read)
          return tl::unexpected{std::move(read.error())};
        known = inboxes_.emplace(step.to, std::move(*read)).first;
      }
      if (!known->second.awaits(step.from, sequence))
        continue;
      const auto handled
        = actors::is_indexed_sender(step.from)
            ? from_.find_command(step.to, actors::indexed_message_id(step.from, sequence))
            : std::optional<uint64_t>{};
      if (!handled)
        return tl::unexpected{handled.error()};
      if (!handled->has_value())
        steps.push_back(std::move(step));
    }
    return {};
  }

  std::vector<open_step> steps;

private:
  const storage::store& from_;
  std::map<std::string, inbox> inboxes_;
};

constexpr int max_outbox_scans = 8;

/// The undelivered messages of all entities. Adds the ids of all messages that it meets to `seen`.
result<std::vector<open_step>> scan_outboxes(const storage::store& from,
                                             std::set<std::string>& seen) {
  undelivered_steps found{from};
  const auto note = [&seen](const header& x) {
    seen.insert(x.message_id());
    return true;
  };
  for (std::string after;;) {
    const auto marks = from.outbox(after, mark_page);
    if (!marks)
      return tl::unexpected{marks.error()};
    for (const auto& mark : *marks)
      if (auto done = found.add(mark, {}, note); !done)
        return tl::unexpected{std::move(done.error())};
    if (marks->size() < mark_page)
      return std::move(found.steps);
    after = marks->back().address;
  }
}

result<void> add_dead_letters(const storage::store& from, std::vector<open_step>& out) {
  for (std::string after;;) {
    const auto letters = from.dead_letters(after, letter_page);
    if (!letters)
      return tl::unexpected{letters.error()};
    for (const auto& x : *letters)
      if (auto step = step_of_letter(x.bytes))
        out.push_back(std::move(*step));
    if (letters->size() < letter_page)
      return {};
    after = letters->back().id;
  }
}

/// It has no deadline, because an effect may take longer than its flow's client waits.
open_step step_of_effect(const std::string& caller, const OpenCall& call) {
  open_step step;
  step.number = call.request().number();
  step.message = name_of_message(step.number);
  step.from = caller;
  step.to = "effect";
  step.id = caller + '#' + std::to_string(call.id());
  step.causation = call.flow().causation();
  step.correlation = call.flow().correlation();
  step.is_effect = true;
  return step;
}

/// A text that sorts before `address`, with no other address between them.
std::string text_before(std::string address) {
  --address.back();
  return address.append("\xff");
}

} // namespace

std::string name_of_message(uint32_t number) {
  const auto* info = catalogue_data::find(number);
  return info ? info->name : "message " + std::to_string(number);
}

result<std::vector<open_step>> read_open_steps(const storage::store& from) {
  // A step that is handled during a scan is not open, and its own messages can be missed. So no
  // step is open only if a further scan meets no new message.
  std::set<std::string> seen;
  for (int scan = 1;; ++scan) {
    const auto seen_before = seen.size();
    auto steps = scan_outboxes(from, seen);
    if (!steps)
      return steps;
    if (!steps->empty() || seen.size() == seen_before || scan == max_outbox_scans)
      return add_dead_letters(from, *steps).map([&steps] { return std::move(*steps); });
  }
}

result<std::vector<open_step>> read_undelivered(const storage::store& from, const std::string& flow,
                                                const std::set<std::string>& senders,
                                                const std::set<std::string>& handled) {
  const auto is_wanted
    = [&](const header& x) { return x.correlation == flow && !handled.contains(x.message_id()); };
  undelivered_steps found{from};
  for (auto next = senders.begin(); next != senders.end();) {
    const auto marks = from.outbox(text_before(*next), flow_mark_page);
    if (!marks)
      return tl::unexpected{marks.error()};
    for (const auto& mark : *marks)
      if (senders.contains(mark.address))
        if (auto done = found.add(mark, flow, is_wanted); !done)
          return tl::unexpected{std::move(done.error())};
    next = marks->size() < flow_mark_page
             ? senders.end()
             : senders.upper_bound(std::max(*next, marks->back().address));
  }
  return std::move(found.steps);
}

open_step unanswered_step(const std::string& address, const Record& record) {
  auto step = step_of(to_header(record.cause(), address), record.cause().message(), {});
  step.is_unanswered = true;
  return step;
}

open_step step_of_workflow(const std::string& address, const Record& beginning) {
  auto step = step_of(to_header(beginning.cause(), address), beginning.cause().message(), {});
  step.deadline_ms = 0;
  step.is_workflow = true;
  return step;
}

result<std::vector<open_step>> read_pending_effects(const storage::store& from) {
  std::vector<open_step> steps;
  for (std::string after; !actors::installed_effects().empty();) {
    const auto rows = from.deadlines(after, mark_page);
    if (!rows)
      return tl::unexpected{rows.error()};
    for (const auto& row : *rows) {
      if (!actors::stored_deadline::decode(row.deadline_ms).has_effects)
        continue;
      auto own = read_pending_effects(from, row.address);
      if (!own)
        return own;
      std::ranges::move(*own, std::back_inserter(steps));
    }
    if (rows->size() < mark_page)
      break;
    after = rows->back().address;
  }
  return steps;
}

result<std::vector<open_step>> read_pending_effects(const storage::store& from,
                                                    const std::string& address) {
  const auto stored = from.read_snapshot(address);
  if (!stored)
    return tl::unexpected{stored.error()};
  actors::call_table calls;
  uint64_t first = 1;
  const auto& snapshot = *stored;
  if (EntitySnapshot x; snapshot && x.ParseFromString(snapshot->bytes)) {
    calls.apply(x.calls());
    first = x.position();
  }
  const auto add = [&calls](const Record& x) {
    calls.apply(x.calls());
    if (x.ends_entity())
      calls = {};
  };
  return read_matching_records(from, address, first, {}, add).map([&] {
    std::vector<open_step> steps;
    for (const auto& [id, call] : calls.open())
      if (actors::is_effect(call))
        steps.push_back(step_of_effect(address, call));
    return steps;
  });
}

result<std::optional<open_step>> read_letter_step(const storage::store& from,
                                                  const std::string& id) {
  return from.read_dead_letter(id).map(
    [](const auto& bytes) { return bytes ? step_of_letter(*bytes) : std::nullopt; });
}

} // namespace touchline::nodes
