#include "nodes/simulation/kit/request_table.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>

namespace touchline::simulated {

namespace {

constexpr std::string_view request_id_prefix = "ask-";

} // namespace

uint64_t request_table::add(header head, outgoing_message message) {
  head.id = fmt::format("{}{}", request_id_prefix, all_.size() + 1);
  if (head.correlation.empty())
    head.correlation = head.id;
  log_.add(fmt::format("the test sends {} to {} as {}", show_message(message.number, *message.body),
                       head.to, head.id));
  auto& x = all_.emplace_back(test_request{std::move(head), std::move(message)});
  open_.emplace(x.head.id, &x);
  return all_.size();
}

test_request& request_table::at(uint64_t number) {
  if (number == 0 || number > all_.size())
    throw std::invalid_argument{
      "This simulation has not sent the message. Use the value that its `send` returned."};
  return all_[number - 1];
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void request_table::send_until_answered(test_request& x) {
  if (x.outcome)
    return;
  // A partition keeps each copy of a deferred command, and would soon be overloaded.
  if (!awaits_decision(x))
    send_copy(x);
  cluster_.after(cluster_.chance().between(50 * millisecond, 400 * millisecond),
                 [this, &x] { send_until_answered(x); });
}

void request_table::send_copy(test_request& x) {
  const auto node = static_cast<uint32_t>(cluster_.chance().between(1, cluster_.nodes()));
  cluster_.send(node, x.head, x.message.number, x.message.body,
                [this, &x, was_withdrawn = x.withdrawn.has_value()](const answer& given) {
                  if (!x.outcome && was_withdrawn == x.withdrawn.has_value())
                    take_answer(x, given);
                });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void request_table::take_answer(test_request& x, const answer& given) {
  const auto is_read = catalogue_data::find(x.message.number)->mode == message_mode::read;
  if ((is_retryable(given.code) || given.code == STORAGE_FAILED) && !given.repeated
      && !x.refusals.contains({given.code, given.text})) {
    x.last_failure = given.text.text();
  } else if (!given.ok() && !is_read && !x.withdrawn) {
    // Another copy may have succeeded meanwhile. Once none can any more, the answer is certain.
    x.withdrawn = refusal{given.code, given.text};
    send_copy(x);
  } else {
    // A command that the partition handles itself has no record at its address.
    if (given.ok() && !is_read && given.position > 0)
      acknowledged_.push_back({x.head.id, x.head.to, given.position});
    end(x, given);
  }
}

void request_table::end(test_request& x, answer outcome) {
  log_.add(fmt::format("{} to {} ends with {}", x.head.id, x.head.to,
                       show_outcome(x.message.number, {outcome.code, outcome.text}, outcome.body)));
  x.outcome = std::move(outcome);
  open_.erase(x.head.id);
}

std::optional<refusal> request_table::obstacle(const std::string& id) const {
  if (!id.starts_with(request_id_prefix))
    return std::nullopt;
  const auto found = open_.find(id);
  return found != open_.end() ? found->second->withdrawn
                              : refusal{CONFLICT, "This request has ended."};
}

void request_table::note(const std::string& id, const decision_result& result) {
  const auto note_refusal = [this](const std::string& request, const refusal& why) {
    if (const auto found = open_.find(request); found != open_.end())
      found->second->refusals.emplace(why.code, why.text);
  };
  if (!result)
    return note_refusal(id, result.error());
  if (result->refused)
    note_refusal(id, *result->refused);
  if (const auto found = open_.find(id); found != open_.end() && result->deferred)
    found->second->is_deferred = true;
  for (const auto& late : result->late_answers)
    note_refusal(late.command, late.outcome);
}

bool request_table::is_idle() const {
  return std::ranges::all_of(open_, [this](const auto& x) { return awaits_decision(*x.second); });
}

/// A decision can be lost, so only the store can tell. Its index points to the command's own record
/// until a later one answers it.
bool request_table::awaits_decision(const test_request& x) const {
  if (!x.is_deferred)
    return false;
  const auto& disk = cluster_.node(1).disk();
  const auto position = disk.find_command(x.head.to, x.head.id).value_or(std::nullopt);
  if (!position)
    return false;
  const auto bytes = disk.read_record(x.head.to, *position).value_or(std::nullopt);
  Record record;
  return bytes && record.ParseFromString(*bytes) && record.deferred()
         && record.cause().id() == x.head.id;
}

} // namespace touchline::simulated
