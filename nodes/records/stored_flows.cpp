#include "nodes/records/stored_flows.hpp"

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/client.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/message_rules.hpp"
#include "nodes/records/whole_stream.hpp"
#include "nodes/records/workflow_flows.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>

namespace touchline::nodes {

namespace {

using storage::result;
using visitor = std::function<void(const std::string& address, const Record& record)>;

constexpr size_t address_page = 1'000;

/// How often a flow is read again if it has moved on meanwhile.
constexpr int max_flow_readings = 8;

/// Visits the records of all entities that have `part` in their bytes.
result<void> visit_all(const storage::store& from, const std::string& part, const visitor& visit) {
  std::string after;
  for (;;) {
    auto addresses = from.addresses({}, after, address_page);
    if (!addresses)
      return tl::unexpected{addresses.error()};
    for (auto& address : *addresses)
      if (auto done = read_matching_records(from, address, 1, part,
                                            [&](const Record& x) { visit(address, x); });
          !done)
        return done;
    if (addresses->size() < address_page)
      return {};
    after = addresses->back();
  }
}

/// Visits the records in a range that have `part` in their bytes.
result<void> visit_range(const storage::store& from, const storage::record_range& range,
                         const std::string& part, const visitor& visit) {
  Record record;
  for (auto next = range.first; next <= range.last;) {
    const auto progress = from.read_stream(
      range.address, next, {.max_records = range.last - next + 1},
      [&](uint64_t position, std::string_view bytes) {
        if (position <= range.last && bytes.find(part) != std::string_view::npos
            && record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
          visit(range.address, record);
        return position < range.last;
      });
    if (!progress)
      return tl::unexpected{progress.error()};
    if (progress->at_end)
      break;
    next = progress->next_position;
  }
  return {};
}

// -- summaries ------------------------------------------------------------------------------------

/// Collects the summaries of flows, record by record.
class summaries {
public:
  void add(const std::string& address, const Record& record) {
    const auto& cause = record.cause();
    auto& summary = flows[cause.correlation()];
    if (record.deferred())
      deferred_[{address, cause.id()}] = {record.position(), unanswered_step(address, record)};
    for (const auto& late : record.late_answer())
      deferred_.erase({address, late.id()});
    summary.ended_ms = std::max(summary.ended_ms, record.handled_ms());
    if (cause.causation().empty()) {
      summary.message = name_of_message(cause.message());
      summary.began_ms = cause.time_ms();
    }
    // A command that was retried began anew.
    summary.deadline_ms = std::max(summary.deadline_ms, cause.deadline_ms());
    if (!record.dead_letter().empty()) {
      set_aside_[record.dead_letter()]
        = {cause.correlation(), {name_of_message(cause.message()), address, record.dead_letter()}};
      return;
    }
    ++summary.handled;
    if (begins_workflow_run(address, record))
      workflows_[cause.correlation()].insert(address);
    if (auto part = rules_.flow_begun_by(cause.message(), !cause.from().empty()))
      summary.parts.push_back(std::move(*part));
    if (cause.from().empty())
      if (auto letter = actors::letter_of_retry(address, cause.id()))
        settled_.insert(std::move(*letter));
  }

  /// Adds what waits. What was set aside, and neither waits nor was handled, is lost.
  result<void> end(const storage::store& from, std::vector<open_step> open) {
    for (auto& step : open) {
      settled_.insert(step.dead_letter);
      flows[step.correlation].open.push_back(std::move(step));
    }
    for (auto& [letter, step] : set_aside_)
      if (!settled_.contains(letter))
        flows[step.first].lost.push_back(std::move(step.second));
    for (auto& [id, summary] : flows)
      summary.id = id;
    return add_unanswered(from).and_then([&] { return add_open_workflows(from); });
  }

  std::map<std::string, flow_summary> flows;

private:
  /// Where a message is still on its way, that is the better explanation. The answer can belong to
  /// another flow; the command's id then leads to a later record.
  result<void> add_unanswered(const storage::store& from) {
    for (auto& [command, x] : deferred_) {
      auto& [position, step] = x;
      auto& open = flows[step.correlation].open;
      if (!open.empty() && !open.back().is_unanswered)
        continue;
      const auto found = from.find_command(step.to, step.id);
      if (!found)
        return tl::unexpected{found.error()};
      if (*found == position)
        open.push_back(std::move(step));
    }
    return {};
  }

  /// Any other open step explains better what a flow is waiting for.
  result<void> add_open_workflows(const storage::store& from) {
    for (const auto& [id, addresses] : workflows_) {
      auto& open = flows[id].open;
      if (!open.empty())
        continue;
      for (const auto& address : addresses) {
        auto found = read_open_workflow(from, address);
        if (!found)
          return tl::unexpected{std::move(found.error())};
        if (auto& step = *found; step && step->correlation == id)
          open.push_back(std::move(*step));
      }
    }
    return {};
  }

  /// By flow: the workflows that it has started or run again.
  std::map<std::string, std::set<std::string>> workflows_;
  /// By address and id: the position of the command, and its step.
  std::map<std::pair<std::string, std::string>, std::pair<uint64_t, open_step>> deferred_;
  const message_rules& rules_ = extension<message_rules>();
  /// By id of the dead letter: the flow and the step.
  std::map<std::string, std::pair<std::string, lost_step>> set_aside_;
  /// Dead letters that are there still, or were handled.
  std::set<std::string> settled_;
};

// -- the order of steps ---------------------------------------------------------------------------

/// A step before it has its place, and its sequence at its sender.
struct loose_step {
  uint64_t sequence = 0;
  flow_step step;
};

loose_step loose_step_of(const std::string& address, const Record& record) {
  const auto& cause = record.cause();
  auto head = to_header(cause, address);
  return {head.sequence,
          {head.message_id(), cause.causation(), name_of_message(cause.message()), cause.from(),
           address, record.position(), record.handled_ms(), record.node(), 0, 0,
           record.dead_letter()}};
}

/// Puts each step behind the one that caused it, generation by generation.
class step_order {
public:
  explicit step_order(std::vector<loose_step> all) {
    std::ranges::stable_sort(all, {}, [](const loose_step& x) {
      return std::tuple{x.step.from, x.sequence, x.step.handled_ms, x.step.at, x.step.position};
    });
    for (auto& x : all)
      by_cause_[x.step.causation].push_back(std::move(x.step));
  }

  std::vector<flow_step> take() {
    // First what nothing caused; then what was caused by something that is not recorded.
    for (add_roots({}); !by_cause_.empty(); add_roots(first_orphans()))
      continue;
    return std::move(ordered_);
  }

private:
  /// The cause of steps whose own cause is none of the steps that are left.
  std::string first_orphans() const {
    std::set<std::string> left;
    for (auto& [cause, steps] : by_cause_)
      for (auto& x : steps)
        left.insert(x.id);
    for (auto& [cause, steps] : by_cause_)
      if (!left.contains(cause))
        return cause;
    return by_cause_.begin()->first;
  }

  void add_roots(const std::string& cause) {
    auto next = ordered_.size();
    add_caused(cause, next, 0);
    for (auto i = next; i < ordered_.size(); ++i)
      if (ordered_[i].depth == 0)
        ordered_[i].cause = i;
    for (; next < ordered_.size(); ++next)
      add_caused(std::string{ordered_[next].id}, next, ordered_[next].depth + 1);
  }

  void add_caused(const std::string& cause, size_t index, unsigned depth) {
    auto found = by_cause_.extract(cause);
    if (!found)
      return;
    for (auto& x : found.mapped()) {
      x.cause = index;
      x.depth = depth;
      ordered_.push_back(std::move(x));
    }
  }

  std::map<std::string, std::vector<flow_step>> by_cause_;
  std::vector<flow_step> ordered_;
};

// -- one flow -------------------------------------------------------------------------------------

/// Where a flow's records are; nothing if a node of release 0.2.0, which has no index, leads a
/// partition.
using flow_ranges = std::optional<std::vector<storage::record_range>>;

result<flow_ranges> find_ranges(const storage::store& from, const std::string& id) {
  auto found = from.find_flow(id, max_flow_steps);
  if (!found && found.error().code == storage::error_code::incompatible)
    return std::nullopt;
  return std::move(found).map([](auto x) { return flow_ranges{std::move(x)}; });
}

/// The records of one flow.
class flow_records {
public:
  flow_records(const storage::store& from, const std::string& id) : from_{from}, id_{id} {}

  result<void> read(const flow_ranges& ranges) {
    const visitor add = [this](const std::string& address, const Record& x) {
      if (x.cause().correlation() != id_)
        return;
      summary_.add(address, x);
      steps_.push_back(loose_step_of(address, x));
      note_effects(address, x);
    };
    if (!ranges)
      return visit_all(from_, id_, add);
    for (const auto& range : *ranges)
      if (auto done = visit_range(from_, range, id_, add); !done)
        return done;
    return {};
  }

  /// Only an entity that took part in a flow can send one of its messages.
  result<std::vector<open_step>> undelivered() const {
    std::set<std::string> entities;
    std::set<std::string> handled;
    for (const auto& x : steps_) {
      entities.insert(x.step.at);
      if (!x.step.from.empty())
        handled.insert(x.step.id);
    }
    auto open = read_undelivered(from_, id_, entities, handled);
    if (!open)
      return open;
    for (const auto& [caller, calls] : effect_calls_) {
      auto pending = read_pending_effects(from_, caller);
      if (!pending)
        return pending;
      std::ranges::copy_if(*pending, std::back_inserter(*open),
                           [this](const open_step& x) { return x.correlation == id_; });
    }
    return open;
  }

  /// Adds the flow's dead letters to `open`, unless they are there already. To be called once.
  result<flow_summary> take_summary(std::vector<open_step> open) {
    std::set<std::string> letters;
    for (const auto& x : steps_)
      letters.insert(x.step.dead_letter);
    letters.erase("");
    for (const auto& x : open)
      letters.erase(x.dead_letter);
    for (const auto& id : letters) {
      auto stored = read_letter_step(from_, id);
      if (!stored)
        return tl::unexpected{std::move(stored.error())};
      if (auto& letter = *stored)
        open.push_back(std::move(*letter));
    }
    return summary_.end(from_, std::move(open)).map([this] {
      return std::move(summary_.flows[id_]);
    });
  }

  std::vector<flow_step> take_steps() { return step_order{std::move(steps_)}.take(); }

private:
  /// An effect's result is recorded without a sender, so the last step gets one here.
  void note_effects(const std::string& address, const Record& record) {
    if (const auto own = effect_calls_.find(address);
        own != effect_calls_.end() && own->second.contains(record.calls().ended().id())
        && record.cause().message() == number_of<EntityReply>)
      steps_.back().step.from = "effect";
    for (const auto& call : record.calls().opened())
      if (actors::is_effect(call))
        effect_calls_[address].insert(call.id());
  }

  const storage::store& from_;
  const std::string& id_;
  /// The ids of the flow's calls of effects, by caller.
  std::map<std::string, std::set<uint64_t>> effect_calls_;
  summaries summary_;
  std::vector<loose_step> steps_;
};

result<flow_story> read_story(const storage::store& from, const std::string& id,
                              const flow_ranges& ranges) {
  flow_records records{from, id};
  return records.read(ranges)
    .and_then([&] { return records.undelivered(); })
    .and_then([&](auto open) { return records.take_summary(std::move(open)); })
    .map([&](auto summary) {
      return flow_story{std::move(summary), records.take_steps()};
    });
}

} // namespace

std::string_view name_of(flow_state state) {
  switch (state) {
    case flow_state::running:
      return "running";
    case flow_state::overdue:
      return "overdue";
    default:
      return "completed";
  }
}

flow_state flow_summary::state_at(int64_t now_ms) const {
  if (open.empty())
    return flow_state::completed;
  auto late = std::ranges::any_of(
    open, [now_ms](const open_step& x) { return x.deadline_ms > 0 && x.deadline_ms < now_ms; });
  return late ? flow_state::overdue : flow_state::running;
}

result<std::map<std::string, flow_summary>> read_flows(const storage::store& from) {
  summaries all;
  auto done = visit_all(
    from, {}, [&all](const std::string& address, const Record& x) { all.add(address, x); });
  if (!done)
    return tl::unexpected{done.error()};
  auto open = read_open_steps(from);
  if (!open)
    return tl::unexpected{open.error()};
  auto effects = read_pending_effects(from);
  if (!effects)
    return tl::unexpected{effects.error()};
  std::ranges::move(*effects, std::back_inserter(*open));
  return all.end(from, std::move(*open)).map([&all] { return std::move(all.flows); });
}

result<flow_story> read_flow(const storage::store& from, const std::string& id) {
  auto ranges = find_ranges(from, id);
  for (int reading = 1; ranges; ++reading) {
    auto story = read_story(from, id, *ranges);
    if (!story || story->steps.empty()
        || !std::ranges::all_of(story->summary.open, &open_step::is_unanswered)
        || reading == max_flow_readings)
      return story;
    // A step that was handled after the look-up is neither in the story nor open.
    auto again = find_ranges(from, id);
    if (again && *again == *ranges)
      return story;
    ranges = std::move(again);
  }
  return tl::unexpected{std::move(ranges.error())};
}

result<flow_summary> read_flow_summary(const storage::store& from, const std::string& id,
                                       std::vector<open_step> open) {
  flow_records records{from, id};
  return from.find_flow(id, max_flow_steps)
    .and_then([&](auto ranges) { return records.read(flow_ranges{std::move(ranges)}); })
    .and_then([&] { return records.take_summary(std::move(open)); });
}

std::string no_such_flow(const std::string& id) {
  return "There is no flow \"" + excerpt(id)
         + "\". If the setting keep-ids-days is used, the ID may have expired.";
}

std::string flow_name(const std::string& message) {
  for (auto& x : catalogue_data::flows())
    if (!x.steps.empty() && x.steps.front() == message)
      return x.name;
  return message;
}

} // namespace touchline::nodes
