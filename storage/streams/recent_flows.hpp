// The flows of the records that are not archived yet, in memory. It is built when a flow is first
// looked up, so writing pays nothing for it until then.
#pragma once

#include "storage/store.hpp"
#include "storage/streams/ordered_operations.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// Memory of the index. Beyond it, a look-up reads all records that are not archived.
inline constexpr std::size_t max_recent_flow_bytes = std::size_t{16} << 20;

/// Receives a row of table `streams`. Returns false to stop.
using stream_row_visitor = std::function<bool(std::string_view key, std::string_view record)>;

/// Thread safe.
class recent_flows {
public:
  /// Visits the rows of table `streams` whose keys are greater than `after`.
  using row_source
    = std::function<result<void>(std::string_view after, const stream_row_visitor& visit)>;

  explicit recent_flows(std::size_t max_bytes = max_recent_flow_bytes) : max_bytes_{max_bytes} {}

  /// To be called after each transaction, with its operations.
  void committed(const ordered_operations& operations);

  /// Adds the records that may belong to a flow, until `out` has `limit`. False if the table's
  /// `rows` do not fit into the index, and nothing was added.
  result<bool> find(std::string_view id, std::uint64_t rows, const row_source& source,
                    std::size_t limit, std::vector<record_range>& out);

  /// The memory that it counts against its limit.
  std::size_t size_bytes() const noexcept { return bytes_; }

private:
  /// The hashes of the flows of consecutive records.
  struct stream {
    std::uint64_t first = 0;
    std::vector<std::uint32_t> flows;
    /// So many at the start of `flows` are of records that have gone.
    std::size_t removed = 0;
  };

  void add(std::string_view key, std::string_view record);
  void remove(std::string_view key);
  void reset();

  const std::size_t max_bytes_;
  std::mutex mutex_;
  std::map<std::string, stream, std::less<>> streams_;
  std::atomic<std::size_t> bytes_ = 0;
  /// Until it is complete, it has the rows up to this key.
  std::string built_to_;
  bool is_complete_ = false;
  bool has_overflowed_ = false;
  /// After an overflow, the number of rows from which it is not built again.
  std::uint64_t too_many_rows_ = UINT64_MAX;
};

} // namespace touchline::storage
