#include "nodes/simulation/kit/event_log.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/simulation/simulated_clock.hpp"
#include "text/trimmed.hpp"

#include <google/protobuf/text_format.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace touchline::simulated {

namespace {

constexpr size_t max_shown_bytes = 300;
constexpr size_t max_shown_parts = 12;

/// Since the start of the test.
std::string show_time(int64_t time_ms) {
  const auto ms = std::max(time_ms, simulated_clock::first_ms) - simulated_clock::first_ms;
  return fmt::format("{}:{:02}:{:02}.{:03}", ms / 3'600'000, ms / 60'000 % 60, ms / 1'000 % 60,
                     ms % 1'000);
}

std::string show_body(const google::protobuf::Message& body) {
  if (const auto bytes = body.ByteSizeLong(); bytes > max_shown_bytes)
    return fmt::format("{{{} bytes}}", bytes);
  // Not ShortDebugString(), which current versions of Protobuf vary from run to run.
  google::protobuf::TextFormat::Printer printer;
  printer.SetSingleLineMode(true);
  printer.SetExpandAny(true);
  std::string text;
  if (!printer.PrintToString(*redacted(body).message, &text))
    return "{?}";
  return fmt::format("{{{}}}", trimmed(text));
}

std::string show_event(const google::protobuf::Message& event) {
  const auto* turn = dynamic_cast<const WorkflowEvent*>(&event);
  if (!turn)
    return "records " + show_body(event);
  if (!turn->paused().empty())
    return "is paused (" + turn->paused() + ')';
  auto text = "is " + WorkflowTurn::Stage_Name(turn->turn().stage());
  if (!turn->failure().empty())
    text += " (" + turn->failure() + ')';
  if (const auto status = turn->has_status() ? parse_payload(turn->status()) : nullptr)
    text += " with status " + show_body(*status);
  return text;
}

} // namespace

void event_log::add(const std::string& line) {
  if (lines_.size() == max_trace_lines) {
    lines_.pop_front();
    ++dropped_;
  }
  lines_.push_back(fmt::format("{} {}\n", show_time(calendar_.now_ms()), line));
}

std::string event_log::text(std::string_view containing) const {
  auto out = dropped_ == 0 ? "" : fmt::format("({} earlier lines were dropped)\n", dropped_);
  for (const auto& line : lines_)
    if (line.find(containing) != std::string::npos)
      out += line;
  return out;
}

std::string show_message(uint32_t number, const google::protobuf::Message& body) {
  return catalogue_data::find(number)->name + ' ' + show_body(body);
}

std::string show_outcome(uint32_t number, const refusal& outcome, const std::string& reply) {
  if (outcome.code != OK)
    return fmt::format("{} ({})", ErrorCode_Name(outcome.code), outcome.text.text());
  const auto body = parse_reply(number, reply);
  return body ? "OK " + show_body(*body) : "OK";
}

std::string show_decision(const actors::entity& entity, const actors::encoded_decision& decided) {
  std::vector<std::string> parts;
  for (const auto& bytes : decided.events)
    if (const auto event = entity.event_message(bytes))
      parts.push_back(show_event(*event));
  for (const auto& message : decided.messages)
    parts.push_back((message.call ? "calls " : "sends ")
                    + catalogue_data::find(message.number)->name);
  for (const auto& timer : decided.timers)
    parts.push_back(timer.due_ms == 0 ? fmt::format(R"(cancels timer "{}")", timer.name)
                                      : fmt::format(R"(sets timer "{}" for {})", timer.name,
                                                    show_time(timer.due_ms)));
  if (decided.refused)
    parts.push_back("refuses with " + show_outcome(0, *decided.refused, {}));
  if (decided.deferred)
    parts.emplace_back("defers its answer");
  if (decided.ends_entity)
    parts.emplace_back("is deleted");
  if (const auto count = parts.size(); count > max_shown_parts) {
    parts.resize(max_shown_parts);
    parts.push_back(fmt::format("and {} more", count - max_shown_parts));
  }
  return parts.empty() ? "changes nothing" : fmt::format("{}", fmt::join(parts, ", "));
}

} // namespace touchline::simulated
