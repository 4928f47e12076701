// Where the earlier backups of a series ended, entity by entity.
#pragma once

#include "nodes/backup/merged_backups.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The last record or tombstone of an entity that was copied before.
struct known_entity {
  std::string address;
  std::uint64_t position = 0;
  std::uint64_t sum = 0;
  bool is_tombstone = false;
};

/// Reads the indexes of all earlier backups, one partition after the other.
class known_entities {
public:
  /// The most that are in memory, and that one query names.
  static constexpr std::size_t at_a_time = 1'024;

  static tl::expected<known_entities, std::string> open(const std::vector<stored_backup>& earlier,
                                                        const optional_key& key);

  /// Reads on until `at_a_time` entities of the partition are ahead, or it has no more.
  tl::expected<void, std::string> refill(std::uint32_t partition, std::uint32_t partitions);

  const std::deque<known_entity>& ahead() const { return ahead_; }

  /// Returns what is known of an address, and forgets it and all before it.
  known_entity take(const std::string& address);

private:
  tl::expected<void, std::string> read_next();

  std::unique_ptr<merged_backups> index_;
  std::deque<known_entity> ahead_;
  /// Of this partition or of a later one.
  std::optional<known_entity> next_;
};

} // namespace touchline::nodes
