// Merges the records of a log for readers that only want to know what has changed.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <list>
#include <map>
#include <string_view>
#include <tuple>

namespace touchline::cluster {

/// A record in the log of a partition.
struct logged_record {
  uint32_t partition = 0;
  uint64_t index = 0;
  std::string_view address;
  uint64_t position = 0;
  std::string_view bytes;

  TailRecord copy() const;
};

/// The digests of one partition's records. See `TailQuery.digests` in cluster.proto.
class record_digests {
public:
  /// In the order of the log. Bytes that are not a record are kept as they are.
  void add(const logged_record& record);

  size_t size() const { return digests_.size(); }
  size_t bytes() const { return bytes_; }

  /// Appends the digests in the order of their last records, so each entity's positions ascend.
  void move_to(TailBatch& out) &&;

private:
  /// The address, the message, and whether the entity is deleted.
  using key = std::tuple<std::string_view, uint32_t, bool>;

  std::list<TailRecord> digests_;
  std::map<key, std::list<TailRecord>::iterator> by_key_;
  size_t bytes_ = 0;
};

} // namespace touchline::cluster
