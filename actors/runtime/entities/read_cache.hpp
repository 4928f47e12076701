// An entity's last answer to each kind of read that its type lists in `cached_reads`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::actors {

/// A larger answer is computed again for every reader.
inline constexpr size_t max_cached_answer_bytes = size_t{32} * 1'024;

/// Everything that the answer to a cached read depends on.
struct read_key {
  uint32_t number = 0;
  /// The read as Protobuf bytes.
  std::string message;
  /// The position of the entity's last record.
  uint64_t position = 0;
  /// The protocol revision of the cluster.
  uint32_t revision = 0;

  bool operator==(const read_key&) const = default;
};

/// Holds one answer for each message number.
class read_cache {
public:
  /// Null if the answer is not cached.
  [[nodiscard]] const std::string* find(const read_key& key) const;

  /// Replaces the answer to the last read with the same message number.
  void put(read_key key, const std::string& answer);

private:
  struct cached_answer {
    read_key key;
    std::string answer;
  };

  std::vector<cached_answer> answers_;
};

} // namespace touchline::actors
