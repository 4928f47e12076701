// The fields of replicas, such as their votes, whose newest value is in the journal.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// Holds one value for each field of each group. Keys and values are those of table `replicas`.
/// Thread safe.
class journaled_fields {
public:
  struct field {
    std::string key;
    std::string value;
  };

  void put(std::string_view key, std::string_view value, std::uint64_t record);

  /// Nothing if the field is in no record that is kept.
  std::optional<std::string> find(std::string_view key) const;

  /// Those that LMDB does not have yet.
  std::vector<field> unwritten() const;

  /// LMDB has all of them, and the records up to `released` are gone.
  void written(std::uint64_t released);

private:
  struct newest {
    std::string value;
    std::uint64_t record = 0;
    bool is_written = false;
  };

  mutable std::mutex mutex_;
  std::map<std::string, newest, std::less<>> fields_;
};

} // namespace touchline::storage
