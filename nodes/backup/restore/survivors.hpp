// What is left of a cluster that lost its majority: the data directories of some of its nodes.
#pragma once

#include "nodes/backup/erasure/erasure_list.hpp"
#include "nodes/backup/restore/league_records.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/replicas/log_histories.hpp"
#include "nodes/records/directory_copy.hpp"
#include "nodes/security/identity_key.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// How far a node had come with a partition, by its last log entry.
struct known_reach {
  std::uint32_t node = 0;
  std::uint64_t term = 0;
  std::uint64_t index = 0;
};

/// One partition, on all that is left.
struct partition_remains {
  std::uint32_t partition = 0;
  /// By survivor; index 0 where one has no copy.
  std::vector<known_reach> reached;
  /// The survivor that came furthest.
  std::size_t best = 0;
  /// The node that is known to have come further than that, if any.
  std::optional<known_reach> further;

  /// Entries that may be missing, as far as the survivors have heard.
  std::uint64_t missing() const;
};

/// Reads copies of the directories, which stay as they are.
class survivors {
public:
  /// The copies go beside `work`. One sentence when a directory is none, is in use or of another
  /// cluster, when two disagree about committed entries, or when a partition is in none of them.
  static tl::expected<std::unique_ptr<survivors>, std::string> open(
    const std::vector<std::filesystem::path>& directories, const std::filesystem::path& work,
    const storage::store_keys& keys);

  const std::string& cluster() const { return map_.cluster(); }
  std::uint32_t partitions() const { return partitions_; }
  /// Of the nodes whose directories they are, in the order in which they were named.
  std::vector<std::uint32_t> nodes() const;
  const std::vector<partition_remains>& remains() const { return remains_; }
  /// What the directories themselves lack, one sentence each.
  const std::vector<std::string>& losses() const { return losses_; }
  /// What the nodes of the cluster signed with.
  std::optional<identity_key> key() const;

  /// When the newest record was handled, in milliseconds since 1970.
  tl::expected<std::int64_t, std::string> newest_ms() const;

  /// The erasures that any of them knows of. A replica that was behind may not have had them yet.
  tl::expected<erasure_list, std::string> erasures() const;

  /// Of each partition what the survivor has that came furthest. It lives no longer than
  /// this.
  std::unique_ptr<league_records> records() const;

private:
  struct survivor {
    std::unique_ptr<directory_copy> copy;
    std::shared_ptr<const storage::store> content;
    std::uint32_t node = 0;
    /// How far it came, and the others as far as it has heard.
    cluster::Life life;
    std::vector<cluster::Life> others;
    cluster::replica_histories histories;
  };

  survivors() = default;
  tl::expected<void, std::string> add(const std::filesystem::path& directory,
                                      const storage::store_keys& keys,
                                      const std::filesystem::path& copy);
  tl::expected<void, std::string> check_agreement(const survivor& added) const;
  tl::expected<void, std::string> compare();

  std::vector<survivor> all_;
  std::uint32_t partitions_ = 0;
  cluster::ClusterMap map_;
  std::vector<partition_remains> remains_;
  std::vector<std::string> losses_;
};

} // namespace touchline::nodes
