#include "nodes/cluster/reads/entity_copies.hpp"

#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"

#include <algorithm>
#include <exception>
#include <utility>

namespace touchline::cluster {

ReplicaAnswer to_replica_answer(const answer& reply) {
  ReplicaAnswer out;
  out.set_code(static_cast<uint32_t>(reply.code));
  out.set_text(reply.text.text());
  out.set_body(body_with_phrase(reply));
  out.set_position(reply.position);
  return out;
}

tl::expected<ReplicaAnswer, refusal> entity_copies::read(const ReplicaRead& question, header head,
                                                         uint64_t content_version) {
  const auto& address = question.address();
  const auto* info = catalogue_data::find(question.message());
  const auto body = parse_message(question.message(), question.body());
  if (!info || !body || info->mode != message_mode::read || info->aside)
    return tl::unexpected{refusal{UNSUPPORTED, "Only the leader can answer this message."}};
  head.to = address;
  if (const auto why = actors::check_command(kinds_, head, info->number, *body))
    return to_replica_answer({{}, why->code, why->text, {}});
  const auto load_key = actors::load_key(address);
  if (guard_
      && (guard_->is_suspect(load_key) || actors::why_blocked(guard_->options(), address)
          || guard_->is_suspect(actors::message_key(load_key, head, info->number))))
    return tl::unexpected{refusal{UNAVAILABLE, "Only the leader runs the handlers of " + address}};
  const auto& kind = *kinds_.find(kind_of(address));
  auto* found = copies_.find(address);
  auto& copy = found ? *found : copies_.put(address, {});
  try {
    const bool is_loaded = copy.state && copy.content_version == content_version;
    if ((is_loaded || load(address, kind, copy)) && advance(address, kind, copy)) {
      copy.content_version = content_version;
      auto out = to_replica_answer(decide(kind, copy, head, info->number, *body));
      out.set_changed_ms(copy.changed_ms);
      if (copy.place.position == 0)
        if (const auto deleted = store_.read_tombstone(address).value_or(std::nullopt))
          out.set_position(deleted->position);
      return out;
    }
  } catch (const std::exception& failure) {
    copy = {};
    return tl::unexpected{refusal{HANDLER_FAILED, std::string{failure.what()}}};
  } catch (...) { // NOLINT(bugprone-empty-catch): the leader reports it.
  }
  copy = {};
  return tl::unexpected{refusal{UNAVAILABLE, "This replica cannot read " + address + '.'}};
}

bool entity_copies::load(const std::string& address, const actors::entity_kind& kind,
                         entity_copy& out) const {
  out = {};
  out.state = kind.create();
  const auto stored = store_.read_snapshot(address);
  if (!stored)
    return false;
  const auto& snapshot = *stored;
  if (!snapshot)
    return true;
  const auto last = store_.read_record(address, snapshot->position).value_or(std::nullopt);
  EntitySnapshot saved;
  Record record;
  if (!last || !record.ParseFromString(*last) || !saved.ParseFromString(snapshot->bytes))
    return false;
  if (!actors::is_current(saved, kind))
    return true;
  out.place.position = snapshot->position;
  out.changed_ms = record.handled_ms();
  return out.state->load(saved.state());
}

bool entity_copies::advance(const std::string& address, const actors::entity_kind& kind,
                            entity_copy& copy) const {
  const auto last = store_.last_position(address);
  if (!last || *last > copy.place.position + max_copy_replay_records)
    return false;
  std::vector<Record> records;
  const auto restart = [&] {
    records.clear();
    copy.state = kind.create();
    copy.answers = {};
  };
  bool is_valid = true;
  const auto take = [&](const Record* record) {
    is_valid = is_valid && record && records.size() < max_copy_replay_records;
    if (!is_valid)
      return;
    copy.changed_ms = record->handled_ms();
    if (record->ends_entity())
      return restart();
    records.emplace_back().set_position(record->position());
    *records.back().mutable_event() = record->event();
  };
  actors::handler_call call{address, actors::load_key(address), nullptr, nullptr, true};
  return nodes::follow_stream(store_, address, copy.place, *last, restart, take) && is_valid
         && actors::apply_records(kind, copy.state, records, guard_, call);
}

answer entity_copies::decide(const actors::entity_kind& kind, entity_copy& copy, const header& head,
                             uint32_t number, const google::protobuf::Message& body) const {
  const auto position = copy.place.position;
  actors::read_key key{number, stable_bytes(body), position, head.revision};
  if (const auto* cached = copy.answers.find(key))
    return {{}, OK, {}, *cached, position};
  tl::expected<actors::encoded_decision, refusal> decided;
  actors::handler_guard::run(
    guard_,
    {head.to, actors::message_key(actors::load_key(head.to), head, number), &head, nullptr, true},
    [&] { decided = copy.state->decide(head, number, body); });
  if (!decided)
    return {{}, decided.error().code, decided.error().text, {}, position};
  if (std::ranges::count(kind.cached_reads, number) > 0)
    copy.answers.put(std::move(key), decided->reply);
  return {{}, OK, {}, std::move(decided->reply), position};
}

} // namespace touchline::cluster
