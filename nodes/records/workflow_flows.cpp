#include "nodes/records/workflow_flows.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/application/open_workflows.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/whole_stream.hpp"
#include "touchline/detail/workflow_context.hpp"

namespace touchline::nodes {

namespace {

using found_workflow_step = storage::result<std::optional<open_step>>;

/// A deleted entity keeps its state until its tombstone is written.
bool is_being_deleted(const storage::store& from, const state_replay& replay) {
  if (replay.last_erasure() != replay.position())
    return false;
  const auto bytes = from.read_record(replay.address(), replay.position()).value_or(std::nullopt);
  Record last;
  return !bytes || !last.ParseFromString(*bytes) || last.ends_entity();
}

} // namespace

bool begins_workflow_run(const std::string& address, const Record& record) {
  if (record.event().empty())
    return false;
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  const auto message = record.cause().message();
  return kind && kind->workflow
         && (message == kind->workflow->start || message == number_of<WorkflowRerun>);
}

found_workflow_step read_open_workflow(const storage::store& from, const std::string& address) {
  const auto replay = state_replay::begin(from, address);
  if (const auto done = replay.and_then([](const auto& x) { return x->finish(); }); !done) {
    if (done.error().code != UNAVAILABLE)
      return std::nullopt;
    return tl::unexpected{storage::storage_error{
      storage::error_code::closed, "The workflow " + address + " cannot be read at the moment"}};
  }
  const auto* state = dynamic_cast<const WorkflowState*>(&(*replay)->state().state_message());
  if (!state || !is_open_workflow(*state) || is_being_deleted(from, **replay))
    return std::nullopt;
  std::optional<open_step> out;
  Record record;
  const auto find_beginning = [&](uint64_t, std::string_view bytes) {
    if (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
        && begins_workflow_run(address, record))
      out = step_of_workflow(address, record);
    return !out || state->run() > 0;
  };
  return read_whole_stream(from, address, 1, find_beginning).map([&out] { return std::move(out); });
}

} // namespace touchline::nodes
