#include "nodes/simulation/kit/determinism_check.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/simulation/kit/shifted_clocks.hpp"

#include <fmt/format.h>

#include <bit>
#include <memory>
#include <stdexcept>
#include <utility>

namespace touchline::simulated {

namespace {

/// The first calls of a handler are repeated more often, so that a random choice between two
/// results is found in a short test.
constexpr uint64_t thorough_calls = 4;
constexpr size_t thorough_repeats = 24;
constexpr size_t usual_repeats = 2;

/// Calls that are kept for `finish`: for each handler, and in bytes of all their states.
constexpr uint64_t max_kept_calls = 64;
constexpr size_t max_kept_bytes = size_t{64} << 20;

/// Each check of a workflow replays its journal. Beyond this length, it is checked only when the
/// length has doubled, so that the total cost stays linear.
constexpr size_t always_checked_turns = 32;

bool is_worth_checking(const actors::entity& live) {
  const auto* workflow = dynamic_cast<const WorkflowState*>(&live.state_message());
  const auto turns
    = workflow ? static_cast<size_t>(workflow->journal_size() + workflow->queue_size()) : 0;
  return turns <= always_checked_turns || std::has_single_bit(turns);
}

/// Decades forward and back in turn, so that a comparison with a simulated time changes its result.
/// Every unit from days to nanoseconds changes too.
std::chrono::nanoseconds shift_of_round(size_t round) {
  using namespace std::chrono;
  constexpr auto step = days{37} + hours{7} + minutes{11} + nanoseconds{13'123'456'789};
  const auto shift = years{30} + step * static_cast<int64_t>(round + 1);
  return round % 2 == 0 ? shift : -shift;
}

void append_field(std::string& out, std::string_view bytes) {
  out += fmt::format("{}:{}", bytes.size(), bytes);
}

/// The order of a map's entries in a serialized reply is arbitrary, and must not count.
std::string stable_reply(uint32_t number, const std::string& bytes) {
  const auto* info = catalogue_data::find(number);
  if (!info || !info->reply_descriptor)
    return bytes;
  const std::unique_ptr<google::protobuf::Message> reply{
    google::protobuf::MessageFactory::generated_factory()
      ->GetPrototype(info->reply_descriptor)
      ->New()};
  return reply->ParseFromString(bytes) ? stable_bytes(*reply) : bytes;
}

/// "bank.Event (credited)": the type, with the fields of its oneofs that are set.
std::string name_of_event(const google::protobuf::Message& event) {
  const auto& type = *event.GetDescriptor();
  std::string name{type.full_name()};
  for (int i = 0; i < type.real_oneof_decl_count(); ++i)
    if (const auto* field
        = event.GetReflection()->GetOneofFieldDescriptor(event, type.oneof_decl(i)))
      name += fmt::format(" ({})", field->name());
  return name;
}

constexpr std::string_view exception_part = "exceptions";
constexpr std::string_view state_part = "states";

} // namespace

std::string determinism_check::recorded_call::handler() const {
  if (kind->workflow)
    return fmt::format(R"(The workflow "{}", up to its turn for {},)", kind->name, subject);
  return fmt::format(R"(`{}` of "{}" for {})", function, kind->name, subject);
}

decision_result determinism_check::decide(const actors::entity_kind& kind, actors::entity& live,
                                          const header& head, uint32_t number,
                                          const std::string& subject, const decide_call& call) {
  if (!is_worth_checking(live))
    return call(live);
  recorded_call recorded{
    &kind,
    "decide",
    subject,
    live.save(),
    [this, call, number](actors::entity& x) { return effects_of(call(x), number); },
    {}};
  decision_result result;
  try {
    result = call(live);
  } catch (...) {
    recorded.expected = {{exception_part, "thrown"}};
    check(std::move(recorded));
    throw;
  }
  if (result && result->deferred)
    deferred_[head.id] = number;
  recorded.expected = effects_of(result, number);
  check(std::move(recorded));
  return result;
}

void determinism_check::apply(const actors::entity_kind& kind, actors::entity& live,
                              const std::vector<std::string>& events) {
  // A workflow's events are applied by the runtime's own code.
  if (kind.workflow)
    return live.apply_decided();
  auto state = live.save();
  bool is_explained = false;
  recorded_call last;
  for (const auto& event : events) {
    const auto parsed = live.event_message(event);
    if (!parsed)
      throw std::runtime_error{"An event cannot be read back. Its string fields must be UTF-8."};
    last = {&kind,
            "apply",
            "the event " + name_of_event(*parsed),
            std::move(state),
            [event](actors::entity& x) {
              x.apply(event);
              return effects{{state_part, x.save()}};
            },
            {}};
    last.expected = run_on_copy(last);
    check(last);
    is_explained = is_explained || findings_.contains(last.handler());
    state = last.expected[state_part];
    if (last.expected.contains(exception_part))
      break;
    if (!kind.create()->load(state))
      throw std::runtime_error{"The state cannot be read back. Its string fields must be UTF-8."};
  }
  live.apply_decided();
  if (!is_explained && last.kind && live.save() != state)
    report_difference(last, state_part);
}

std::vector<std::string> determinism_check::finish() {
  for (const auto& call : kept_)
    repeat(call, 0);
  std::vector<std::string> out;
  for (const auto& [handler, finding] : findings_)
    out.push_back(finding);
  return out;
}

determinism_check::effects determinism_check::effects_of(const decision_result& result,
                                                         uint32_t number) const {
  effects out;
  auto& answers = out["answers"];
  const auto add_refusal = [&answers](const refusal& x) {
    append_field(answers, fmt::format("{} {}", static_cast<int>(x.code), x.text));
  };
  if (!result) {
    add_refusal(result.error());
    return out;
  }
  append_field(answers, result->deferred ? "deferred" : "decided");
  append_field(answers, stable_reply(number, result->reply));
  if (result->ends_entity)
    out["deletions"] = "deleted";
  if (result->refused)
    add_refusal(*result->refused);
  for (const auto& late : result->late_answers) {
    const auto at = deferred_.find(late.command);
    append_field(answers, late.command);
    add_refusal(late.outcome);
    // The runtime ignores an answer to a command that was not deferred.
    if (at != deferred_.end())
      append_field(answers, stable_reply(at->second, late.reply));
  }
  for (const auto& event : result->events)
    append_field(out["events"], event);
  for (const auto& message : result->messages) {
    append_field(out["messages"],
                 fmt::format("{} {}", message.number, stable_bytes(*message.body)));
    const auto& call = message.call;
    append_field(out["options of calls"], call ? "tag " + call->tag : "");
    append_field(out["options of calls"],
                 call && call->timeout ? std::to_string(call->timeout->count()) : "");
  }
  for (const auto& timer : result->timers)
    append_field(out["timers"], fmt::format("{} {}", timer.due_ms, timer.name));
  return out;
}

determinism_check::effects determinism_check::run_on_copy(const recorded_call& call) {
  const auto copy = call.kind->create();
  try {
    copy->load(call.state);
    return call.run(*copy);
  } catch (...) {
    return {{exception_part, "thrown"}};
  }
}

void determinism_check::check(recorded_call call) {
  const auto count = ++calls_[call.handler()];
  for (size_t round = 0; round < (count <= thorough_calls ? thorough_repeats : usual_repeats);
       ++round)
    repeat(call, round);
  if (count > max_kept_calls || kept_bytes_ + call.state.size() > max_kept_bytes)
    return;
  kept_bytes_ += call.state.size();
  kept_.push_back(std::move(call));
}

void determinism_check::repeat(const recorded_call& call, size_t round) {
  const auto found = [&] {
    const shifted_clocks clocks{shift_of_round(round)};
    return run_on_copy(call);
  }();
  if (found == call.expected)
    return;
  if (found.contains(exception_part) != call.expected.contains(exception_part))
    return report_difference(call, exception_part);
  for (auto [one, other] : {std::pair{&found, &call.expected}, std::pair{&call.expected, &found}})
    for (const auto& [part, bytes] : *one)
      if (auto at = other->find(part); at == other->end() || at->second != bytes)
        return report_difference(call, part);
}

void determinism_check::report_difference(const recorded_call& call, std::string_view part) {
  // One flaw in a workflow shows in all its later turns.
  findings_.emplace(
    call.kind->workflow ? call.kind->name : call.handler(),
    fmt::format("{} is not deterministic: the same input gave different {}. Do not "
                "use clocks, random numbers, global state or the order of a map.",
                call.handler(),
                call.kind->workflow && part == "events" ? "steps or statuses" : part));
}

} // namespace touchline::simulated
