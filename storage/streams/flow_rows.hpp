// The rows of table `index` from which flows are counted and listed. See
// docs/adr/0023-flows-from-the-records.md.
//
// A count row has a group's `record_counts` for its archived records. Key: the tag and the owner.
//
// A block row lists the records of one block that began a flow, or those that were set aside. Key:
// the tag, the inverted time of its newest flow, the block's first position and the address.
// Payload: for each record, newest first, how much older it is than the one before, and its offset
// in the block. A further row with the tag of set-aside records, and the greatest time in its key,
// lists the deferred commands that the block does not answer.
#pragma once

#include "storage/archive/archive_layout.hpp"
#include "storage/streams/flow_survey.hpp"
#include "storage/streams/record_facts.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// The class in which a record is counted.
record_class class_of(const record_facts& facts) noexcept;

/// The key of a group's count row.
std::string count_row_key(std::string_view owner);

/// Adds the payload of a count row to `counts`.
void add_count_row(std::string_view payload, record_counts& counts);

/// The records in a block row, newest first.
std::vector<dated_record> read_block_row(std::string_view key, std::string_view payload);

/// Whether a row with the tag of set-aside records lists deferred commands.
bool is_unanswered_row(std::string_view key) noexcept;

/// Keeps these rows up to date during one step of archiving.
class flow_row_writer {
public:
  /// For a block that is written, whose records from position `first` on are new in it.
  void add(std::string_view address, const record_block& block, std::uint64_t first,
           write_batch& batch);

  /// For a block that is erased.
  void remove(std::string_view address, const record_block& block, write_batch& batch);

  bool has_changed_counts() const noexcept { return !changes_.empty(); }

  /// Rewrites the count row of `owner`, whose payload is `stored`. To be called last.
  void write_counts(std::string_view owner, std::string_view stored, write_batch& batch) const;

private:
  std::map<std::uint64_t, std::int64_t> changes_;
};

} // namespace touchline::storage
