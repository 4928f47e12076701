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
  const auto load_key = actors::load_key(address);
  if (guard_
      && (guard_->is_suspect(load_key) || actors::why_blocked(guard_->options(), address)
          || guard_->is_suspect(actors::message_key(load_key, head, info->number))))
    return tl::unexpected{refusal{UNAVAILABLE, "Only the leader runs the handlers of " + address}};
  const auto& kind = *kinds_.find(kind_of(address));
  auto* found = copies_.find(address);
  auto& copy = found ? *found : copies_.put(address, {});
  try {
    const bool is_loaded = copy.replay && copy.content_version == content_version;
    if ((is_loaded && advance(copy)) || (load(address, copy) && advance(copy))) {
      copy.content_version = content_version;
      auto out = to_replica_answer(decide(kind, copy, head, info->number, *body));
      out.set_changed_ms(copy.changed_ms);
      if (copy.replay->position() == 0)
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

bool entity_copies::load(const std::string& address, entity_copy& out) const {
  out = {};
  const auto last = store_.last_position(address);
  auto begun = nodes::state_replay::begin(store_, address, 0, {&kinds_, guard_, true});
  if (!last || !begun)
    return false;
  out.replay = std::move(*begun);
  out.loaded_at = *last;
  if (out.replay->position() == 0)
    return true;
  const auto stored = store_.read_record(address, out.replay->position()).value_or(std::nullopt);
  Record record;
  if (!stored || !record.ParseFromString(*stored))
    return false;
  out.changed_ms = record.handled_ms();
  return true;
}

/// False if the copy cannot be brought up to date, and must not be used.
bool entity_copies::advance(entity_copy& copy) const {
  auto& replay = *copy.replay;
  const auto last = store_.last_position(replay.address());
  if (!last || *last < replay.position() || *last > replay.position() + max_copy_replay_records)
    return false;
  if (*last > replay.position() && !replay.finish())
    return false;
  copy.changed_ms = replay.handled_ms().value_or(copy.changed_ms);
  return replay.position() >= *last && replay.last_erasure() <= copy.loaded_at;
}

answer entity_copies::decide(const actors::entity_kind& kind, entity_copy& copy, const header& head,
                             uint32_t number, const google::protobuf::Message& body) const {
  const auto position = copy.replay->position();
  actors::read_key key{number, stable_bytes(body), position, head.revision};
  if (const auto* cached = copy.answers.find(key))
    return {{}, OK, {}, *cached, position};
  tl::expected<actors::encoded_decision, refusal> decided;
  actors::handler_guard::run(
    guard_.get(),
    {head.to, actors::message_key(actors::load_key(head.to), head, number), &head, nullptr, true},
    [&] { decided = copy.replay->state().decide(head, number, body); });
  if (!decided)
    return {{}, decided.error().code, decided.error().text, {}, position};
  if (std::ranges::count(kind.cached_reads, number) > 0)
    copy.answers.put(std::move(key), decided->reply);
  return {{}, OK, {}, std::move(decided->reply), position};
}

} // namespace touchline::cluster
