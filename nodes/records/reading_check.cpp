#include "nodes/records/reading_check.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/whole_stream.hpp"

#include <memory>

namespace touchline::nodes {

namespace {

/// Whether a message has no part that this program does not know, at any depth.
bool is_known(const google::protobuf::Message& x) {
  std::unique_ptr<google::protobuf::Message> known{x.New()};
  known->CopyFrom(x);
  known->DiscardUnknownFields();
  return known->ByteSizeLong() == x.ByteSizeLong();
}

/// What is wrong with a record of an entity, which applies it; empty when nothing is.
std::string read_record(std::string_view bytes, actors::entity& entity) {
  Record record;
  if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return "cannot be parsed";
  if (!is_known(record))
    return "has fields that this program does not recognise";
  for (auto& event : record.event()) {
    auto message = entity.event_message(event);
    if (!message)
      return "has an event that does not belong to this entity type";
    if (!is_known(*message))
      return "has an event that this program does not recognise";
    if (!entity.apply(event))
      return "has an event that cannot be applied";
  }
  return {};
}

/// The first problem of an entity; empty when there is none.
tl::expected<std::string, std::string> read_entity(const storage::store& from,
                                                   const std::string& address,
                                                   const actors::entity_kinds& kinds,
                                                   uint64_t& records) {
  const auto* kind = kinds.find(kind_of(address));
  if (!kind)
    return address + " has an entity type that this program does not support";
  auto entity = kind->create();
  std::string wrong;
  auto done = read_whole_stream(from, address, 1, [&](uint64_t position, std::string_view bytes) {
    ++records;
    if (auto what = read_record(bytes, *entity); !what.empty())
      wrong = "record " + std::to_string(position) + " of " + address + ' ' + what;
    return wrong.empty();
  });
  if (!done)
    return tl::unexpected{done.error().text + '.'};
  if (!wrong.empty())
    return wrong;
  auto snapshot = from.read_snapshot(address);
  if (!snapshot)
    return tl::unexpected{snapshot.error().text + '.'};
  EntitySnapshot x;
  if (*snapshot
      && (!x.ParseFromString((*snapshot)->bytes) || !entity->load(x.state())
          || !is_known(entity->state_message())))
    return "the snapshot of " + address + " has fields that this program does not recognise";
  return std::string{};
}

} // namespace

tl::expected<reading_check, std::string> check_reading(const storage::store& from) {
  const auto& kinds = actors::installed_kinds();
  auto addresses = addresses_with(from, {});
  if (!addresses)
    return tl::unexpected{addresses.error()};
  reading_check out;
  for (auto& address : *addresses) {
    ++out.entities;
    auto wrong = read_entity(from, address, kinds, out.records);
    if (!wrong)
      return tl::unexpected{wrong.error()};
    if (wrong->empty())
      continue;
    ++out.unreadable;
    if (out.problems.size() < reading_check::max_problems)
      out.problems.push_back(std::move(*wrong));
  }
  return out;
}

} // namespace touchline::nodes
