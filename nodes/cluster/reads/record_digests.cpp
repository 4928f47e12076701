#include "nodes/cluster/reads/record_digests.hpp"

#include "messages/runtime/record.pb.h"
#include "storage/streams/record_facts.hpp"

#include <string>
#include <utility>

namespace touchline::cluster {

TailRecord logged_record::copy() const {
  TailRecord out;
  out.set_partition(partition);
  out.set_index(index);
  out.set_address(std::string{address});
  out.set_position(position);
  out.set_record(std::string{bytes});
  return out;
}

void record_digests::add(const logged_record& record) {
  const auto events = storage::only_events(record.bytes);
  bytes_ += events ? events->size() : record.bytes.size();
  if (!events) {
    digests_.push_back(record.copy());
    return;
  }
  const auto facts = storage::facts_of(record.bytes);
  auto known = by_key_.find({record.address, facts.message, facts.ends_entity});
  if (known == by_key_.end()) {
    Record common;
    common.mutable_cause()->set_message(facts.message);
    common.set_ends_entity(facts.ends_entity);
    const auto added = digests_.emplace(digests_.end());
    added->set_partition(record.partition);
    added->set_address(std::string{record.address});
    added->set_record(common.SerializeAsString());
    known = by_key_.emplace(key{added->address(), facts.message, facts.ends_entity}, added).first;
  }
  const auto digest = known->second;
  digest->set_index(record.index);
  digest->set_position(record.position);
  // Protobuf merges concatenated messages.
  digest->mutable_record()->append(*events);
  digests_.splice(digests_.end(), digests_, digest);
}

void record_digests::move_to(TailBatch& out) && {
  for (auto& digest : digests_)
    *out.add_record() = std::move(digest);
}

} // namespace touchline::cluster
