#include "nodes/views/viewed_entity.hpp"

#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/workflows.pb.h"
#include "nodes/records/whole_stream.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::nodes {

namespace {

bool makes_unreadable(const refusal& why) {
  return why.code == DAMAGED || why.code == HANDLER_FAILED;
}

std::string check_row_sizes(const detail::encoded_rows& all) {
  constexpr std::size_t key_overhead_bytes = 24;
  std::size_t keys = 0;
  std::size_t values = 0;
  for (const auto& row : all) {
    if (row.key.size() > max_view_key_bytes || row.value.size() > max_view_row_bytes)
      return fmt::format("A row has {} bytes, and its key has {}. The limits are {} and {}.",
                         row.value.size(), row.key.size(), max_view_row_bytes, max_view_key_bytes);
    keys += row.key.size() + key_overhead_bytes;
    values += row.value.size();
  }
  if (keys > max_entity_key_bytes || values > max_entity_row_bytes)
    return fmt::format("Its rows have {} bytes, and their keys have {}. The limits are {} and {}.",
                       values, keys, max_entity_row_bytes, max_entity_key_bytes);
  return {};
}

/// Runs an application's function so that it cannot keep a node down.
tl::expected<derived_rows, refusal> derive_guarded(
  const std::string& address, std::string_view name,
  const std::function<detail::encoded_rows()>& run) {
  const auto guard = actors::handler_guard::of_process();
  actors::handler_call call{address, actors::view_call_key(address, name)};
  derived_rows out;
  try {
    if (guard && guard->is_suspect(call.key))
      guard->try_first(call, [&run] { run(); });
    actors::handler_guard::run(guard.get(), call, [&] { out.all = run(); });
    out.problem = check_row_sizes(out.all);
  } catch (const actors::handler_stopped& stopped) {
    if (stopped.why == actors::handler_stopped::reason::too_many_trials)
      return refuse(UNAVAILABLE, std::string{stopped.what()});
    out.problem = stopped.what();
  } catch (const std::exception& failure) {
    out.problem = fmt::format("The view's function throws: {:.200}", failure.what());
  } catch (...) {
    out.problem = "The view's function throws an unknown exception.";
  }
  if (!out.problem.empty())
    out.all.clear();
  return out;
}

} // namespace

bool removes_data(const Record& record) {
  return record.ends_entity() || actors::is_redaction(record);
}

bool can_change_rows(const detail::view_source& source, const Record* record) {
  if (!record || source.rows_of_records || removes_data(*record))
    return true;
  try {
    return std::ranges::any_of(record->event(), [&accepts = source.changed_by.accepts](auto& x) {
      return !accepts || accepts(x);
    });
  } catch (...) {
    return true;
  }
}

std::string_view view_group_of(const view<void>& of, std::string_view address) {
  return of.group_of ? of.group_of(address.substr(address.find('/') + 1)) : std::string_view{};
}

tl::expected<viewed_entity, refusal> viewed_entity::read(const storage::store& from,
                                                         std::string address, bool needs_state) {
  viewed_entity out;
  out.from_ = &from;
  out.address_ = std::move(address);
  if (const auto loaded = out.load(from, needs_state); !loaded) {
    if (!makes_unreadable(loaded.error()))
      return refuse(UNAVAILABLE, loaded.error().text);
    out.problem_ = loaded.error().text.text();
  }
  return out;
}

tl::expected<void, refusal> viewed_entity::load(const storage::store& from, bool needs_state) {
  const auto newest = from.last_position(address_).and_then(
    [&](uint64_t last) -> storage::result<std::optional<std::string>> {
      position_ = last;
      return last == 0 ? std::nullopt : from.read_record(address_, last);
    });
  if (!newest)
    return tl::unexpected{actors::to_refusal(newest.error())};
  Record record;
  if (!*newest || (record.ParseFromString(**newest) && record.ends_entity())) {
    address_.clear();
    return {};
  }
  handled_ms_ = record.handled_ms();
  if (!needs_state)
    return {};
  auto replay = state_replay::begin(from, address_);
  if (auto finished = replay.and_then([](const auto& x) { return x->finish(); }); !finished)
    return tl::unexpected{std::move(finished.error())};
  // A refused call leaves a record at an address that is otherwise unused.
  auto has_events
    = !record.event().empty() || (*replay)->state().state_message().ByteSizeLong() > 0;
  const auto find_event = [&](uint64_t, std::string_view bytes) {
    has_events = record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
                 && !record.event().empty();
    return !has_events;
  };
  if (!has_events)
    if (const auto searched = read_whole_stream(from, address_, 1, find_event); !searched)
      return tl::unexpected{actors::to_refusal(searched.error())};
  if (has_events)
    replay_ = std::move(*replay);
  return {};
}

detail::encoded_rows viewed_entity::run(const detail::view_source& source,
                                        const std::string& key) const {
  const auto& state = replay_->state().state_message();
  if (state.GetDescriptor() == source.state->GetDescriptor())
    return source.rows_of(key, state);
  const std::unique_ptr<google::protobuf::Message> status{source.state->New()};
  status->ParseFromString(static_cast<const WorkflowState&>(state).status().body());
  return source.rows_of(key, *status);
}

tl::expected<derived_rows, refusal> viewed_entity::rows_in(
  const detail::view_source& source) const {
  const auto key = address_.substr(address_.find('/') + 1);
  auto problem = problem_;
  if (!key.starts_with(view_group_of(source.of, address_)))
    problem = "The view's `group_of` must return a prefix of the entity's key.";
  if (problem.empty() && source.rows_of_records) {
    auto all = source.rows_of_records(*from_, address_);
    if (!all && !makes_unreadable(all.error()))
      return tl::unexpected{std::move(all.error())};
    problem = all ? check_row_sizes(*all) : all.error().text.text();
    if (problem.empty())
      return derived_rows{std::move(*all)};
  }
  if (problem.empty() && !replay_)
    return derived_rows{.has_events = false};
  if (problem.empty()) {
    auto derived = derive_guarded(address_, source.of.name, [&] { return run(source, key); });
    if (!derived || derived->problem.empty())
      return derived;
    problem = std::move(derived->problem);
  }
  if (!source.if_unreadable)
    return derived_rows{{}, std::move(problem)};
  // Under another name, so that it runs even if the view's function has crashed.
  auto substitute = derive_guarded(address_, fmt::format("{}/unreadable", source.of.name),
                                   [&] { return source.if_unreadable(key); });
  if (substitute)
    substitute->problem = std::move(problem);
  return substitute;
}

} // namespace touchline::nodes
