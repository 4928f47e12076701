#include "nodes/records/reading_check.hpp"

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/records/stored_state.hpp"

#include <fmt/format.h>

#include <ranges>
#include <utility>

namespace touchline::nodes {

namespace {

/// Whether a message has no part that this program does not know, at any depth.
bool is_known(const google::protobuf::Message& x) {
  std::unique_ptr<google::protobuf::Message> known{x.New()};
  known->CopyFrom(x);
  known->DiscardUnknownFields();
  return known->ByteSizeLong() == x.ByteSizeLong();
}

/// The records are copied, because `apply` must not run inside a read of the store.
storage::result<void> check_stream(const storage::store& from, const std::string& address,
                                   entity_check& check) {
  for (uint64_t next = 1;;) {
    std::vector<std::pair<uint64_t, std::string>> page;
    const auto progress
      = from.read_stream(address, next, {}, [&page](uint64_t position, std::string_view bytes) {
          page.emplace_back(position, bytes);
          return true;
        });
    if (!progress)
      return tl::unexpected{progress.error()};
    for (const auto& [position, bytes] : page)
      if (!check.add_record(position, bytes))
        return {};
    if (progress->at_end)
      return {};
    next = progress->next_position;
  }
}

} // namespace

entity_check::entity_check(std::string address, const std::optional<storage::snapshot>& snapshot,
                           reading_check& out)
  : address_{std::move(address)},
    kind_{actors::installed_kinds().find(kind_of(address_))},
    out_{out} {
  if (!kind_) {
    problem_ = address_ + " has an entity type that this program does not support";
    return;
  }
  state_ = kind_->create();
  if (snapshot && !snapshot_.emplace().ParseFromString(snapshot->bytes))
    problem_ = "the snapshot of " + address_ + " cannot be parsed";
}

bool entity_check::add_record(uint64_t position, std::string_view bytes) {
  if (!problem_.empty())
    return false;
  ++out_.records;
  has_later_records_ = is_compared_;
  problem_ = read_record(position, bytes);
  if (problem_.empty() && snapshot_ && snapshot_->position() == position)
    problem_ = compare_with_snapshot();
  return problem_.empty();
}

void entity_check::add_tombstone() {
  calls_ = {};
  if (kind_)
    state_ = kind_->create();
}

std::string entity_check::read_record(uint64_t position, std::string_view bytes) {
  const auto problem = [&](std::string_view what) {
    return fmt::format("record {} of {} {}", position, address_, what);
  };
  Record record;
  if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return problem("cannot be parsed");
  if (!is_known(record))
    return problem("has fields that this program does not recognise");
  for (const auto& event : record.event()) {
    const auto message = state_->event_message(event);
    if (!message)
      return problem("has an event that does not belong to this entity type");
    if (!is_known(*message))
      return problem("has an event that this program does not recognise");
  }
  calls_.apply(record.calls());
  if (record.ends_entity()) {
    snapshot_.reset();
    calls_ = {};
  }
  actors::handler_call call{address_, actors::load_key(address_)};
  const auto applied = actors::apply_records(*kind_, state_, {&record, 1}, guard_.get(), call);
  return applied ? std::string{} : applied.error().text.text();
}

std::string entity_check::compare_with_snapshot() {
  is_compared_ = true;
  if (!snapshot_ || snapshot_->state() == state_->save())
    return {};
  const auto stored = kind_->create();
  auto fields = stored->load(snapshot_->state())
                  ? differences_between(stored->state_message(), state_->state_message())
                  : field_differences{{"the whole state", {}}};
  if (fields.empty())
    return {};
  ++out_.changed;
  for (const auto& field : fields | std::views::keys)
    ++out_.changed_fields[kind_->name + ": " + field];
  if (out_.changes.size() < out_.max_listed)
    out_.changes.push_back({address_, snapshot_->position(), std::move(fields)});
  if (!actors::is_current(*snapshot_, *kind_))
    return {};
  return fmt::format("{} would keep a snapshot that differs from its events; {}", address_,
                     kind_->state_revision
                       ? "raise the state_revision of its entity type"
                       : "this program wrote it, so `apply` is probably not deterministic");
}

std::string entity_check::check_open_work() {
  for (const auto& [id, call] : calls_.open()) {
    const auto number = call.request().number();
    if ((actors::is_effect(call) && !actors::find_effect(number))
        || (call.has_tag() && !kind_->workflow && std::ranges::count(kind_->calls, number) == 0))
      return fmt::format("{} waits for a call of message {}, whose effect or reply this program "
                         "does not handle",
                         address_, number);
  }
  const auto* workflow = dynamic_cast<const WorkflowState*>(&state_->state_message());
  if (!workflow || workflow->journal().empty())
    return {};
  ++out_.workflows;
  std::string problem;
  try {
    actors::handler_guard::run(guard_.get(), {address_, actors::load_key(address_)},
                               [&] { problem = state_->replay_problem(address_); });
  } catch (const actors::handler_stopped& stopped) {
    problem = stopped.what();
  }
  if (problem.ends_with('.'))
    problem.pop_back();
  return problem.empty() ? problem : "the workflow " + address_ + " would be paused. " + problem;
}

void entity_check::finish() {
  ++out_.entities;
  out_.compared += is_compared_ ? 1 : 0;
  out_.partly_compared += has_later_records_ ? 1 : 0;
  if (problem_.empty())
    problem_ = check_open_work();
  if (problem_.empty())
    return;
  ++out_.unreadable;
  if (out_.problems.size() < out_.max_listed)
    out_.problems.push_back(std::move(problem_));
}

tl::expected<reading_check, std::string> check_reading(const storage::store& from,
                                                       reading_check out) {
  const auto addresses = addresses_with(from, {});
  if (!addresses)
    return tl::unexpected{addresses.error()};
  for (const auto& address : *addresses) {
    const auto done = from.read_snapshot(address).and_then([&](const auto& snapshot) {
      entity_check check{address, snapshot, out};
      return check_stream(from, address, check).map([&check] { check.finish(); });
    });
    if (!done)
      return tl::unexpected{done.error().text + '.'};
  }
  return out;
}

} // namespace touchline::nodes
