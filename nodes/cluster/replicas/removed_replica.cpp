#include "nodes/cluster/replicas/removed_replica.hpp"

#include "nodes/cluster/replica.pb.h"

namespace touchline::cluster {

namespace {

std::string removal_key(const std::string& group) {
  return "removed-replica/" + group;
}

} // namespace

storage::write_batch removal_row(const std::string& group, const consensus::removed_replica& x) {
  RemovedReplica row;
  row.set_term(x.hard.term);
  row.set_vote(x.hard.vote);
  row.set_last_term(x.last.term);
  row.set_last_index(x.last.index);
  storage::write_batch out;
  out.put_meta(removal_key(group), row.SerializeAsString());
  return out;
}

storage::result<consensus::removed_replica> read_removal_row(const storage::store& from,
                                                             const std::string& group) {
  const auto bytes = from.meta(removal_key(group));
  if (!bytes)
    return tl::unexpected{bytes.error()};
  RemovedReplica row;
  if (!row.ParseFromString(bytes->value_or("")))
    return tl::unexpected{storage::storage_error{
      storage::error_code::damaged, "the row of the removed replica " + group + " is unreadable"}};
  return consensus::removed_replica{{row.term(), row.vote()}, {row.last_term(), row.last_index()}};
}

} // namespace touchline::cluster
