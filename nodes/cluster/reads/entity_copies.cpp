#include "nodes/cluster/reads/entity_copies.hpp"

#include "actors/runtime/entities/command_check.hpp"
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
  out.place.position = snapshot->position;
  out.changed_ms = record.handled_ms();
  return out.state->load(saved.state());
}

bool entity_copies::advance(const std::string& address, const actors::entity_kind& kind,
                            entity_copy& copy) const {
  const auto last = store_.last_position(address);
  if (!last)
    return false;
  const auto restart = [&] {
    copy.state = kind.create();
    copy.answers = {};
  };
  bool is_valid = true;
  const auto apply = [&](const Record* record) {
    is_valid = is_valid && record;
    if (!is_valid)
      return;
    copy.changed_ms = record->handled_ms();
    if (record->ends_entity())
      return restart();
    is_valid = std::ranges::all_of(record->event(),
                                   [&](const auto& event) { return copy.state->apply(event); });
  };
  return nodes::follow_stream(store_, address, copy.place, *last, restart, apply) && is_valid;
}

answer entity_copies::decide(const actors::entity_kind& kind, entity_copy& copy, const header& head,
                             uint32_t number, const google::protobuf::Message& body) {
  const auto position = copy.place.position;
  actors::read_key key{number, stable_bytes(body), position, head.revision};
  if (const auto* cached = copy.answers.find(key))
    return {{}, OK, {}, *cached, position};
  auto decided = copy.state->decide(head, number, body);
  if (!decided)
    return {{}, decided.error().code, decided.error().text, {}, position};
  if (std::ranges::count(kind.cached_reads, number) > 0)
    copy.answers.put(std::move(key), decided->reply);
  return {{}, OK, {}, std::move(decided->reply), position};
}

} // namespace touchline::cluster
